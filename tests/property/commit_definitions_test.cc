// Atomic commitment (BHG 7.3 and 7.5), defined over the sites' states, logs and messages.
#include <gtest/gtest.h>

#include "protocols/commit/paxos/server.h"
#include "protocols/commit/three_phase/server.h"
#include "protocols/commit/two_phase/server.h"
#include "sim/base/strings.h"
#include "tests/property/definitions.h"

namespace ordain::commit {
namespace {

using test::node_if;
using test::payload_if;
using test::RecordedStep;
using test::RunState;

// Everything that has ever been true of one transaction.
struct Past {
  NodeBits participants;  // the sites that hold its keys
  NodeBits voted_yes;
  NodeBits committed;
  NodeBits aborted;
};

bool agreement(const Past& txn) { return txn.committed.empty() || txn.aborted.empty(); }
bool irrevocable(const Past& txn) { return (txn.committed & txn.aborted).empty(); }
bool commit_validity(const Past& txn) {
  return txn.committed.empty() || (txn.participants & txn.voted_yes) == txn.participants;
}

const Site* site_at(const World& world, NodeId node) {
  if (const auto* server = node_if<two_phase::Server>(world, node)) return &server->site;
  if (const auto* server = node_if<three_phase::Server>(world, node)) return &server->site;
  if (const auto* server = node_if<paxos_commit::Server>(world, node)) return &server->site;
  return nullptr;
}

// A site decides when it logs the outcome, gives it to the client, or votes no on its writes.
class SiteActions {
 public:
  struct Change {
    Txn txn;
    NodeBits Past::*set = nullptr;
    bool is_promise = false;  // a yes vote that is not read-only
  };

  Past& past(Txn txn) { return past_[txn]; }

  // Returns the votes and decisions that have become durable since the previous state.
  std::vector<std::pair<NodeId, Change>> take(const RunState& state) {
    for (const RecordedStep& step : state.steps) {
      const Site* site = site_at(state.world, step.node);
      if (site == nullptr) continue;
      for (const RecordedStep::Output& output : step.outputs) read(output, step, *site);
      voting_[step.node].clear();
      for (const auto& [txn, work] : site->coordinated) {
        if (work.parts.empty() || work.working()) continue;
        voting_[step.node][{work.command.client, work.command.sequence}] = txn;
        for (const auto& [holder, parts] : work.parts) past_[txn].participants.add(holder);
      }
    }
    return changes_.take(state.world);
  }

 private:
  void read(const RecordedStep::Output& output, const RecordedStep& step, const Site& site) {
    const auto decide = [&](Txn txn, bool commits) {
      changes_.add(output.after, {txn, commits ? &Past::committed : &Past::aborted});
    };
    const auto read_record = [&](const auto* record) {
      if (record != nullptr) decide(record->txn, record->outcome == Outcome::commit);
    };
    const auto read_vote = [&](const auto* cast, const auto* request) {
      if (cast == nullptr) return;
      if (cast->vote != Vote::no)
        return changes_.add(output.after, {cast->txn, &Past::voted_yes, cast->vote == Vote::yes});
      if (find(request->participants, step.node)->writes) decide(cast->txn, false);
    };
    const Payload& value = output.value;
    read_record(payload_if<EndedRecord>(value));
    read_record(payload_if<two_phase::DecidedRecord>(value));
    read_vote(payload_if<two_phase::VoteCast>(value),
              payload_if<two_phase::Prepare>(step.received));
    read_vote(payload_if<three_phase::VoteCast>(value),
              payload_if<three_phase::VoteRequest>(step.received));
    read_vote(payload_if<paxos_commit::VoteCast>(value),
              payload_if<paxos_commit::Prepare>(step.received));
    const auto* reply = payload_if<kv::Reply>(value);
    if (reply == nullptr) return;
    const auto asked = voting_[step.node].find({output.to, reply->sequence});
    if (asked != voting_[step.node].end() && !site.coordinated.contains(asked->second))
      decide(asked->second, reply->result.status == kv::Status::ok);
  }

  std::map<Txn, Past> past_;
  std::map<NodeId, std::map<std::pair<NodeId, uint64_t>, Txn>> voting_;  // by site and request
  test::UntilDurable<Change> changes_;
};

class EachTransaction {
 public:
  explicit EachTransaction(bool (*holds)(const Past&)) : holds_(holds) {}

  std::string operator()(const RunState& state) {
    for (const auto& [site, change] : actions_.take(state)) {
      Past& past = actions_.past(change.txn);
      (past.*change.set).add(site);
      if (!holds_(past)) return "violated by " + name_of(change.txn);
    }
    return "";
  }

 private:
  bool (*holds_)(const Past&);
  SiteActions actions_;
};

// AC5: by the end of the run, each healthy site has followed each yes vote that it sent before
// healing with a decision. A restart closes no vote, but reopens one whose decision it has lost.
struct VotersDecide {
  SiteActions actions;
  std::set<std::pair<NodeId, Txn>> open;

  void reopen(NodeId node, const Site& site) {
    for (const auto& [txn, share] : site.shares) open.emplace(node, txn);
  }

  std::string operator()(const RunState& state) {
    for (const auto& [site, change] : actions.take(state)) {
      if (change.set != &Past::voted_yes) open.erase({site, change.txn});
      if (change.is_promise && state.core.empty()) open.emplace(site, change.txn);
    }
    for (const RecordedStep& step : state.steps) {
      const Site* site = site_at(state.world, step.node);
      if (step.is_start && site != nullptr) reopen(step.node, *site);
    }
    if (!state.has_ended) return "";
    for (const auto& [site, txn] : open) {
      if (is_listed(site, state.core)) return "a voter has not decided " + name_of(txn);
    }
    return "";
  }
};

// n1 crashes just after its yes vote. With `flaws`, it never decides.
void expect_voters_decide(const std::string& protocol, const std::vector<std::string>& flaws) {
  const std::string events = R"(/events=[
      {"drop": {"message": "Decision", "to": "n1"}, "for": "1s"},
      {"transaction": {"write": {"x": 1, "y": 2}}, "to": "n3"},
      {"when": {"fact": "voted", "node": "n1"}, "after": "1ms", "crash": "n1", "for": "1ms"},
      {"wait": "1s"}])";
  const test::DefinitionCase sound{
      "two_phase_commit/short_story",
      {"/protocol=" + protocol, R"(/liveness={"bound": "5s"})", events},
      4};
  test::DefinitionCase flawed = sound;
  flawed.settings.insert(flawed.settings.end(), flaws.begin(), flaws.end());
  test::expect_agreement({.protocol = protocol,
                          .property = "ac5_termination",
                          .definition = VotersDecide{},
                          .further_cases = {sound, flawed},
                          .runs_liveness_phase = true,
                          .reads_replica_groups = false});
}

// No operational site is uncertain about a transaction that a site has committed.
struct NobodyUncertain {
  std::set<Txn> committed;
  std::map<NodeId, std::set<Txn>> uncertain;
  test::UntilDurable<Txn> commits;
  test::UntilDurable<std::set<Txn>> states;

  void read(const RecordedStep& step, const three_phase::Server& server) {
    std::set<Txn> now;
    for (const auto& [txn, doubt] : server.doubts) {
      if (!doubt.absent && doubt.position.leaning != Outcome::commit) now.insert(txn);
    }
    states.add(step.after, now);
    for (const RecordedStep::Output& output : step.outputs) {
      const auto* ended = payload_if<EndedRecord>(output.value);
      if (ended != nullptr && ended->outcome == Outcome::commit)
        commits.add(output.after, ended->txn);
    }
  }

  std::string operator()(const RunState& state) {
    if (state.config<three_phase::Config>().termination != three_phase::Termination::all) return "";
    for (const RecordedStep& step : state.steps) {
      if (const auto* server = node_if<three_phase::Server>(state.world, step.node))
        read(step, *server);
    }
    for (const auto& [site, now] : states.take(state.world)) uncertain[site] = now;
    for (const auto& [site, txn] : commits.take(state.world)) committed.insert(txn);
    for (auto& [site, txns] : uncertain) {
      if (!state.world.is_up(site)) txns.clear();
      for (const Txn txn : txns) {
        if (committed.contains(txn)) return "a site is uncertain about " + name_of(txn);
      }
    }
    return "";
  }
};

// In no instance do two quorums accept different values, each in one ballot.
struct OneValueChosen {
  std::map<std::tuple<Txn, NodeId, paxos_commit::Ballot, bool>, NodeBits> acceptors;
  std::set<std::tuple<Txn, NodeId, bool>> chosen;
  test::UntilDurable<Payload> records;

  std::string operator()(const RunState& state) {
    for (const RecordedStep& step : state.steps) {
      for (const RecordedStep::Output& output : step.outputs) {
        if (output.value.is<paxos_commit::AcceptorRecord>())
          records.add(output.after, output.value);
      }
    }
    for (const auto& [site, record] : records.take(state.world)) {
      const auto& [txn, acceptor] = record.as<paxos_commit::AcceptorRecord>();
      for (const auto& [participant, vote] : acceptor.votes) {
        const bool prepared = vote != Vote::no;
        NodeBits& all = acceptors[{txn, participant, acceptor.accepted, prepared}];
        all.add(site);
        if (all.count() <= state.config<paxos_commit::Config>().faults) continue;
        chosen.insert({txn, participant, prepared});
        if (chosen.contains({txn, participant, !prepared})) return "two values in " + name_of(txn);
      }
    }
    return "";
  }
};

TEST(CommitDefinitions, AgreementInTwoPhaseCommit) {
  test::expect_agreement({"two_phase_commit", "ac1_agreement", EachTransaction(agreement)});
}

TEST(CommitDefinitions, IrrevocabilityInTwoPhaseCommit) {
  test::expect_agreement({"two_phase_commit", "ac2_irrevocable", EachTransaction(irrevocable)});
}

TEST(CommitDefinitions, ValidityInTwoPhaseCommit) {
  test::expect_agreement(
      {"two_phase_commit", "ac3_commit_validity", EachTransaction(commit_validity)});
}

TEST(CommitDefinitions, TerminationInTwoPhaseCommit) {
  expect_voters_decide("two_phase_commit", {R"(/mutants=["tp.prepare_not_forced"])"});
}

TEST(CommitDefinitions, TerminationInThreePhaseCommit) {
  expect_voters_decide("three_phase_commit", {"/config/timeout=1000s"});
}

TEST(CommitDefinitions, TerminationInPaxosCommit) {
  expect_voters_decide("paxos_commit", {"/config/decision_timeout=1000s", "/config/repeat=1000s"});
}

TEST(CommitDefinitions, AgreementInThreePhaseCommit) {
  test::expect_agreement({"three_phase_commit", "ac1_agreement", EachTransaction(agreement)});
}

TEST(CommitDefinitions, NonBlockingInThreePhaseCommit) {
  test::expect_agreement({"three_phase_commit", "non_blocking", NobodyUncertain{}});
}

TEST(CommitDefinitions, AgreementInPaxosCommit) {
  test::expect_agreement({"paxos_commit", "ac1_agreement", EachTransaction(agreement)});
}

TEST(CommitDefinitions, ValidityInPaxosCommit) {
  test::expect_agreement({"paxos_commit", "ac3_commit_validity", EachTransaction(commit_validity)});
}

TEST(CommitDefinitions, OneValuePerInstanceInPaxosCommit) {
  test::expect_agreement({"paxos_commit", "one_value_per_instance", OneValueChosen{}});
}

}  // namespace
}  // namespace ordain::commit
