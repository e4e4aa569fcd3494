// The passes for real servers, on a model of clients that make 30 operations per second.
#include <gtest/gtest.h>

#include "sim/explore/shrink/schedules.h"
#include "tests/unit/shrink/toy.h"

namespace ordain::shrinking {
namespace {

// `fails_at` returns the time of the violation in a run that is long enough.
uint64_t operations_after_shrinking(Duration (*fails_at)(const Value&)) {
  const auto try_out = [&](const Value& tree, uint64_t) {
    const Duration end = duration_of(tree.find("duration")).value_or(Duration{});
    Trial out;
    out.ending = fails_at(tree) < end ? Ending::same : Ending::none;
    out.violation.time = Time{fails_at(tree).ns};
    out.struck = faults_of(tree).size();
    out.size.operations = static_cast<uint64_t>(30 * end.ns / seconds(1).ns);
    return out;
  };
  const Value start = read_json(R"({"seed": 1, "duration": "20s", "faults": [
      {"at": "1s", "kill": "n1", "for": "1s"}, {"at": "9s", "isolate": "n2", "for": "5s"}]})",
                                "toy");
  const ShrinkOptions options;
  Search search({try_out, [](const Value&, const RunOptions&) { return RunResult{}; }}, start,
                try_out(start, 0), options);
  run_schedule(Schedule::servers, search);
  return search.trial().size.operations;
}

TEST(ServerPasses, PreferAShortRunWithAFaultToALongOneWithout) {
  const auto fails_at = [](const Value& tree) {
    if (!test::names(tree, "isolate")) return seconds(11);
    return duration_of(faults_of(tree).back().find("at")).value_or(Duration{}) + seconds(1);
  };
  EXPECT_EQ(operations_after_shrinking(fails_at), 60U);
}

TEST(ServerPasses, FindASeedWithAnEarlierRace) {
  const auto fails_at = [](const Value& tree) { return seconds(seed_of(tree) == 5 ? 1 : 11); };
  EXPECT_EQ(operations_after_shrinking(fails_at), 30U);
}

TEST(ServerPasses, ReplaceAChainOfShortStallsByLongOnes) {
  const auto try_out = [](const Value& tree, uint64_t) {
    Duration total{};
    for (const Value& fault : faults_of(tree)) {
      total = total + duration_of(fault.find("for")).value_or(Duration{});
    }
    Trial out;
    out.ending = total >= milliseconds(240) ? Ending::same : Ending::none;
    out.violation.time = Time{seconds(2).ns};
    out.struck = faults_of(tree).size();
    return out;
  };
  const Value stall = read_json(R"({"at": "1s", "stall": {"call": "read"}, "for": "40ms"})", "toy");
  const Value start = with_faults(read_json(R"({"duration": "4s"})", "toy"), std::vector(6, stall));
  const ShrinkOptions options;
  Search search({try_out, [](const Value&, const RunOptions&) { return RunResult{}; }}, start,
                try_out(start, 0), options);
  fewer_stalls(search);
  EXPECT_EQ(search.trial().struck, 1U);
}

Duration time_in(const Value& tree, const char* pointer) {
  return duration_of(tree.at_pointer(pointer)).value_or(Duration{});
}

TEST(ServerPasses, StartTheClientsShortlyBeforeTheOnlyFault) {
  const auto try_out = [](const Value& tree, uint64_t) {
    const Duration clients = time_in(tree, "/clients/start");
    const bool has_warm_cache = time_in(tree, "/faults/0/at") - clients > milliseconds(600);
    Trial out;
    out.ending = has_warm_cache ? Ending::same : Ending::none;
    out.violation.time = Time{seconds(5).ns};
    out.size.operations = 30 * (time_in(tree, "/duration") - clients).ns / seconds(1).ns;
    return out;
  };
  const Value start = read_json(
      R"({"duration": "8s", "faults": [{"at": "4.75s", "isolate": "n2", "for": "1s"}]})", "toy");
  const ShrinkOptions options;
  Search search({try_out, nullptr}, start, try_out(start, 0), options);
  run_schedule(Schedule::servers, search);
  EXPECT_EQ(search.trial().size.operations, 30U);
}

// No subset of the original faults fails. Two kills must each hit a retry after the previous kill.
TEST(ServerPasses, RepeatAFaultUntilItInterruptsTheRecovery) {
  const Value start = read_json(R"({"duration": "20s", "config": {"seeds_per_boot": 10},
      "faults": [
      {"at": "1s", "kill": "n1", "for": "300ms"}, {"at": "5s", "kill": "n1", "for": "300ms"},
      {"at": "9s", "kill": "n1", "for": "300ms"}, {"at": "13s", "kill": "n2", "for": "1s"},
      {"at": "17s", "pause": "n2", "for": "1s"}]})",
                                "toy");
  const auto try_out = [](const Value& tree, uint64_t) {
    const std::vector<Value>& faults = faults_of(tree);
    int hits = 0;
    for (size_t i = 1; i < faults.size(); ++i) {
      const Duration gap = time_in(faults[i], "/at") - time_in(faults[i - 1], "/at");
      if (gap > seconds(2) && gap < seconds(3) && seed_of(tree) > 10) ++hits;
    }
    Trial out;
    out.ending = hits >= 2 || faults.size() == 5 ? Ending::same : Ending::none;
    out.violation.property = "recovers";
    out.violation.time = Time{seconds(30).ns};
    out.struck = faults.size();
    return out;
  };
  const ShrinkOptions options;
  Search search({try_out, nullptr}, start, try_out(start, 0), options);
  run_schedule(Schedule::servers, search);
  EXPECT_EQ(search.trial().struck, 3U);
}

Value stall_at(int64_t millisecond, const char* call, int64_t length) {
  return Value::object()
      .with("at", duration_value(milliseconds(millisecond)))
      .with("stall", Value::object().with("call", Value::string(call)))
      .with("for", duration_value(milliseconds(length)));
}

// The original run needs all of its stalls. In any other run, one in seven of the stalls that
// `races` accepts causes the failure.
Trial shrunk_race(bool (*races)(const Value& previous, const Value& stall)) {
  std::vector<Value> original;
  for (int64_t at = 3000; at < 7000; at += 100) original.push_back(stall_at(at, "read", 50));
  original.push_back(read_json(R"({"at": "6.95s", "reset": {"message": "data"}})", "toy"));
  original.insert(original.end(), {stall_at(7000, "munmap", 8), stall_at(7040, "munmap", 27),
                                   stall_at(7050, "futex", 20)});
  const auto try_out = [&](const Value& tree, uint64_t) {
    const std::vector<Value>& stalls = faults_of(tree);
    Trial out;
    out.ending = Ending::none;
    for (size_t i = 0; i < stalls.size() && out.ending == Ending::none; ++i) {
      const bool hits = seed_of(tree) == 1 ? i + 1 == original.size()
                                           : (seed_of(tree) + i) % 7 == 0 &&
                                                 races(stalls[i == 0 ? 0 : i - 1], stalls[i]);
      const Duration end = time_in(stalls[i], "/at") + time_in(stalls[i], "/for");
      if (hits && end < time_in(tree, "/duration")) out.ending = Ending::same;
      out.violation.time = Time{end.ns};
      out.struck = i + 1;
      out.size.operations = 30 * (end - time_in(tree, "/clients/start")).ns / seconds(1).ns;
    }
    return out;
  };
  const Value start = with_faults(
      read_json(R"({"seed": 1, "duration": "20s", "config": {"faults_end": "20s"}})", "toy"),
      original);
  const ShrinkOptions options;
  Search search({try_out, nullptr}, start, try_out(start, 0), options);
  const auto other_failure = [](uint64_t nth) {
    return nth == 3 ? with_faults(Value::object(), {stall_at(5000, "fcntl", 9)}) : Value::object();
  };
  run_schedule(Schedule::servers, search, {.other_failure = other_failure});
  return search.trial();
}

TEST(ServerPasses, FindAShortRunWithTheStallsThatARaceNeeds) {
  using test::names;
  const struct {
    const char* needs;
    uint64_t stalls;
    bool (*races)(const Value&, const Value&);
  } cases[] = {
      {"a short stall", 1,
       [](const Value&, const Value& b) {
         return time_in(b, "/for") < milliseconds(10) && names(b, "munmap");
       }},
      {"a reset", 1, [](const Value&, const Value& b) { return names(b, "reset"); }},
      {"two sites", 2,
       [](const Value& a, const Value& b) { return names(a, "munmap") && names(b, "futex"); }},
      {"a site of another failure", 1,
       [](const Value&, const Value& b) { return names(b, "fcntl"); }}};
  for (const auto& [needs, stalls, races] : cases) {
    const Trial shrunk = shrunk_race(races);
    EXPECT_GE(shrunk.struck, stalls) << needs;
    EXPECT_LE(shrunk.struck, 3U) << needs;
    EXPECT_LE(shrunk.size.operations, kReadableSteps) << needs;
  }
}

// As in the envelope, no candidate may have more delays than the original run, which has one.
TEST(ServerPasses, TryALateRequestAloneAndForLonger) {
  const auto delays_of = [](const Value& tree) {
    std::vector<Value> out = faults_of(tree);
    std::erase_if(out, [](const Value& fault) { return fault.find("delay") == nullptr; });
    return out;
  };
  std::vector<Value> original;
  for (int64_t at = 1000; at < 3000; at += 100) original.push_back(stall_at(at, "read", 50));
  original.push_back(read_json(
      R"({"at": "3s", "delay": {"message": "data", "by": "300ms", "single": true}})", "toy"));
  const auto allows = [&](const Value& tree) { return delays_of(tree).size() <= 1; };
  const auto try_out = [&](const Value& tree, uint64_t) {
    const std::vector<Value> delays = delays_of(tree);
    Trial out;
    out.struck = faults_of(tree).size();
    out.violation.time = Time{seconds(4).ns};
    const bool hits = delays.size() == 1 && seed_of(tree) % 4 == 0 &&
                      time_in(delays[0], "/delay/by") > milliseconds(500);
    out.ending = hits || out.struck == original.size() ? Ending::same : Ending::none;
    return out;
  };
  const Value start = with_faults(read_json(R"({"duration": "5s"})", "toy"), original);
  const ShrinkOptions options;
  Search search({try_out, nullptr, allows}, start, try_out(start, 0), options);
  fewer_stalls(search);
  EXPECT_EQ(search.trial().struck, 1U);
}

}  // namespace
}  // namespace ordain::shrinking
