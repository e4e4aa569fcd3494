#include "protocols/raft/properties/matching.h"

namespace ordain::raft {

// A new leadership starts from nothing, too (Figure 2).
void MatchMonotonic::on(const Matched& matched, const FactEvent& at, Report& report) {
  Believed& before = believed[at.node][matched.follower];
  if (before.term == matched.term && matched.index < before.index) {
    report.violated(name(),
                    name_of(at.node) + "'s matchIndex for " + name_of(matched.follower) +
                        " decreased from " + std::to_string(before.index) + " to " +
                        std::to_string(matched.index) + " in term " + std::to_string(matched.term),
                    at);
  }
  before = {matched.term, matched.index};
}

void NextGtMatch::on(const Matched& matched, const FactEvent& at, Report& report) {
  if (matched.next_index > matched.index) return;
  report.violated(name(),
                  name_of(at.node) + "'s nextIndex for " + name_of(matched.follower) + " is " +
                      std::to_string(matched.next_index) +
                      ", which is not greater than its matchIndex of " +
                      std::to_string(matched.index),
                  at);
}

void MatchTruth::on(const Matched& matched, const FactEvent& at, Report& report) {
  const GhostLog& log = logs[matched.follower];
  const bool compacted = matched.prefix_hash == GhostLog::kUnknown;
  const bool missing = log.last_index() < matched.index;
  if (!missing && (compacted || log.may_hold(matched.index, matched.prefix_hash))) return;
  if (term[matched.follower] > matched.term) return;
  const std::string its = name_of(matched.follower) + "'s log";
  report.violated(
      name(),
      name_of(at.node) + ", leader of term " + std::to_string(matched.term) + ", assumes that " +
          its + " matches its own up to index " + std::to_string(matched.index) +
          (missing ? ", but on disk that log ends at index " + std::to_string(log.last_index())
                   : ", but the entries at that index differ"),
      at);
}

}  // namespace ordain::raft
