#include "protocols/maelstrom/raft_ledger.h"

#include "sim/base/text.h"
#include "sim/program/declared_fact.h"

namespace ordain::maelstrom {
namespace {

// Returns an entry's contents. Of long ones, it keeps the part where they differ from the other's.
std::string contents_text(uint64_t hash, uint64_t other_hash) {
  constexpr size_t kRoom = 70, kContext = 16;
  if (hash == 0) return "no contents";
  const std::string text = hosting::text_of_word(hash), other = hosting::text_of_word(other_hash);
  if (text == other) return shortened(text, kRoom / 2) + " #" + hex64(hash).substr(0, 8);
  size_t common = 0;
  while (common < std::min(text.size(), other.size()) && text[common] == other[common]) ++common;
  if (text.size() <= kRoom || common <= 2 * kContext) return shortened(text, kRoom);
  size_t from = common - kContext;
  while ((text[from] & 0xC0) == 0x80) ++from;  // the middle of a UTF-8 character
  return "..." + shortened(text.substr(from), kRoom);
}

}  // namespace

using std::to_string;

std::vector<PropertyText> RaftLedger::properties() {
  return {
      {"election_safety", "Raft: a majority elects at most one leader in a term (5.2)"},
      {"vote_once", "Raft: a server votes for one candidate in a term, even across crashes (5.2)"},
      {"term_monotonic", "Raft: a server never returns to a term before its last vote (5.1)"},
      {"leader_append_only", "Raft: no server truncates its log while it is the leader (5.3)"},
      {"log_matching", "Raft: logs that share an index and term are identical up to it (5.3)"},
      {"leader_completeness", "Raft: a leader has all entries committed in earlier terms (5.4)"},
      {"commit_truth", "Raft: a committed entry is in the logs of a majority (5.3)"},
      {"commit_own_term", "Raft: a leader counts replicas only of its own term's entries (5.4.2)"},
      {"commit_monotonic", "Raft: commitIndex decreases only at a restart (Figure 2)"},
      {"committed_kept", "Raft: a server never removes an entry that is committed (5.3)"},
      {"state_machine_safety", "Raft: all servers apply the same entry at an index (5.4.3)"},
      {"applied_in_order", "Raft: a server applies committed entries once each, in order (5.3)"},
      {"leader_elected", "with \"reports\": \"raft\": after healing, there is a leader",
       PropertyKind::eventually},
      {"logs_converge", "with \"reports\": \"raft\": after healing, every server catches up",
       PropertyKind::eventually}};
}

Breach RaftLedger::hear(const Fact& fact, NodeId node) {
  if (fact.is<TermAdvanced>()) return enter_term(fact.as<TermAdvanced>().term, node);
  if (fact.is<Voted>()) return vote(fact.as<Voted>(), node);
  if (fact.is<Elected>()) return elect(fact.as<Elected>().term, node);
  if (fact.is<Appended>()) return append(fact.as<Appended>(), node);
  if (fact.is<Truncated>()) return truncate(fact.as<Truncated>(), node);
  if (fact.is<Committed>()) return commit(fact.as<Committed>().index, node);
  if (fact.is<Applied>()) return apply(fact.as<Applied>(), node);
  if (fact.is<BecameCandidate>()) return {};
  return compact(fact.words[0], fact.words[1], fact.is<SnapshotLoaded>(), node);
}

void RaftLedger::crash(NodeId node) {
  if (node.value >= servers_.size()) return;
  servers_[node.value] = {};
  servers_[node.value].is_recovering = true;
}

// A server may lose a term in a crash if it has promised nothing in it.
Breach RaftLedger::enter_term(uint64_t term, NodeId node) {
  Server& server = servers_[node.value];
  const uint64_t before = std::exchange(server.term, term);
  server.elected = server.elected && term == before;
  if (std::exchange(server.is_recovering, false)) restarts_.emplace(node, term);
  if (term < before) {
    return {"term_monotonic",
            "went back from term " + to_string(before) + " to term " + to_string(term), "running"};
  }
  const auto later = votes_.upper_bound({node, term});
  if (later == votes_.end() || later->first.first != node) return {};
  return {"term_monotonic",
          "voted in term " + to_string(later->first.second) + ", but is in term " +
              to_string(term) + " after a restart",
          "restarted"};
}

Breach RaftLedger::vote(const Voted& vote, NodeId node) {
  if (const uint64_t now = servers_[node.value].term; vote.term < now) {
    return {
        "term_monotonic",
        "voted in term " + to_string(vote.term) + " after it had reached term " + to_string(now),
        "voted"};
  }
  const NodeId first = votes_.try_emplace({node, vote.term}, vote.candidate).first->second;
  if (first == vote.candidate) return {};
  return {"vote_once", "voted for " + roster_.name(first) + " and for " +
                           roster_.name(vote.candidate) + " in term " + to_string(vote.term)};
}

Breach RaftLedger::elect(uint64_t term, NodeId node) {
  Server& server = servers_[node.value];
  const NodeId first = leaders_.try_emplace(term, node).first->second;
  if (first != node) {
    return {"election_safety",
            "and " + roster_.name(first) + " were both elected in term " + to_string(term)};
  }
  size_t votes = 0;
  for (uint32_t i = 0; i < servers_.size(); ++i) {
    const auto vote = votes_.find({NodeId(i), term});
    const bool may_be_unreported = NodeId(i) == node || restarts_.contains({NodeId(i), term});
    if (vote != votes_.end() ? vote->second == node : may_be_unreported) ++votes;
  }
  // A program need not report votes; RaftEvidence then counts its messages.
  if (!votes_.empty() && 2 * votes <= servers_.size()) {
    return {"election_safety",
            "became the leader of term " + to_string(term) + " with the votes of only " +
                to_string(votes) + " of " + to_string(servers_.size()) + " servers",
            "minority"};
  }
  Breach earlier_term = enter_term(term, node);
  server.elected = true;
  server.has_appended = server.has_truncated = false;
  // A late vote may elect the leader of an old term after a newer leader has committed.
  const auto last = std::find_if(commits_.rbegin(), commits_.rend(),
                                 [&](const auto& commit) { return commit.second.by_term < term; });
  if (last == commits_.rend() || server.log.holds(last->first, last->second.term))
    return earlier_term;
  return {"leader_completeness", "became the leader of term " + to_string(term) + " without " +
                                     entry_name(last->first, last->second.term) +
                                     ", which was committed"};
}

Breach RaftLedger::append(const Appended& entry, NodeId node) {
  Server& server = servers_[node.value];
  ReportedLog<Entry>& log = server.log;
  const auto breach = [&](const std::string& how, std::string_view signature) {
    return Breach{"log_matching", "appended " + entry_name(entry.index, entry.term) + how,
                  signature};
  };
  if (entry.index != log.last_index() + 1)
    return breach(" to a log that ends at index " + to_string(log.last_index()), "gap");
  const uint64_t previous = log.last_index() == 0 ? 0 : log.last_term();
  log.entries.push_back({entry.term, entry.entry_hash});
  if (entry.term > server.term) server.elected = false;
  const Copies fresh{entry.entry_hash, previous, node, {}};
  Copies& copies = copies_.try_emplace({entry.index, entry.term}, fresh).first->second;
  copies.holders.insert(node);
  server.has_appended = true;
  if (surely_leads(server) && server.has_truncated && entry.term < server.term) {
    return {"leader_append_only", "overwrote its log with " + entry_name(entry.index, entry.term) +
                                      " while it was the leader of term " + to_string(server.term)};
  }
  const std::string other = roster_.name(copies.first);
  if (copies.previous_term != previous) {
    return breach(" after an entry of term " + to_string(previous) + ", but " + other +
                      " had it after one of term " + to_string(copies.previous_term),
                  "previous");
  }
  if (copies.hash == entry.entry_hash) return {};
  return breach(" with " + contents_text(entry.entry_hash, copies.hash) + ", but " + other +
                    " had " + contents_text(copies.hash, entry.entry_hash) + " there",
                "contents");
}

Breach RaftLedger::truncate(const Truncated& removal, NodeId node) {
  const uint64_t from = removal.from;
  Server& server = servers_[node.value];
  const Entry* found = server.log.find(from);
  if (found == nullptr) return {};
  const uint64_t term = found->term;
  server.log.truncate_from(from);
  server.has_truncated = true;
  const std::string removed = "removed " + entry_name(from, term);
  // A leader's first append may reveal what it removed as a follower.
  const bool may_precede_election = server.elected && !removal.reported && !server.has_appended;
  std::string when = removal.reported ? "" : " at some time since it last reported an entry";
  if (may_precede_election) when += ", possibly while it was still a follower";
  if (surely_leads(server) && !may_precede_election) {
    return {"leader_append_only",
            removed + " while it was the leader of term " + to_string(server.term)};
  }
  // A stale leader may overwrite an entry that only a later leader has committed.
  const auto commit = commits_.find(from);
  const bool in_own_term =
      commit != commits_.end() && commit->second.term == term && commit->second.by_term == term;
  if (from > server.commit_index && !in_own_term) return {};
  return {"committed_kept", removed + ", which was committed" + (when.empty() ? "" : ',' + when)};
}

Breach RaftLedger::commit(uint64_t index, NodeId node) {
  Server& server = servers_[node.value];
  const uint64_t before = std::exchange(server.commit_index, index);
  if (index < before) {
    return {"commit_monotonic",
            "lowered its commitIndex from " + to_string(before) + " to " + to_string(index)};
  }
  if (index <= server.log.base) return {};
  const Entry* last = server.log.find(index);
  if (last == nullptr) {
    return {"commit_truth",
            "committed index " + to_string(index) + ", but its log ends at index " +
                to_string(server.log.last_index()),
            "missing"};
  }
  const bool is_new = !commits_.contains(index);
  for (uint64_t i = std::max(before, server.log.base) + 1; i <= index; ++i) {
    const uint64_t term = server.log.find(i)->term;
    const Commit fresh{term, std::max(highest_elected(), last->term)};
    const uint64_t known = commits_.try_emplace(i, fresh).first->second.term;
    if (known == term) continue;
    return {"commit_truth",
            "committed " + entry_name(i, term) + ", but an entry of term " + to_string(known) +
                " was committed at that index",
            "different"};
  }
  // The paper also lets a leader commit an old entry that every server has.
  const size_t holders = copies_[{index, last->term}].holders.size();
  if (!is_new || holders == servers_.size()) return {};
  const std::string committed = "committed " + entry_name(index, last->term);
  if (2 * holders <= servers_.size()) {
    return {"commit_truth",
            committed + ", which only " + to_string(holders) + " of " + to_string(servers_.size()) +
                " servers had appended",
            "minority"};
  }
  if (!surely_leads(server) || last->term == server.term) return {};
  return {"commit_own_term",
          committed + " by counting replicas, as the leader of term " + to_string(server.term)};
}

Breach RaftLedger::apply(const Applied& applied, NodeId node) {
  Server& server = servers_[node.value];
  const uint64_t before = std::exchange(server.last_applied, applied.index);
  const auto breach = [&](std::string_view property, const std::string& how,
                          std::string_view signature) {
    return Breach{property, "applied entry " + to_string(applied.index) + how, signature};
  };
  if (applied.index != before + 1) {
    return breach("applied_in_order", " when its lastApplied was " + to_string(before),
                  applied.index <= before ? "repeated" : "skipped");
  }
  if (applied.index > server.commit_index) {
    return breach("applied_in_order", " when its commitIndex was " + to_string(server.commit_index),
                  "uncommitted");
  }
  const auto commit = commits_.find(applied.index);
  if (commit == commits_.end() || applied.entry_hash == 0) return {};
  const auto copies = copies_.find({applied.index, commit->second.term});
  if (copies == copies_.end() || copies->second.hash == 0) return {};
  if (copies->second.hash == applied.entry_hash) return {};
  return breach("state_machine_safety",
                " with " + contents_text(applied.entry_hash, copies->second.hash) +
                    ", but the committed entry has " +
                    contents_text(copies->second.hash, applied.entry_hash),
                "entry");
}

Breach RaftLedger::compact(uint64_t index, uint64_t term, bool from_disk, NodeId node) {
  Server& server = servers_[node.value];
  const uint64_t before = server.log.base;
  server.log.compact(index, term);
  server.last_applied = std::max(server.last_applied, index);
  if (index < before) {
    return {"committed_kept",
            "replaced its snapshot up to index " + to_string(before) + " with one up to index " +
                to_string(index),
            "snapshot"};
  }
  // A crash may have kept the snapshot, and lost the report of its commit.
  if (from_disk) commits_.try_emplace(index, Commit{term, std::max(highest_elected(), term)});
  const auto commit = commits_.lower_bound(index);
  if (commit != commits_.end() && (commit->first > index || commit->second.term == term)) return {};
  return {"state_machine_safety",
          "has a snapshot that ends with " + entry_name(index, term) + ", which was not committed",
          "snapshot"};
}

RaftLedger::Obstacle RaftLedger::obstacle(std::string_view goal) const {
  uint64_t term = 0;
  for (const Server& server : servers_) term = std::max(term, server.term);
  const auto leader = std::find_if(servers_.begin(), servers_.end(), [&](const Server& server) {
    return server.elected && server.term == term;
  });
  if (leader == servers_.end()) {
    return {leaders_.empty() ? "no server has ever reported that it was elected"
                             : "term " + to_string(term) + " has no leader"};
  }
  if (goal == "leader_elected") return {};
  // Until it has an entry of its own term, a leader cannot tell what else is committed.
  const uint64_t due =
      leader->log.last_term() == term ? goal_ : std::min(goal_, leader->commit_index);
  for (uint32_t i = 0; i < servers_.size() && goal_ > 0; ++i) {
    const Server& server = servers_[i];
    const uint64_t goal_term = commits_.at(goal_).term;
    if (!server.log.holds(goal_, goal_term))
      return {roster_.name(NodeId(i)) + " lacks the committed " + entry_name(goal_, goal_term),
              NodeId(i)};
    if (server.last_applied >= due) continue;
    return {roster_.name(NodeId(i)) + " has applied " + to_string(server.last_applied) + " of " +
                to_string(due) + " committed entries",
            NodeId(i)};
  }
  return {};
}

}  // namespace ordain::maelstrom
