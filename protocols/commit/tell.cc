#include "protocols/commit/tell.h"

#include "protocols/commit/facts.h"
#include "protocols/commit/versions.h"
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
      return ": a participant voted no";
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

}  // namespace

std::string display_summary(const Party& party) { return name_of(party.site); }

std::string display_summary(const Versions& versions) {
  std::vector<std::string> parts;
  for (const auto& [key, written] : versions.by_key) {
    for (const Version& version : written) {
      parts.push_back("k" + std::to_string(key) + "=" + std::to_string(version.value) + " by " +
                      name_of(version.txn));
    }
  }
  return parts.empty() ? "no writes" : join(parts, ", ");
}

std::string display_summary(const WorkBegan& began) {
  return "starts its part of " + name_of(began.txn);
}

std::string display_summary(const RolledBack& undone) {
  return "rolls back " + name_of(undone.txn) + why(undone.reason);
}

// A single participant is often the coordinator itself.
std::string display_summary(const VotesRequested& requested) {
  if (requested.participants.count() == 1) {
    return "starts the vote on " + name_of(requested.txn) + ", whose only participant is " +
           names_of(requested.participants);
  }
  return "sends Prepare for " + name_of(requested.txn) + " to " + names_of(requested.participants);
}

std::string display_summary(const Voted& voted) {
  const std::string vote(voted.vote == Vote::read_only ? "read-only" : enum_name(voted.vote));
  return "votes " + vote + " on " + name_of(voted.txn) +
         (voted.reason == Reason::forgotten ? ": it has lost the transaction's work" : "");
}

std::string display_summary(const Decided& decided) {
  return "decides to " + std::string(enum_name(decided.outcome)) + " " + name_of(decided.txn) +
         why(decided.reason);
}

std::string display_summary(const KeyWritten& written) {
  return "applies " + name_of(written.txn) + " as write " + std::to_string(written.place) +
         " of k" + std::to_string(written.key);
}

std::string display_summary(const LockListed& listed) {
  if (listed.of == 0) return "has an empty lock table";
  return "has " + name_of(listed.holder) + " on k" + std::to_string(listed.key) +
         " in its lock table";
}

std::string tell(const FactEvent& event) {
  const Fact& fact = event.fact;
  if (fact.is<InDoubt>()) {
    const auto doubt = fact.as<InDoubt>();
    const std::string cause = doubt.coordinator == event.node
                                  ? " as a participant"
                                  : ": no decision from " + name_of(doubt.coordinator);
    return "is in doubt about " + name_of(doubt.txn) + cause + "; holds " + locks_of(doubt.locks);
  }
  if (fact.is<DoubtEnded>()) {
    const auto ended = fact.as<DoubtEnded>();  // `lasted` omits the time before a restart
    return "is no longer in doubt: " + name_of(ended.txn) +
           (ended.outcome == Outcome::commit ? " committed" : " aborted");
  }
  if (fact.is<Suspected>()) {
    const auto suspected = fact.as<Suspected>();
    if (suspected.site == event.node)
      return "times out in " + name_of(suspected.txn) + ": its own participant has not replied";
    return "times out waiting for " + name_of(suspected.site) + " in " + name_of(suspected.txn);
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
  if (fact.is<VotesRequested>()) return display_summary(fact.as<VotesRequested>());
  if (fact.is<Voted>()) return display_summary(fact.as<Voted>());
  return fact.is<Decided>() ? display_summary(fact.as<Decided>()) : "";
}

}  // namespace ordain::commit
