// libraft's RPCs as described values, so that timelines and the explorer show their fields.
#pragma once

#include <ordain/adapter.h>

namespace ordain::libraft {

struct RequestVote {
  uint64_t term = 0;
  uint64_t last_log_index = 0;
  uint64_t last_log_term = 0;
  bool pre_vote = false;
  BOOST_DESCRIBE_CLASS(RequestVote, (), (term, last_log_index, last_log_term, pre_vote), (), ())
};

struct RequestVoteReply {
  uint64_t term = 0;
  bool vote_granted = false;
  bool pre_vote = false;
  BOOST_DESCRIBE_CLASS(RequestVoteReply, (), (term, vote_granted, pre_vote), (), ())
};

struct AppendEntries {
  uint64_t term = 0;
  uint64_t prev_log_index = 0;
  uint64_t prev_log_term = 0;
  uint64_t leader_commit = 0;
  std::vector<adapter::RaftEntry> entries;
  BOOST_DESCRIBE_CLASS(AppendEntries, (),
                       (term, prev_log_index, prev_log_term, leader_commit, entries), (), ())
};

struct AppendEntriesReply {
  uint64_t term = 0;
  uint64_t rejected = 0;  // the request's prev_log_index, or 0 for success
  uint64_t last_log_index = 0;
  BOOST_DESCRIBE_CLASS(AppendEntriesReply, (), (term, rejected, last_log_index), (), ())
};

struct InstallSnapshot {
  uint64_t term = 0;
  adapter::RaftSnapshot snapshot;
  BOOST_DESCRIBE_CLASS(InstallSnapshot, (), (term, snapshot), (), ())
};

}  // namespace ordain::libraft
