// The base of a Raft library's adapter. It provides the storage and the state machine, serves the
// clients, and derives the facts of protocols/raft from these and from the library's status.
// <ordain/adapter.h> has its contracts.
#pragma once

#include <set>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "protocols/adapter/env.h"
#include "protocols/adapter/raft_storage.h"
#include "protocols/kv/state_machine.h"
#include "sim/core/fact_meaning.h"

namespace ordain::adapter {

BOOST_DEFINE_ENUM_CLASS(RaftRole, follower, pre_candidate, candidate, leader)

struct RaftProgress {
  uint64_t next_index = 0;
  uint64_t match_index = 0;
  BOOST_DESCRIBE_CLASS(RaftProgress, (), (next_index, match_index), (), ())
};

struct RaftStatus {
  RaftRole role = RaftRole::follower;
  uint64_t term = 0;
  NodeId leader = kNoNode;
  uint64_t commit_index = 0;
  uint64_t last_applied = 0;
  std::map<NodeId, RaftProgress> progress{};
};

// Each start reports this fact, by which the explorer chooses its view of Raft.
struct RaftLibraryStarted {
  bool restarted = false;
  BOOST_DESCRIBE_CLASS(RaftLibraryStarted, (), (restarted), (), ())
  static constexpr FactMeaning kMeaning{.sentence = "starts the Raft library",
                                        .kind = FactKind::bookkeeping};
};

class RaftInstance : public Instance {
 public:
  explicit RaftInstance(Env& environment);

  virtual RaftStatus status() = 0;
  virtual void propose(const std::string& command) = 0;

  Env& env() const { return env_; }

  const RaftStorage& storage() const { return storage_; }
  void save_vote(uint64_t term, NodeId voted_for);
  void append(RaftEntry entry);
  void truncate(uint64_t from);
  void save_snapshot(RaftSnapshot taken, uint64_t keep_from);

  void apply(uint64_t index, std::string_view command);
  std::string snapshot(uint64_t index);
  void restore(std::string_view data);

 private:
  void route(NodeId from, const Payload& message) final;
  void end_step() final;
  void write_fields(JsonWriter& out) const final;

  template <class Record>
  void store(Record record);
  void report_recovery();
  void report_role(const RaftStatus& now);
  void report_progress(const RaftStatus& now);
  void report_commit(const RaftStatus& now);
  void execute(uint64_t index, const kv::Command& command);
  void skip_to(uint64_t index);

  Env& env_;
  RaftStorage storage_;
  RaftStatus seen_;  // at the end of the last step
  kv::StateMachine machine_;
  uint64_t applied_ = 0;
  std::vector<Fact> applied_facts_;                // of this step; they follow its commit
  std::set<std::pair<NodeId, uint64_t>> waiting_;  // proposed here, by client and sequence
};

}  // namespace ordain::adapter
