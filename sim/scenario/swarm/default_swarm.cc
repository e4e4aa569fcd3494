#include "sim/scenario/swarm/default_swarm.h"

#include <algorithm>
#include <set>
#include <utility>

#include "sim/base/quirks/scenarios.h"
#include "sim/base/quirks/simulator.h"
#include "sim/base/strings.h"
#include "sim/base/text.h"
#include "sim/scenario/codec.h"
#include "sim/scenario/faults/byzantine_text.h"
#include "sim/scenario/json_reader.h"
#include "sim/scenario/loader.h"
#include "sim/scenario/request/tree_edits.h"
#include "sim/scenario/standard_form.h"
#include "sim/scenario/story/story_reader.h"
#include "sim/scenario/swarm/default_clients.h"
#include "sim/scenario/swarm/default_faults.h"
#include "sim/scenario/swarm/default_ranges.h"
#include "sim/scenario/swarm/drift_bound.h"
#include "sim/scenario/swarm/exact_swarm.h"
#include "sim/scenario/swarm/paced_clients.h"
#include "sim/scenario/swarm/sampled_overrides.h"
#include "sim/scenario/swarm/story_swarm.h"
#include "sim/scenario/swarm/time_scales.h"
#include "sim/scenario/swarm/variants.h"
#include "sim/scenario/swarm_ranges.h"

namespace ordain {
namespace default_swarm {
namespace {

constexpr Duration kFullDuration = seconds(10), kShortestPeriod = milliseconds(1);
constexpr Duration kLongestTail = milliseconds(1500), kStall = milliseconds(500);
constexpr Duration kDefaultDelay = milliseconds(10), kDiskLatency = milliseconds(5);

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

// Applies the result of scaled_settings().
Value with_settings(Value tree, const Value& settings) {
  for (size_t i = 0; i < settings.keys.size(); ++i) {
    const std::vector<std::string> steps = pointer_steps(settings.keys[i].name);
    (steps.size() == 1 ? tree : *tree.find(steps.front())).set(steps.back(), settings.items[i]);
  }
  return tree;
}

// The request's own faults come first, so that an error in one has the index that its author sees.
void overlay(const Value& request, Value& swarm) {
  for (size_t i = 0; i < request.keys.size(); ++i) {
    const Key& key = request.keys[i];
    if (key.name == "base" || key.name == "without" || key.name == "stops") continue;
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

class Expansion {
 public:
  Expansion(const Scenario& scenario, const Value& request, const Registry& registry)
      : scenario_(scenario), registry_(registry) {
    take_tolerance(scenario);
    for (const Scenario& drawn : sample_ranges(scenario, registry)) take_tolerance(drawn);
    drift_.cover_swarm(request);
    if (scenario.rules().has(quirk::default_drift_unbounded)) drift_ = {};
    only_safe_ = registry.find(scenario.group().protocol)->stays_safe_under;
    for (const ScenarioGroup& group : scenario.groups) {
      const Protocol& protocol = *registry.find(group.protocol);
      std::erase_if(only_safe_,
                    [&](auto kind) { return !is_listed(kind, protocol.stays_safe_under); });
      // A program need not report its elections.
      leader_ = leader_ || (protocol.has_leader() && !protocol.runs_programs);
      common_.kinds.partial_broadcasts &= !protocol.runs_programs;  // these have crash points
    }
    const Cast cast = make_cast(make_run_spec(scenario, registry));
    for (const auto& table : cast.tables) disks_ = disks_ || table->uses_disk();
    for (const NodeId client : diskless_clients(scenario, cast)) {
      clients_die_ = clients_die_ || cast.groups[cast.groups.of(client)].is_mortal(client);
      common_.kinds.client_crashes &= clients_die_ || common_.kinds.diskless_client_crashes;
    }
  }

  void leave_out(const At& list, Reading& reading) {
    if (!codec::is_list(list, reading)) return;
    for (size_t i = 0; i < list.value.items.size(); ++i) {
      const auto kind = codec::read_choice(list.element(i), default_swarm_kinds(), reading);
      if (!kind) continue;
      if (*kind == std::size(kKinds)) leave_out_byzantine();
      if (*kind >= std::size(kKinds)) continue;
      common_.kinds.*kKinds[*kind].tolerated = false;
      std::erase(only_safe_, kKinds[*kind].tolerated);
    }
  }
  void leave_out_byzantine() { byzantine_groups_.clear(); }

  void choose_stops(const At& stops, Reading& reading) {
    codec::read_choice(stops, default_swarm_stops(), reading);
    kills_ = stops.value.text != "crash";
    cuts_power_ = stops.value.text != "kill";
  }

  void keep_only(const At& only, Reading& reading) {
    exact_.emplace(only, scenario_, registry_, reading);
    kills_ = exact_->has(NemesisKind::process_kill);
    cuts_power_ = exact_->keeps(NemesisKind::power_loss);
    common_.kinds.buggify &= exact_->has(NemesisKind::automatic);
  }

  // Measures the protocol, and returns the scenario's tree at its main time scale.
  Value scale(const Value& written) {
    scales_ = measure_time_scales(scenario_, written, registry_);
    scales_.declared_bound = common_.kinds.liveness_bound;
    Value settings = settings_at(scales_.main);
    if (!settings.keys.empty()) scaled_ = decode_with(settings);
    return (scaled_ ? *scaled_ : scenario_).tree;
  }

  Value swarm(const Value& written) {
    Tolerance& kinds = common_.kinds;
    kinds.client_pauses &= kinds.pauses;
    kinds.client_crashes &= kinds.crashes;
    Value out = Value::object();
    Value ranges = default_ranges(scaled_ ? *scaled_ : scenario_, written, registry_, common_);
    if (exact_) exact_->select(kinds);
    if (!scales_.others.empty()) ranges.set("time scale", other_scales(written));
    if (!ranges.keys.empty()) out.set("config", std::move(ranges));
    return with_faults(std::move(out));
  }

  // `swarm` is the whole expansion of `request`. One that is limited to some faults has no
  // variants.
  std::shared_ptr<const detail::SwarmVariants> variants(const Value& request,
                                                        const Value& swarm) const {
    if (exact_ || scenario_.nodes.subject() != TestSubject::protocol) return nullptr;
    detail::SwarmVariants out{{}, common_.kinds, leader_, {}, safety_only(request)};
    out.scales.push_back({write_value_inline(*swarm.find("faults")), scales_.main});
    out.scales.insert(out.scales.end(), other_rules_.begin(), other_rules_.end());
    if (cuts_power_) out.stops.emplace_back("crash");
    if (kills_) out.stops.emplace_back("kill");
    return std::make_shared<const detail::SwarmVariants>(std::move(out));
  }

  // Adds the settings outside "swarm" that keep runs within the tolerance.
  void add_settings(Value& tree) const {
    const uint32_t down = common_.down.setting(), damaged = common_.damaged.setting();
    if (common_.kinds.crashes && down != MaxDown::kUnlimited && !is_set("/max_down")) {
      tree.set("max_down",
               down == MaxDown::kMinority ? Value::string("minority") : Value::number(down));
    }
    if (common_.kinds.liveness_bound && tree.find("liveness") == nullptr) {
      const Value bound = Value::string(format_duration(*common_.kinds.liveness_bound));
      tree.set("liveness", Value::object().with("bound", bound));
    }
    if (scales_.delays != TimeScale{} && applies(&Tolerance::slow_nodes, Needs::disks) &&
        !is_set("/disk/stall") && !is_set("/disk/stall_for")) {
      set_member(tree, "disk", "stall_for",
                 Value::string(format_duration(scales_.delays.of(kStall))));
    }
    if (!common_.kinds.reordering && !is_set("/network/fifo")) {
      set_member(tree, "network", "fifo", Value::boolean(true));
    }
    if (applies(&Tolerance::bit_rot, Needs::disks) && damaged < MaxDown::kMinority && damaged > 0 &&
        !is_set("/disk/budget")) {
      set_member(tree, "disk", "budget", Value::number(damaged));
    }
  }

 private:
  bool is_set(const char* pointer) const { return scenario_.tree.at_pointer(pointer) != nullptr; }

  Value with_faults(Value swarm) const {
    for (const RangeRow& row : kRanges) {
      if (!applies(row.kind, row.needs) || is_set(row.setting)) continue;
      if (row.kind == &Tolerance::clock_drift && drift_.is_set()) continue;
      if (std::optional<Value> values = range(row)) swarm.set(row.key, std::move(*values));
    }
    if (exact_) exact_->edit_ranges(swarm);
    return std::move(swarm).with("faults", rules(scales_.main));
  }

  std::vector<std::string> safety_only(const Value& request) const {
    const auto is_added = [&](auto kind) { return !(common_.kinds.*kind); };
    if (std::none_of(only_safe_.begin(), only_safe_.end(), is_added)) return {};
    Expansion wider = *this;
    for (const auto kind : only_safe_) wider.common_.kinds.*kind = true;
    Value swarm = wider.with_faults(Value::object()), limits = Value::object();
    const bool adds_rot = !common_.kinds.bit_rot && swarm.find("bit_rot") != nullptr &&
                          request.find("bit_rot") == nullptr;
    if (adds_rot) swarm.erase("bit_rot");
    overlay(request, swarm);
    swarm.erase("config");  // its ranges are sampled by then
    std::vector<std::string> out{"/swarm=" + write_value_inline(swarm), "/liveness=false"};
    if (adds_rot) out.push_back(std::string("/disk/bit_rot=") + kRotWithoutProgress);
    wider.add_settings(limits);
    if (const Value* down = limits.find("max_down"))
      out.push_back("/max_down=" + write_value_inline(*down));
    if (wider.common_.kinds.reordering && !common_.kinds.reordering && !is_set("/network/fifo"))
      out.emplace_back("/network/fifo=false");
    return out;
  }

  void take_tolerance(const Scenario& sample) {
    common_.restrict_to(sample, registry_);
    drift_.cover(sample);
    for (const ScenarioGroup& group : sample.groups) {
      const Protocol& protocol = *registry_.find(group.protocol);
      // A larger cluster may tolerate one, even if this one does not.
      if (protocol.tolerates.byzantine.most == 0 && protocol.tolerated_byzantine(group.plan) == 0)
        continue;
      if (!group.of_groups) byzantine_groups_.insert(group.name);
    }
  }

  bool applies(bool Tolerance::*kind, Needs needs) const {
    const bool met = needs == Needs::nothing || (needs == Needs::disks && disks_) ||
                     (needs == Needs::leader && leader_) ||
                     (needs == Needs::clients && common_.always_clients) ||
                     (needs == Needs::no_limit && common_.down.setting() == MaxDown::kUnlimited);
    return met && common_.kinds.*kind;
  }

  Value settings_at(TimeScale scale) const {
    return scaled_settings(scenario_, registry_, scales_, scale);
  }

  // Removes the clients' settings if the protocol refuses them.
  Scenario decode_with(Value& settings) const {
    const auto decode = [&] {
      return decode_scenario(with_settings(scenario_.tree, settings), scenario_.source, registry_,
                             {}, nullptr);
    };
    try {
      return decode();
    } catch (const InputError&) {
      for (const Key& key : std::vector(settings.keys)) {
        if (key.name.starts_with("/clients/")) settings.erase(key.name);
      }
      return decode();
    }
  }

  Value other_scales(const Value& written) {
    const Value* own = written.at_pointer("/swarm/faults");
    const Value first = own != nullptr && own->is(Value::Kind::array) ? *own : Value::array();
    Value sets = Value::array();
    for (const TimeScale scale : scales_.others) {
      Value& settings = sets.items.emplace_back(settings_at(scale));
      const Scenario slow = decode_with(settings);
      Value faults = rules(scale);
      if (applies(&Tolerance::client_pauses, Needs::clients))
        pace_clients(scaled_ ? *scaled_ : scenario_, slow, registry_, faults, settings);
      faults.items.insert(faults.items.begin(), first.items.begin(), first.items.end());
      other_rules_.push_back({write_value_inline(faults), scale});
      settings.set("/swarm/faults", std::move(faults));
    }
    return Value::object().with("any", std::move(sets)).with("chance", Value::string("25%"));
  }

  Duration usual_delay() const { return longest_usual_delay(scenario_.network.all.delay); }
  Duration delay_bound() const { return scales_.delay_bound.value_or(kForever); }
  Duration latency_bound() const { return microseconds((delay_bound() - usual_delay()).ns / 3000); }

  // Returns nothing if a synchronous protocol has no room for the range.
  std::optional<Value> range(const RangeRow& row) const {
    Value values = read_json(row.range, "the default swarm");
    const std::string_view key = row.key;
    if (key != "delay" && key != "disk_latency") return scales_.main.of(std::move(values));
    const auto end = [&](size_t i) {
      return scales_.lasting_delays.of(parse_duration(values.items[i].text).value_or(Duration{}));
    };
    const Duration high = std::min(end(1), key == "delay" ? delay_bound() : latency_bound());
    if (high.ns <= 0) return std::nullopt;
    return duration_range(std::min(end(0), high), high);
  }

  bool interrupts_broadcasts() const {
    return common_.kinds.crashes && common_.kinds.partial_broadcasts &&
           !scenario_.rules().has(quirk::atomic_broadcasts);
  }

  Value rules(TimeScale scale) const {
    Value out = Value::array();
    Value usual = usual_rules(scale);
    if (clients_die_ && applies(kClientDeath.kind, kClientDeath.needs))
      usual.items.push_back(rule(kClientDeath, scale).with("times", Value::number(1)));
    for (Value& each : usual.items) {
      if (kills_ && each.find("crash") != nullptr) {
        if (cuts_power_) out.items.push_back(each);
        tree_edits::rename_key(each, {"crash"}, "kill");
      }
      out.items.push_back(std::move(each));
    }
    for (const std::string& group : byzantine_groups_) {
      out.items.push_back(byzantine_rule("up_to_f", group.empty() ? "any" : "any of " + group)
                              .with("share_of_runs", Value::string("80%")));
    }
    const auto times = [&](Range<int64_t> ms, Duration least) { return scaled(ms, scale, least); };
    if (exact_) exact_->edit_rules(out.items, scale, times);
    return out;
  }

  Value usual_rules(TimeScale scale) const {
    Value out = Value::array();
    for (const RuleRow& row : kRules) {
      if (!applies(row.kind, row.needs) || (clients_die_ && row.kind == kClientDeath.kind))
        continue;
      Value each = rule(row, scale);
      if (drift_.confine(each, common_.kinds.clock_skew)) out.items.push_back(std::move(each));
    }
    if (interrupts_broadcasts() && !common_.kinds.loss) {
      out.items.push_back(read_json(kCrashWhileSending, "the default swarm")
                              .with("for", scaled(kLongCrash, scale)));
    }
    const Duration delay = std::clamp(usual_delay(), kShortestPeriod, seconds(1));
    const bool is_slowed = add_slow_links(scale, delay, out);
    if (common_.always_clients && !common_.kinds.short_work) return out;
    for (const RuleRow& row : kEarlyRules) {
      if (!applies(row.kind, row.needs)) continue;
      out.items.push_back(early_rule(row, scale, delay));
      if (is_slowed) out.items.push_back(early_rule(row, scale, slowed_delay(scale)));
    }
    return out;
  }

  TimeScale delays_at(TimeScale scale) const { return std::min(scale, scales_.delays); }

  Duration slowed_delay(TimeScale scale) const {
    if (delays_at(scale) <= TimeScale{}) return usual_delay();
    return std::max(usual_delay(), std::min(delays_at(scale).of(kDefaultDelay), delay_bound()));
  }

  // Slow timers race only with slow messages and writes. Unlike a range, these rules end at
  // healing, so they cannot prevent progress. Returns whether messages are slowed.
  bool add_slow_links(TimeScale scale, Duration start, Value& out) const {
    if (delays_at(scale) <= TimeScale{}) return false;
    const auto add = [&](const char* action, const char* target, const char* key,
                         Range<Duration> times) {
      Value fault = read_json(target, "the default swarm");
      fault.set(key, Value::object().with("uniform", duration_range(times.low, times.high)));
      out.items.push_back(Value::object()
                              .with("every", Value::string(format_duration(start)))
                              .with(action, std::move(fault))
                              .with("times", Value::number(1)));
    };
    const Duration latency = std::min(delays_at(scale).of(kDiskLatency), latency_bound());
    if (applies(&Tolerance::crashes, Needs::disks) && !is_set("/disk/latency") && latency.ns > 0)
      add("disk", R"({"target": "all"})", "latency", {{}, latency});
    const Duration delay = slowed_delay(scale);
    const bool may_delay = scales_.delay_bound
                               ? common_.kinds.reordering && !is_set("/network/delay")
                               : common_.kinds.long_delays;
    if (!may_delay || delay <= usual_delay()) return false;
    for (const Duration high : {delay, std::min(delay * 3, delay_bound())})
      add("link", R"({"from": "all", "to": "all"})", "delay",
          {scenario_.network.all.delay.shortest(), high});
    return true;
  }

  // A shorter run gets shorter and more frequent faults, down to a tenth.
  Value scaled(Range<int64_t> range, TimeScale scale, Duration least = {}) const {
    const Duration full = scale.of(kFullDuration);
    const Duration duration = is_set("/duration") ? scenario_.duration : full;
    const int64_t tenths = std::clamp<int64_t>(duration.ns * 10 / full.ns, 1, 10);
    return duration_range(std::max(least, scale.of(milliseconds(range.low)) * tenths / 10),
                          std::max(least, scale.of(milliseconds(range.high)) * tenths / 10));
  }

  // One message in ten is late.
  Value long_tail(TimeScale scale) const {
    const Duration high = slowed_delay(scale);
    Value modes =
        Value::object()
            .with("fast", duration_range(scenario_.network.all.delay.shortest(), high))
            .with("slow", duration_range(high, std::max(scale.of(kLongestTail), high * 2)))
            .with("ratio", Value::string("10%"));
    return Value::object().with("bimodal", std::move(modes));
  }

  Value rule(const RuleRow& row, TimeScale scale) const {
    Value action = read_json(std::string("{") + row.action + "}", "the default swarm");
    action = (action.find("slow") != nullptr ? delays_at(scale) : scale).of(action);
    if (Value* link = action.find("link")) link->set("delay", long_tail(scale));
    Value out = Value::object().with("every", scaled(row.every, scale, kShortestPeriod));
    out.set(action.keys[0].name, action.items[0]);
    const Value* unsent_to = action.find("unsent_to");
    if (unsent_to != nullptr && interrupts_broadcasts()) out.set("unsent_to", *unsent_to);
    if (row.lasts.high > 0) out.set("for", scaled(row.lasts, scale));
    return out;
  }

  Value early_rule(const RuleRow& row, TimeScale scale, Duration delay) const {
    return rule(row, scale)
        .with("every", duration_range(delay * row.every.low, delay * row.every.high))
        .with("times", Value::number(kEarlyFaults));
  }

  const Scenario& scenario_;
  const Registry& registry_;
  CommonTolerance common_;
  DriftBound drift_;
  TimeScales scales_;
  std::optional<Scenario> scaled_;  // at the main scale, if that changes a setting
  std::set<std::string> byzantine_groups_;
  std::optional<ExactSwarm> exact_;
  std::vector<bool Tolerance::*> only_safe_;  // for every group
  std::vector<detail::SwarmVariants::Scale> other_rules_;
  bool leader_ = false, disks_ = false, clients_die_ = false;
  bool kills_ = false, cuts_power_ = true;
};

}  // namespace
}  // namespace default_swarm

bool names_a_swarm(const Value& tree) {
  const Value* swarm = tree.find("swarm");
  return swarm != nullptr && (swarm->is(Value::Kind::string) || swarm->find("base") != nullptr);
}

DefaultSwarm with_default_swarm(Value tree, const std::string& source, const Registry& registry,
                                const SettingList& settings, InputSource* files) {
  const Value written = tree;
  const Value request = std::exchange(*tree.find("swarm"), Value::object());
  // The ranges stay, because they decide which mutants the scenario may name.
  if (const Value* ranges = request.find("config")) tree.find("swarm")->set("config", *ranges);
  default_swarm::add_clients(tree, registry);
  const Value* overrides = samples_before_overrides(tree) ? written.find("overrides") : nullptr;
  if (overrides != nullptr) tree.set("overrides", Value::object());
  const Scenario scenario = decode_scenario(std::move(tree), source, registry, settings, files);
  Reading reading = reading_with(settings);
  const At at{request, nullptr, "/swarm"};
  const Value* base = request.find("base");
  codec::read_choice(base != nullptr ? At{*base, &at, "/base"} : at, {"default"}, reading);
  default_swarm::Expansion expansion(scenario, request, registry);
  if (!find_byzantine_fault(written).empty()) expansion.leave_out_byzantine();
  if (const Value* without = request.find("without")) {
    expansion.leave_out({*without, &at, "/without"}, reading);
  }
  if (const Value* stops = request.find("stops"))
    expansion.choose_stops({*stops, &at, "/stops"}, reading);
  if (const Value* only = request.find("only")) expansion.keep_only({*only, &at, "/only"}, reading);
  if (!reading.clean()) throw InputError(source, reading.problems());
  Value out = expansion.scale(written);
  Value swarm = default_swarm::placed(expansion.swarm(written), request.place);
  default_swarm::overlay(request, swarm);
  auto variants = expansion.variants(request, swarm);
  out.set("swarm", std::move(swarm));
  expansion.add_settings(out);
  if (can_be_workload(scenario)) confine_default_limits(out, written);
  if (overrides != nullptr) out.set("overrides", *overrides);
  return {std::move(out), std::move(variants)};
}

Value without_default_ranges(const Scenario& scenario) {
  Value tree = scenario.tree;
  Value* swarm = tree.find("swarm");
  // A story's default ranges change neither of them, and hold the swarm's limits.
  if (!scenario.unexpanded || swarm == nullptr || can_be_workload(scenario)) return tree;
  swarm->erase("config");
  if (const Value* own = scenario.unexpanded->at_pointer("/swarm/config"))
    swarm->set("config", *own);
  return tree;
}

std::vector<std::string> default_swarm_kinds() {
  std::vector<std::string> out;
  for (const default_swarm::Kind& kind : default_swarm::kKinds) out.emplace_back(kind.name);
  out.emplace_back("byzantine");  // a number, unlike the others
  return out;
}

}  // namespace ordain
