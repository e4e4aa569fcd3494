#include "protocols/raft/tell.h"

#include "protocols/raft/facts.h"
#include "sim/check/by_node.h"
#include "sim/core/told.h"

namespace ordain::raft {
namespace {

std::string number(uint64_t value) { return std::to_string(value); }

std::string tell_elected(const Elected& fact) {
  return "is elected leader of term " + number(fact.term) + " with the votes of " +
         names_of(fact.voters);
}

std::string tell_refused(const VoteRefused& fact) {
  const std::string whom =
      std::string("refuses ") + name_of(fact.candidate) + " its vote in term " + number(fact.term);
  switch (fact.reason) {
    case Refusal::voted_for_another:
      return whom + ": it has voted for another";
    case Refusal::log_behind:
      return whom + ": the candidate's log is behind its own";
    case Refusal::hears_a_leader:
      return whom + ": it hears from a leader";
    default:
      return whom + ": the request is of an older term";
  }
}

std::string tell_recovered(const Recovered& fact) {
  std::string text = std::string("recovers from its disk: term ") + number(fact.term) +
                     ", a log of " + number(fact.last_index) +
                     (fact.last_index == 1 ? " entry" : " entries");
  if (fact.cut > 0) text += "; a torn one at its end is cut off";
  return text;
}

template <class F>
std::string tell_configuration(const F& fact) {
  std::string text = names_of(fact.voters);
  if (!fact.outgoing.empty()) {
    text = "those of " + names_of(fact.outgoing) + " and of " + text + " together";
  }
  if (!fact.learners.empty()) text += ", with " + names_of(fact.learners) + " learning";
  return text;
}

std::string tell_halted(const Halted& fact) {
  switch (fact.reason) {
    case HaltReason::unreadable_hard_state:
      return "cannot read its term and vote, and stops for good rather than vote twice";
    case HaltReason::unreadable_snapshot:
      return "cannot read its snapshot, and stops for good rather than forget it";
    case HaltReason::lost_disk:
      return "finds nothing of what it was on its disk, and does not come back as that server";
    case HaltReason::missing_snapshot:
      return std::string("finds a log that begins at index ") + number(fact.index) +
             " and no snapshot of what came before, and stops for good";
    default:
      break;
  }
  return std::string("cannot read entry ") + number(fact.index) +
         " of its log, and stops for good rather than forget it";
}

std::string_view why(StepDown reason) {
  switch (reason) {
    case StepDown::quorum_lost:
      return "hears from no quorum";
    case StepDown::removed:
      return "has committed its own removal";
    case StepDown::disk_hangs:
      return "waits in vain for its disk";
    case StepDown::leader_found:
      return "hears from a leader of its term";
    case StepDown::higher_term:
      break;
  }
  return "meets a higher term";
}

std::string tell_stepped_down(const SteppedDown& fact) {
  if (!fact.led) return "";
  return std::string(why(fact.reason)) + " and steps down as leader of term " + number(fact.term);
}

// The fact names only the first server of a request.
std::string tell_request(const AdminAsked& asked) {
  const std::string server = name_of(asked.server);
  switch (asked.command) {
    case AdminCommand::transfer:
      return "transfer leadership to " + server;
    case AdminCommand::add:
      return "add " + server + " as a voter";
    case AdminCommand::remove:
      return "remove " + server;
    case AdminCommand::learner:
      return "make " + server + " a learner";
    case AdminCommand::voters:
      break;
  }
  return "change the voters to a set with " + server;
}

std::string tell_administration(const Fact& fact) {
  return told(
      fact,
      [](const ConfigAppended& entry) {
        return "appends a configuration at index " + number(entry.index) + ": " +
               tell_configuration(entry);
      },
      [](const ConfigCommitted& now) {
        return now.leading ? "commits the configuration of " + tell_configuration(now) : "";
      },
      [](const CaughtUp& caught) {
        return (caught.quick ? "has brought " : "gives up bringing ") + names_of(caught.servers) +
               " up to date" + (caught.quick ? "" : ": it is too slow");
      },
      [](const AdminAsked& asked) { return "(the operator) asks to " + tell_request(asked); },
      [](const AdminEnded& ended) {
        return std::string("(the operator) ") + (ended.done ? "has completed" : "gives up") +
               " its " + std::string(enum_name(ended.command)) + " request";
      },
      [](const TransferBegan& began) {
        return "begins to hand leadership to " + name_of(began.target);
      },
      [](const HandedOver& over) {
        return "tells " + name_of(over.target) + ", which has caught up, to stand for election now";
      },
      [](const TransferGivenUp& given_up) {
        return "gives up handing leadership to " + name_of(given_up.target);
      });
}

}  // namespace

std::string tell(const FactEvent& event) {
  const std::string text = told(
      event.fact, tell_elected, tell_refused, tell_stepped_down, tell_recovered, tell_halted,
      [](const BecameCandidate& fact) {
        return std::string(fact.by_transfer ? "is asked to lead and" : "hears from no leader and") +
               " stands for election in term " + number(fact.term);
      },
      [](const AskedForPreVotes& fact) {
        return "hears from no leader and asks who would vote for it in term " +
               number(fact.next_term);
      },
      [](const PreVoteGranted& fact) {
        return "would vote for " + name_of(fact.candidate) + " in term " + number(fact.next_term);
      },
      [](const Committed& fact) {
        if (!fact.leading) return std::string();
        return "commits entry " + number(fact.index) + " of term " + number(fact.term);
      },
      [](const Truncated& fact) {
        return "cuts its log from index " + number(fact.from) +
               " on: the leader has other entries there";
      },
      [](const SnapshotTaken& fact) {
        return "takes a snapshot, and drops its log up to index " + number(fact.index);
      },
      [](const SnapshotInstalled& fact) {
        return "goes on from the leader's snapshot of everything up to index " + number(fact.index);
      });
  return text.empty() ? tell_administration(event.fact) : text;
}

}  // namespace ordain::raft
