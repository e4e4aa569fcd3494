// An author's mistakes that no compiler can find: each gets a remark or a message that names it.
#include <gtest/gtest.h>
#include <ordain/api.h>
#include <ordain/history.h>
#include <ordain/property.h>
#include <ordain/protocol.h>

#include "tests/support/process.h"

namespace ordain::remarks_test {
namespace {

BOOST_DEFINE_ENUM_CLASS(Mutant, hides_win, hides_operations, ends_twice, never_invokes,
                        reuses_number, counts_from_zero, reverses_bounds, sends_past_end,
                        sends_to_no_node, wins_ballot_zero, wins_other_value)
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
    ctx.operation({.phase = phase, .function = Function::write, .number = number, .value = 7});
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

  // Returns the remarks of a pass, or the summary of any other result.
  static std::string remarks(const Conclusion& conclusion) {
    if (!conclusion.passed()) return conclusion.summary;
    for (const VerdictReason& reason : conclusion.reasons) {
      if (reason.rule == VerdictRule::activity) return reason.text;
    }
    return "";
  }
  std::string run() const { return remarks(api::run(registry, scenario).conclusion); }
  std::string explore() const { return remarks(api::explore(registry, scenario).conclusion); }
  std::string fuzz() const {
    const test::TemporaryFolder folder;
    api::FuzzOptions options;
    options.campaign.runs = 3;
    options.repros.folder = folder.path("found");
    return remarks(api::fuzz(registry, scenario, options).conclusion);
  }

  Registry registry;
  Scenario scenario;
};

void expect_timed_runs_say(const Trial& trial, const std::string& text) {
  EXPECT_EQ(trial.run(), text);
  EXPECT_EQ(trial.fuzz(), text);
}

void expect_all_say(const Trial& trial, const std::string& text) {
  expect_timed_runs_say(trial, text);
  EXPECT_EQ(trial.explore(), text);
}

TEST(Remarks, ACorrectProtocolGetsNone) { expect_all_say(Trial(""), ""); }

TEST(Remarks, NameEachPropertyWithoutInput) {
  expect_all_say(Trial("hides_win"),
                 "no node reported the fact won, which known_ballot checks; "
                 "no node reported the fact won, which won_by_quorum checks");
  EXPECT_EQ(Trial("hides_win", voting(), {R"(/properties=["ballots_grow"])"}).run(), "");
  EXPECT_EQ(Trial("hides_win", voting(), {"/expect/blocked=true"}).run(), "");
}

TEST(Remarks, NameAHistoryCheckWithoutOperations) {
  Protocol protocol = voting();
  add_history_check(protocol, "linearizable");
  EXPECT_EQ(Trial("", protocol).run(), "");
  EXPECT_EQ(Trial("hides_operations", protocol).run(),
            "no node reported an operation, which linearizable checks");
}

TEST(Remarks, LeaveOutBundledProtocols) {
  const Registry& registry = builtin_registry();
  const Scenario scenario = api::load_text(
      registry, R"({"name": "p", "protocol": "pbft", "nodes": 4, "duration": "1s", "seed": 1,
                    "clients": {"count": 1, "operations": 1}})");
  EXPECT_EQ(Trial::remarks(api::run(registry, scenario).conclusion), "");
}

TEST(Remarks, NameAMalformedHistory) {
  expect_timed_runs_say(Trial("ends_twice"), "a client ended an operation twice");
  expect_timed_runs_say(Trial("never_invokes"),
                        "a client ended an operation whose number it had not invoked");
  expect_timed_runs_say(
      Trial("reuses_number"),
      "a client invoked two operations with the same number, or one operation twice");
  expect_timed_runs_say(
      Trial("counts_from_zero"),
      "a client invoked an operation with the number 0, but numbers count from 1");
  const Trial twice("ends_twice");
  EXPECT_EQ(api::run(twice.registry, twice.scenario).result.operations.indeterminate, 0U);
}

TEST(Remarks, AFailureNamesAMalformedHistoryToo) {
  Protocol protocol = voting();
  add_completion_check(protocol);
  const Trial trial("never_invokes", protocol);
  const std::string mistake = "; a client ended an operation whose number it had not invoked";
  EXPECT_EQ(trial.run(), "operations_complete is violated" + mistake);
  EXPECT_EQ(trial.fuzz(), "1 distinct failure in 3 runs" + mistake);
}

TEST(Remarks, LetARestartedClientCountFromOneAgain) {
  const Trial trial("", voting(),
                    {R"(/faults=[{"at": "500ms", "crash": "c1", "for": "10ms"}])",
                     R"(/properties=["known_ballot"])"});
  const api::RunOutcome outcome = api::run(trial.registry, trial.scenario);
  EXPECT_EQ(outcome.result.operations.ok, 4U);
  EXPECT_EQ(Trial::remarks(outcome.conclusion), "");
}

TEST(Remarks, NameAMisusedContext) {
  expect_timed_runs_say(Trial("reverses_bounds"),
                        "pick(next, low, high) was called with high below low");
  expect_timed_runs_say(Trial("sends_past_end"),
                        "a handler sent Vote to an id above those of the nodes");
}

enum Unscoped { described, undescribed };
BOOST_DESCRIBE_ENUM(Unscoped, described)

TEST(Remarks, NameAWrongRegistration) {
  const auto remarks_after = [](const std::function<void(Protocol&)>& mistake) {
    Protocol protocol = voting();
    mistake(protocol);
    return Trial("", protocol, {R"(/properties=["known_ballot"])"}).run();
  };
  EXPECT_EQ(remarks_after(add_candidates),
            "add_clients() was called twice, so both sets of clients run");
  EXPECT_EQ(remarks_after([](Protocol& to) { add_mutant(to, Mutant::hides_win, {}); }),
            "voting.hides_win is registered twice");
  EXPECT_EQ(remarks_after([](Protocol& to) {
              add_mutant(to, undescribed, {"", "no_crash"});
            }),
            "a mutant is missing from the description of its enum");
  EXPECT_EQ(remarks_after([](Protocol& to) { to.mutants[0].violates = "known_balot"; }),
            "the mutant voting.hides_win violates \"known_balot\", which is no property (did you "
            "mean \"known_ballot\"?)");
  Protocol protocol = voting();
  add_property<KnownBallot>(protocol);
  expect_all_say(Trial("", protocol), "known_ballot is registered twice");
}

TEST(Remarks, NameWhatIsAddedAfterTheRegistration) {
  Protocol protocol = voting();
  const Trial trial("", protocol);
  add_property<VotesWin>(protocol);
  expect_all_say(trial, "votes_win is missing, because it was added after registry.add()");

  Protocol moved = voting();
  const Trial second("", std::move(moved));
  add_mutant(moved, "late", nullptr, {});  // NOLINT(bugprone-use-after-move)
  add_invariant(moved, {"later", ""}, [](const NodeStates& /*nodes*/) { return true; });
  EXPECT_EQ(second.run(),
            "late is missing, because it was added after registry.add(); "
            "later is missing, because it was added after registry.add()");
}

TEST(Remarks, AChangedCopyOfARegisteredProtocolGetsNone) {
  Trial trial("");
  Protocol variant = *trial.registry.find("voting");
  variant.name = "variant";
  add_property<VotesWin>(variant);
  trial.registry.add(variant);
  EXPECT_EQ(trial.run(), "");

  variant = *trial.registry.find("voting");
  variant.build = make_protocol<Voter>("voting", "").build;
  add_candidates(variant);
  trial.registry.replace(variant);
  EXPECT_EQ(trial.run(), "");
}

TEST(Remarks, AReplacementCanCorrectARegistration) {
  Protocol protocol = voting();
  protocol.mutants[0].violates = "votes_win";
  Trial trial("", protocol);
  EXPECT_NE(trial.run(), "");
  protocol = *trial.registry.find("voting");
  add_property<VotesWin>(protocol);
  trial.registry.replace(protocol);
  EXPECT_EQ(trial.run(), "");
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

TEST(Remarks, AnExceptionNamesItsProperty) {
  const Trial trial("wins_ballot_zero");
  for (const auto command : {&Trial::run, &Trial::explore}) {
    try {
      ADD_FAILURE() << (trial.*command)();
    } catch (const std::exception& error) {
      EXPECT_STREQ(error.what(), "the property known_ballot threw an exception: no such ballot");
    }
  }
}

TEST(Remarks, AnUnknownReceiverIsNamed) {
  const Trial trial("sends_to_no_node");
  EXPECT_EQ(api::run(trial.registry, trial.scenario).result.violations.at(0).reason,
            "a handler sent Vote to an id that no node has: kNoNode (in Candidate)");
  EXPECT_EQ(trial.run(), "no_exception is violated");
}

}  // namespace
}  // namespace ordain::remarks_test
