#include "sim/scenario/scenario_text.h"

#include "sim/base/typed_number.h"
#include "sim/scenario/config_tables.h"
#include "sim/scenario/fault_reader.h"
#include "sim/scenario/faults/max_down.h"
#include "sim/scenario/regions.h"
#include "sim/scenario/story/continuation.h"
#include "sim/scenario/story/playground.h"
#include "sim/scenario/story/story_reader.h"

namespace ordain {
namespace st = scenario_text;

template <>
struct Codec<st::Seed> {
  static void read(const At& at, st::Seed& out, const Limits&, Reading& reading) {
    const bool spelled = at.value.is(Value::Kind::string) || at.value.is(Value::Kind::number);
    const std::optional<uint64_t> read = spelled ? parse_count(at.value.text) : std::nullopt;
    if (read) {
      out.value = *read;
    } else {
      reading.problem(
          at, "expected a seed, got " + describe(at.value),
          "a whole number below 2^64, or text such as \"0x1f\"",
          at.value.text.find('-', 1) == std::string::npos ? "" : "give a seed token to --seed");
    }
  }
  static Value write(st::Seed) { return {}; }  // the documents show no fixed default
  static Value schema(const Limits&) {
    Value text = Value::object()
                     .with("type", Value::string("string"))
                     .with("pattern", Value::string("^(0[xX][0-9a-fA-F]+|[0-9]+)$"));
    return Value::object().with(
        "anyOf", Value::array({codec::integer_schema({0, std::nullopt}, {}), std::move(text)}));
  }
  static std::string words() { return "whole number, or text such as `\"0x1f\"`"; }
};

template <>
struct Codec<st::Liveness> {
  static void read(const At& at, st::Liveness& out, const Limits&, Reading& reading) {
    if (at.value.is(Value::Kind::boolean)) {
      out.spec.on = at.value.flag;
    } else {
      if (at.value.find("bound") != nullptr) out.spec.grace = {};
      st::liveness_table()->read(at, &out.spec, reading);
    }
  }
  static Value write(const st::Liveness& value) {
    return Value::object()
        .with("bound", Codec<Duration>::write(value.spec.bound))
        .with("grace", Codec<Duration>::write(value.spec.grace));
  }
  static Value schema(const Limits&) {
    return Value::object().with(
        "anyOf", Value::array({Codec<bool>::schema({}), st::liveness_table()->schema()}));
  }
  static std::string words() { return "`false`, or an object with `bound` and `grace`"; }
};

namespace scenario_text {
namespace {

std::shared_ptr<const Table<RunLimits>> limits_table() {
  static const auto table =
      Table<RunLimits>("limits")
          .field("events", &RunLimits::events, "a run with more events is undecided")
          .at_least(1)
          .at_most(kMaxEvents)
          .field("waiting", &RunLimits::waiting,
                 "a run with more pending messages, timers, writes and faults is undecided")
          .at_least(1)
          .at_most(kMostWaiting)
          .field("messages", &RunLimits::messages,
                 "a run with more messages in flight is undecided; 0: 2,000 times the square of "
                 "the number of nodes, and at least 100,000")
          .at_most(kMostWaiting)
          .field("faults", &RunLimits::faults, "a run that injects more faults is undecided")
          .at_least(1)
          .at_most(kMaxEvents)
          .field("handler_time", &RunLimits::handler_time,
                 "a call of a C++ handler that takes more CPU time violates no_hang; 0s: the "
                 "protocol's default, usually 5s")
          .at_least(Duration{})
          .share();
  return table;
}

std::shared_ptr<const Table<Hosts>> hosts_table() {
  static const auto table =
      Table<Hosts>("hosts")
          .field("count", &Hosts::count, "the number of hosts: host1, host2, ...")
          .at_least(1)
          .at_most(kMaxNodes)
          .share();
  return table;
}

Value strings_schema() { return Codec<std::vector<std::string>>::schema({}); }

Value override_schema() {
  Value values = Value::object().with(
      "anyOf",
      Value::array({codec::integer_schema({0, std::nullopt}, {}), codec::reference("duration")}));
  return Value::object()
      .with("type", Value::string("object"))
      .with("additionalProperties", std::move(values));
}

Value input_schema() {
  Value text = Value::object()
                   .with("type", Value::string("object"))
                   .with("properties", Value::object()
                                           .with("name", Codec<std::string>::schema({}))
                                           .with("text", Codec<std::string>::schema({})))
                   .with("required", Value::strings({"text"}))
                   .with("additionalProperties", Value::boolean(false));
  Value one = Value::object().with("anyOf",
                                   Value::array({Codec<std::string>::schema({}), std::move(text)}));
  Value list = Value::object().with("type", Value::string("array")).with("items", one);
  Value hashed = Value::object()
                     .with("type", Value::string("object"))
                     .with("required", Value::strings({"bytes", "hash"}));
  return Value::object()
      .with("type", Value::string("object"))
      .with("additionalProperties",
            Value::object().with("anyOf", Value::array({one, list, hashed})));
}

Value object_schema() { return Value::object().with("type", Value::string("object")); }

// Each protocol's own schema adds its actions, and rejects other keys.
Value events_schema() {
  Value keys = story_table()->schema_properties();
  const Value faults = fault_table()->schema_properties();
  for (size_t i = 0; i < faults.keys.size(); ++i) keys.set(faults.keys[i].name, faults.items[i]);
  for (const char* key : {"drop", "hold", "release"}) {  // these also take one message's name
    const Value name = Codec<std::string>::schema({}).with("pattern", Value::string(">.*#"));
    keys.set(key, Value::object().with("anyOf", Value::array({*keys.find(key), name})));
  }
  return Value::object()
      .with("type", Value::string("array"))
      .with("items", object_schema().with("properties", std::move(keys)));
}

Table<GroupText> group_table() {
  Table<GroupText> table("group");
  table.field("protocol", &GroupText::protocol, "the protocol that the nodes run")
      .field("nodes", &GroupText::nodes, "the number of servers: n1, n2, ...")
      .at_least(1)
      .at_most(kMaxNodes)
      .field("config", &GroupText::config, "the protocol's own configuration")
      .with_schema(object_schema(), "object, see the protocol")
      .field("mutants", &GroupText::mutants, "the mutants (known bugs) to enable")
      .with_schema(strings_schema(), "list of names")
      .later("clients", &GroupText::clients, NestedAs::object, clients_table(),
             "the clients and their workload; default: none");
  return table;
}

void add_cluster(Table<Top>& table) {
  table.field("$schema", &Top::schema, "the path of this schema, for editors")
      .field("name", &Top::name, "the scenario's name; default: its file's, without `.json`")
      .field("about", &Top::about, "a description of the scenario, in a sentence or two")
      .inlined(&Top::group, group_table())
      .require("protocol")
      .field("groups", &Top::groups,
             "instead of `nodes`: named groups, each with its own nodes, clients and configuration")
      .with_schema(Value::object()
                       .with("type", Value::string("object"))
                       .with("additionalProperties", groups_table()->schema()),
                   "object: a group's name and its settings, as at the top level, plus `count`")
      .object(
          "hosts", &Top::hosts, hosts_table(),
          "machines that each run one server of every group that is `on` them, and fail as a unit")
      .field("regions", &Top::regions,
             "named sets of nodes with the latencies between them; links, faults and `servers` "
             "accept their names")
      .with_schema(object_schema().with("additionalProperties", region_table()->schema()),
                   "object: a region's name and `{\"nodes\": [...], \"latency\": {REGION: "
                   "distribution}}`")
      .field("servers", &Top::servers,
             "settings that replace those of `config` on some servers; later entries win")
      .with_schema(object_schema().with("additionalProperties", object_schema()),
                   "object: the name of a server, region, group or host, and its settings")
      .field("configs", &Top::configs, "additional settings for each protocol, for `run --compare`")
      .with_schema(object_schema(), "object: a protocol's name and its configuration");
}

void add_world(Table<Top>& table) {
  table.field("inputs", &Top::inputs, "the files that a job reads")
      .with_schema(input_schema(),
                   "object: a name, and paths in the scenario's folder (`*`, `?`, `**`), or "
                   "`{\"text\": \"...\"}`")
      .later("network", &Top::network, NestedAs::object, network_table(),
             "the network model: delay, loss, duplication and corruption")
      .later("disk", &Top::disk, NestedAs::object, disk_table(), "the disk model of each server")
      .later("machines", &Top::machines, NestedAs::object, machines_table(),
             "processor speed and network bandwidth of each machine")
      .later("clocks", &Top::clocks, NestedAs::object, clock_table(), "clock skew and drift")
      .later("faults", &Top::faults, NestedAs::list, fault_table(),
             "the faults to inject, and their triggers")
      .field("keep_faults", &Top::keep_faults,
             "the ids of the faults that the shrinker must leave as they are; default: all in a "
             "scenario with a lab's driver, and otherwise none")
      .with_schema(Codec<std::vector<uint32_t>>::schema({}), "list of whole numbers")
      .field("events", &Top::events,
             "a story: actions, faults and expected results, in their order")
      .with_schema(events_schema(), "list of entries: a fault, or one of the protocol's actions")
      .field("disturbed", &Top::disturbed,
             "the story is only a workload, and its expectations do not apply; a run that is saved "
             "with a swarm's faults has this")
      .later("playground", &Top::playground, NestedAs::object, playground_table(),
             "makes the cluster independent of `events`, so that the explorer can add entries as "
             "it runs")
      .later("continuation", &Top::continuation, NestedAs::object, continuation_table(),
             "adds requests and faults to the run, and leaves its earlier events unchanged")
      .later(
          "swarm", &Top::swarm, NestedAs::object, swarm_table(),
          "swarm testing: ranges from which each seed samples its faults, with each kind on or off")
      .with_schema(Value::object().with("anyOf", Value::array({swarm_table()->schema(),
                                                               codec::choice_schema({"default"})})),
                   "object, or `\"default\"` for `{\"base\": \"default\"}`")
      .field("buggify", &Top::buggify,
             "how often a protocol's BUGGIFY points fire until healing; each seed enables half of "
             "them")
      .field("max_down", &Top::max_down,
             "how many servers of a group may be down or recovering at once; crashes and healing "
             "respect it")
      .with_schema(max_down_schema(),
                   "whole number, `minority`, or an object with that as `nodes`, and "
                   "`recovering_until` (a fact) or `recovering_for` (a duration)")
      .field("fault_semantics", &Top::fault_semantics,
             "\"0.3\": runs behave as in engines before 0.4; \"0.4\": as in engines 0.4 to 0.7; "
             "later values: as in that engine; a saved run defaults to its engine's value")
      .with_schema(
          codec::choice_schema({kRuleVersions.begin(), kRuleVersions.end()}),
          "`\"0.3\"`, `\"0.4\"`, `\"0.8\"`, `\"0.10\"`, `\"0.11\"`, `\"0.12\"`, `\"0.13\"`, "
          "`\"0.14\"` or `\"0.15\"`");
}

void add_run(Table<Top>& table) {
  table.field("properties", &Top::properties, "the properties to check; \"-name\" excludes one")
      .with_schema(strings_schema(), "list: `all`, names, `-name`; default `[\"all\"]`")
      .field("reach", &Top::reach,
             "the probes that a campaign of `fuzz` must reach; if it misses one, it is undecided")
      .with_schema(strings_schema(), "list of names")
      .field("duration", &Top::duration,
             "the length of the safety phase, in which faults are injected")
      .at_least(milliseconds(1))
      .at_most(kMaxDuration)
      .field("liveness", &Top::liveness,
             "the time after healing within which each liveness property must hold; false: not "
             "checked")
      .field("shutdowns", &Top::shutdowns,
             "whether the liveness check may shut down healthy servers that a quorum can spare")
      .object("limits", &Top::limits, limits_table(), "resource limits of a run")
      .field_as<Seed>("seed", &Top::seed,
                      "the seed to use if the command line gives none; default: a new one for "
                      "`run`, and otherwise 1")
      .field("overrides", &Top::overrides, "fixed values for individual random choices, by name")
      .with_schema(override_schema(), "object: a choice's name and its value")
      .later("explore", &Top::explore, NestedAs::object, explore_table(),
             "bounds of an exhaustive exploration (`ordain explore`)")
      .later("expect", &Top::expect, NestedAs::object, expect_table(),
             "the expected result; default: {\"verdict\": \"pass\"}")
      .field("repro", &Top::repro,
             "metadata of a saved failure: fingerprint, digest, version, sizes, the `search` that "
             "found it, and the keys in which the `unshrunk` run differs")
      .with_schema(object_schema(), "object");
}

}  // namespace

std::shared_ptr<const Table<AlikeGroups>> groups_table() {
  static const auto table = Table<AlikeGroups>("groups")
                                .field("count", &AlikeGroups::count,
                                       "the number of groups of this kind: shard1, shard2, ...")
                                .at_least(1)
                                .at_most(kMaxGroups)
                                .field("on", &AlikeGroups::on,
                                       "\"hosts\": places the group's servers on the shared hosts")
                                .inlined(&AlikeGroups::group, group_table())
                                .share();
  return table;
}

std::shared_ptr<const Table<Clients>> clients_table() {
  static const auto table =
      Table<Clients>("clients")
          .field("count", &Clients::count, "the number of clients: c1, c2, ...")
          .at_most(kMaxClients)
          .field("workload", &Clients::workload,
                 "the clients' workload; default: the protocol's first")
          .field("operations", &Clients::operations,
                 "the total number of operations issued before the liveness phase")
          .at_most(kMaxOperations)
          .share();
  return table;
}

std::shared_ptr<const Table<Expect>> expect_table() {
  static const auto table =
      Table<Expect>("expect")
          .field("verdict", &Expect::verdict, "the expected verdict")
          .field("violates", &Expect::violates,
                 "the property that must be violated; the run continues past other violations")
          .field("blocked", &Expect::blocked,
                 "the scenario may pass with no success before healing, or none of some kind")
          .field("idle_faults", &Expect::idle_faults,
                 "an entry of faults need not act, because only a bug would trigger it")
          .share();
  return table;
}

std::shared_ptr<const Table<LivenessSpec>> liveness_table() {
  static const auto table =
      Table<LivenessSpec>("liveness")
          .field("bound", &LivenessSpec::bound,
                 "the time after healing within which each liveness property must hold")
          .at_least(milliseconds(1))
          .at_most(kMaxDuration)
          .field("grace", &LivenessSpec::grace,
                 "further time in which a run is late but passes; 90s if no bound is given")
          .at_least(Duration{})
          .at_most(kMaxDuration)
          .share();
  return table;
}

std::shared_ptr<const Table<Top>> top_table() {
  static const auto table = [] {
    Table<Top> out("scenario");
    add_cluster(out);
    add_world(out);
    add_run(out);
    return out.share();
  }();
  return table;
}

}  // namespace scenario_text
}  // namespace ordain
