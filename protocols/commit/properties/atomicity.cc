#include "protocols/commit/properties/atomicity.h"

#include "sim/base/text.h"
#include "sim/check/by_node.h"

namespace ordain::commit {
namespace {

std::string ending(Outcome outcome) { return outcome == Outcome::commit ? "commits " : "aborts "; }

}  // namespace

void Agreement::on(const Decided& decided, const FactEvent& at, Report& report) {
  const auto [first, fresh] = decisions.try_emplace(decided.txn, First{decided.outcome, at.node});
  if (fresh || first->second.outcome == decided.outcome) return;
  const auto [outcome, site] = first->second;
  const std::string other =
      site != at.node ? ", but " + name_of(site) + " " + ending(outcome) + "it"
                      : " after it had decided to " + std::string(enum_name(outcome)) + " it";
  report.violated(
      name(), name_of(at.node) + " " + ending(decided.outcome) + name_of(decided.txn) + other, at);
}

void Irrevocable::on(const Decided& decided, const FactEvent& at, Report& report) {
  const auto [first, fresh] =
      decisions.try_emplace(std::pair{decided.txn, at.node}, decided.outcome);
  if (fresh || first->second == decided.outcome) return;
  report.violated(name(),
                  name_of(at.node) + " " + ending(decided.outcome) + name_of(decided.txn) +
                      ", reversing its earlier decision",
                  at);
}

void CommitValidity::on(const VotesRequested& request, const FactEvent&, Report&) {
  polls[request.txn].participants = request.participants;
}

void CommitValidity::on(const Voted& voted, const FactEvent& at, Report&) {
  if (voted.vote != Vote::no) polls[voted.txn].yes.add(at.node);
}

void CommitValidity::on(const Decided& decided, const FactEvent& at, Report& report) {
  if (decided.outcome != Outcome::commit) return;
  const NodeBits missing = polls[decided.txn].missing();
  if (missing.empty()) return;
  std::string names;
  missing.for_each([&](NodeId site) { names += (names.empty() ? "" : ", ") + name_of(site); });
  report.violated(
      name(),
      name_of(at.node) + " commits " + name_of(decided.txn) + " without a yes vote from " + names,
      at);
}

void AbortValidity::on(const VotesRequested& request, const FactEvent& at, Report&) {
  Poll& poll = polls[request.txn];
  poll.participants = request.participants;
  poll.excused = poll.excused || speakers.late(at);
}

void AbortValidity::on(const Voted& voted, const FactEvent& at, Report&) {
  if (voted.vote != Vote::no) polls[voted.txn].yes.add(at.node);
}

void AbortValidity::on(const Suspected& suspected, const FactEvent&, Report&) {
  polls[suspected.txn].excused = true;
}

void AbortValidity::on(const InDoubt& doubt, const FactEvent&, Report&) {
  polls[doubt.txn].excused = true;
}

void AbortValidity::on(const Decided& decided, const FactEvent& at, Report& report) {
  if (decided.outcome != Outcome::abort) return;
  const Poll& poll = polls[decided.txn];
  const bool all = !poll.participants.empty() && poll.missing().empty();
  if (!all || poll.excused) return;
  report.violated(name(),
                  name_of(at.node) + " aborts " + name_of(decided.txn) +
                      " although all participants voted yes and nothing failed",
                  at);
}

void AbortValidity::on(const Recovered& recovered, const FactEvent& at, Report&) {
  speakers.take_over(recovered, at);
  for (auto& [txn, poll] : polls) poll.excused = true;
}

}  // namespace ordain::commit
