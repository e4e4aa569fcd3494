#include "protocols/raft/properties/elections.h"

namespace ordain::raft {

// Two leaders at once are legal as long as their terms differ.
void ElectionSafety::on(const Elected& won, const FactEvent& at, Report& report) {
  const auto [first, fresh] = leader_of.emplace(won.term, at.node);
  if (fresh || first->second == at.node) return;
  report.violated(name(),
                  name_of(first->second) + " and " + name_of(at.node) +
                      " were both elected in term " + std::to_string(won.term),
                  at);
}

void VoteOnce::on(const Voted& vote, const FactEvent& at, Report& report) {
  const auto [first, fresh] = voted_for[at.node].emplace(vote.term, vote.candidate);
  if (fresh || first->second == vote.candidate) return;
  report.violated(name(),
                  name_of(at.node) + " voted for " + name_of(first->second) + " and for " +
                      name_of(vote.candidate) + " in term " + std::to_string(vote.term),
                  at);
}

void VoteOnce::on(const Recovered& disk, const FactEvent& at, Report&) {
  if (replacements.is_replaced(at.node, disk)) voted_for[at.node].clear();
}

void TermMonotonic::compare(uint64_t now, const FactEvent& at, Report& report) {
  uint64_t& before = term[at.node];
  const bool recovered = at.fact.is<Recovered>();
  if (recovered && replacements.is_replaced(at.node, at.fact.as<Recovered>())) before = 0;
  if (recovered ? now < before : now <= before) {
    report.violated(name(),
                    name_of(at.node) + (recovered ? " recovered with" : " moved to") + " term " +
                        std::to_string(now) + " after term " + std::to_string(before),
                    at, recovered ? "recovered" : "advanced");
  }
  before = now;
}

void LeaderAppendOnly::on(const Truncated& cut, const FactEvent& at, Report& report) {
  if (!cut.leading) return;
  report.violated(name(),
                  name_of(at.node) + " truncated its log from index " + std::to_string(cut.from) +
                      " while it was the leader",
                  at);
}

}  // namespace ordain::raft
