// Whatever protocols say and keep can be written as bytes and read back, and bytes from strangers
// do no harm.
#include <gtest/gtest.h>

#include <set>

#include "protocols/builtin.h"
#include "sim/check/named_call.h"
#include "sim/core/output.h"
#include "sim/run/run.h"
#include "sim/scenario/payloads.h"
#include "sim/scenario/scenario.h"
#include "tests/support/scenarios.h"

namespace ordain {
namespace {

// The payloads of a run: all messages, and what disks hold in the end.
std::vector<Payload> payloads_of(const Scenario& scenario) {
  RunOptions options;
  options.record_trace = true;
  Run run(make_run_spec(scenario, builtin_registry()), scenario.seed, options);
  while (run.step()) {
  }
  std::vector<Payload> out;
  for (const TraceEvent& event : run.world().trace().events())
    if (event.payload && !event.payload.is<Output>() && event.kind != EventKind::log)
      out.push_back(event.payload);
  for (uint32_t i = 0; i < run.world().size(); ++i) {
    const Durable* disk = run.world().disk_contents(NodeId(i));
    for (uint8_t area = 0; disk != nullptr && area < disk->area_count(); ++area) {
      if (disk->area(area).single.value) out.push_back(disk->area(area).single.value);
      for (const Record& record : disk->area(area).log) out.push_back(record.value);
    }
  }
  return out;
}

void expect_read_back(const Scenario& scenario) {
  const Catalogue catalogue = payloads_of(make_cast(make_run_spec(scenario, builtin_registry())));
  std::set<std::string_view> types;
  for (const Payload& payload : payloads_of(scenario)) {
    const auto bytes = catalogue.write(payload);
    ASSERT_TRUE(bytes.has_value()) << payload.name() << " is not in the catalogue";
    const auto read = catalogue.read(*bytes);
    ASSERT_TRUE(read.has_value()) << payload.name();
    ASSERT_EQ(read->type(), payload.type());
    ASSERT_EQ(read->hash(), payload.hash()) << payload.name();
    types.insert(payload.name());
  }
  EXPECT_GE(types.size(), 2u);
}

class Wire : public testing::TestWithParam<const char*> {};

TEST_P(Wire, ReadsBackWhatItWrote) {
  expect_read_back(test::load(test::scenario_path(GetParam())));
}
INSTANTIATE_TEST_SUITE_P(
    Scenarios, Wire,
    testing::Values("ping/lossy", "raft/swarm_all", "raft/sessions", "raft/snapshot_catch_up",
                    "multi_paxos/swarm_all", "multi_paxos/catch_up", "paxos/duelling",
                    "paxos/cas_happy", "two_phase_commit/participant_crash",
                    "three_phase_commit/partition_with_quorum", "paxos_commit/coordinator_crash",
                    "sharded_store/new_owner_crash", "mapreduce/crash", "rdd/crash",
                    "ring_store/swarm", "groups/hosts", "two_phase_commit/replicated_sites",
                    "sharded_store/groups"));

// Their state machine is a whole node's disk.
TEST(WireOfGroups, ReadsBackSnapshotsOfReplicatedNodes) {
  expect_read_back(test::load(test::scenario_path("two_phase_commit/replicated_sites"),
                              {"/groups/site/config={\"snapshot\":{\"every\":10,\"chunk\":4}}"}));
}

TEST(WireOfSignatures, ReadsBackNestedCertificates) {
  expect_read_back(
      test::load(test::scenario_path("pbft/swarm"),
                 {"/swarm={}", R"(/faults=[{"at": "200ms", "crash": "n1", "for": "2s"}])"}));
}

TEST(WireOfNamedCalls, KeepsEachKindOfValue) {
  using check::Value;
  const Scenario scenario = test::load(test::scenario_path("ping/happy"));
  const Catalogue catalogue = payloads_of(make_cast(make_run_spec(scenario, builtin_registry())));
  const Value items = Value::vector({{}, Value::boolean(true), -7, Value::symbol("1.5"), "text"});
  const check::NamedCall call{.f = "add",
                              .key = Value::set({1, 2}),
                              .value = Value::map({Value::keyword("items"), items}),
                              .is_final = true};
  const std::string bytes = catalogue.write(Payload::make(call)).value();
  const Payload read = catalogue.read(bytes).value();
  EXPECT_EQ(read.as<check::NamedCall>().history_value(), call.history_value());
  EXPECT_EQ(catalogue.write(read), bytes);
  EXPECT_FALSE(catalogue.read(bytes.substr(0, bytes.size() / 2)).has_value());
}

// Every cut, and every byte changed: an answer or none, and no more.
TEST(WireOfStrangers, DoesNoHarm) {
  const Scenario scenario = test::load(test::scenario_path("two_phase_commit/happy_path"));
  const Catalogue catalogue = payloads_of(make_cast(make_run_spec(scenario, builtin_registry())));
  for (const Payload& payload : payloads_of(scenario)) {
    const std::string bytes = *catalogue.write(payload);
    EXPECT_FALSE(catalogue.read(bytes.substr(0, bytes.size() / 2)).has_value());
    EXPECT_FALSE(catalogue.read(bytes + "x").has_value());
    for (size_t i = 0; i < bytes.size(); i += 7) {
      std::string changed = bytes;
      changed[i] = static_cast<char>(changed[i] ^ 0xFF);
      (void)catalogue.read(changed);
    }
  }
  EXPECT_FALSE(catalogue.read("").has_value());
  EXPECT_FALSE(catalogue.read(std::string(4096, '\xFF')).has_value());
}

}  // namespace
}  // namespace ordain
