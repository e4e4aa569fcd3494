#include "sim/scenario/swarm/time_scales.h"

#include <algorithm>

#include "sim/base/quirks/simulator.h"
#include "sim/base/text.h"
#include "sim/run/grace_period.h"
#include "sim/scenario/swarm/sampled_overrides.h"
#include "sim/scenario/swarm/setting_times.h"
#include "sim/scenario/swarm/timing_probe.h"
#include "sim/scenario/swarm_ranges.h"

namespace ordain::default_swarm {
namespace {

// These describe the usual scale.
constexpr Duration kUsualTimeout = milliseconds(200), kUsualDelay = milliseconds(10);
constexpr Duration kUsualDuration = seconds(10);
constexpr Duration kShortestUsual = milliseconds(40), kLongestUsual = milliseconds(900);

constexpr TimeScale kFastestScale{10};  // because a fault recurs at most every millisecond
constexpr TimeScale kSlowestScale{TimeScale::kUsual * (kMaxDuration.ns / kUsualDuration.ns)};

// Rounds to 1, 2 or 5 times a power of ten, so that similar protocols get the same swarm.
TimeScale rounded_scale(Duration time, Duration usual) {
  const int64_t exact = std::min(time, kMaxDuration).ns * TimeScale::kUsual / usual.ns;
  for (int64_t power = 1;; power *= 10) {
    for (const int64_t digit : {1, 2, 5}) {
      if (exact * 2 <= digit * power * 3) return std::min(TimeScale{digit * power}, kSlowestScale);
    }
  }
}

TimeScale scale_of_timeout(Duration timeout) {
  const bool is_usual = timeout >= kShortestUsual && timeout <= kLongestUsual;
  return is_usual ? TimeScale{} : rounded_scale(timeout, kUsualTimeout);
}

Duration lower_median(std::vector<Duration> times) {
  std::sort(times.begin(), times.end());
  return times[(times.size() - 1) / 2];
}

// Returns the workload's options that are times, apart from those that are off by default.
std::vector<const Field*> client_times(const Scenario& scenario, const Registry& registry) {
  std::vector<const Field*> out;
  const ScenarioGroup& group = scenario.groups.back();
  if (group.plan.clients == 0 || scenario.tree.find("clients") == nullptr) return out;
  for (const WorkloadEntry& workload : registry.find(group.protocol)->workloads) {
    if (workload.name != group.plan.workload || !workload.options) continue;
    for (const Field& field : workload.options->fields()) {
      if (longest_time_in(&field.fallback).ns > 0) out.push_back(&field);
    }
  }
  if (scenario.tree.at_pointer("/swarm/config/~1clients~1workload") == nullptr) return out;
  for (const WorkloadEntry& drawn : registry.find(group.protocol)->workloads) {
    std::erase_if(out, [&](const Field* field) {
      return !drawn.options || drawn.options->find(field->key) == nullptr;
    });
  }
  return out;
}

// Returns how far delays may rise before a timer could expire early: a timeout keeps a threefold
// margin over its usual use, and any other timer may be a round that must hold a round trip.
Duration synchronous_bound(const Timing& timing, Duration delay) {
  const auto is_timeout = [](const Wait& wait) {
    return wait.of_server && wait.kind == Wait::Kind::timeout;
  };
  const bool has_timeouts = std::any_of(timing.waits().begin(), timing.waits().end(), is_timeout);
  Duration bound = kForever;
  for (const Wait& wait : timing.waits()) {
    if (wait.kind == Wait::Kind::work) continue;
    if (has_timeouts && (!wait.of_server || wait.kind == Wait::Kind::back_off)) continue;
    const int64_t tenths_of_delays = wait.used.ns * 10 / std::max<int64_t>(delay.ns, 1);
    bound = std::min(bound, wait.length * 10 / (3 * std::max<int64_t>(tenths_of_delays, 15)));
  }
  return bound == kForever ? delay : std::max(delay, microseconds(bound.ns / 1000));
}

class ScaleChooser {
 public:
  ScaleChooser(const Scenario& scenario, const Value& written, const Registry& registry,
               const Timing& timing)
      : scenario_(scenario),
        written_(written),
        timing_(timing),
        delay_(longest_usual_delay(scenario.network.all.delay)) {
    // Clients with options follow the servers' timers, if there are any.
    const auto of_server = [](const Wait& wait) { return wait.of_server; };
    const bool clients_follow =
        !client_times(scenario, registry).empty() &&
        std::any_of(timing.waits().begin(), timing.waits().end(), of_server);
    for (const Wait& wait : timing.waits()) {
      if (clients_follow && !wait.of_server) continue;
      waits_.push_back(wait.length);
      if (wait.kind == Wait::Kind::work || wait.length <= delay_) continue;
      timers_.push_back(wait.length);
      if (wait.kind == Wait::Kind::timeout) timeouts_.push_back(wait.length);
    }
    add_settings(registry);
    for (std::vector<Duration>* times : {&waits_, &timers_, &timeouts_})
      std::sort(times->begin(), times->end());
  }

  TimeScales choose() const {
    TimeScales out{std::max(scale_of_timeout(main_timeout()), fastest_scale())};
    out.recovery = std::max(out.main, TimeScale{});
    if (has_duration()) {  // it must have room for several faults and operations
      out.main =
          std::min(out.main, std::max(TimeScale{}, rounded_scale(scenario_.duration, seconds(4))));
    }
    out.lasting_delays = std::min(out.main, TimeScale{});
    if (!timeouts_.empty())
      out.lasting_delays = std::min(out.lasting_delays, scale_of_timeout(timeouts_.front()));
    out.delays = out.main;
    if (!timers_.empty())
      out.delays =
          std::min(out.main, std::max(TimeScale{}, scale_of_timeout(timers_.front() * 10)));
    add_other_scales(out);
    return out;
  }

 private:
  // The measuring runs miss a deadline that is compared with a clock, or counted in many ticks.
  void add_settings(const Registry& registry) {
    if (scenario_.rules().has(quirk::settings_are_no_waits)) {
      const Duration setting = longest_time_in(written_.find("config"));
      if (setting >= kUsualDuration * 2 && setting <= kMaxDuration) waits_.push_back(setting);
    }
    for (const SettingTime& time : setting_times(scenario_, registry, {})) {
      const bool is_long = time.length > kLongestOutlasted;
      if (is_long && time.length <= kMaxDuration / 2) waits_.push_back(time.length);
      // The clients' short times follow the scale.
      if (is_long || !time.pointer.starts_with("/clients/")) longest_setting_ = time.length;
    }
  }

  bool has_duration() const { return scenario_.tree.find("duration") != nullptr; }

  // Returns a typical timeout, or a longer timer for which the first success may have waited.
  Duration main_timeout() const {
    if (timers_.empty()) return delay_.ns > 0 ? delay_ * 20 : kUsualTimeout;
    Duration out = lower_median(timeouts_.empty() ? timers_ : timeouts_);
    for (const Duration timer : timers_) {
      if (timer <= timing_.startup * 2) out = std::max(out, timer);
    }
    return out;
  }

  // A faster scale must leave time for messages, operations, and all that the scenario schedules.
  TimeScale fastest_scale() const {
    Duration needed = std::max({delay_ * 20, timing_.latency * 4, longest_setting_ / 25});
    if (timing_.startup != kForever) needed = std::max(needed, timing_.startup / 25);
    for (const char* key : {"faults", "swarm", "config", "groups", "clients"}) {
      needed = std::max(needed, longest_time_in(written_.find(key)) / 25);
    }
    for (const Duration wait : waits_) needed = std::max(needed, wait / 25);
    return std::clamp(scale_of_timeout(needed), kFastestScale, TimeScale{});
  }

  bool is_affordable(TimeScale scale) const {
    constexpr int64_t kMostStepsOfRun = 500'000;
    const Duration duration = scale.of(kUsualDuration);
    if (has_duration()) return duration / 2 <= scenario_.duration;
    return timing_.step.ns == 0 || duration / kMostStepsOfRun <= timing_.step;
  }

  void add_other_scales(TimeScales& scales) const {
    TimeScale slowest = scales.main;
    for (const Duration wait : waits_) {
      if (wait > slowest.of(kLongestOutlasted)) {
        TimeScale scale = rounded_scale(wait, kLongestOutlasted / 3);
        if (!is_affordable(scale) && !scenario_.rules().has(quirk::settings_are_no_waits))
          scale = rounded_scale(wait, kLongestOutlasted * 2 / 3);  // fewer faults outlast it
        if (scale <= slowest || !is_affordable(scale)) break;
        scales.others.push_back(slowest = scale);
      }
      scales.longest_wait = seconds(wait.ns / seconds(1).ns);
    }
    if (waits_.empty() || waits_.front() >= scales.main.of(kUsualDelay)) return;
    const TimeScale fast = std::max(scale_of_timeout(waits_.front()), fastest_scale());
    if (fast.permille * 5 <= scales.main.permille && timing_.startup < fast.of(kUsualDuration) / 3)
      scales.others.push_back(fast);
  }

  const Scenario& scenario_;
  const Value& written_;
  const Timing& timing_;
  Duration delay_, longest_setting_;
  // Each is sorted, and part of the one before. A timer is longer than a message's delay.
  std::vector<Duration> waits_, timers_, timeouts_;
};

// The defaults of a workload may already suit its protocol, so they have a scale of their own.
void scale_clients(const Scenario& scenario, const Registry& registry, TimeScale scale,
                   Value& out) {
  const std::vector<const Field*> fields = client_times(scenario, registry);
  if (fields.empty()) return;
  std::vector<Duration> defaults;
  defaults.reserve(fields.size());
  for (const Field* field : fields) defaults.push_back(longest_time_in(&field->fallback));
  const TimeScale own = std::clamp(scale_of_timeout(lower_median(defaults)),
                                   std::min(scale, TimeScale{}), std::max(scale, TimeScale{}));
  for (size_t i = 0; i < fields.size(); ++i) {
    const Field& field = *fields[i];
    const std::string pointer = "/clients" + pointer_step(field.key);
    if (scenario.tree.at_pointer(pointer) != nullptr) continue;
    // A slower scale may exist only to outlast this time.
    const bool is_long = field.is_time_scale && defaults[i] > kLongestOutlasted;
    if (is_long && !scenario.rules().has(quirk::settings_are_no_waits)) continue;
    const TimeScale most =
        std::max(TimeScale{}, rounded_scale(scale.of(kLongestOutlasted), defaults[i]));
    const TimeScale factor =
        std::min(TimeScale{scale.permille * TimeScale::kUsual / own.permille}, most);
    const Value value = factor.of(field.fallback);
    const int64_t low = longest_time_in(value.items.empty() ? &value : value.items.data()).ns;
    const int64_t high = longest_time_in(&value).ns;
    if (low >= field.limits.low.value_or(low) && high <= field.limits.high.value_or(high))
      out.set(pointer, value);
  }
}

}  // namespace

Duration TimeScale::of(Duration time) const {
  return std::min(std::clamp(time, -kMaxDuration, kMaxDuration) * permille / kUsual, kMaxDuration);
}

Value TimeScale::of(Value tree) const {
  if (permille == kUsual) return tree;
  const std::optional<Duration> time = parse_duration(tree.text);
  if (time && time->ns != 0) tree.text = format_duration(of(*time));
  for (Value& item : tree.items) item = of(std::move(item));
  return tree;
}

Duration longest_usual_delay(const Distribution& delay) {
  return delay.kind == Distribution::Kind::bimodal ? delay.high : delay.longest();
}

TimeScales measure_time_scales(const Scenario& scenario, const Value& written,
                               const Registry& registry) {
  if (overrides_limit_sampling(scenario) || scenario.rules().has(quirk::fixed_time_scale))
    return {};
  for (const ScenarioGroup& group : scenario.groups) {
    if (registry.find(group.protocol)->runs_programs) return {};
  }
  const Timing timing = measure_timing(scenario, registry);
  TimeScales out = ScaleChooser(scenario, written, registry, timing).choose();
  const auto restrict_to = [&](const Scenario& run, const Timing& measured) {
    const Duration bound = synchronous_bound(measured, longest_usual_delay(run.network.all.delay));
    out.delay_bound = std::min(bound, out.delay_bound.value_or(bound));
  };
  if (assumes_synchrony(scenario, registry)) restrict_to(scenario, timing);
  // Draws are not measured, so a synchronous one keeps the scenario's delays.
  for (const Scenario& drawn : sample_ranges(scenario, registry)) {
    if (assumes_synchrony(drawn, registry)) restrict_to(drawn, {});
  }
  return out;
}

Value scaled_settings(const Scenario& scenario, const Registry& registry, const TimeScales& scales,
                      TimeScale scale) {
  Value out = Value::object();
  const auto text = [](Duration time) { return Value::string(format_duration(time)); };
  const TimeScale recovery = std::max(scale, scales.recovery);
  const Duration grace = std::clamp(scales.longest_wait * kTimersPerGrace,
                                    scales.recovery.of(kDefaultGrace), kMaxDuration);
  LivenessSpec liveness = scenario.liveness;
  const Value* own = scenario.tree.find("liveness");
  if (liveness.on && (own == nullptr || own->items.empty()) &&
      (recovery != TimeScale{} || (grace > kDefaultGrace && !scales.declared_bound))) {
    liveness.bound =
        std::max(recovery.of(liveness.bound), scales.declared_bound.value_or(Duration{}));
    out.set("/liveness",
            Value::object().with("bound", text(liveness.bound)).with("grace", text(grace)));
  }
  if (scale == TimeScale{} && scales.main == TimeScale{}) return out;
  const Duration duration = scale.of(kUsualDuration);
  if (scenario.tree.find("duration") == nullptr) out.set("/duration", text(duration));
  // Slow clients must not be the reason that a run misses the scenario's own deadline.
  if (!liveness.on || duration <= liveness.bound + liveness.grace)
    scale_clients(scenario, registry, scale, out);
  return out;
}

bool assumes_synchrony(const Scenario& scenario, const Registry& registry) {
  return std::any_of(scenario.groups.begin(), scenario.groups.end(), [&](const auto& group) {
    const Protocol& protocol = *registry.find(group.protocol);
    return protocol.assumes_synchrony && protocol.assumes_synchrony(group.plan);
  });
}

}  // namespace ordain::default_swarm
