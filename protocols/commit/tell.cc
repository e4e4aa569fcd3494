#include "protocols/commit/tell.h"

#include "protocols/commit/facts.h"
#include "sim/base/text.h"
#include "sim/check/by_node.h"

namespace ordain::commit {
namespace {

std::string why(Reason reason) {
  switch (reason) {
    case Reason::none:
      return "";
    case Reason::refused:
      return ": a precondition failed";
    case Reason::in_the_way:
      return ": lock conflict with an older transaction";
    case Reason::deadlock:
      return ": deadlock victim, youngest in a wait-for cycle";
    case Reason::silent:
      return ": timeout";
    case Reason::forgotten:
      return ": a participant lost its work";
    case Reason::interrupted:
      return ": its coordinator crashed";
    case Reason::done_before:
      return ": an earlier attempt has already voted";
    case Reason::moved:
      return ": its shard has moved";
  }
  return "";
}

std::string locks_of(uint64_t count) {
  return std::to_string(count) + (count == 1 ? " lock" : " locks");
}

std::string tell_vote(const Fact& fact) {
  if (fact.is<VotesRequested>()) {
    const auto requested = fact.as<VotesRequested>();
    return "sends Prepare for " + name_of(requested.txn) + " to " +
           names_of(requested.participants);
  }
  if (fact.is<Voted>()) {
    const auto voted = fact.as<Voted>();
    const std::string vote(voted.vote == Vote::read_only ? "read-only" : enum_name(voted.vote));
    return "votes " + vote + " on " + name_of(voted.txn) +
           (voted.reason == Reason::forgotten ? ": it has lost the transaction's work" : "");
  }
  if (fact.is<Decided>()) {
    const auto decided = fact.as<Decided>();
    return "decides to " + std::string(enum_name(decided.outcome)) + " " + name_of(decided.txn) +
           why(decided.reason);
  }
  return "";
}

}  // namespace

std::string tell(const FactEvent& event) {
  const Fact& fact = event.fact;
  if (fact.is<InDoubt>()) {
    const auto doubt = fact.as<InDoubt>();
    return "is in doubt about " + name_of(doubt.txn) + ": no decision from " +
           name_of(doubt.coordinator) + "; holds " + locks_of(doubt.locks);
  }
  if (fact.is<DoubtEnded>()) {
    const auto ended = fact.as<DoubtEnded>();
    return "learns that " + name_of(ended.txn) +
           (ended.outcome == Outcome::commit ? " committed" : " aborted") + " after " +
           format_seconds(ended.lasted.ns) + " in doubt";
  }
  if (fact.is<Suspected>()) {
    const auto suspected = fact.as<Suspected>();
    const bool own = suspected.site == event.node;
    return "times out waiting for " + (own ? "its own part" : name_of(suspected.site)) + " in " +
           name_of(suspected.txn);
  }
  if (fact.is<LockAwaited>()) {
    const auto awaited = fact.as<LockAwaited>();
    return "blocks " + name_of(awaited.txn) + ": " + name_of(awaited.holder) +
           " holds the lock on k" + std::to_string(awaited.key);
  }
  if (fact.is<RolledBack>()) {
    // Other rollbacks are so frequent that they would hide these in a condensed timeline.
    const auto undone = fact.as<RolledBack>();
    const bool conflict = undone.reason == Reason::deadlock || undone.reason == Reason::in_the_way;
    return conflict ? "aborts " + name_of(undone.txn) + why(undone.reason) : "";
  }
  if (fact.is<Halted>()) return "halts: its log is unreadable";
  return tell_vote(fact);
}

}  // namespace ordain::commit
