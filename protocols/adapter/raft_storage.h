// A Raft server's persistent state (Ongaro and Ousterhout, Figure 2), and the records that change
// it. The same code applies a record when it is written and when it is recovered.
#pragma once

#include <cstdint>
#include <deque>
#include <optional>
#include <string>

#include "sim/core/payload.h"

namespace ordain::adapter {

struct RaftEntry {
  uint64_t term = 0;
  uint64_t type = 0;  // the library's own code for commands, configurations and so on
  std::string data;

  void write_json(JsonWriter& out) const;
  BOOST_DESCRIBE_CLASS(RaftEntry, (), (term, type, data), (), ())
};

struct RaftSnapshot {
  uint64_t index = 0;  // of the last entry that it covers
  uint64_t term = 0;
  std::string data;  // from RaftInstance::snapshot()

  void write_json(JsonWriter& out) const;
  BOOST_DESCRIBE_CLASS(RaftSnapshot, (), (index, term, data), (), ())
};

namespace detail {

struct VoteSaved {
  uint64_t term = 0;
  NodeId voted_for;
  BOOST_DESCRIBE_CLASS(VoteSaved, (), (term, voted_for), (), ())
};
struct LogTruncated {
  uint64_t from = 0;
  BOOST_DESCRIBE_CLASS(LogTruncated, (), (from), (), ())
};
struct SnapshotSaved {
  RaftSnapshot snapshot;
  uint64_t prefix_hash = 0;
  uint64_t keep_from = 0;
  BOOST_DESCRIBE_CLASS(SnapshotSaved, (), (snapshot, prefix_hash, keep_from), (), ())
};

}  // namespace detail

class RaftStorage {
 public:
  uint64_t term = 0;
  NodeId voted_for = kNoNode;
  std::optional<RaftSnapshot> snapshot;
  uint64_t first_index = 1;  // of entries[0]
  std::deque<RaftEntry> entries;

  uint64_t last_index() const { return first_index + entries.size() - 1; }
  // Returns 0 for an index that is neither in the log nor the snapshot's last.
  uint64_t term_at(uint64_t index) const;

 private:
  friend class RaftInstance;

  // Ignores a record of any other type than RaftEntry and the three above.
  void apply(const Payload& record);
  void compact(const detail::SnapshotSaved& saved);
  bool has(uint64_t index) const { return index >= first_index && index <= last_index(); }
  // Returns the hash of the log up to this index, or 0 where term_at() does.
  uint64_t prefix_hash(uint64_t index) const;

  std::deque<uint64_t> prefix_hashes_;  // one for each entry
  uint64_t snapshot_hash_ = 0;
};

}  // namespace ordain::adapter
