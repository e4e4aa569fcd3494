// Compares each generic check of work_checks.h with a recount from the run's trace and writes.
#include "sim/scenario/work_checks.h"

#include <gtest/gtest.h>

#include <algorithm>
#include <set>

#include "protocols/builtin.h"
#include "protocols/raft/server.h"
#include "protocols/sharding/ring/facts.h"
#include "sim/run/run.h"
#include "sim/scenario/prepared_run.h"
#include "tests/support/paths.h"
#include "tests/support/scenarios.h"

namespace ordain {
namespace {

struct WorkRecord {
  RunResult result;
  std::vector<Effect> writes;
  uint32_t servers = 0;

  bool healed_all() const {
    return std::count_if(result.core.begin(), result.core.end(),
                         [&](NodeId node) { return node.value < servers; }) == servers;
  }
};

// Runs each variant of the swarm with only this property. Both verdicts must occur.
void expect_recount(const std::string& swarm, const std::string& property,
                    const std::vector<std::vector<std::string>>& variants,
                    bool (*is_violated)(const WorkRecord&),
                    const Registry& registry = builtin_registry()) {
  std::set<bool> verdicts;
  for (std::vector<std::string> settings : variants) {
    settings.push_back("/properties=[\"" + property + "\"]");
    const Scenario scenario = test::load(test::scenario_path(swarm), settings);
    for (uint64_t seed = 1; seed <= (test::is_thorough() ? 100U : 10U); ++seed) {
      const PreparedRun prepared = prepare_run(scenario, registry, seed);
      WorkRecord record{{}, {}, prepared.spec.group().servers};
      Run running(prepared.spec, seed, {.record_trace = true});
      running.world().log_writes(record.writes);
      while (running.step()) {
      }
      record.result = running.finish();
      const bool expected = is_violated(record);
      verdicts.insert(expected);
      const std::vector<Violation>& found = record.result.violations;
      EXPECT_EQ(found.empty() ? "" : found.front().property, expected ? property : "")
          << settings.front() << ", seed " << seed;
    }
  }
  EXPECT_EQ(verdicts.size(), 2U);
}

constexpr const char* kOnlySizes = R"(/swarm/config={"/nodes": [2, 4]})";

// The only periodic messages of 2PC are a client's polls and their replies.
bool sites_still_send(const WorkRecord& record) {
  const RunResult& result = record.result;
  return std::any_of(result.trace.begin(), result.trace.end(), [&](const TraceEvent& event) {
    return event.kind == EventKind::send && event.time + seconds(5) > result.virtual_time &&
           event.node != event.peer && std::max(event.node, event.peer).value < record.servers;
  });
}

TEST(WorkChecks, BecomesIdleAgreesWithTheLastSends) {
  expect_recount("two_phase_commit/swarm_idle", "becomes_idle",
                 {{kOnlySizes},
                  {R"(/mutants=["tp.no_acknowledgement"])", kOnlySizes},
                  {R"(/clients/think=["2s", "9s"])", kOnlySizes}},
                 sites_still_send);
}

constexpr uint64_t kDeclaredRecords = 3;

bool has_long_log(const WorkRecord& record) {
  std::vector<std::set<uint64_t>> logs(record.servers);
  for (const Effect& write : record.writes) {
    if (write.to.value >= record.servers) continue;
    std::set<uint64_t>& log = logs[write.to.value];
    const auto place = log.lower_bound(write.number);
    if (write.kind == EffectKind::append) log.insert(write.number);
    if (write.kind == EffectKind::truncate_before) log.erase(log.begin(), place);
    if (write.kind == EffectKind::truncate_from) log.erase(place, log.end());
  }
  const auto is_long = [](const auto& log) { return log.size() > kDeclaredRecords; };
  return record.healed_all() && std::any_of(logs.begin(), logs.end(), is_long);
}

// The bound is below the snapshot interval, so that logs end on both sides of it.
TEST(WorkChecks, LogBoundedAgreesWithTheWrites) {
  Protocol tight = *builtin_registry().find("raft");
  std::erase_if(tight.properties, [](const PropertyEntry& entry) { return entry.on_request; });
  add_log_bound<raft::Server>(tight, raft::Server::Area::log,
                              [](const auto&, const auto&) { return kDeclaredRecords; });
  Registry registry;
  registry.add(std::move(tight));
  expect_recount("raft/swarm_idle", "log_bounded", {{kOnlySizes}}, has_long_log, registry);
}

// The swarm's two changes lead to ring 3.
bool lacks_last_ring(const WorkRecord& record) {
  const auto settles = [](const TraceEvent& event) {
    using ring_store::RingSettled;
    return event.fact.is<RingSettled>() && event.fact.as<RingSettled>().ring == 3;
  };
  const std::vector<TraceEvent>& trace = record.result.trace;
  return record.healed_all() && std::none_of(trace.begin(), trace.end(), settles);
}

TEST(WorkChecks, AdminCompletesAgreesWithTheSettledRings) {
  expect_recount("ring_store/swarm_idle", "admin_completes",
                 {{"/duration=200ms", "/swarm/config={}"},
                  {R"(/mutants=["dy.never_claims"])", "/swarm/config={}", "/liveness/bound=5s",
                   "/liveness/grace=5s"}},
                 lacks_last_ring);
}

bool gives_up_before_faults(const WorkRecord& record) {
  for (const TraceEvent& event : record.result.trace) {
    if (event.kind == EventKind::crash || event.kind == EventKind::drop) return false;
    if (event.kind == EventKind::phase && event.a == 1) return false;
    if (event.kind == EventKind::operation && event.op.phase == OpPhase::indeterminate) return true;
  }
  return false;
}

TEST(WorkChecks, RequestsAnsweredAgreesWithTheOperations) {
  const std::string mutant = R"(/mutants=["tp.no_retry"])", no_swarm = "/swarm={}";
  const std::string crashes =
      R"(/faults=[{"every": ["100ms", "1s"], "crash": "any", "for": "1s"}])";
  expect_recount("two_phase_commit/swarm_idle", "requests_answered",
                 {{no_swarm},
                  {crashes, mutant, no_swarm},
                  {"/network/loss=1%", mutant, no_swarm},
                  {"/duration=400ms", mutant, no_swarm}},
                 gives_up_before_faults);
}

TEST(WorkChecks, BundledProtocolsCheckThemOnlyOnRequest) {
  const auto is_checked = [](const std::vector<std::string>& settings) {
    const Scenario scenario = test::load(test::scenario_path("two_phase_commit/swarm"), settings);
    const std::vector<std::string>& on = scenario.group().properties;
    return std::count(on.begin(), on.end(), "becomes_idle") == 1;
  };
  const std::string mutant = R"(/mutants=["tp.no_acknowledgement"])";
  EXPECT_FALSE(is_checked({}));
  EXPECT_FALSE(is_checked({R"(/properties=["all"])"}));
  EXPECT_FALSE(is_checked({mutant, R"(/properties=["-becomes_idle"])"}));
  EXPECT_TRUE(is_checked({R"(/properties=["becomes_idle", "all"])"}));
  EXPECT_TRUE(is_checked({R"(/expect={"violates": "becomes_idle"})"}));
  EXPECT_TRUE(is_checked({mutant}));
}

}  // namespace
}  // namespace ordain
