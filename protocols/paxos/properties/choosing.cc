#include "protocols/paxos/properties/choosing.h"

#include "sim/base/quirks/protocols.h"
#include "sim/check/by_node.h"

namespace ordain::paxos {
namespace {

std::string text(Value value) { return std::to_string(value); }

std::string text(const Chosen& chosen) {
  return text(chosen.value) + " (ballot " + name_of(chosen.ballot) + ", accepted by " +
         names_of(chosen.voters) + ")";
}

}  // namespace

void Validity::on_operation(const OpRecord& record, Report&) {
  const OpEvent& op = record.op;
  if (op.phase == OpPhase::invoke && op.function == Function::cas) proposed.insert(op.new_value);
}

void Validity::judge(const Chosen& chosen, const FactEvent& at, Report& report) {
  if (proposed.count(chosen.value) > 0) return;
  report.violated(name(), text(chosen) + " is chosen, but no client proposed it", at);
}

void Agreement::on(const Learned& learned, const FactEvent& at, Report& report) {
  if (first == kNoValue) {
    first = learned.value;
    learner = at.node;
  }
  if (first == learned.value) return compare_learned_with_chosen(at, report);
  report.violated(name(),
                  name_of(at.node) + " learns that " + text(learned.value) + " is chosen, but " +
                      name_of(learner) + " had learned " + text(first),
                  at, "learned");
}

void Agreement::judge(const Chosen& chosen, const FactEvent& at, Report& report) {
  const Chosen& before = ledger.chosen().front();
  if (before.value == chosen.value) return compare_learned_with_chosen(at, report);
  report.violated(name(), text(chosen) + " is chosen after " + text(before), at, "chosen");
}

void Agreement::compare_learned_with_chosen(const FactEvent& at, Report& report) const {
  if (first == kNoValue || ledger.chosen().empty() || ledger.is_chosen(first)) return;
  if (rules_.has(quirk::partial_consensus_checks)) return;
  report.violated(name(),
                  text(ledger.chosen().front()) + " is chosen, but " + name_of(learner) +
                      " has learned " + text(first),
                  at, "learned");
}

void LearnedImpliesChosen::on(const Learned& learned, const FactEvent& at, Report& report) {
  if (ledger.is_chosen(learned.value)) return;
  const auto votes = ledger.votes().find({learned.ballot, learned.value});
  const Voters durable = votes == ledger.votes().end() ? Voters{} : votes->second;
  std::string miscount;
  if ((learned.voters & durable) != learned.voters) {
    miscount = ": it counted " + names_of(learned.voters) + " in ballot " +
               name_of(learned.ballot) + ", and that vote is durable " +
               (durable.empty() ? "nowhere" : "only on " + names_of(durable));
  }
  report.violated(name(),
                  name_of(at.node) + " learns that " + text(learned.value) +
                      " is chosen, but no quorum has accepted it in a single ballot" + miscount,
                  at);
}

// Only pairs with the new vote or choice can differ, and a livelock has thousands of others.
bool ChosenStaysChosen::may_conflict(Value voted, bool is_choice) const {
  for (const Chosen& chosen : ledger.chosen()) {
    if (chosen.value != voted) return true;
  }
  if (!is_choice) return false;
  auto higher = ledger.votes().upper_bound({ledger.chosen().back().ballot, INT64_MAX});
  while (higher != ledger.votes().end() && higher->first.second == voted) ++higher;
  return higher != ledger.votes().end();
}

// A choice may complete after a higher ballot has been accepted here and there: both orders count.
void ChosenStaysChosen::compare(std::string_view signature, const FactEvent& at, Report& report) {
  for (const Chosen& chosen : ledger.chosen()) {
    auto higher = ledger.votes().upper_bound({chosen.ballot, INT64_MAX});
    for (; higher != ledger.votes().end(); ++higher) {
      const auto& [ballot, value] = higher->first;
      if (value == chosen.value) continue;
      report.violated(name(),
                      text(value) + " is accepted in ballot " + name_of(ballot) + " by " +
                          names_of(higher->second) + " although " + text(chosen) + " is chosen",
                      at, signature);
      return;
    }
  }
}

void QuorumIntersection::on(const Proposed& proposed, const FactEvent& at, Report& report) {
  begun_.push_back({proposed.ballot, proposed.voters});
  for (const Chosen& chosen : ledger_.chosen()) compare(begun_.back(), chosen, at, report);
}

bool QuorumIntersection::encode(Encoder& out) const {
  ledger_.encode(out, VoteLedger::Choosers::told);
  std::set<std::pair<Ballot, Voters>> begun;  // in which order decides nothing
  for (const Begun& ballot : begun_) begun.emplace(ballot.ballot, ballot.promises);
  ordain::encode(out, begun);
  return true;
}

void QuorumIntersection::compare(const Begun& begun, const Chosen& chosen, const FactEvent& at,
                                 Report& report) {
  if (begun.ballot <= chosen.ballot || !(begun.promises & chosen.voters).empty()) return;
  report.violated(name(),
                  std::string("ballot ") + name_of(begun.ballot) + " proposes with promises from " +
                      names_of(begun.promises) + ", a set disjoint from the quorum that chose " +
                      text(chosen),
                  at);
}

}  // namespace ordain::paxos
