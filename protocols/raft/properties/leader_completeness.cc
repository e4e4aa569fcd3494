#include "protocols/raft/properties/leader_completeness.h"

#include "sim/base/quirks/protocols.h"

namespace ordain::raft {

LeaderCompleteness::LeaderCompleteness(const Setting& setting)
    : only_at_elections_(setting.rules.has(quirk::partial_consensus_checks)),
      defers_(only_at_elections_ && setting.is_playground) {}

// A playground that names no rules has the old ones. It keeps its run and any failure, but must not
// pass with a late commit.
void LeaderCompleteness::finish(Report& report) {
  if (report.violations().empty() && !deferred_.violations().empty())
    report.add(deferred_.violations().front(), "late");
}

void LeaderCompleteness::on(const Appended& entry, const FactEvent& at, Report&) {
  GhostLog& log = logs[at.node];
  prefixes_.add(entry.index, entry.prefix_hash, log.hash_at(entry.index - 1));
  log.on_fact(at.fact);
}

void LeaderCompleteness::on(const Committed& commit, const FactEvent& at, Report& report) {
  commit_index[at.node] = commit.index;
  const Commit now{commit.index, commit.prefix_hash};
  for (auto it = leaders_.upper_bound(commit.current_term); it != leaders_.end(); ++it) {
    if (!prefixes_.may_extend(it->second.log, now))
      lacks(it->second, it->first, now, at, defers_ ? deferred_ : report);
  }
  const bool is_longest = now.index > longest_.index;
  const bool agrees =
      is_longest ? prefixes_.may_extend(now, longest_) : prefixes_.may_extend(longest_, now);
  if (!agrees && !only_at_elections_) {
    conflicting_[commit.current_term].emplace(now.index, now.prefix_hash);
    return;
  }
  if (is_longest) longest_ = now;
  Commit& last = highest[commit.current_term];
  if (commit.index > last.index) last = now;
}

void LeaderCompleteness::on(const Elected& won, const FactEvent& at, Report& report) {
  Commit last;
  for (auto it = highest.begin(); it != highest.end() && it->first < won.term; ++it) {
    if (it->second.index > last.index) last = it->second;
  }
  const GhostLog& log = logs[at.node];
  if (!log.may_hold(last.index, last.prefix_hash))
    lacks({{log.last_index()}, at.node}, won.term, last, at, report);
  const Leader leader{{won.last_index, log.hash_at(won.last_index)}, at.node};
  if (!only_at_elections_ || defers_) leaders_.emplace(won.term, leader);
  if (only_at_elections_) return;

  const auto compare = [&](const Commit& commit) {
    if (!prefixes_.may_extend(leader.log, commit)) lacks(leader, won.term, commit, at, report);
  };
  if (log.hash_at(last.index) == GhostLog::kUnknown) compare(last);
  for (auto it = conflicting_.begin(); it != conflicting_.end() && it->first < won.term; ++it) {
    for (const auto& [index, prefix_hash] : it->second) compare({index, prefix_hash});
  }
}

void LeaderCompleteness::lacks(const Leader& leader, uint64_t term, const Commit& commit,
                               const FactEvent& at, Report& report) const {
  const bool missing = leader.log.index < commit.index;
  const bool is_late = at.fact.is<Committed>();
  const std::string when =
      is_late ? " in term " + std::to_string(at.fact.as<Committed>().current_term) : "";
  report.violated(name(),
                  "entry " + std::to_string(commit.index) + " was committed" + when + ", but " +
                      name_of(leader.node) + (is_late ? " had become" : " became") +
                      " leader of term " + std::to_string(term) +
                      (missing ? " without it" : " with a different entry at that index"),
                  at, missing ? "missing" : "different");
}

// The tree follows from the hashes, and a leader's name decides only what a report says.
bool LeaderCompleteness::encode(Encoder& out) const {
  Hears::encode(out);
  if (only_at_elections_) return true;
  ordain::encode(out, conflicting_);
  out.word(leaders_.size());
  for (const auto& [term, leader] : leaders_) {
    out.word(term);
    ordain::encode(out, leader.log);
  }
  return true;
}

}  // namespace ordain::raft
