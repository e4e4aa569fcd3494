// An author's mistakes that no compiler can find: none of them passes, and each is named.
#include <gtest/gtest.h>
#include <ordain/api.h>
#include <ordain/history.h>
#include <ordain/property.h>
#include <ordain/protocol.h>

#include "tests/support/process.h"

namespace ordain::empty_pass_test {
namespace {

BOOST_DEFINE_ENUM_CLASS(Mutant, hides_win, hides_operations, ends_twice, never_invokes,
                        reuses_number, counts_from_zero, reverses_bounds, sends_past_end,
                        sends_to_no_node, wins_ballot_zero, wins_other_value, drops_part, stalls)
BOOST_DEFINE_ENUM_CLASS(Wait, next)

struct Settings : Planted<Mutant> {};
struct Vote {
  uint64_t ballot = 0;
  int64_t value = 0;
  auto operator<=>(const Vote&) const = default;
};
struct Voted {
  Vote vote;
};
struct Won {
  Vote vote;
};
BOOST_DESCRIBE_STRUCT(Vote, (), (ballot, value))
BOOST_DESCRIBE_STRUCT(Voted, (), (vote))
BOOST_DESCRIBE_STRUCT(Won, (), (vote))

struct Voter {
  using Ctx = Context<Voter>;
  using Config = Settings;
  using Messages = std::variant<Vote>;

  Voter(const Config& /*config*/, NodeId /*self*/) {}
  static void on(const Vote& vote, NodeId from, Ctx& ctx) {
    ctx.fact(Voted{vote});
    if (ctx.config().broken(Mutant::stalls) && vote.ballot == 2) return;
    ctx.send(from, vote);
  }
  BOOST_DESCRIBE_CLASS(Voter, (), (), (), ())
};

// It wins two ballots, one after the other.
struct Candidate {
  using Ctx = Context<Candidate>;
  using Config = Settings;
  using Messages = std::variant<Vote>;
  using Pick = Wait;

  uint64_t ballot = 0;

  Candidate(const Config& /*config*/, NodeId /*self*/) {}
  void on_start(Ctx& ctx) {
    const Settings& config = ctx.config();
    ++ballot;
    ctx.pick(Wait::next, seconds(config.broken(Mutant::reverses_bounds) ? 2 : 1), seconds(1));
    if (!config.broken(Mutant::never_invokes)) report(OpPhase::invoke, ctx);
    if (config.broken(Mutant::sends_to_no_node)) ctx.send(kNoNode, Vote{});
    ctx.send(NodeId(config.broken(Mutant::sends_past_end) ? 2 : 0), Vote{ballot, 7});
  }
  void on(const Vote& vote, NodeId /*from*/, Ctx& ctx) {
    if (vote.ballot != ballot) return;
    if (ctx.config().broken(Mutant::wins_ballot_zero)) ctx.fact(Won{});
    if (ctx.config().broken(Mutant::wins_other_value)) ctx.fact(Won{{ballot, 8}});
    if (!ctx.config().broken(Mutant::hides_win)) ctx.fact(Won{vote});
    report(OpPhase::ok, ctx);
    if (ctx.config().broken(Mutant::ends_twice)) report(OpPhase::ok, ctx);
    if (ballot < 2) on_start(ctx);
  }
  void report(OpPhase phase, Ctx& ctx) const {
    if (ctx.config().broken(Mutant::hides_operations)) return;
    uint64_t number = ctx.config().broken(Mutant::reuses_number) ? 1 : ballot;
    if (ctx.config().broken(Mutant::counts_from_zero)) --number;
    if (!ctx.config().broken(Mutant::drops_part))
      return ctx.operation(
          {.phase = phase, .function = Function::write, .number = number, .value = 7});
    Transaction parts;
    if (phase == OpPhase::invoke) parts.add({PartKind::read, false, 1});
    ctx.operation({.phase = phase,
                   .function = Function::txn,
                   .number = number,
                   .body = Payload::make(parts)});
  }
  BOOST_DESCRIBE_CLASS(Candidate, (), (ballot), (), ())
};

struct KnownBallot : Hears<KnownBallot, Won> {
  static constexpr PropertyText kText{"known_ballot", "only the first two ballots are won"};
  static void on(const Won& won, const FactEvent& /*at*/, Report& /*report*/) {
    if (won.vote.ballot == 0) throw std::out_of_range("no such ballot");
  }
};

struct VotesWin : Hears<VotesWin, Voted, Won> {
  static constexpr PropertyText kText{"votes_win", "each ballot with a vote is eventually won",
                                      PropertyKind::eventually};

  void on(const Voted& fact, const FactEvent& /*at*/, Report& /*report*/) {
    is_won.try_emplace(fact.vote.ballot, false);
  }
  void on(const Won& fact, const FactEvent& /*at*/, Report& /*report*/) {
    is_won[fact.vote.ballot] = true;
  }
  std::string pending() const override {
    for (const auto& [ballot, won] : is_won) {
      if (!won) return "ballot " + std::to_string(ballot) + " is not won";
    }
    return "";
  }

  std::map<uint64_t, bool> is_won;  // by ballot
  BOOST_DESCRIBE_CLASS(VotesWin, (), (is_won), (), ())
};

void add_candidates(Protocol& protocol) {
  add_clients<Candidate>(protocol, {"ballots", "", nullptr},
                         [](const ClusterPlan& plan) { return plan.config_as<Settings>(); });
}

Protocol voting() {
  Protocol protocol = make_protocol<Voter>("voting", "A candidate wins two ballots.");
  add_candidates(protocol);
  add_property<KnownBallot>(protocol);
  add_monotonic_check(protocol, {"ballots_grow", "no server returns to an older ballot"},
                      [](const Voted& fact) { return fact.vote.ballot; });
  add_quorum_check(protocol, {"won_by_quorum", "a majority has cast the winning vote"}, &Won::vote,
                   &Voted::vote);
  boost::mp11::mp_for_each<boost::describe::describe_enumerators<Mutant>>([&](auto mutant) {
    add_mutant(protocol, mutant.value, {"a mistake", "known_ballot"});
  });
  return protocol;
}

struct Trial {
  explicit Trial(const std::string& mutant, Protocol protocol = voting(),
                 std::vector<std::string> settings = {}) {
    registry.add(std::move(protocol));
    if (!mutant.empty()) settings.push_back(R"(/mutants=["voting.)" + mutant + "\"]");
    scenario = api::load_text(registry, R"({"name": "v", "protocol": "voting", "nodes": 1,
      "clients": {"count": 1, "operations": 2}, "duration": "1s", "seed": 1})",
                              {settings});
  }

  static std::string objection(const Conclusion& conclusion) {
    return conclusion.passed() ? "" : conclusion.summary;
  }
  std::string run() const { return objection(api::run(registry, scenario).conclusion); }
  std::string explore() const { return objection(api::explore(registry, scenario).conclusion); }
  std::string fuzz() const {
    const test::TemporaryFolder folder;
    api::FuzzOptions options;
    options.campaign.runs = 3;
    options.repros.folder = folder.path("found");
    return objection(api::fuzz(registry, scenario, options).conclusion);
  }

  Registry registry;
  Scenario scenario;
};

void expect_searches_say(const Trial& trial, const std::string& text) {
  EXPECT_PRED_FORMAT2(testing::IsSubstring, text, trial.fuzz());
  EXPECT_PRED_FORMAT2(testing::IsSubstring, text, trial.explore());
}

void expect_passes(const Trial& trial) {
  EXPECT_EQ(trial.run(), "");
  EXPECT_EQ(trial.fuzz(), "");
  EXPECT_EQ(trial.explore(), "");
}

void expect_violates(const Trial& trial, const std::string& property, const std::string& reason) {
  const RunResult result = api::run(trial.registry, trial.scenario).result;
  ASSERT_FALSE(result.violations.empty()) << reason;
  EXPECT_EQ(result.violations[0].property, property);
  EXPECT_PRED_FORMAT2(testing::IsSubstring, reason, result.violations[0].reason);
  EXPECT_PRED_FORMAT2(testing::IsSubstring, "1 distinct failure", trial.fuzz());
  EXPECT_EQ(api::explore(trial.registry, trial.scenario).status, api::Status::failed) << reason;
}

// Returns the reasons for which no scenario of the registry's protocol loads.
std::string refusal(const Registry& registry) {
  std::string out;
  try {
    api::load_text(registry, R"({"name": "v", "protocol": "voting", "nodes": 1})");
  } catch (const InputError& error) {
    for (const Problem& problem : error.problems())
      out += (out.empty() ? "" : "; ") + problem.message;
  }
  return out;
}

TEST(EmptyPass, ACorrectProtocolPasses) { expect_passes(Trial("")); }

TEST(EmptyPass, APropertyWithoutInputLeavesASearchUndecided) {
  const Trial mute("hides_win");
  expect_searches_say(mute,
                      "no node reported the fact won, which known_ballot checks; "
                      "no node reported the fact won, which won_by_quorum checks");
  EXPECT_EQ(mute.run(), "");
  expect_passes(Trial("hides_win", voting(), {R"(/properties=["ballots_grow"])"}));
  expect_passes(Trial("hides_win", voting(), {"/expect/blocked=true"}));
}

TEST(EmptyPass, AForbiddenFactIsNoInput) {
  Protocol protocol = voting();
  protocol.coverage_exceptions.facts = {"won"};
  expect_passes(Trial("hides_win", protocol));
}

TEST(EmptyPass, AHistoryCheckNeedsAnObservedValue) {
  Protocol protocol = voting();
  add_history_check(protocol, "linearizable");
  EXPECT_EQ(Trial("", protocol).run(), "");
  expect_searches_say(Trial("", protocol),
                      "no operation returned a value that linearizable could check");
  EXPECT_PRED_FORMAT2(testing::IsSubstring, "no node reported an operation, which linearizable",
                      Trial("hides_operations", protocol).fuzz());
}

TEST(EmptyPass, AClientMayReportOnlyFacts) { expect_passes(Trial("hides_operations")); }

// The client has no on_liveness_phase(), so it owes no new operation.
TEST(EmptyPass, AClientMustEndItsOperations) {
  EXPECT_EQ(Trial("stalls").run(), "operations_complete is violated");
}

TEST(EmptyPass, AMalformedHistoryIsAViolation) {
  for (const auto& [mutant, reason] :
       {std::pair("ends_twice", "1 ended twice"),
        {"never_invokes", "1 ended, but was never invoked"},
        {"reuses_number", "1 was invoked twice"},
        {"counts_from_zero", "0 was invoked, but numbers count from 1"},
        {"drops_part", "1 succeeded with other parts"}}) {
    expect_violates(Trial(mutant), "well_formed", std::string("c1's operation ") + reason);
  }
}

TEST(EmptyPass, ARestartedClientMayCountFromOneAgain) {
  const Trial trial("", voting(),
                    {R"(/faults=[{"at": "500ms", "crash": "c1", "for": "10ms"}])",
                     R"(/properties=["known_ballot"])"});
  const api::RunOutcome outcome = api::run(trial.registry, trial.scenario);
  EXPECT_EQ(outcome.result.operations.ok, 4U);
  EXPECT_EQ(Trial::objection(outcome.conclusion), "");
}

TEST(EmptyPass, AMisusedContextIsAViolation) {
  expect_violates(Trial("reverses_bounds"), "no_exception",
                  "pick(next, low, high) was called with high below low");
  expect_violates(Trial("sends_past_end"), "no_exception",
                  "a handler sent Vote to an id above those of the nodes");
}

// Such a run may have saved a later violation.
TEST(EmptyPass, NoMistakeEndsTheRunOfAnOlderEngine) {
  for (const char* mutant : {"ends_twice", "reverses_bounds", "sends_past_end"})
    EXPECT_EQ(Trial(mutant, voting(), {R"(/fault_semantics="0.14")"}).run(), "") << mutant;
}

enum Unscoped { described, undescribed };
BOOST_DESCRIBE_ENUM(Unscoped, described)

TEST(EmptyPass, AWrongRegistrationIsRefused) {
  const auto refusal_after = [](const std::function<void(Protocol&)>& mistake) {
    Protocol protocol = voting();
    mistake(protocol);
    Registry registry;
    registry.add(std::move(protocol));
    return refusal(registry);
  };
  EXPECT_EQ(refusal_after(add_candidates),
            "add_clients() was called twice, so both sets of clients run");
  EXPECT_EQ(refusal_after([](Protocol& to) { add_mutant(to, Mutant::hides_win, {}); }),
            "voting.hides_win is registered twice");
  EXPECT_EQ(refusal_after([](Protocol& to) {
              add_mutant(to, undescribed, {"", "no_crash"});
            }),
            "a mutant is missing from the description of its enum");
  EXPECT_EQ(refusal_after([](Protocol& to) { to.mutants[0].violates = "known_balot"; }),
            "the mutant voting.hides_win violates \"known_balot\", which is no property (did you "
            "mean \"known_ballot\"?)");
  EXPECT_EQ(refusal_after(add_property<KnownBallot>), "known_ballot is registered twice");
  EXPECT_EQ(refusal_after(add_completion_check), "");
}

TEST(EmptyPass, WhatIsAddedAfterTheRegistrationIsRefused) {
  Protocol protocol = voting();
  const Trial trial("", protocol);
  add_property<VotesWin>(protocol);
  EXPECT_EQ(refusal(trial.registry),
            "votes_win is missing, because it was added after registry.add()");

  Protocol moved = voting();
  const Trial second("", std::move(moved));
  add_mutant(moved, "late", nullptr, {});  // NOLINT(bugprone-use-after-move)
  add_invariant(moved, {"later", ""}, [](const NodeStates& /*nodes*/) { return true; });
  EXPECT_EQ(refusal(second.registry),
            "late is missing, because it was added after registry.add(); "
            "later is missing, because it was added after registry.add()");
}

TEST(EmptyPass, AChangedCopyOfARegisteredProtocolIsAccepted) {
  Trial trial("");
  Protocol variant = *trial.registry.find("voting");
  variant.name = "variant";
  add_property<VotesWin>(variant);
  trial.registry.add(variant);
  EXPECT_EQ(refusal(trial.registry), "");

  variant = *trial.registry.find("voting");
  variant.build = make_protocol<Voter>("voting", "").build;
  add_candidates(variant);
  trial.registry.replace(variant);
  EXPECT_EQ(refusal(trial.registry), "");
}

TEST(EmptyPass, AReplacementCanCorrectARegistration) {
  Protocol protocol = voting();
  protocol.mutants[0].violates = "votes_win";
  Registry registry;
  registry.add(protocol);
  EXPECT_NE(refusal(registry), "");
  protocol = *registry.find("voting");
  add_property<VotesWin>(protocol);
  registry.replace(protocol);
  EXPECT_EQ(refusal(registry), "");
}

TEST(Manual, TheQuorumCheckComparesWholeVotes) {
  EXPECT_EQ(Trial("wins_other_value").run(), "won_by_quorum is violated");
}

TEST(Manual, TheLivenessClassWaitsForEachBallot) {
  Protocol protocol = voting();
  add_property<VotesWin>(protocol);
  EXPECT_EQ(Trial("", protocol).run(), "");
  EXPECT_EQ(Trial("hides_win", protocol).run(), "votes_win is violated");
}

TEST(EmptyPass, AnExceptionNamesItsProperty) {
  const Trial trial("wins_ballot_zero");
  for (const auto command : {&Trial::run, &Trial::explore}) {
    try {
      ADD_FAILURE() << (trial.*command)();
    } catch (const std::exception& error) {
      EXPECT_STREQ(error.what(), "the property known_ballot threw an exception: no such ballot");
    }
  }
}

TEST(EmptyPass, AnUnknownReceiverIsNamed) {
  const Trial trial("sends_to_no_node");
  EXPECT_EQ(api::run(trial.registry, trial.scenario).result.violations.at(0).reason,
            "a handler sent Vote to an id that no node has: kNoNode (in Candidate)");
  EXPECT_EQ(trial.run(), "no_exception is violated");
}

}  // namespace
}  // namespace ordain::empty_pass_test
