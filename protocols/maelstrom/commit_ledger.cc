#include "protocols/maelstrom/commit_ledger.h"

namespace ordain::maelstrom {
namespace {

std::string past_tense(Outcome outcome) {
  return outcome == Outcome::commit ? "committed" : "aborted";
}

}  // namespace

std::vector<PropertyText> CommitLedger::properties() {
  return {{"ac1_agreement", "2PC: all servers that decide a transaction decide the same (AC1)"},
          {"ac2_irrevocable", "2PC: a server never reverses its decision (AC2)"},
          {"ac3_unanimity", "2PC: a transaction commits only if all participants vote yes (AC3)"},
          {"ac5_termination",
           "with \"reports\": \"commit\": after healing, each yes voter decides (AC5)",
           PropertyKind::eventually}};
}

Breach CommitLedger::hear(const Fact& fact, NodeId node) {
  if (fact.is<Decided>()) return decide(fact.as<Decided>(), node);
  if (fact.is<Began>()) {
    transactions_[fact.as<Began>().transaction].participants = fact.as<Began>().participants;
    return {};
  }
  const auto [vote, id] = fact.as<Prepared>();
  Transaction& transaction = transactions_[id];
  Vote& kept = transaction.votes.try_emplace(node, vote).first->second;
  if (vote == Vote::no) return {};
  kept = vote;
  if (!transaction.outcomes.contains(node)) uncertain_.emplace(node, id);
  return {};
}

Breach CommitLedger::decide(const Decided& decided, NodeId node) {
  uncertain_.erase({node, decided.transaction});
  Transaction& transaction = transactions_[decided.transaction];
  const std::string did =
      past_tense(decided.outcome) + " transaction " + decided.transaction.name();
  const auto [own, is_new] = transaction.outcomes.try_emplace(node, decided.outcome);
  if (own->second != decided.outcome)
    return {"ac2_irrevocable", did + " after it had " + past_tense(own->second) + " it"};
  for (const auto& [other, outcome] : transaction.outcomes) {
    if (outcome == decided.outcome) continue;
    return {"ac1_agreement",
            did + ", but " + roster_.name(other) + " " + past_tense(outcome) + " it"};
  }
  if (decided.outcome == Outcome::abort || transaction.outcomes.size() > 1 || !is_new) return {};
  NodeBits silent = transaction.participants;
  for (const auto& [voter, vote] : transaction.votes) {
    if (vote == Vote::no)
      return {"ac3_unanimity", did + ", but " + roster_.name(voter) + " voted no", "no"};
    silent.remove(voter);
  }
  std::string names;
  silent.for_each(
      [&](NodeId server) { names += (names.empty() ? "" : ", ") + roster_.name(server); });
  if (names.empty()) return {};
  return {"ac3_unanimity", did + " without a vote from " + names, "missing"};
}

void CommitLedger::crash(NodeId node) {
  std::erase_if(uncertain_, [&](const auto& waiting) { return waiting.first == node; });
}

std::string CommitLedger::pending(std::string_view /*goal*/) const {
  if (uncertain_.empty()) return "";
  const auto& [node, transaction] = *uncertain_.begin();
  return roster_.name(node) + " voted yes on transaction " + transaction.name() +
         ", and has not decided";
}

GoalSubject CommitLedger::pending_subject() const {
  if (uncertain_.empty()) return {};
  const auto& [node, transaction] = *uncertain_.begin();
  return {node, Fact::of(Prepared{Vote::yes, transaction})};
}

}  // namespace ordain::maelstrom
