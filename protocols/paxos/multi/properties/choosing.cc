#include "protocols/paxos/multi/properties/choosing.h"

#include "sim/base/quirks/protocols.h"

namespace ordain::multi_paxos {
namespace {

std::string in_slot(uint64_t slot) { return " in slot " + std::to_string(slot); }

}  // namespace

void Agreement::on(const Accepted& vote, const FactEvent& at, Report& report) {
  if (!votes_.accept(vote, at.node)) return;
  choose(vote.slot, vote.ballot, vote.value, at, report);
}

void Agreement::choose(uint64_t slot, const Ballot& ballot, uint64_t value, const FactEvent& at,
                       Report& report) {
  const Votes::Decision& decision = votes_.choose(slot, ballot, value);
  if (decision.value == value) return;
  report.violated(name(),
                  "two values are chosen" + in_slot(slot) + ": one in ballot " +
                      paxos::name_of(decision.ballot) + ", another in ballot " +
                      paxos::name_of(ballot),
                  at);
}

LearnedImpliesChosen::LearnedImpliesChosen(const Setting& setting) : votes_(setting) {}

void LearnedImpliesChosen::on(const Accepted& vote, const FactEvent& at, Report&) {
  if (!votes_.accept(vote, at.node)) return;
  votes_.choose(vote.slot, vote.ballot, vote.value);
}

void LearnedImpliesChosen::on(const Chosen& chosen, const FactEvent& at, Report& report) {
  const Ballot ballot = chosen.ballot;
  const bool has_quorum = votes_.had_quorum(chosen.slot, ballot, chosen.value);
  votes_.choose(chosen.slot, ballot, chosen.value);
  if (has_quorum) return;
  report.violated(name(),
                  name_of(at.node) + " treats its value as chosen" + in_slot(chosen.slot) +
                      " in ballot " + paxos::name_of(ballot) + ", but no quorum has accepted it",
                  at, "leader");
}

void LearnedImpliesChosen::on(const Applied& applied, const FactEvent& at, Report& report) {
  const Votes::Decision& decision = votes_.decision(applied.slot);
  if (decision.chosen() && decision.value == applied.value) return;
  // A leader may have counted a lost vote, and its report of that may still wait for its disk.
  if (!decision.chosen() && votes_.had_quorum(applied.slot, applied.value)) return;
  report.violated(name(),
                  name_of(at.node) + " executed a value" + in_slot(applied.slot) +
                      (decision.chosen() ? " that is not the chosen one"
                                         : " before any value was chosen there"),
                  at, "replica");
}

SafeAt::SafeAt(const Setting& setting)
    : votes_(setting), only_at_proposals_(setting.rules.has(quirk::partial_consensus_checks)) {}

// A vote proves a proposal, whose own fact a crash of the leader may have lost.
void SafeAt::on(const Accepted& vote, const FactEvent& at, Report& report) {
  if (!only_at_proposals_) on(Proposed{vote.slot, vote.ballot, vote.value}, at, report);
  if (votes_.accept(vote, at.node)) choose(vote.slot, {vote.ballot, vote.value}, at, report);
}

void SafeAt::on(const Proposed& proposed, const FactEvent& at, Report& report) {
  Proposal now{proposed.ballot, proposed.value};
  compare(proposed.slot, now, votes_.decision(proposed.slot), at, report);
  if (proposed.slot >= proposals_.size()) proposals_.resize(proposed.slot + 1);
  auto& [highest, rival] = proposals_[proposed.slot];
  if (now.ballot > highest.ballot) std::swap(now, highest);
  if (now.value != highest.value && now.ballot >= rival.ballot) rival = now;
}

void SafeAt::choose(uint64_t slot, const Proposal& chosen, const FactEvent& at, Report& report) {
  votes_.choose(slot, chosen.ballot, chosen.value);
  if (only_at_proposals_ || slot >= proposals_.size()) return;
  const auto& [highest, rival] = proposals_[slot];
  compare(slot, highest.value != chosen.value ? highest : rival, chosen, at, report);
}

void SafeAt::compare(uint64_t slot, const Proposal& proposal, const Proposal& chosen,
                     const FactEvent& at, Report& report) const {
  if (chosen.value == proposal.value || !chosen.chosen() || chosen.ballot >= proposal.ballot)
    return;
  report.violated(
      name(),
      name_of(proposal.ballot.node) + (at.fact.is<Proposed>() ? " proposes" : " has proposed") +
          " a value" + in_slot(slot) + " in ballot " + paxos::name_of(proposal.ballot) +
          " that differs from the one chosen in ballot " + paxos::name_of(chosen.ballot),
      at);
}

void OneValuePerBallot::compare(uint64_t slot, const Seen& now, const FactEvent& at,
                                Report& report) {
  if (slot >= first_.size()) first_.resize(slot + 1);
  Seen* seen = &first_[slot];
  if (!seen->ballot.valid()) *seen = now;
  if (seen->ballot != now.ballot)
    seen = &others_.try_emplace({slot, now.ballot}, now).first->second;
  if (seen->value == now.value) return;
  report.violated(name(),
                  name_of(seen->node) + " and " + name_of(at.node) +
                      " have different values for ballot " + paxos::name_of(now.ballot) +
                      in_slot(slot),
                  at);
}

QuorumIntersection::QuorumIntersection(const Setting& setting)
    : votes_(setting), only_at_choices_(setting.rules.has(quirk::partial_consensus_checks)) {}

void QuorumIntersection::on(const Chosen& chosen, const FactEvent& at, Report& report) {
  decisions_.push_back({chosen.slot, chosen.voters, at.node});
  check(decisions_.back(), at, report);
}

void QuorumIntersection::on(const Reconfigured& change, const FactEvent& at, Report& report) {
  votes_.reconfigure(change);
  if (only_at_choices_) return;
  std::erase_if(decisions_, [&](const Decision& one) { return one.slot <= change.slot; });
  for (const Decision& decision : decisions_) check(decision, at, report);
}

void QuorumIntersection::check(const Decision& decision, const FactEvent& at,
                               Report& report) const {
  if (votes_.is_quorum(decision.voters, decision.slot)) return;
  report.violated(name(),
                  name_of(decision.leader) + " treats its value as chosen" +
                      in_slot(decision.slot) + " without a quorum of that slot's configuration",
                  at);
}

}  // namespace ordain::multi_paxos
