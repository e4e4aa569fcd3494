#include "sim/scenario/default_swarm.h"

#include <algorithm>
#include <utility>

#include "sim/base/text.h"
#include "sim/scenario/codec.h"
#include "sim/scenario/json_reader.h"
#include "sim/scenario/loader.h"

namespace ordain {
namespace default_swarm {
namespace {

struct Kind {
  const char* name;
  bool Tolerance::*tolerated;
};

constexpr Kind kKinds[] = {
    {"loss", &Tolerance::loss},
    {"duplication", &Tolerance::duplication},
    {"reordering", &Tolerance::reordering},
    {"long_delays", &Tolerance::long_delays},
    {"partitions", &Tolerance::partitions},
    {"pauses", &Tolerance::pauses},
    {"crashes", &Tolerance::crashes},
    {"corruption", &Tolerance::corruption},
    {"slow_nodes", &Tolerance::slow_nodes},
    {"torn_writes", &Tolerance::torn_writes},
    {"bit_rot", &Tolerance::bit_rot},
    {"clock_skew", &Tolerance::clock_skew},
    {"clock_drift", &Tolerance::clock_drift},
};

// What a cluster must have for a fault to make sense in it.
enum class Needs : uint8_t { nothing, disks, leader, clients, no_limit };

struct RangeRow {
  bool Tolerance::*kind;
  Needs needs;
  const char* key;
  const char* setting;  // a scenario that has this setting does not get the range
  const char* range;
};

constexpr RangeRow kRanges[] = {
    {&Tolerance::loss, Needs::nothing, "loss", "/network/loss", R"(["1%", "20%"])"},
    {&Tolerance::duplication, Needs::nothing, "duplicate", "/network/duplicate",
     R"(["1%", "20%"])"},
    {&Tolerance::corruption, Needs::nothing, "corrupt", "/network/corrupt", R"(["1%", "10%"])"},
    {&Tolerance::reordering, Needs::nothing, "delay", "/network/delay", R"(["5ms", "40ms"])"},
    {&Tolerance::crashes, Needs::disks, "disk_latency", "/disk/latency", R"(["1ms", "10ms"])"},
    {&Tolerance::slow_nodes, Needs::disks, "stall", "/disk/stall", R"(["1%", "5%"])"},
    {&Tolerance::torn_writes, Needs::disks, "torn", "/disk/torn", R"(["10%", "100%"])"},
    {&Tolerance::bit_rot, Needs::disks, "bit_rot", "/disk/bit_rot", R"(["1/5000", "1/500"])"},
    {&Tolerance::clock_skew, Needs::nothing, "skew", "/clocks/skew", R"(["1s", "1m"])"},
    {&Tolerance::clock_drift, Needs::nothing, "drift_ppm", "/clocks/drift_ppm", "[100, 300000]"},
};

// Times are in milliseconds, for a run of kFullDuration or longer.
struct RuleRow {
  bool Tolerance::*kind;
  Needs needs;
  Range<int64_t> every;
  Range<int64_t> lasts;  // 0: the fault has no end
  const char* action;    // a link fault gets the long tail as its delay
};

constexpr RuleRow kRules[] = {
    {&Tolerance::crashes, Needs::nothing, {300, 3000}, {50, 2000}, R"("crash": "any")"},
    {&Tolerance::crashes, Needs::nothing, {100, 1000}, {1, 50}, R"("crash": "any")"},
    {&Tolerance::crashes, Needs::disks, {100, 1000}, {10, 1000}, R"("crash": "writing")"},
    {&Tolerance::crashes, Needs::leader, {500, 3000}, {50, 2000}, R"("crash": "leader")"},
    {&Tolerance::crashes, Needs::nothing, {2000, 6000}, {50, 1000}, R"("crash": "majority")"},
    {&Tolerance::crashes, Needs::no_limit, {2000, 8000}, {50, 1000}, R"("crash": "all")"},
    {&Tolerance::partitions, Needs::nothing, {500, 3000}, {100, 2000}, R"("partition": "random")"},
    {&Tolerance::partitions,
     Needs::nothing,
     {500, 3000},
     {50, 1000},
     R"("partition": {"isolate": "any"})"},
    {&Tolerance::partitions,
     Needs::leader,
     {500, 3000},
     {100, 2000},
     R"("partition": {"isolate": "leader"})"},
    {&Tolerance::pauses, Needs::nothing, {500, 3000}, {50, 1000}, R"("pause": "any")"},
    {&Tolerance::pauses, Needs::leader, {1000, 4000}, {50, 1000}, R"("pause": "leader")"},
    {&Tolerance::long_delays,
     Needs::nothing,
     {500, 2000},
     {1000, 3000},
     R"("link": {"from": "all", "to": "all"})"},
    {&Tolerance::long_delays,
     Needs::clients,
     {500, 2000},
     {1000, 3000},
     R"("link": {"from": "clients", "to": "all"})"},
    {&Tolerance::long_delays,
     Needs::clients,
     {500, 2000},
     {1000, 3000},
     R"("link": {"from": "all", "to": "clients"})"},
    {&Tolerance::long_delays,
     Needs::nothing,
     {500, 3000},
     {50, 500},
     R"("hold": {"from": "any", "to": "all"})"},
    {&Tolerance::slow_nodes,
     Needs::nothing,
     {1000, 4000},
     {100, 2000},
     R"("slow": {"target": "any", "service_time": "10ms"})"},
    {&Tolerance::clock_skew,
     Needs::nothing,
     {1000, 5000},
     {0, 0},
     R"("clock": {"target": "any", "jump": ["-2s", "2s"]})"},
    {&Tolerance::clock_drift,
     Needs::nothing,
     {1000, 5000},
     {100, 1000},
     R"("clock": {"target": "any", "freeze": true})"},
    {&Tolerance::clock_drift,
     Needs::nothing,
     {1000, 5000},
     {500, 3000},
     R"("clock": {"target": "any", "drift_ppm": [-200000, 200000]})"},
};

constexpr Duration kFullDuration = seconds(10);
constexpr Duration kLongestTail = milliseconds(1500);

Value duration_range(Duration low, Duration high) {
  return Value::strings({format_duration(low), format_duration(high)});
}

// An error in the expansion is reported at the request, not at a line of the tables above.
Value placed(Value value, Place place) {
  value.place = place;
  for (Key& key : value.keys) key.place = place;
  for (Value& item : value.items) item = placed(std::move(item), place);
  return value;
}

uint32_t max_down_of(const Protocol& protocol, const ClusterPlan& plan, const Tolerance& own) {
  if (own.max_down) return *own.max_down;
  const uint32_t spare = plan.servers - std::min(protocol.quorum(plan), plan.servers);
  // A cluster that needs every server still has to survive a restart, unless a restarted server
  // needs the others to recover.
  if (spare == 0 && protocol.recovered == nullptr) return 1;
  return protocol.core ? spare : MaxDown::kMinority;
}

class Expansion {
 public:
  Expansion(const Scenario& scenario, const Registry& registry) : scenario_(scenario) {
    uint32_t smallest_minority = MaxDown::kUnlimited;
    for (const ScenarioGroup& group : scenario.groups) {
      const Protocol& protocol = *registry.find(group.protocol);
      Tolerance own = protocol.tolerates;
      if (protocol.adjust_tolerance) protocol.adjust_tolerance(group.plan, own);
      for (const Kind& kind : kKinds) common_.*kind.tolerated &= own.*kind.tolerated;
      common_.liveness_bound = std::max(common_.liveness_bound, own.liveness_bound);
      // A program need not report its elections.
      leader_ = leader_ || (protocol.has_leader() && !protocol.runs_programs);
      clients_ = clients_ || group.plan.clients > 0;
      if (group.of_groups) continue;
      const uint32_t limit = max_down_of(protocol, group.plan, own);
      max_down_ = std::min(max_down_, limit);
      if (limit != MaxDown::kMinority) continue;
      smallest_minority = std::min(smallest_minority, (group.plan.servers - 1) / 2);
    }
    if (max_down_ < MaxDown::kMinority) max_down_ = std::min(max_down_, smallest_minority);
    for (const auto& table : make_cast(make_run_spec(scenario, registry)).tables) {
      disks_ = disks_ || table->uses_disk();
    }
  }

  void leave_out(const At& list, Reading& reading) {
    if (!codec::is_list(list, reading)) return;
    for (size_t i = 0; i < list.value.items.size(); ++i) {
      const auto kind = codec::read_choice(list.element(i), default_swarm_kinds(), reading);
      if (kind) common_.*kKinds[*kind].tolerated = false;
    }
  }

  Value swarm() const {
    Value out = Value::object();
    for (const RangeRow& row : kRanges) {
      if (!applies(row.kind, row.needs) || is_set(row.setting)) continue;
      out.set(row.key, read_json(row.range, "the default swarm"));
    }
    Value& faults = out.set("faults", Value::array());
    for (const RuleRow& row : kRules) {
      if (applies(row.kind, row.needs)) faults.items.push_back(rule(row));
    }
    return out;
  }

  // Adds the settings outside "swarm" that keep runs within the tolerance.
  void add_settings(Value& tree) const {
    if (common_.crashes && max_down_ != MaxDown::kUnlimited && !is_set("/max_down")) {
      tree.set("max_down", max_down_ == MaxDown::kMinority ? Value::string("minority")
                                                           : Value::number(max_down_));
    }
    if (common_.liveness_bound && !is_set("/liveness")) {
      const Value bound = Value::string(format_duration(*common_.liveness_bound));
      tree.set("liveness", Value::object().with("bound", bound));
    }
    if (!common_.reordering && !is_set("/network/fifo")) {
      if (!is_set("/network")) tree.set("network", Value::object());
      tree.find("network")->set("fifo", Value::boolean(true));
    }
  }

 private:
  bool is_set(const char* pointer) const { return scenario_.tree.at_pointer(pointer) != nullptr; }

  bool applies(bool Tolerance::*kind, Needs needs) const {
    const bool met = needs == Needs::nothing || (needs == Needs::disks && disks_) ||
                     (needs == Needs::leader && leader_) || (needs == Needs::clients && clients_) ||
                     (needs == Needs::no_limit && max_down_ == MaxDown::kUnlimited);
    return met && common_.*kind;
  }

  // A shorter run gets shorter and more frequent faults, down to a tenth.
  Value scaled(Range<int64_t> range) const {
    const int64_t tenths =
        std::clamp<int64_t>(scenario_.duration.ns * 10 / kFullDuration.ns, 1, 10);
    return duration_range(milliseconds(range.low) * tenths / 10,
                          milliseconds(range.high) * tenths / 10);
  }

  // Most messages keep the scenario's delays, and one in ten is late.
  Value long_tail() const {
    const Distribution& usual = scenario_.network.all.delay;
    const Duration high = usual.kind == Distribution::Kind::bimodal ? usual.high : usual.longest();
    Value modes = Value::object()
                      .with("fast", duration_range(usual.shortest(), high))
                      .with("slow", duration_range(high, std::max(kLongestTail, high * 2)))
                      .with("ratio", Value::string("10%"));
    return Value::object().with("bimodal", std::move(modes));
  }

  Value rule(const RuleRow& row) const {
    Value action = read_json(std::string("{") + row.action + "}", "the default swarm");
    if (Value* link = action.find("link")) link->set("delay", long_tail());
    Value out = Value::object().with("every", scaled(row.every));
    out.set(action.keys[0].name, action.items[0]);
    if (row.lasts.high > 0) out.set("for", scaled(row.lasts));
    return out;
  }

  const Scenario& scenario_;
  Tolerance common_ = Tolerance::everything();  // what all groups tolerate
  uint32_t max_down_ = MaxDown::kUnlimited;
  bool leader_ = false;
  bool clients_ = false;
  bool disks_ = false;
};

// The request's own faults come first, so that an error in one has the index that its author sees.
void overlay(const Value& request, Value& swarm) {
  for (size_t i = 0; i < request.keys.size(); ++i) {
    const Key& key = request.keys[i];
    if (key.name == "base" || key.name == "without") continue;
    Value own = request.items[i];
    if (key.name == "faults" && own.is(Value::Kind::array)) {
      const std::vector<Value>& usual = swarm.find("faults")->items;
      own.items.insert(own.items.end(), usual.begin(), usual.end());
    }
    swarm.erase(key.name);
    swarm.set(key.name, std::move(own));
    swarm.keys.back().place = key.place;
  }
}

// Without clients, most protocols would do nothing, and so pass whatever the faults are.
void add_clients(Value& tree, const Registry& registry) {
  const Value* name = tree.find("protocol");
  const Protocol* protocol = name == nullptr ? nullptr : registry.find(name->text);
  if (protocol == nullptr || protocol->workloads.empty()) return;
  if (tree.find("clients") != nullptr || tree.find("groups") != nullptr) return;
  tree.set("clients", Value::object().with("count", Value::number(3)));
}

}  // namespace
}  // namespace default_swarm

bool names_a_swarm(const Value& tree) {
  const Value* swarm = tree.find("swarm");
  return swarm != nullptr && (swarm->is(Value::Kind::string) || swarm->find("base") != nullptr);
}

Value with_default_swarm(Value tree, const std::string& source, const Registry& registry,
                         const std::vector<std::string>& settings, InputSource* files) {
  const Value request = std::exchange(*tree.find("swarm"), Value::object());
  // The ranges stay, because they decide which mutants the scenario may name.
  if (const Value* ranges = request.find("config")) tree.find("swarm")->set("config", *ranges);
  default_swarm::add_clients(tree, registry);
  const Scenario scenario = decode_scenario(std::move(tree), source, registry, settings, files);
  Reading reading(settings);
  const At at{request, nullptr, "/swarm"};
  const Value* base = request.find("base");
  codec::read_choice(base != nullptr ? At{*base, &at, "/base"} : at, {"default"}, reading);
  default_swarm::Expansion expansion(scenario, registry);
  if (const Value* without = request.find("without")) {
    expansion.leave_out({*without, &at, "/without"}, reading);
  }
  if (!reading.clean()) throw InputError(source, reading.problems());
  Value swarm = default_swarm::placed(expansion.swarm(), request.place);
  default_swarm::overlay(request, swarm);
  Value out = scenario.tree;
  out.set("swarm", std::move(swarm));
  expansion.add_settings(out);
  return out;
}

std::vector<std::string> default_swarm_kinds() {
  std::vector<std::string> out;
  for (const default_swarm::Kind& kind : default_swarm::kKinds) out.emplace_back(kind.name);
  return out;
}

}  // namespace ordain
