// The passes for real servers, on a model of clients that make 30 operations per second.
#include <gtest/gtest.h>

#include "sim/explore/shrink/passes.h"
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
  run_server_passes(search);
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

}  // namespace
}  // namespace ordain::shrinking
