// Raft, as in Figures 2 and 13 of the paper. README.md describes the parts and the facts.
#pragma once

#include <string>

#include "ordain_lab.h"

namespace lab {

constexpr milliseconds kMinElectionTimeout{200};  // draw each timeout with random_duration()
constexpr milliseconds kMaxElectionTimeout{400};
constexpr milliseconds kHeartbeatInterval{75};
constexpr int kSnapshotAfter = 20;  // applied entries in the log

class Raft : public Node {
 public:
  Raft() {
    on("request_vote", &Raft::on_request_vote);
    on("request_vote_reply", &Raft::on_request_vote_reply);
    on("append_entries", &Raft::on_append_entries);
    on("append_entries_reply", &Raft::on_append_entries_reply);
    on("install_snapshot", &Raft::on_install_snapshot);
    on("install_snapshot_reply", &Raft::on_install_snapshot_reply);
  }

  void start() override {
    // Part 1: set the election timer. Parts 3 and 4: first load and report the saved state.
  }

  // main.cc calls this on the leader only.
  void propose(const Json& command) {
    // Part 2: append the command, and replicate it.
  }

  // Ordain's pages show these. Add your own, as in {"term", term_}.
  Json variables() const override { return {{"leader_id", leader_id}}; }

  std::string leader_id;  // the leader, or "" if it is not known; main.cc reads this

 private:
  // The state machine. main.cc implements these three methods, and your code calls them.

  // Executes a committed command. null, the command of a no-op, has no effect.
  virtual void apply(const Json& command) = 0;
  // Returns the state after the commands that were applied so far.
  virtual Json snapshot() const = 0;
  // Replaces the state with one that snapshot() returned, on any server.
  virtual void restore(const Json& state) = 0;

  void election_timeout() {
    // Part 1: become a candidate, and send RequestVote.
  }

  void on_request_vote(const Message& message) {
    // Part 1: grant or refuse the vote. Part 2: add the election restriction (5.4.1).
  }

  void on_request_vote_reply(const Message& message) {
    // Part 1: become the leader with the votes of a majority.
  }

  void heartbeat_timeout() {
    // Part 1: as the leader, send AppendEntries to every peer.
  }

  void on_append_entries(const Message& message) {
    // Part 1: follow the leader. Part 2: check, append, commit and apply entries.
  }

  void on_append_entries_reply(const Message& message) {
    // Part 1: check the term. Part 2: update nextIndex, matchIndex and commitIndex.
  }

  void on_install_snapshot(const Message& message) {
    // Part 4: replace the state machine's state, unless the snapshot is out of date.
  }

  void on_install_snapshot_reply(const Message& message) {
    // Part 4: update nextIndex and matchIndex.
  }

  // Add the state of Figure 2.
};

}  // namespace lab
