#include "sim/scenario/default_swarm.h"

#include <algorithm>
#include <set>
#include <utility>

#include "sim/base/text.h"
#include "sim/scenario/codec.h"
#include "sim/scenario/default_ranges.h"
#include "sim/scenario/json_reader.h"
#include "sim/scenario/loader.h"
#include "sim/scenario/swarm_ranges.h"

namespace ordain {
namespace default_swarm {
namespace {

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
    {&Tolerance::client_pauses,
     Needs::clients,
     {500, 3000},
     {50, 3000},
     R"("pause": "any_client")"},
    {&Tolerance::client_crashes,
     Needs::clients,
     {1000, 4000},
     {10, 2000},
     R"("crash": "any_client")"},
};

// Faults for work that would end before the rules above begin. Each fires kEarlyFaults times, and
// `every` counts message delays.
constexpr int64_t kEarlyFaults = 3;
constexpr RuleRow kEarlyRules[] = {
    {&Tolerance::crashes, Needs::nothing, {1, 6}, {1, 200}, R"("crash": "any")"},
    {&Tolerance::crashes, Needs::nothing, {2, 20}, {50, 2000}, R"("crash": "any")"},
    {&Tolerance::partitions, Needs::nothing, {1, 10}, {50, 1500}, R"("partition": "random")"},
    {&Tolerance::pauses, Needs::nothing, {1, 10}, {50, 1500}, R"("pause": "any")"},
    {&Tolerance::long_delays,
     Needs::nothing,
     {1, 6},
     {50, 1000},
     R"("hold": {"from": "any", "to": "all"})"},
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

void set_member(Value& tree, const char* object, const char* key, Value value) {
  if (tree.find(object) == nullptr) tree.set(object, Value::object());
  tree.find(object)->set(key, std::move(value));
}

class Expansion {
 public:
  Expansion(const Scenario& scenario, const Registry& registry)
      : scenario_(scenario), registry_(registry) {
    common_.restrict_to(scenario, registry);
    for (const Scenario& drawn : sample_ranges(scenario, registry))
      common_.restrict_to(drawn, registry);
    for (const ScenarioGroup& group : scenario.groups) {
      const Protocol& protocol = *registry.find(group.protocol);
      // A program need not report its elections.
      leader_ = leader_ || (protocol.has_leader() && !protocol.runs_programs);
    }
    std::vector<bool> has_disk;  // by node
    for (const auto& table : make_cast(make_run_spec(scenario, registry)).tables) {
      disks_ = disks_ || table->uses_disk();
      has_disk.insert(has_disk.end(), table->size(), table->uses_disk());
    }
    // A client without a disk would number its requests from the beginning again.
    for (const NodeId client : scenario.nodes.clients()) {
      common_.kinds.client_crashes &= common_.kinds.diskless_client_crashes ||
                                      (client.value < has_disk.size() && has_disk[client.value]);
    }
  }

  void leave_out(const At& list, Reading& reading) {
    if (!codec::is_list(list, reading)) return;
    for (size_t i = 0; i < list.value.items.size(); ++i) {
      const auto kind = codec::read_choice(list.element(i), default_swarm_kinds(), reading);
      if (kind) common_.kinds.*kKinds[*kind].tolerated = false;
    }
  }

  Value swarm(const Value& written) {
    Tolerance& kinds = common_.kinds;
    kinds.client_pauses &= kinds.pauses;
    kinds.client_crashes &= kinds.crashes;
    Value out = Value::object();
    Value ranges = default_ranges(scenario_, written, registry_, common_);
    if (!ranges.keys.empty()) out.set("config", std::move(ranges));
    for (const RangeRow& row : kRanges) {
      if (!applies(row.kind, row.needs) || is_set(row.setting)) continue;
      out.set(row.key, read_json(row.range, "the default swarm"));
    }
    Value& faults = out.set("faults", Value::array());
    for (const RuleRow& row : kRules) {
      if (applies(row.kind, row.needs)) faults.items.push_back(rule(row));
    }
    if (common_.always_clients && !kinds.short_work) return out;
    for (const RuleRow& row : kEarlyRules) {
      if (applies(row.kind, row.needs)) faults.items.push_back(early_rule(row));
    }
    return out;
  }

  // Adds the settings outside "swarm" that keep runs within the tolerance.
  void add_settings(Value& tree) const {
    const uint32_t down = common_.down.setting(), damaged = common_.damaged.setting();
    if (common_.kinds.crashes && down != MaxDown::kUnlimited && !is_set("/max_down")) {
      tree.set("max_down",
               down == MaxDown::kMinority ? Value::string("minority") : Value::number(down));
    }
    if (common_.kinds.liveness_bound && !is_set("/liveness")) {
      const Value bound = Value::string(format_duration(*common_.kinds.liveness_bound));
      tree.set("liveness", Value::object().with("bound", bound));
    }
    if (!common_.kinds.reordering && !is_set("/network/fifo")) {
      set_member(tree, "network", "fifo", Value::boolean(true));
    }
    if (applies(&Tolerance::bit_rot, Needs::disks) && damaged < MaxDown::kMinority &&
        !is_set("/disk/budget")) {
      set_member(tree, "disk", "budget", Value::number(damaged));
    }
  }

 private:
  bool is_set(const char* pointer) const { return scenario_.tree.at_pointer(pointer) != nullptr; }

  bool applies(bool Tolerance::*kind, Needs needs) const {
    const bool met = needs == Needs::nothing || (needs == Needs::disks && disks_) ||
                     (needs == Needs::leader && leader_) ||
                     (needs == Needs::clients && common_.always_clients) ||
                     (needs == Needs::no_limit && common_.down.setting() == MaxDown::kUnlimited);
    return met && common_.kinds.*kind;
  }

  // A shorter run gets shorter and more frequent faults, down to a tenth.
  Value scaled(Range<int64_t> range) const {
    const int64_t tenths =
        std::clamp<int64_t>(scenario_.duration.ns * 10 / kFullDuration.ns, 1, 10);
    return duration_range(milliseconds(range.low) * tenths / 10,
                          milliseconds(range.high) * tenths / 10);
  }

  Duration usual_delay() const {
    const Distribution& delay = scenario_.network.all.delay;
    return delay.kind == Distribution::Kind::bimodal ? delay.high : delay.longest();
  }

  // Most messages keep the scenario's delays, and one in ten is late.
  Value long_tail() const {
    const Distribution& usual = scenario_.network.all.delay;
    const Duration high = usual_delay();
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

  Value early_rule(const RuleRow& row) const {
    const Duration delay = std::clamp(usual_delay(), milliseconds(1), seconds(1));
    return rule(row)
        .with("every", duration_range(delay * row.every.low, delay * row.every.high))
        .with("times", Value::number(kEarlyFaults));
  }

  const Scenario& scenario_;
  const Registry& registry_;
  CommonTolerance common_;
  bool leader_ = false;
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
    const Value* ranges = key.name == "config" ? swarm.find("config") : nullptr;
    if (ranges != nullptr && own.is(Value::Kind::object)) {  // a later range wins
      own.keys.insert(own.keys.begin(), ranges->keys.begin(), ranges->keys.end());
      own.items.insert(own.items.begin(), ranges->items.begin(), ranges->items.end());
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

// Returns whether `swarm` has all that overlay() takes from the request.
bool fulfils(const Value& swarm, const Value& request) {
  for (size_t i = 0; i < request.keys.size(); ++i) {
    const std::string& key = request.keys[i].name;
    if (key == "base" || key == "without") continue;
    if (swarm.find(key) == nullptr) return false;
    Value found = *swarm.find(key);
    if (key == "faults" && found.is(Value::Kind::array))
      found.items.resize(request.items[i].items.size());
    const bool same = key == "config"
                          ? fulfils(found, request.items[i])
                          : write_value_inline(found) == write_value_inline(request.items[i]);
    if (!same) return false;
  }
  return true;
}

// Returns whether `swarm` has a range or a rule that `other` lacks.
bool has_more_faults(const Value& swarm, const Value& other) {
  for (const Key& key : swarm.keys) {
    if (other.find(key.name) == nullptr) return true;
  }
  const Value* rules = swarm.find("faults");
  if (rules == nullptr) return false;
  std::set<std::string> known;
  for (const Value& rule : other.find("faults")->items) known.insert(write_value_inline(rule));
  return std::any_of(rules->items.begin(), rules->items.end(),
                     [&](const Value& rule) { return !known.contains(write_value_inline(rule)); });
}

}  // namespace
}  // namespace default_swarm

bool names_a_swarm(const Value& tree) {
  const Value* swarm = tree.find("swarm");
  return swarm != nullptr && (swarm->is(Value::Kind::string) || swarm->find("base") != nullptr);
}

Value with_default_swarm(Value tree, const std::string& source, const Registry& registry,
                         const std::vector<std::string>& settings, InputSource* files) {
  const Value written = tree;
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
  Value swarm = default_swarm::placed(expansion.swarm(written), request.place);
  default_swarm::overlay(request, swarm);
  Value out = scenario.tree;
  out.set("swarm", std::move(swarm));
  expansion.add_settings(out);
  return out;
}

Value without_default_ranges(const Scenario& scenario) {
  Value tree = scenario.tree;
  Value* swarm = tree.find("swarm");
  if (!scenario.unexpanded || swarm == nullptr) return tree;
  swarm->erase("config");
  if (const Value* own = scenario.unexpanded->at_pointer("/swarm/config"))
    swarm->set("config", *own);
  return tree;
}

std::optional<Value> with_saved_expansion(const Scenario& scenario, const Value& saved) {
  const Value* swarm = saved.find("swarm");
  if (!scenario.unexpanded || swarm == nullptr) return std::nullopt;
  Value tree = *scenario.unexpanded;
  if (!default_swarm::fulfils(*swarm, *tree.find("swarm"))) return std::nullopt;
  if (tree.at_pointer("/swarm/without") != nullptr &&
      default_swarm::has_more_faults(*swarm, *scenario.tree.find("swarm"))) {
    return std::nullopt;
  }
  tree.set("swarm", *swarm);
  if (const Value* clients = scenario.tree.find("clients")) tree.set("clients", *clients);
  for (const char* key : {"max_down", "liveness"}) {
    if (tree.find(key) == nullptr && saved.find(key) != nullptr) tree.set(key, *saved.find(key));
  }
  for (const auto& [object, key] : {std::pair("network", "fifo"), std::pair("disk", "budget")}) {
    const std::string pointer = pointer_step(object) + pointer_step(key);
    if (tree.at_pointer(pointer) != nullptr || saved.at_pointer(pointer) == nullptr) continue;
    default_swarm::set_member(tree, object, key, *saved.at_pointer(pointer));
  }
  return tree;
}

std::vector<std::string> default_swarm_kinds() {
  std::vector<std::string> out;
  for (const default_swarm::Kind& kind : default_swarm::kKinds) out.emplace_back(kind.name);
  return out;
}

}  // namespace ordain
