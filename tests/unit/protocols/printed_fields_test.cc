// Every printed field of a fact or message can be written in "where". The condition then selects
// exactly the events in which that field is printed the same.
#include <gtest/gtest.h>

#include <map>

#include "protocols/builtin.h"
#include "sim/base/strings.h"
#include "sim/core/group_names.h"
#include "sim/scenario/fact_pattern.h"
#include "sim/scenario/json_reader.h"
#include "sim/scenario/prepared_run.h"
#include "sim/scenario/story/message_pattern.h"
#include "tests/support/scenarios.h"

namespace ordain {
namespace {

struct PrintedEvent {
  TraceEvent event;
  Value fields;
};

class PrintedFields : public testing::TestWithParam<const char*> {
 protected:
  // Returns the 1st, 2nd, 4th, 8th ... event of each type.
  std::map<std::string, std::vector<PrintedEvent>> sample_run(uint64_t seed) {
    constexpr size_t kSteps = 8000;
    const PreparedRun prepared =
        prepare_run(test::load(test::scenario_path(GetParam())), builtin_registry(), seed);
    scenario_ = prepared.scenario;
    RunSpec spec = prepared.spec;
    spec.limits.events = kSteps;
    std::map<std::string, std::vector<PrintedEvent>> out;
    std::map<std::string, size_t> counts;
    for (const TraceEvent& event : run(spec, seed, {.record_trace = true}).trace) {
      const bool is_fact = event.kind == EventKind::fact;
      if (!is_fact && event.kind != EventKind::send) continue;
      const std::string type = scenario_.groups[event.channel].protocol + " " +
                               std::string(is_fact ? event.fact.type->name : event.payload.name());
      if (!std::has_single_bit(++counts[type])) continue;
      const GroupNames names(scenario_.nodes, event.channel, JsonUse::text);
      const std::string json =
          is_fact ? to_json(event.fact, &names) : to_json(event.payload, &names);
      out[type].push_back({event, read_json(replace_all(json, kLabelMark, ""), type)});
    }
    return out;
  }

  // Also names the reporter, which the protocol's declarations must allow.
  FactPattern read_fact(const TraceEvent& event, const Value& where, MessageCatalog& catalog,
                        Reading& reading) {
    const Value pattern =
        Value::object().with("node", Value::string(scenario_.nodes.name(event.node)));
    scenario_.tree.set("events", Value::array({Value::object().with("never", pattern)}));
    fault_text::When text;
    text.fact = event.fact.type->name;
    text.node = event.node;
    text.where.value = &where;
    const Protocol* protocol = builtin_registry().find(scenario_.groups[event.channel].protocol);
    return read_fact_pattern({pattern, nullptr, "/events/0/never"}, text, protocol->facts, &catalog,
                             reading);
  }

  void check(const PrintedEvent& one, const std::string& pointer,
             const std::vector<PrintedEvent>& all, MessageCatalog& catalog) {
    const Value& field = *one.fields.at_pointer(pointer);
    for (const Key& key : field.keys) check(one, pointer + pointer_step(key.name), all, catalog);
    if (field.is(Value::Kind::object)) return;
    Value where = field;
    for (auto steps = pointer_steps(pointer); !steps.empty(); steps.pop_back())
      where = Value::object().with(steps.back(), where);
    Reading reading;
    reading.set_nodes(scenario_.nodes);
    FactPattern fact;
    MessagePattern message;
    if (one.event.kind == EventKind::fact) {
      fact = read_fact(one.event, where, catalog, reading);
      ASSERT_NE(fact.type, nullptr);
    } else {
      const Value pattern = Value::object()
                                .with("sent", Value::string(std::string(one.event.payload.name())))
                                .with("where", where);
      message =
          read_message_pattern({pattern, nullptr, "/events/0/expect"}, "sent", &catalog, reading);
    }
    ASSERT_TRUE(reading.clean()) << reading.problems().front().message;
    for (const auto& [event, fields] : all) {
      const Value* other = fields.at_pointer(pointer);
      const bool is_selected =
          fact.type != nullptr
              ? matches(fact, {event.fact, event.node, event.time, 0, event.channel}, fact.node)
              : message.matches(event.payload, scenario_.nodes, event.channel);
      ASSERT_EQ(is_selected, other != nullptr && write_value(*other) == write_value(field))
          << write_value_inline(where) << " on " << write_value_inline(fields);
    }
  }

  Scenario scenario_;
};

TEST_P(PrintedFields, CanBeWrittenAndMeanTheSame) {
  const auto by_type = sample_run(1);
  ASSERT_FALSE(by_type.empty());
  MessageCatalog catalog(scenario_, builtin_registry());
  for (const auto& [type, all] : by_type) {
    SCOPED_TRACE(type);
    check(all.front(), "", all, catalog);
    check(all.back(), "", all, catalog);
  }
}

INSTANTIATE_TEST_SUITE_P(Bundled, PrintedFields,
                         testing::Values("raft/swarm_all", "raft/membership_single",
                                         "multi_paxos/swarm_all", "multi_paxos/reconfiguration",
                                         "paxos/swarm", "paxos/bound_by_a_vote", "paxos/swarm_cas",
                                         "paxos/swarm_fast", "two_phase_commit/swarm_transactions",
                                         "three_phase_commit/swarm", "paxos_commit/swarm",
                                         "pbft/swarm", "ring_store/swarm_moves",
                                         "ring_store/swarm_placement", "sharded_store/one_move",
                                         "sharded_store/swarm_clocks", "sharded_store/swarm_groups",
                                         "mapreduce/swarm", "rdd/swarm_programs"),
                         [](const auto& each) { return replace_all(each.param, "/", "_"); });

}  // namespace
}  // namespace ordain
