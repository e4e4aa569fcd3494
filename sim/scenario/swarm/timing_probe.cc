#include "sim/scenario/swarm/timing_probe.h"

#include <algorithm>
#include <cstring>
#include <map>
#include <set>
#include <utility>

#include "sim/platform/isolated_call.h"
#include "sim/run/run.h"
#include "sim/scenario/prepare_groups.h"
#include "sim/story/story_progress.h"

namespace ordain::default_swarm {
namespace {

constexpr uint64_t kStepsPerNode = 250, kFewestSteps = 1500, kMostSteps = 30'000;
constexpr uint64_t kStartupBudgets = 20;  // that a cluster may use before its first success
constexpr uint64_t kMostPending = 200'000;
constexpr size_t kWarmSuccesses = 3, kMostTimersOfNode = 256;
constexpr Time kProbeEnd = Time{} + kMaxDuration * 24;

Duration quantile(std::vector<Duration> samples, size_t percent) {
  std::sort(samples.begin(), samples.end());
  return samples.empty() ? Duration{} : samples[(samples.size() - 1) * percent / 100];
}

RunSpec calm_spec(Scenario scenario, const Registry& registry) {
  for (ScenarioGroup& group : scenario.groups) group.plan.mutants.clear();
  prepare_groups(scenario, registry);
  RunSpec spec = make_run_spec(scenario, registry);
  for (GroupSpec& group : spec.groups) group.properties.clear();
  spec.faults.clear();
  spec.swarm = {};
  spec.story = nullptr;
  spec.max_down = {};
  spec.buggify = {};
  return spec;
}

// Steps one run, and records its timers.
class TimerWatch {
 public:
  // One setting of a timer.
  struct Sample {
    NodeId node;
    uint32_t timer = 0;  // the node's table and the timer's name
    Time set;
    Duration length;
    Duration used = kForever;  // until it expired, was cancelled or was set again
  };

  TimerWatch(const RunSpec& spec, void (*note_progress)())
      : run_(spec, 1, {.record_trace = true}),
        note_progress_(note_progress),
        open_(world().size()) {
    for (NodeId node(0); node.value < world().size(); ++node.value) read_timers(node);
  }

  World& world() { return run_.world(); }
  const std::vector<TraceEvent>& events() { return world().trace().events(); }  // of the last step
  const std::vector<Sample>& samples() const { return samples_; }
  uint64_t budget() { return std::clamp(world().size() * kStepsPerNode, kFewestSteps, kMostSteps); }

  bool step() {
    note_progress_();
    world().trace().forget_events();
    world().observations().clear();
    if (world().most_waiting() > kMostPending || !world().step(kProbeEnd)) return false;
    NodeId last;
    for (const TraceEvent& event : events()) {
      if (event.node != last && event.node.value < open_.size()) read_timers(event.node);
      last = event.node;
    }
    return true;
  }

  void read_timers(NodeId node) {
    const std::vector<TimerSlot>& slots = world().timers(node).slots();
    std::vector<Open>& open = open_[node.value];
    open.resize(std::min(slots.size(), kMostTimersOfNode));
    for (size_t i = 0; i < open.size(); ++i) {
      const TimerSlot& slot = slots[i];
      const bool armed = slot.state == TimerSlot::State::armed;
      if (open[i].sample && (!armed || slot.nth != open[i].nth)) {
        Sample& ended = samples_[*std::exchange(open[i].sample, std::nullopt)];
        ended.used = world().now() - ended.set;
      }
      if (!armed || slot.nth == open[i].nth) continue;
      open[i] = {slot.nth, samples_.size()};
      const uint32_t first_of_table = node.value - world().slot(node);
      samples_.push_back(
          {node, first_of_table << 8 | slot.name, slot.set, slot.deadline - slot.set});
    }
  }

 private:
  struct Open {
    uint64_t nth = 0;
    std::optional<size_t> sample{};
  };
  Run run_;
  void (*note_progress_)();
  std::vector<std::vector<Open>> open_;  // by node and slot
  std::vector<Sample> samples_;
};

// Returns the type of the message or fact that the event emits, or "".
std::string_view emitted_type(const TraceEvent& event) {
  if (event.kind == EventKind::send) return event.payload.name();
  return event.kind == EventKind::fact ? event.fact.type->name : std::string_view();
}

class TimingProbe {
 public:
  TimingProbe(RunSpec spec, void (*note_progress)())
      : spec_(std::move(spec)), note_progress_(note_progress) {}

  const Timing& timing() const { return timing_; }

  void run_calm() {
    TimerWatch watch(spec_, note_progress_);
    std::vector<Time> times;  // of the steps
    const uint64_t budget = watch.budget();
    const bool has_clients = spec_.groups.back().clients > 0;
    uint64_t left = budget;
    for (; left > 0 && times.size() < budget * kStartupBudgets && watch.step(); --left) {
      times.push_back(watch.world().now());
      for (const TraceEvent& event : watch.events()) note_calm(event, times.size());
      if (has_clients && latencies_.empty()) left = budget;
    }
    if (latencies_.empty()) busy_step_ = std::min<uint64_t>(times.size() / 4, budget / 20);
    if (latencies_.empty() && first_request_) timing_.startup = kForever;
    if (busy_step_ > 0) busy_time_ = times[busy_step_ - 1];
    if (!times.empty()) calm_end_ = times.back();
    nodes_ = watch.world().size();
    timing_.latency = quantile(latencies_, 25);
    if (const size_t last = budget / 4; left == 0) {
      timing_.step = (times.back() - times[times.size() - last]) / static_cast<int64_t>(last);
    }
    add({Wait::Kind::work, true, quantile(work_, 75)});
    add_timers(watch, watch.samples(), true);
  }

  // In silence, whatever a server starts to say is its reaction to a timeout.
  void run_silent() {
    RunSpec spec = spec_;
    faults::Link cut;
    cut.target.kind = TargetKind::nodes;
    for (uint32_t node = 0; node < nodes_; ++node) cut.target.nodes.emplace_back(node);
    cut.other = cut.target;
    cut.config.loss = {1, 1};
    cut.settings = setting_bit<LinkConfig>("loss");
    spec.faults.emplace_back().action = cut;
    spec.faults.back().trigger.at = busy_time_ + nanoseconds(1);
    TimerWatch watch = busy_run(spec);
    const size_t before = watch.samples().size();
    for (uint64_t left = watch.budget(); left > 0 && watch.step(); --left) {
      for (const TraceEvent& event : watch.events()) note_reaction(event, watch);
    }
    add_new_timers(watch, before);
  }

  void run_restarts() {
    TimerWatch watch = busy_run(spec_);
    const size_t before = watch.samples().size();
    for (const NodeId server : watch.world().groups().servers()) {
      watch.world().crash(server);
      watch.world().restart(server);
      watch.read_timers(server);
    }
    for (uint64_t left = watch.budget() / 3; left > 0 && watch.step(); --left) {
    }
    add_new_timers(watch, before);
  }

 private:
  using Samples = std::vector<TimerWatch::Sample>;

  void add(const Wait& wait) {
    if (wait.length.ns <= 0 || wait.length > kMaxDuration) return;
    if (timing_.count < timing_.slots.size()) timing_.slots[timing_.count++] = wait;
  }

  void note_calm(const TraceEvent& event, uint64_t step) {
    last_emitted_[emitted_type(event)] = step;
    if (event.kind == EventKind::timer && event.b > 0)
      work_.push_back({static_cast<int64_t>(event.b)});
    if (event.kind != EventKind::operation) return;
    if (!first_request_) first_request_ = event.time;
    if (event.op.phase == OpPhase::invoke) invoked_[event.node] = event.time;
    if (event.op.phase != OpPhase::ok) return;
    if (latencies_.empty()) timing_.startup = event.time - *first_request_;
    if (latencies_.size() < kWarmSuccesses) busy_step_ = step;
    latencies_.push_back(event.time - invoked_[event.node]);
  }

  // Only a reaction that takes several times as long as the server's timers is a wait of its own.
  void note_reaction(const TraceEvent& event, TimerWatch& watch) {
    const std::string_view type = emitted_type(event);
    if (type.empty() || !watch.world().groups().is_server(event.node)) return;
    if (std::exchange(last_emitted_[type], UINT64_MAX) > busy_step_) return;
    const Duration waited = event.time - busy_time_;
    for (const TimerWatch::Sample& sample : watch.samples()) {
      const bool expired = sample.node == event.node && sample.used == sample.length;
      if (expired && sample.length > waited / 2) return;
    }
    add({Wait::Kind::timeout, true, waited});
  }

  // Repeats the calm run up to a step at which the cluster is at work.
  TimerWatch busy_run(const RunSpec& spec) const {
    TimerWatch watch(spec, note_progress_);
    for (uint64_t step = 0; step < busy_step_; ++step) watch.step();
    return watch;
  }

  // Takes only each node's first setting of a timer, because later ones may back off without limit.
  void add_new_timers(TimerWatch& watch, size_t from) {
    std::set<uint64_t> seen;
    Samples first;
    for (const TimerWatch::Sample& sample : std::span(watch.samples()).subspan(from)) {
      const bool is_first = seen.insert(uint64_t{sample.node.value} << 32 | sample.timer).second;
      if (is_first && sample.length / 4 > known_[sample.timer]) first.push_back(sample);
    }
    add_timers(watch, first, false);
  }

  void add_timers(TimerWatch& watch, const Samples& samples, bool is_calm) {
    struct Lengths {
      NodeId node;
      std::vector<Duration> all, ended_early, used;
    };
    std::map<uint32_t, Lengths> timers;
    for (const TimerWatch::Sample& sample : samples) {
      Lengths& lengths = timers[sample.timer];
      lengths.node = sample.node;
      lengths.all.push_back(sample.length);
      if (!is_calm || sample.used >= sample.length) continue;
      lengths.ended_early.push_back(sample.length);
      lengths.used.push_back(sample.used);
    }
    for (const auto& [timer, lengths] : timers) {
      const Duration usual = quantile(lengths.all, 75), longest = quantile(lengths.all, 100);
      const size_t count = lengths.all.size();
      const bool is_occasional = is_calm && count < latencies_.size() &&
                                 usual < (calm_end_ - Time{}) / static_cast<int64_t>(count * 2);
      const bool is_regular = !is_occasional && quantile(lengths.all, 25) == usual;
      Wait wait{is_regular ? Wait::Kind::interval : Wait::Kind::back_off,
                watch.world().groups().is_server(lengths.node), usual};
      if (lengths.ended_early.size() * 3 > count) {
        wait.kind = Wait::Kind::timeout;
        wait.length = quantile(lengths.ended_early, 75);
        wait.used = quantile(lengths.used, 50);
      }
      add(wait);
      // One name may serve several purposes.
      if (longest / 16 > wait.length) add({Wait::Kind::interval, wait.of_server, longest});
      known_[timer] = longest;
    }
  }

  RunSpec spec_;
  void (*note_progress_)();
  Timing timing_;
  uint64_t busy_step_ = 0;
  Time busy_time_, calm_end_;
  uint32_t nodes_ = 0;
  std::optional<Time> first_request_;
  std::map<NodeId, Time> invoked_;
  std::vector<Duration> latencies_, work_;
  std::map<std::string_view, uint64_t> last_emitted_;  // the calm run's step, by type
  std::map<uint32_t, Duration> known_;                 // the longest length, by timer
};

struct CountLimits {
  uint64_t steps = 0;
  uint64_t operations = UINT64_MAX;
  Duration silence = kForever;  // without an invocation
};

uint64_t count_operations(const RunSpec& spec, const CountLimits& limits, void (*note_progress)()) {
  TimerWatch watch(spec, note_progress);
  uint64_t out = 0;
  Time latest;
  for (uint64_t left = limits.steps; left > 0 && out < limits.operations && watch.step(); --left) {
    const Time now = watch.world().now();
    if (now > Time{} + spec.duration || now - latest > limits.silence) break;
    for (const TraceEvent& event : watch.events()) {
      if (event.kind != EventKind::operation || event.op.phase != OpPhase::invoke) continue;
      ++out;
      latest = now;
    }
  }
  return out;
}

void count_sends(World& world, uint32_t most, SendingSteps& out) {
  bool sends = false, to_server = false;
  for (const TraceEvent& event : world.trace().events()) {
    if (event.kind != EventKind::send || event.node == event.peer) continue;
    if (!world.groups().is_server(event.node)) continue;
    sends = true;
    to_server |= world.groups().is_server(event.peer);
  }
  world.trace().forget_events();
  if (sends && out.all < most) ++out.all;
  if (to_server) ++out.to_servers;
}

}  // namespace

SendingSteps count_sending_steps(const Scenario& scenario, const Registry& registry,
                                 uint32_t most) {
  SendingSteps out;
  const auto measure = [&](std::span<std::byte> result, void (*note_progress)()) {
    try {
      RunSpec spec = calm_spec(scenario, registry);
      spec.story = scenario.story;
      Run run(spec, 1, {.record_trace = true});
      SendingSteps steps;
      for (uint64_t left = kMostSteps; left > 0 && steps.to_servers < most && run.step(); --left) {
        note_progress();
        count_sends(run.world(), most, steps);
        if (spec.story && spec.story->awaits_clients && run.world().story()->entries[0].begun == 0)
          steps = {};  // no fault begins before the story
        if (spec.story && run.world().story()->unfinished == 0) break;
      }
      std::memcpy(result.data(), &steps, result.size());
    } catch (const std::exception&) {
      return;  // a real run reports the error
    }
  };
  platform::call_isolated(std::as_writable_bytes(std::span(&out, 1)), measure);
  return out;
}

bool operations_grow(const Scenario& usual, const Scenario& longer, const Registry& registry) {
  constexpr uint64_t kFewOperations = 100;
  bool out = false;
  const auto measure = [&](std::span<std::byte> result, void (*note_progress)()) {
    try {
      const uint64_t before =
          count_operations(calm_spec(usual, registry), {kMostSteps}, note_progress);
      const CountLimits limits{kMostSteps * 4, std::max(before, kFewOperations) * 2 + 1,
                               usual.duration};
      const uint64_t after = count_operations(calm_spec(longer, registry), limits, note_progress);
      result[0] = static_cast<std::byte>(after >= limits.operations);
    } catch (const std::exception&) {
      return;  // a real run reports the error
    }
  };
  platform::call_isolated(std::as_writable_bytes(std::span(&out, 1)), measure);
  return out;
}

Timing measure_timing(const Scenario& scenario, const Registry& registry) {
  Timing out;
  const auto measure = [&](std::span<std::byte> result, void (*note_progress)()) {
    try {
      TimingProbe probe(calm_spec(scenario, registry), note_progress);
      for (const auto stage :
           {&TimingProbe::run_calm, &TimingProbe::run_silent, &TimingProbe::run_restarts}) {
        note_progress();
        (probe.*stage)();
        std::memcpy(result.data(), &probe.timing(), result.size());
      }
    } catch (const std::exception&) {
      return;  // a real run reports the error
    }
  };
  platform::call_isolated(std::as_writable_bytes(std::span(&out, 1)), measure);
  return out;
}

}  // namespace ordain::default_swarm
