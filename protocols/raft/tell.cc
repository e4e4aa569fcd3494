#include "protocols/raft/tell.h"

#include "protocols/raft/facts.h"
#include "sim/base/strings.h"
#include "sim/check/by_node.h"
#include "sim/core/told.h"

namespace ordain::raft {
namespace {

std::string number(uint64_t value) { return std::to_string(value); }

std::string tell_elected(const Elected& fact) {
  constexpr size_t kMostNamed = 7;
  const size_t votes = fact.voters.count();
  return "is elected leader of term " + number(fact.term) + " with votes from " +
         (votes > kMostNamed ? number(votes) + " servers" : names_of(fact.voters));
}

std::string tell_refused(const VoteRefused& fact) {
  const std::string denies = "denies " + name_of(fact.candidate) + "'s RequestVote";
  const std::string whom = denies + " for term " + number(fact.term);
  switch (fact.reason) {
    case Refusal::voted_for_another:
      return whom + ": it has already voted";
    case Refusal::log_behind:
      return whom + ": its own log is more up-to-date";
    case Refusal::hears_a_leader:
      return whom + ": it has a current leader";
    default:  // the fact has the server's term, not the request's
      return denies + " as stale: it is now in term " + number(fact.term);
  }
}

std::string tell_recovered(const Recovered& fact) {
  std::string text = std::string("recovers from disk: term ") + number(fact.term) +
                     ", last log index " + number(fact.last_index);
  if (fact.cut > 0) text += "; truncates a torn entry";
  return text;
}

template <class F>
std::string tell_configuration(const F& fact) {
  std::string text = names_of(fact.voters);
  if (!fact.outgoing.empty()) {
    text = "joint, old " + names_of(fact.outgoing) + " and new " + text;
  }
  if (!fact.learners.empty()) text += "; non-voting " + names_of(fact.learners);
  return text;
}

std::string tell_halted(const Halted& fact) {
  switch (fact.reason) {
    case HaltReason::unreadable_hard_state:
      return "halts: currentTerm and votedFor are unreadable on its disk";
    case HaltReason::unreadable_snapshot:
      return "halts: its snapshot is unreadable";
    case HaltReason::lost_disk:
      return "halts: its disk was wiped, so it cannot safely rejoin";
    case HaltReason::missing_snapshot:
      return std::string("halts: its log begins at index ") + number(fact.index) +
             ", but it has no snapshot";
    default:
      break;
  }
  return std::string("halts: log entry ") + number(fact.index) + " is unreadable";
}

std::string_view why(StepDown reason) {
  switch (reason) {
    case StepDown::quorum_lost:
      return "no quorum replies";
    case StepDown::removed:
      return "its removal is committed";
    case StepDown::disk_hangs:
      return "its disk hangs";
    case StepDown::leader_found:
      return "the term has another leader";
    case StepDown::higher_term:
      break;
  }
  return "it sees a higher term";
}

std::string tell_stepped_down(const SteppedDown& fact) {
  if (!fact.led) return "";
  return "steps down as leader of term " + number(fact.term) + ": " + std::string(why(fact.reason));
}

std::string tell_administration(const Fact& fact) {
  return told(
      fact,
      [](const ConfigAppended& entry) {
        return "appends a configuration at index " + number(entry.index) + ": " +
               tell_configuration(entry);
      },
      [](const ConfigCommitted& now) {
        return now.leading ? "commits the configuration: " + tell_configuration(now) : "";
      },
      [](const CaughtUp& caught) {
        return (caught.quick ? "completes the catch-up of " : "aborts the catch-up of ") +
               names_of(caught.servers) + (caught.quick ? "" : ": too slow");
      },
      [](const AdminAsked& asked) {
        return "(the operator) asks to " + tell_request(asked.command, asked.server);
      },
      [](const AdminResumed& asked) {
        return "(the operator) asks again to " + tell_request(asked.command, asked.server);
      },
      [](const LeaderYielded& yielded) {
        return "is the leader, but does not ignore the candidate " + name_of(yielded.candidate);
      },
      [](const AdminEnded& ended) {
        return std::string("(the operator) ") + (ended.done ? "completes" : "abandons") + " its " +
               std::string(enum_name(ended.command)) + " request";
      },
      [](const TransferBegan& began) {
        return "starts a leadership transfer to " + name_of(began.target);
      },
      [](const HandedOver& over) {
        return "sends TimeoutNow to " + name_of(over.target) + ", whose log is up to date";
      },
      [](const TransferGivenUp& given_up) {
        return "aborts the leadership transfer to " + name_of(given_up.target);
      });
}

}  // namespace

std::string tell_with_mutants(const FactEvent& event, const std::vector<std::string>& mutants) {
  if (!event.fact.is<VoteRefused>() || !is_listed("rx.retire_too_early", mutants)) return "";
  const auto refused = event.fact.as<VoteRefused>();
  if (refused.reason != Refusal::log_behind) return "";
  return tell_refused(refused) + ", or it is not a voter in its own configuration";
}

std::string tell(const FactEvent& event) {
  const std::string text = told(
      event.fact, tell_elected, tell_refused, tell_stepped_down, tell_recovered, tell_halted,
      [](const BecameCandidate& fact) {
        return "becomes a candidate in term " + number(fact.term) +
               (fact.by_transfer ? " after TimeoutNow" : " after an election timeout");
      },
      [](const AskedForPreVotes& fact) {
        return "sends PreVote for term " + number(fact.next_term) + " after an election timeout";
      },
      [](const PreVoteGranted& fact) {
        return "grants " + name_of(fact.candidate) + "'s PreVote for term " +
               number(fact.next_term);
      },
      [](const Committed& fact) {
        if (!fact.leading) return std::string();
        return "commits entry " + number(fact.index) + " of term " + number(fact.term);
      },
      [](const Truncated& fact) {
        return "truncates its log from index " + number(fact.from) + ": conflict with the leader";
      },
      [](const SnapshotTaken& fact) {
        return "takes a snapshot and compacts its log up to index " + number(fact.index);
      },
      [](const SnapshotInstalled& fact) {
        return "installs the leader's snapshot up to index " + number(fact.index);
      });
  return text.empty() ? tell_administration(event.fact) : text;
}

std::string tell_request(AdminCommand command, NodeId first) {
  const std::string server = name_of(first);
  switch (command) {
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
  return "change the voters to a set that includes " + server;
}

}  // namespace ordain::raft
