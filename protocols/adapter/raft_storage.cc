#include "protocols/adapter/raft_storage.h"

#include "protocols/adapter/raft_bytes.h"
#include "sim/base/rng.h"

namespace ordain::adapter {

// The explorer's view of Raft logs reads these names.
void RaftEntry::write_json(JsonWriter& out) const {
  out.begin_object();
  out.field("term", term);
  if (const std::optional<kv::Command> command = detail::read_command(data)) {
    out.field("command", *command);
  } else {
    out.field("entry", "library entry of type " + std::to_string(type));
  }
  out.end_object();
}

void RaftSnapshot::write_json(JsonWriter& out) const {
  out.begin_object();
  out.field("last_index", index);
  out.field("last_term", term);
  out.end_object();
}

uint64_t RaftStorage::term_at(uint64_t index) const {
  if (has(index)) return entries[index - first_index].term;
  return snapshot && snapshot->index == index ? snapshot->term : 0;
}

uint64_t RaftStorage::prefix_hash(uint64_t index) const {
  if (has(index)) return prefix_hashes_[index - first_index];
  return snapshot && snapshot->index == index ? snapshot_hash_ : 0;
}

void RaftStorage::apply(const Payload& record) {
  if (record.is<RaftEntry>()) {
    prefix_hashes_.push_back(mix64(prefix_hash(last_index()) + record.hash()) | 1);
    entries.push_back(record.as<RaftEntry>());
  } else if (record.is<detail::VoteSaved>()) {
    term = record.as<detail::VoteSaved>().term;
    voted_for = record.as<detail::VoteSaved>().voted_for;
  } else if (record.is<detail::LogTruncated>()) {
    entries.resize(record.as<detail::LogTruncated>().from - first_index);
    prefix_hashes_.resize(entries.size());
  } else if (record.is<detail::SnapshotSaved>()) {
    compact(record.as<detail::SnapshotSaved>());
  }
}

void RaftStorage::compact(const detail::SnapshotSaved& saved) {
  const uint64_t index = saved.snapshot.index;
  if (term_at(index) != saved.snapshot.term) {
    entries.clear();
    prefix_hashes_.clear();
    first_index = index + 1;
  }
  for (; first_index < saved.keep_from && first_index <= index; ++first_index) {
    entries.pop_front();
    prefix_hashes_.pop_front();
  }
  snapshot = saved.snapshot;
  snapshot_hash_ = saved.prefix_hash;
}

}  // namespace ordain::adapter
