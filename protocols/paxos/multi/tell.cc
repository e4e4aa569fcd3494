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
  std::string text = std::string("leads in ") + ballot(fact.ballot) + " with the promises of " +
                     names_of(fact.voters);
  if (fact.reported == 0) return text + ": from slot " + number(fact.slot) + " on it is free";
  return text + ", which report " + number(fact.reported) +
         (fact.reported == 1 ? " value" : " values") + " from slot " + number(fact.slot) +
         " on that may have been chosen: it proposes " + (fact.reported == 1 ? "it" : "them") +
         " again";
}

std::string tell_recovered(const Recovered& fact) {
  std::string text = "recovers from its disk: ";
  text += !fact.ballot.valid() ? std::string("no promise yet")
                               : std::string("a promise of ") + ballot(fact.ballot);
  if (fact.snapshot > 0) text += ", a snapshot up to slot " + number(fact.snapshot);
  if (fact.last > fact.snapshot) text += ", accepted values up to slot " + number(fact.last);
  if (fact.cut > 0) text += "; a torn record at its journal's end is cut off";
  return text;
}

std::string tell_lost(const DiskLost& fact) {
  return std::string(fact.loss == Loss::empty_disk ? "finds its disk empty"
                                                   : "cannot read its disk") +
         ": it may have promised what it knows no more, and does not vote until the others have "
         "told it";
}

}  // namespace

std::string tell(const FactEvent& event) {
  const Fact& fact = event.fact;
  if (fact.is<ScoutSpawned>()) {
    return "hears from no leader and asks all to promise " +
           ballot({fact.as<ScoutSpawned>().round, event.node});
  }
  if (fact.is<Preempted>()) {
    const auto preempted = fact.as<Preempted>();
    if (!preempted.led) return "";
    return "meets " + ballot({preempted.by_round, preempted.by}) + " and stops leading in " +
           ballot({preempted.round, event.node});
  }
  return told(
      fact, tell_elected, tell_recovered, tell_lost,
      [](const PromiseWithheld& withheld) {
        return "promises " + name_of(withheld.ballot.node) + " nothing: " +
               (withheld.holder.valid() ? name_of(withheld.holder) + " has its lease"
                                        : std::string("somebody may still have its lease"));
      },
      [](const LeaseAcquired&) { return "has a lease: it may answer reads from its own state"; },
      [](const Retired&) { return "is left out by the new configuration and stops leading"; },
      [](const Resigned& resigned) {
        return "stops leading: slot " + number(resigned.slot) + " was decided in another ballot";
      },
      [](const GapFilled& gap) {
        return "fills slot " + number(gap.slot) + " with a no-op: nobody reported a value there";
      },
      [](const Chosen& chosen) {
        return "learns that slot " + number(chosen.slot) +
               " is chosen: " + names_of(chosen.voters) + " have accepted it";
      },
      [](const CaughtUp& caught) {
        return "is told the decisions of slots " + number(caught.from) + " to " +
               number(caught.to) + ", which it had missed";
      },
      [](const SnapshotInstalled& installed) {
        return "is given a snapshot of the state after slot " + number(installed.slot);
      },
      [](const Reconfigured& change) {
        return "learns in slot " + number(change.slot) + " that " + names_of(change.members) +
               " are to be configuration " + number(change.number);
      },
      [](const Rejoined& rejoined) {
        return "has been told what it may have known and votes again, in its life " +
               number(rejoined.life + 1);
      });
}

}  // namespace ordain::multi_paxos
