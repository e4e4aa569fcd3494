#include "tools/api/slow_network.h"

#include <algorithm>

#include "sim/base/step_hook.h"
#include "sim/base/strings.h"
#include "sim/base/text.h"
#include "sim/explore/campaign/conclude.h"
#include "sim/explore/campaign/execute.h"
#include "sim/platform/isolated_call.h"
#include "sim/scenario/has_mutants.h"
#include "sim/scenario/prepared_run.h"
#include "sim/scenario/request/setting_names.h"
#include "sim/scenario/swarm/setting_times.h"
#include "sim/scenario/swarm/timing_probe.h"
#include "sim/scenario/without_mutants.h"
#include "tools/api/requests.h"
#include "tools/process/interrupt.h"

namespace ordain::api {
namespace slow_network {
namespace {

using default_swarm::Wait;
using Durations = std::vector<DurationSetting>;

// One timeout may cover several exchanges in a row, and the disk writes between them.
constexpr int64_t kFewRoundTrips = 3, kAmpleRoundTrips = 5;
constexpr Duration kFastDelay = milliseconds(1);

// The median ignores a rare slow mode, which only delays some attempts.
Duration median_delay(const Distribution& delay) {
  constexpr uint64_t kSamples = 101, kGoldenRatio = 0x9e37'79b9'7f4a'7c15;
  std::vector<Duration> samples(kSamples);
  for (uint64_t i = 0; i < kSamples; ++i)
    samples[i] = delay.with_excess(delay.excess(i * kGoldenRatio));
  std::ranges::sort(samples);
  return std::min(samples[kSamples / 2], kMaxDuration);
}

Duration slowest_round_trip(const Scenario& scenario) {
  const auto is_server = [&](NodeId node) { return scenario.nodes.is_server(node); };
  const auto has_server = [&](const std::vector<NodeId>& end) {
    return end.empty() || std::ranges::any_of(end, is_server);
  };
  Duration delay = median_delay(scenario.network.all.delay);
  for (const LinkRule& link : scenario.network.links) {
    if ((link.settings & setting_bit<LinkConfig>("delay")) != 0 && has_server(link.from) &&
        has_server(link.to))
      delay = std::max(delay, median_delay(link.config.delay));
  }
  return delay * 2;
}

// Returns the time rounded up to two significant digits.
Duration rounded_up(Duration time) {
  int64_t unit = 1;
  while (time.ns / unit >= 100) unit *= 10;
  return {(time.ns + unit - 1) / unit * unit};
}

// A setting that no timer reveals may be compared with a clock, or be needed only after a fault.
enum class Use : uint8_t { other, unseen, timeout };

bool is_in_list(const DurationSetting& setting) {
  return std::ranges::any_of(pointer_steps(setting.pointer),
                             [](const std::string& step) { return parse_u64(step).has_value(); });
}

// A list in a configuration is a script, which servers or clients may follow. Its times say when
// something happens, unless a timer shows that they are timeouts.
Use use_in_script(const DurationSetting& setting, const default_swarm::Timing& timing) {
  const auto is_its_timeout = [&](const Wait& wait) {
    return wait.kind == Wait::Kind::timeout && setting.low <= wait.length &&
           wait.length <= setting.high;
  };
  return std::ranges::any_of(timing.waits(), is_its_timeout) ? Use::timeout : Use::other;
}

Use use_of(const DurationSetting& setting, const default_swarm::Timing& timing) {
  if (is_in_list(setting)) return use_in_script(setting, timing);
  const bool of_server = !is_listed("clients", pointer_steps(setting.pointer));
  Use out = setting.is_time_scale ? Use::unseen : Use::other;
  for (const Wait& wait : timing.waits()) {
    if (wait.of_server != of_server || wait.length < setting.low || wait.length > setting.high)
      continue;
    // Competitors that back off for less than a round trip keep interrupting each other.
    const bool backs_off = wait.kind == Wait::Kind::back_off && setting.is_range;
    if (setting.is_time_scale ? wait.kind == Wait::Kind::timeout || backs_off
                              : wait.kind == Wait::Kind::timeout && !setting.is_range)
      return Use::timeout;
    out = Use::other;
  }
  return out;
}

Scenario without_faults(Scenario scenario) {
  scenario.faults.clear();
  scenario.swarm = {};
  scenario.buggify = {};
  return scenario;
}

enum class Ending : uint8_t { passed, stalled, out_of_steps, other };

using Violations = std::span<const Violation>;

// A run has stalled only if it violates the properties of `expected`, and no safety property.
Ending ending_of(const Scenario& scenario, const JudgedRun& run, Violations expected) {
  // A single run may pass without any success, although a series of such runs is undecided.
  const bool is_starved = run.result.operations.invoked > 0 && run.result.operations.ok == 0;
  if (conclude(scenario, run.summary).passed() && !is_starved) return Ending::passed;
  for (const Violation& one : expected) {
    if (std::ranges::count(run.result.violations, one.property, &Violation::property) == 0)
      return Ending::other;
  }
  const auto is_liveness = [](const Violation& one) { return one.kind == ViolationKind::liveness; };
  return std::ranges::all_of(run.result.violations, is_liveness) ? Ending::stalled : Ending::other;
}

// Longer timeouts also lengthen the grace period, so a run that still stalls could take hours. A
// RunWatch would miss the steps of that period, which runs on a copy.
struct StepBudget {
  void (*note_progress)() = nullptr;
  Time healing{};
  uint64_t left = 0;  // after healing
};
StepBudget step_budget;

void take_step(const RunPosition& position) {
  step_budget.note_progress();
  if (position.time > step_budget.healing && step_budget.left-- == 0) throw Interrupted{};
}

Ending limited_ending(const PreparedRun& run, Violations expected, void (*note_progress)()) {
  constexpr uint64_t kStepsPerServer = 25'000;
  step_budget = {note_progress, Time{} + run.scenario.duration,
                 kStepsPerServer * (run.scenario.nodes.servers().size() + 3)};
  step_hook = take_step;
  try {
    return ending_of(run.scenario, execute(run.scenario, run.spec), expected);
  } catch (const Interrupted&) {
    return Ending::out_of_steps;
  }
}

// The protocol may crash or hang with other settings, which must not cost the first verdict.
Ending try_run(const std::function<PreparedRun()>& prepare, Violations expected = {}) {
  Ending out = Ending::other;
  const auto work = [&](std::span<std::byte> result, void (*note_progress)()) {
    try {
      result[0] = static_cast<std::byte>(limited_ending(prepare(), expected, note_progress));
    } catch (const std::exception&) {
      return;  // the settings do not go together
    }
  };
  const auto usual_hook = step_hook;  // the work is done here if no process can be started
  if (!interrupted()) platform::call_isolated(std::as_writable_bytes(std::span(&out, 1)), work);
  step_hook = usual_hook;
  return out;
}

class Search {
 public:
  Search(const Registry& registry, const ScenarioSource& source, const Scenario& sampled)
      : registry_(registry),
        source_(source),
        sampled_(sampled),
        round_trip_(slowest_round_trip(sampled)) {}

  std::optional<SlowNetwork> find(FailedRun failed, Violations violations) {
    Durations settings = duration_settings(sampled_, registry_);
    std::erase_if(settings, [&](const DurationSetting& one) { return one.low >= ample(); });
    if (within(settings, kFewRoundTrips).empty()) return std::nullopt;
    Scenario fast = sampled_;
    fast.network = {};
    fast.network.all.delay = Distribution::constant(kFastDelay);
    const default_swarm::Timing timing = default_swarm::measure_timing(fast, registry_);
    Durations timeouts, possible;
    for (const DurationSetting& setting : settings) {
      const Use use = use_of(setting, timing);
      if (use == Use::timeout) timeouts.push_back(setting);
      if (use != Use::other) possible.push_back(setting);
    }
    if (within(possible, kFewRoundTrips).empty()) return std::nullopt;
    // If a failure needs a fault, other timeouts could hide a bug by chance. But a timeout that one
    // round trip reaches is too short in any case, and a run without faults may merely be lucky.
    const bool keeps_faults = !within(timeouts, 1).empty();
    if (!stalls_by_itself(failed, violations, keeps_faults)) return std::nullopt;
    timeouts = raisable(timeouts);
    possible = raisable(possible);

    const bool has_timeout = !within(timeouts, kFewRoundTrips).empty();
    if (has_timeout && passes_with(longer(timeouts)))
      return found(timeouts, Remedy::longer_timeouts, longer(timeouts));
    if (possible.size() > timeouts.size() && passes_with(longer(possible)))
      return found(possible, Remedy::longer_timeouts, longer(possible));
    if (!has_timeout) return std::nullopt;
    if (passes_with(faster(timeouts)))
      return found(timeouts, Remedy::shorter_delay, faster(timeouts));
    if (within(timeouts, 1).empty() || interrupted()) return std::nullopt;
    return found(timeouts, Remedy::none, {});
  }

 private:
  using Remedy = SlowNetwork::Remedy;

  Duration ample() const { return rounded_up(round_trip_ * kAmpleRoundTrips); }

  Durations within(Durations settings, int64_t round_trips) const {
    std::erase_if(settings,
                  [&](const DurationSetting& one) { return one.low > round_trip_ * round_trips; });
    return settings;
  }

  bool stalls_by_itself(FailedRun failed, Violations violations, bool keeps_faults) const {
    const bool has_faults =
        !sampled_.faults.empty() || !sampled_.swarm.empty() || sampled_.buggify.num != 0;
    if (failed == FailedRun::single && (keeps_faults || !has_faults) && !has_mutants(sampled_))
      return true;
    Scenario calm = without_mutants(keeps_faults ? sampled_ : without_faults(sampled_));
    const auto prepare = [&] { return prepare_run(calm, registry_); };
    const Ending ending = try_run(prepare, violations);
    if (ending != Ending::out_of_steps) return ending == Ending::stalled;
    if (violations.empty()) return true;
    // An abandoned run does not show which properties it violates, so a shorter one must.
    calm.liveness.grace = {};
    return try_run(prepare, violations) == Ending::stalled;
  }

  bool loads(const ScenarioRequest& request) const {
    try {
      load_request(registry_, source_.path, request, source_.inputs);
      return true;
    } catch (const InputError&) {
      return false;
    }
  }

  // An interval can have the length of a timeout, but the protocol may require it to be shorter.
  Durations raisable(const Durations& settings) const {
    if (settings.size() < 2 || loads(longer(settings))) return settings;
    for (ptrdiff_t i = 0; i < std::ssize(settings); ++i) {
      Durations others = settings;
      others.erase(others.begin() + i);
      if (loads(longer(others))) return others;
    }
    return settings;
  }

  bool passes_with(const ScenarioRequest& request) const {
    return Ending::passed == try_run([&] {
             const Scenario changed =
                 load_request(registry_, source_.path, request, source_.inputs);
             return prepare_run(changed, registry_, sampled_.seed);
           });
  }

  std::string pointer_of(const TreeSetting& setting) const {
    try {
      return resolve_setting_names({setting}, sampled_.tree, registry_).front().pointer;
    } catch (const InputError&) {
      return "";
    }
  }

  // Only a setting that is given by its name keeps a swarm from sampling it.
  std::string name_of(const std::string& pointer) const {
    const std::vector<std::string> steps = pointer_steps(pointer);
    const bool is_short = steps.front() == "config" && pointer_of({steps.back(), "1s"}) == pointer;
    return is_short ? steps.back() : join(steps, ".");
  }

  void replace(ScenarioRequest& request, const std::string& pointer, TreeSetting setting) const {
    std::erase_if(request.settings,
                  [&](const TreeSetting& old) { return pointer_of(old) == pointer; });
    request.settings.push_back(std::move(setting));
  }

  ScenarioRequest longer(const Durations& settings) const {
    ScenarioRequest out = source_.request;
    const std::string low = format_duration(ample());
    const std::string range = "[\"" + low + "\",\"" + format_duration(ample() * 2) + "\"]";
    for (const DurationSetting& setting : settings)
      replace(out, setting.pointer, {name_of(setting.pointer), setting.is_range ? range : low});
    return out;
  }

  ScenarioRequest faster(const Durations& timeouts) const {
    const Duration shortest = std::ranges::min(timeouts, {}, &DurationSetting::low).low;
    const std::string delay = format_duration(rounded_up(shortest / (4 * kAmpleRoundTrips)));
    ScenarioRequest out = source_.request;
    replace(out, "/network/delay", {"/network/delay", delay, "--delay", delay});
    return out;
  }

  SlowNetwork found(const Durations& timeouts, Remedy remedy, ScenarioRequest passing) const {
    SlowNetwork out{round_trip_, {}, remedy, std::move(passing)};
    for (const DurationSetting& one :
         within(timeouts, within(timeouts, 1).empty() ? kFewRoundTrips : 1))
      out.timeouts.push_back({name_of(one.pointer), one.low, one.high});
    return out;
  }

  const Registry& registry_;
  const ScenarioSource& source_;
  const Scenario& sampled_;
  Duration round_trip_;
};

}  // namespace
}  // namespace slow_network

std::optional<SlowNetwork> find_slow_network(const Registry& registry, const ScenarioSource& source,
                                             const Scenario& sampled, FailedRun failed,
                                             std::span<const Violation> violations) {
  return slow_network::Search(registry, source, sampled).find(failed, violations);
}

}  // namespace ordain::api
