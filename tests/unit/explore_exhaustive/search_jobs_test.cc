// The search has one result on any number of threads, and calls a protocol on one of them only.
#include <gtest/gtest.h>

#include <csignal>
#include <cstdlib>
#include <thread>

#include "sim/base/over_budget.h"
#include "sim/check/state_invariant.h"
#include "sim/explore/exhaustive/search.h"
#include "sim/platform/child_ahead.h"
#include "sim/platform/run_ahead.h"
#include "sim/platform/team.h"
#include "tests/support/plain_search.h"
#include "tests/support/puppet.h"
#include "tests/support/two_phase.h"
#include "tools/report/format.h"

namespace ordain {
namespace {

using test::Puppet;

constexpr uint32_t kCounters = 6, kLastCount = 6;

std::string all_of(const ExploreResult& result) {
  std::string out = fmt::format("{} {} {} {} {} {} {} {}", result.states, result.transitions,
                                result.depth, enum_name(result.cut), result.undecided,
                                result.local_states, result.ledgers, result.bytes);
  for (const auto& [probe, was_hit] : result.probes) out += fmt::format(" {}={}", probe, was_hit);
  for (const FoundViolation& found : result.violations) {
    out += "\n" + found.violation.reason;
    for (const ExploreStep& step : found.path.steps)
      out += fmt::format(" {}:{}:{}", step.node.value, step.event, step.outcome);
  }
  return out;
}

// The most threads come first, because after a handler's crash a process keeps none.
ExploreResult on_any_threads(const RunSpec& spec, const ExploreSpec& bounds,
                             ExploreOptions options = {}) {
  options.threads = 7;
  ExploreResult result = explore(spec, bounds, options);
  for (const uint32_t threads : {2, 1}) {
    options.threads = threads;
    EXPECT_EQ(all_of(explore(spec, bounds, options)), all_of(result)) << threads;
  }
  return result;
}

ExploreSpec any_timeouts() {
  ExploreSpec out;
  out.timeouts = {Bound::kAny};
  return out;
}

// Each node counts by itself, so a level has hundreds of states before any node has finished.
RunSpec counters(const std::function<void(Puppet&, Ctx&)>& at_last_count = {}) {
  Puppet::Config script;
  script.start = [](Puppet&, Ctx& ctx) { ctx.set_timer(Puppet::Timer::first, seconds(1)); };
  script.timer = [=, caller = std::this_thread::get_id()](Puppet& self, Puppet::Timer timer,
                                                          uint64_t, Ctx& ctx) {
    EXPECT_EQ(std::this_thread::get_id(), caller);
    if (++self.number < kLastCount) return ctx.set_timer(timer, seconds(1));
    if (at_last_count) at_last_count(self, ctx);
  };
  RunSpec out;
  out.group().servers = kCounters;
  out.group().build = [script] {
    std::vector<std::unique_ptr<NodeTable>> tables;
    tables.push_back(std::make_unique<TypedNodes<Puppet>>(
        std::make_shared<const Puppet::Config>(script), kCounters));
    return tables;
  };
  return out;
}

void limit_product(RunSpec& spec, const std::string& name, uint64_t most) {
  const auto check = [most, caller = std::this_thread::get_id()](const NodeStates& nodes) {
    EXPECT_EQ(std::this_thread::get_id(), caller);
    uint64_t product = 1;
    for (const auto& node : nodes.running<Puppet>()) product *= node.state.number + 1;
    return std::string(product > most ? "too much" : "");
  };
  spec.group().properties.emplace_back(
      [=] { return std::make_unique<StateInvariant>(name, check, true); });
}

TEST(SearchJobs, CountAlikeInBothOrdersAndWithSymmetry) {
  const RunSpec spec = test::two_phase::spec(5);
  ExploreSpec bounds = any_timeouts();
  bounds.duplications = {Bound::kAny};
  EXPECT_EQ(on_any_threads(spec, bounds).states, 8832U);
  bounds.order = SearchOrder::depth_first;
  EXPECT_EQ(on_any_threads(test::two_phase::spec(6), bounds).states, 50816U);
  bounds.order = SearchOrder::breadth_first;
  bounds.symmetry = true;
  bounds.crashes = {1};
  EXPECT_GT(on_any_threads(spec, bounds, {false, {}}).states, 1000U);
}

TEST(SearchJobs, EndAlikeAtEachLimit) {
  ExploreSpec bounds = any_timeouts();
  bounds.depth = {9};
  const ExploreResult shallow = on_any_threads(counters(), bounds);
  EXPECT_EQ(shallow.cut, CutBy::depth);
  EXPECT_EQ(shallow.states, test::PlainSearch(counters(), bounds).states.size());

  bounds = any_timeouts();
  const auto go_on = [](const ExploreProgress& now) { return now.states < 3000; };
  EXPECT_EQ(on_any_threads(counters(), bounds, {true, go_on}).cut, CutBy::interrupted);
  const RunSpec large = counters([](Puppet&, Ctx&) { throw OverBudget("it is too large"); });
  EXPECT_EQ(on_any_threads(large, bounds).cut, CutBy::memory);

  bounds.max_states = 9000;
  const ExploreResult limited = on_any_threads(counters(), bounds);
  EXPECT_EQ(limited.cut, CutBy::max_states);
  EXPECT_GE(limited.states, 9000U);
  EXPECT_LT(limited.states, 9000U + kCounters);
}

TEST(SearchJobs, CheckInvariantsAsAPlainSearchDoes) {
  RunSpec spec = counters();
  limit_product(spec, "small", 200);
  limit_product(spec, "medium", 350);
  limit_product(spec, "large", 500);
  const test::PlainSearch plain(spec, any_timeouts());
  const ExploreResult all = on_any_threads(spec, any_timeouts(), {false, {}});
  EXPECT_EQ(all.states, plain.states.size());
  EXPECT_EQ(all.transitions, plain.transitions);
  EXPECT_EQ(all.violations.size(), 2U) << "no path leads beyond a violation";
  EXPECT_EQ(test::violated_by(all), plain.violated);
  EXPECT_EQ(test::violated_by(on_any_threads(spec, any_timeouts())),
            (std::map<std::string, size_t>{{"small", plain.violated.at("small")}}));
}

TEST(SearchJobs, CallNoHandlerBeyondTheFirstViolation) {
  const RunSpec spec = counters([](Puppet& self, Ctx&) {
    EXPECT_LE(self.self.value, 2U) << "this step follows the violation in the same batch";
    if (self.self.value == 2) throw std::runtime_error("no");
  });
  EXPECT_EQ(test::violated_by(on_any_threads(spec, any_timeouts())),
            (std::map<std::string, size_t>{{"no_exception", kLastCount}}));
}

// The second value of the pick is tried in a child, which is forked in the middle of a batch.
TEST(SearchJobs, ReportAHandlersCrash) {
  struct sigaction action {};
  sigaction(SIGSEGV, nullptr, &action);
  if (action.sa_handler != SIG_DFL) platform::expect_handler_crashes();  // or a sanitizer exits
  const RunSpec spec = counters([](Puppet& self, Ctx& ctx) {
    if (ctx.pick(Puppet::Pick::one, 2) == 0 && self.self.value == 2) std::abort();
  });
  ExploreSpec bounds = any_timeouts();
  bounds.picks = 2;
  EXPECT_EQ(test::violated_by(on_any_threads(spec, bounds, {false, {}})),
            (std::map<std::string, size_t>{{"no_crash", kLastCount}}));
}

// Both jobs wait for each other, so each has a thread of its own.
void on_two_threads(platform::Team& team, const std::function<void(uint32_t)>& job) {
  std::atomic<int> begun = 0;
  team.each(2, [&](uint32_t number) {
    for (++begun; begun < 2;) std::this_thread::yield();
    job(number);
  });
}

TEST(Team, PassesAnExceptionOfAnotherThreadToItsOwner) {
  platform::Team team(2);
  const std::thread::id owner = std::this_thread::get_id();
  const auto fail_elsewhere = [&](uint32_t) {
    if (std::this_thread::get_id() != owner) throw OverBudget("elsewhere");
  };
  EXPECT_THROW(on_two_threads(team, fail_elsewhere), OverBudget);
  const auto fail_both = [](uint32_t number) {
    if (number == 0) throw OverBudget("first");
    throw std::runtime_error("second");
  };
  EXPECT_THROW(on_two_threads(team, fail_both), OverBudget);
}

TEST(Team, LeavesTheWatchdogsSignalToItsOwner) {
  platform::Team team(2);
  on_two_threads(team, [owner = std::this_thread::get_id()](uint32_t) {
    sigset_t blocked;
    pthread_sigmask(SIG_BLOCK, nullptr, &blocked);
    EXPECT_EQ(sigismember(&blocked, SIGVTALRM) == 0, std::this_thread::get_id() == owner);
  });
}

TEST(Team, EndsItsThreadsBeforeAChildRunsAhead) {
  static std::atomic<int> ended = 0;
  struct Witness {
    ~Witness() { ++ended; }
  };
  platform::Team team(2);
  on_two_threads(team, [](uint32_t) { thread_local const Witness witness; });
  { const platform::ChildAhead child; }
  EXPECT_EQ(ended, 1);
  int jobs = 0;
  team.each(5, [&](uint32_t) { ++jobs; });
  EXPECT_EQ(jobs, 5);
}

}  // namespace
}  // namespace ordain
