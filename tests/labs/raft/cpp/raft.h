// The reference solution of the Raft lab. A new leader appends a no-op, and after a rejection it
// continues from the follower's commitIndex.
#pragma once

#include <algorithm>
#include <map>
#include <set>
#include <string>
#include <vector>

#include "ordain_lab.h"

namespace lab {

class Raft : public Node {
 public:
  Raft() {
    on("request_vote", &Raft::on_request_vote);
    on("request_vote_reply", &Raft::on_request_vote_reply);
    on("append_entries", &Raft::on_append_entries);
    on("append_entries_reply", &Raft::on_replication_reply);
    on("install_snapshot", &Raft::on_install_snapshot);
    on("install_snapshot_reply", &Raft::on_replication_reply);
  }

  void start() override {
    if (const Json saved = load("raft"); !saved.is_null()) {
      saved.at("term").get_to(term_);
      saved.at("vote").get_to(voted_for_);
      saved.at("base").get_to(base_);
      saved.at("entries").get_to(entries_);
    }
    if (base_ > 0) {
      restore(entry(base_).second);
      commit_index_ = base_;
      report_snapshot();
    }
    report("term", {{"term", term_}});
    report_entries(base_ + 1);
    reset_election_timer();
  }

  void propose(const Json& command) {
    entries_.emplace_back(term_, command);
    persist();
    report_entries(last_index());
    heartbeat_timeout();
  }

  Json variables() const override {
    return {{"term", term_},   {"voted_for", voted_for_},   {"leader_id", leader_id},
            {"base", base_},   {"entries", entries_},       {"commit_index", commit_index_},
            {"votes", votes_}, {"next_index", next_index_}, {"match_index", match_index_}};
  }

  std::string leader_id;

 private:
  using Entry = std::pair<int, Json>;  // a term and a command
  static constexpr int kSnapshotAfter = 20;

  virtual void apply(const Json& command) = 0;
  virtual Json snapshot() const = 0;
  virtual void restore(const Json& state) = 0;

  // The log and the disk

  int last_index() const { return base_ + static_cast<int>(entries_.size()) - 1; }
  const Entry& entry(int index) const { return entries_.at(index - base_); }
  int term_at(int index) const { return entry(index).first; }
  bool has_entry(int index, int term) const {
    return base_ <= index && index <= last_index() && term_at(index) == term;
  }
  std::vector<Entry> entries_after(int index) const {
    return {entries_.begin() + (index - base_ + 1), entries_.end()};
  }

  void persist() {
    save("raft", {{"term", term_}, {"vote", voted_for_}, {"base", base_}, {"entries", entries_}});
  }

  void report_entries(int first) const {
    for (int i = first; i <= last_index(); ++i) {
      report("appended", {{"index", i}, {"term", term_at(i)}, {"entry", entry(i).second}});
    }
  }

  void report_snapshot() const { report("snapshot", {{"index", base_}, {"term", term_at(base_)}}); }

  // Elections (5.2)

  bool is_leader() const { return leader_id == id(); }
  bool is_majority(size_t count) const { return 2 * count > node_ids().size(); }
  std::pair<int, int> log_end() const { return {term_at(last_index()), last_index()}; }

  void reset_election_timer() {
    set_timer("election", random_duration(milliseconds(200), milliseconds(400)),
              [this] { election_timeout(); });
  }

  // Adopts the message's term if that is newer. Returns false if it is older.
  bool is_current(const Message& message) {
    const int term = message["term"];
    if (term > term_) {
      if (is_leader()) reset_election_timer();
      term_ = term;
      leader_id = voted_for_ = "";
      persist();
      report("term", {{"term", term_}});
    }
    return term == term_;
  }

  void vote_for(const std::string& candidate) {
    voted_for_ = candidate;
    persist();
    report("voted", {{"term", term_}, {"for", candidate}});
    reset_election_timer();
  }

  void election_timeout() {
    leader_id.clear();
    ++term_;
    vote_for(id());
    votes_ = {id()};
    for (const std::string& peer : peers()) {
      send(peer, "request_vote", {{"term", term_}, {"log_end", log_end()}});
    }
  }

  void on_request_vote(const Message& message) {
    const bool granted = is_current(message) && (voted_for_.empty() || voted_for_ == message.src) &&
                         message["log_end"].get<std::pair<int, int>>() >= log_end();
    if (granted) vote_for(message.src);
    reply(message, "request_vote_reply", {{"term", term_}, {"granted", granted}});
  }

  void on_request_vote_reply(const Message& message) {
    if (!is_current(message) || votes_.empty() || !message["granted"].get<bool>()) return;
    votes_.insert(message.src);
    if (!is_majority(votes_.size())) return;
    votes_.clear();
    leader_id = id();
    report("elected", {{"term", term_}});
    cancel_timer("election");
    for (const std::string& peer : peers()) {
      next_index_[peer] = last_index() + 1;
      match_index_[peer] = 0;
    }
    propose(nullptr);
  }

  // Replication at the leader (5.3)

  void heartbeat_timeout() {
    if (!is_leader()) return;
    for (const std::string& peer : peers()) replicate(peer);
    set_timer("heartbeat", milliseconds(75), [this] { heartbeat_timeout(); });
  }

  void replicate(const std::string& peer) {
    const int previous = next_index_[peer] - 1;
    if (previous < base_) {
      send(peer, "install_snapshot", {{"term", term_}, {"index", base_}, {"state", entry(base_)}});
      return;
    }
    send(peer, "append_entries",
         {{"term", term_},
          {"prev_log_index", previous},
          {"prev_log_term", term_at(previous)},
          {"entries", entries_after(previous)},
          {"leader_commit", commit_index_}});
  }

  void on_replication_reply(const Message& message) {
    if (!is_current(message) || !is_leader()) return;
    const int index = message["index"];
    int& match = match_index_[message.src];
    int& next = next_index_[message.src];
    if (message["success"].get<bool>()) {
      match = std::max(match, index);
      next = std::max(next, index + 1);
      size_t copies = 1;
      for (const auto& peer : match_index_) copies += peer.second >= index ? 1 : 0;
      if (is_majority(copies) && has_entry(index, term_)) commit(index);
    } else if (std::max(index, match) + 1 < next) {
      next = std::max(index, match) + 1;
      replicate(message.src);
    }
  }

  // Replication at a follower

  bool follows(const Message& message) {
    if (!is_current(message)) return false;
    leader_id = message.src;
    votes_.clear();
    reset_election_timer();
    return true;
  }

  void answer(const Message& message, bool success, int index) {
    reply(message, message.type + "_reply",
          {{"term", term_}, {"success", success}, {"index", index}});
  }

  void on_append_entries(const Message& message) {
    if (!follows(message)) return answer(message, false, commit_index_);
    int index = message["prev_log_index"];
    if (index < base_) return answer(message, true, base_);  // committed entries always match
    if (!has_entry(index, message["prev_log_term"])) return answer(message, false, commit_index_);
    int first_new = 0;
    for (const Entry& each : message["entries"].get<std::vector<Entry>>()) {
      if (has_entry(++index, each.first)) continue;
      if (first_new == 0) first_new = index;
      entries_.resize(index - base_);
      entries_.push_back(each);
    }
    if (first_new > 0) {
      persist();
      report_entries(first_new);
    }
    commit(std::min(message["leader_commit"].get<int>(), index));
    answer(message, true, index);
  }

  // Commitment and snapshots (7)

  void commit(int index) {
    if (index <= commit_index_) return;
    report("committed", {{"index", index}});
    while (commit_index_ < index) {
      const Json& command = entry(++commit_index_).second;
      report("applied", {{"index", commit_index_}, {"entry", command}});
      apply(command);
    }
    if (index - base_ >= kSnapshotAfter) compact(index, {term_at(index), snapshot()});
  }

  void compact(int index, const Entry& state) {
    entries_ = has_entry(index, state.first) ? entries_after(index) : std::vector<Entry>();
    entries_.insert(entries_.begin(), state);
    base_ = index;
    persist();
    report_snapshot();
  }

  void on_install_snapshot(const Message& message) {
    if (!follows(message)) return answer(message, false, commit_index_);
    const int index = message["index"];
    if (index > commit_index_) {
      compact(index, message["state"].get<Entry>());
      restore(entry(base_).second);
      commit_index_ = index;
    }
    answer(message, true, index);
  }

  int term_ = 0;
  std::string voted_for_;
  int base_ = 0;                         // the snapshot's last index
  std::vector<Entry> entries_{Entry()};  // from base_ on; the first one holds the snapshot
  int commit_index_ = 0;
  std::set<std::string> votes_;
  std::map<std::string, int> next_index_, match_index_;
};

}  // namespace lab
