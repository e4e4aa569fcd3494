#include "protocols/paxos/multi/tell.h"

#include "protocols/paxos/ballot.h"
#include "protocols/paxos/multi/facts.h"
#include "protocols/paxos/multi/properties/setting.h"
#include "sim/check/by_node.h"
#include "sim/core/told.h"

namespace ordain::multi_paxos {
namespace {

std::string number(uint64_t value) { return std::to_string(value); }

std::string ballot(const Ballot& which) { return "ballot " + name_of(which); }

std::string tell_elected(const Elected& fact) {
  std::string text =
      "becomes leader of " + ballot(fact.ballot) + " with promises from " + names_of(fact.voters);
  if (fact.reported == 0) {
    return text + "; it may propose new commands from slot " + number(fact.slot);
  }
  return text + "; it re-proposes " + number(fact.reported) +
         (fact.reported == 1 ? " accepted value" : " accepted values") + " from slot " +
         number(fact.slot);
}

std::string tell_recovered(const Recovered& fact) {
  std::string text = "recovers from disk: ";
  text += !fact.ballot.valid() ? std::string("no promise")
                               : std::string("promised ") + ballot(fact.ballot);
  if (fact.snapshot > 0) text += ", snapshot up to slot " + number(fact.snapshot);
  if (fact.last > fact.snapshot) text += ", accepted values up to slot " + number(fact.last);
  if (fact.cut > 0) text += "; truncates a torn record";
  return text;
}

std::string tell_lost(const DiskLost& fact) {
  return std::string(fact.loss == Loss::empty_disk ? "finds its disk empty"
                                                   : "cannot read its disk") +
         "; it may have lost promises, so it does not vote until it has recovered from the other "
         "acceptors";
}

}  // namespace

std::string tell(const FactEvent& event) {
  const Fact& fact = event.fact;
  if (fact.is<ScoutSpawned>()) {
    return "times out and sends Prepare for " + ballot({fact.as<ScoutSpawned>().round, event.node});
  }
  if (fact.is<Preempted>()) {
    const auto preempted = fact.as<Preempted>();
    if (!preempted.led) return "";
    return "is preempted by " + ballot({preempted.by_round, preempted.by}) + " and abandons " +
           ballot({preempted.round, event.node});
  }
  return told(
      fact, tell_elected, tell_recovered, tell_lost,
      [](const PromiseWithheld& withheld) {
        return "withholds its Promise from " + name_of(withheld.ballot.node) + ": " +
               (withheld.holder.valid() ? name_of(withheld.holder) + " holds the lease"
                                        : std::string("an earlier lease may still be valid"));
      },
      [](const LeaseAcquired&) { return "acquires a lease and may serve reads locally"; },
      [](const Retired&) { return "steps down: the new configuration excludes it"; },
      [](const Resigned& resigned) {
        return "steps down: slot " + number(resigned.slot) + " was chosen in another ballot";
      },
      [](const GapFilled& gap) {
        return "fills the gap at slot " + number(gap.slot) + " with a no-op";
      },
      [](const Chosen& chosen) {
        return "learns that slot " + number(chosen.slot) +
               " is chosen: " + names_of(chosen.voters) + " accepted it";
      },
      [](const CaughtUp& caught) {
        if (caught.from == caught.to) return "catches up on slot " + number(caught.to);
        return "catches up on slots " + number(caught.from) + " to " + number(caught.to);
      },
      [](const SnapshotInstalled& installed) {
        return "installs a snapshot up to slot " + number(installed.slot);
      },
      [](const Reconfigured& change) {
        return "learns in slot " + number(change.slot) + " that " + names_of(change.members) +
               " will form configuration " + number(change.number);
      },
      [](const Rejoined& rejoined) {
        return "rejoins as an acceptor, in incarnation " + number(rejoined.life + 1);
      });
}

}  // namespace ordain::multi_paxos
