#include "sim/explore/counterexample/record_steps.h"

#include <algorithm>
#include <map>
#include <set>
#include <utility>

#include "sim/base/interrupted.h"
#include "sim/base/text.h"
#include "sim/explore/counterexample/headline.h"
#include "sim/explore/counterexample/key_causes.h"
#include "sim/explore/counterexample/late_timers.h"
#include "sim/explore/counterexample/mutant_effects.h"
#include "sim/explore/counterexample/program_wakes.h"
#include "sim/explore/counterexample/related_steps.h"
#include "sim/explore/counterexample/standstill.h"
#include "sim/explore/counterexample/step_collector.h"
#include "sim/explore/counterexample/step_fields.h"
#include "sim/explore/counterexample/step_folding.h"
#include "sim/explore/counterexample/step_summary.h"
#include "sim/explore/counterexample/step_wording.h"
#include "sim/platform/run_ahead.h"
#include "sim/run/export/event_sentence.h"
#include "sim/run/export/event_text.h"
#include "sim/run/export/run_values.h"
#include "sim/scenario/teller.h"

namespace ordain {
namespace {

constexpr size_t kMostChanges = 16, kLongestValue = 100;

void throw_if_stopped(const RecordStepsOptions& options) {
  if (platform::asks_to_stop(options.stop)) throw Interrupted{};
}

// Simulates up to the end of the step that violates the property. A property may report that late.
// Returns the number of calls.
uint64_t collect_steps(Run& run, const Violation& violation, const RecordStepsOptions& options,
                       LateTimers& timers, StepCollector& collector, StepFolder& folder,
                       const std::function<void(const TraceEvent&)>& see) {
  const bool folds = options.phrases.shows_messages && !options.phrases.hides_packets;
  const auto is_wanted = [&](const Violation& other) {
    return other.fingerprint == violation.fingerprint && other.event == violation.event;
  };
  Trace& trace = run.world().trace();
  bool more = true;
  for (uint64_t call = 0;; ++call) {
    const std::vector<Violation>& found = run.report().violations();
    const bool violates =
        trace.count() > violation.event || std::any_of(found.begin(), found.end(), is_wanted);
    const StepCollector::Call taken{call, violates, timers.take_step(run.world())};
    folds ? folder.take_call(trace.events(), taken) : collector.take_call(trace.events(), taken);
    for (const TraceEvent& event : trace.events()) see(event);
    if (violates || !more) {
      folder.flush();
      return call;
    }
    throw_if_stopped(options);
    trace.forget_events();
    more = run.step();
  }
}

void mark_steps_before_crashes(const World& world, std::vector<TracedStep>& traced) {
  std::set<NodeId> crash_later;
  for (auto step = traced.rbegin(); step != traced.rend(); ++step) {
    const NodeId node = step->trigger.node;
    if (!step->numbered || !node.valid() || world.disk_contents(node) == nullptr) continue;
    step->precedes_crash = crash_later.contains(node);
    if (step->trigger.kind == EventKind::crash) crash_later.insert(node);
  }
}

void add_changes_and_writes(Run run, std::vector<TracedStep>& traced,
                            const RecordStepsOptions& options, std::vector<NumberedStep>& out) {
  std::multimap<uint64_t, size_t> looks;  // by call: the steps that begin after it or end with it
  for (size_t i = 0; i < traced.size(); ++i) {
    if (!traced[i].numbered || traced[i].trigger.kind == EventKind::crash) continue;
    looks.emplace(traced[i].first_call - 1, i);
    looks.emplace(traced[i].last_call, i);
  }
  std::vector<ValueTree> before(traced.size());
  mark_steps_before_crashes(run.world(), traced);
  std::vector<Effect> writes;
  run.world().log_writes(writes);
  std::map<NodeId, TracedStep*> in_progress;
  uint64_t calls = 0;
  for (const auto& [call, i] : looks) {
    for (; calls < call; ++calls) {
      throw_if_stopped(options);
      run.step();
      for (Effect& write : std::exchange(writes, {})) {
        TracedStep* step = in_progress[write.to];
        if (step != nullptr && calls < step->last_call) step->writes.push_back(std::move(write));
      }
    }
    ValueTree state = state_tree(run.world(), traced[i].trigger.node);
    if (call < traced[i].first_call) {
      before[i] = std::move(state);
      if (traced[i].precedes_crash) in_progress[traced[i].trigger.node] = &traced[i];
      continue;
    }
    std::vector<ShownChange>& changes = traced[i].changes;
    changes = shown_changes(std::exchange(before[i], {}).root(), state.root(), kLongestValue);
    out[i].omitted_changes = changes.size() - std::min(changes.size(), kMostChanges);
    changes.resize(changes.size() - out[i].omitted_changes);
    out[i].changes = whole_changes(changes);
  }
}

// Advances the run while `goes_on`, and returns the states of those of `nodes` that are then up.
// A summary has at most `lines` lines, or two if the whole state fits them.
std::vector<HealedState> states_after(Run run, const std::function<bool(const Run&)>& goes_on,
                                      const std::vector<NodeId>& nodes, size_t lines,
                                      const RecordStepsOptions& options) {
  constexpr size_t kNameWidth = 4;
  const World& world = run.world();
  std::map<NodeId, ValueTree> initial;
  for (const NodeId node : nodes) initial[node] = state_tree(world, node);
  while (goes_on(run) && run.step()) throw_if_stopped(options);
  std::vector<NodeSnapshot> snapshots;
  for (const auto& [node, before] : initial) {
    if (world.is_up(node))
      snapshots.push_back({world.groups().name(node), state_tree(world, node), before});
  }
  const std::vector<std::string> texts = state_excerpts(
      snapshots, std::max<size_t>(lines, 2) * kSummaryWidth, lines * kSummaryWidth - kNameWidth);
  std::vector<HealedState> out;
  out.reserve(snapshots.size());
  for (size_t i = 0; i < snapshots.size(); ++i) {
    out.push_back({snapshots[i].node,
                   whole_changes(shown_changes(snapshots[i].initial.root(),
                                               snapshots[i].state.root(), kLongestValue)),
                   texts[i].empty() ? "as at the start" : texts[i]});
  }
  return out;
}

void add_states(const RunSpec& spec, uint64_t seed, const Groups& groups, uint64_t calls,
                const RecordStepsOptions& options, NumberedSteps& out) {
  constexpr size_t kLinesAtViolation = 3;
  const RunOptions to_the_end{.stop_at_violation = false};
  const Violation& violation = out.violation;
  std::vector<NodeId> nodes = groups.servers();
  if (out.liveness) {
    const auto is_unhealed = [](const Run& run) { return run.phase() == Run::Phase::safety; };
    out.at_healing = states_after(Run(spec, seed, to_the_end), is_unhealed, nodes, 1, options);
    return;
  }
  const auto property = violated_property(spec.groups[violation.group], violation);
  if (!property || property->as_state_invariant() == nullptr) return;
  std::erase_if(nodes, [&](NodeId node) { return groups.of(node) != violation.group; });
  if (violation.node.valid()) nodes.push_back(violation.node);
  out.at_violation = states_after(
      Run(spec, seed, to_the_end), [&](const Run&) { return calls-- > 0; }, nodes,
      kLinesAtViolation, options);
}

bool overrides_a_delay(const RunSpec& spec) {
  return spec.overrides &&
         std::any_of(spec.overrides->begin(), spec.overrides->end(), [](const auto& choice) {
           return choice.first.stream == Stream::link &&
                  choice.first.aspect == static_cast<uint8_t>(LinkAspect::delay) &&
                  choice.second > static_cast<uint64_t>(kNegligibleDelay.ns);
         });
}

std::vector<TraceEvent> events_of(const std::vector<TracedStep>& traced) {
  std::vector<TraceEvent> out;
  for (const TracedStep& step : traced) {
    if (step.first_call > 0) out.push_back(step.trigger);
    out.insert(out.end(), step.effects.begin(), step.effects.end());
    for (const TraceEvent& drop : step.drops) {
      if (drop.kind == EventKind::drop) out.push_back(drop);
    }
  }
  std::sort(out.begin(), out.end(),
            [](const TraceEvent& a, const TraceEvent& b) { return a.number < b.number; });
  return out;
}

// Says how long the run waited for the property, which may be longer than its trace.
std::string liveness_ending(const Violation& violation, const RunSpec& spec, Run& run) {
  while (run.step()) {
  }
  const LivenessResult liveness = run.finish().liveness;
  const std::string waited = approximate_duration(liveness.waited) + " after healing";
  std::string out = violation.property;
  if (liveness.outcome == LivenessOutcome::missed_deadline) {
    out += " misses the deadline, " + waited + " (/liveness/bound)";
  } else {
    out += violation.witnesses.empty() ? " never holds" : " does not keep holding";
    out += ": Ordain waited " + waited;
    if (violation.time.ns < (spec.duration + liveness.waited).ns) {
      out += " (events after " + format_seconds(violation.time.ns) + " are not shown)";
    }
  }
  out += "; pending: " + violation.pending;
  return violation.diagnosis.empty() ? out : out + "; " + violation.diagnosis;
}

bool takes_part(NodeId node, const std::vector<TracedStep>& traced) {
  return std::any_of(traced.begin(), traced.end(), [&](const TracedStep& step) {
    return step.numbered && step.relevance != Relevance::idle &&
           (step.trigger.node == node || step.trigger.peer == node);
  });
}

// The reason of a program's failure goes on with its last output, which the steps have too.
std::string ending_of(const Violation& violation, const FactPhrases& phrases) {
  const std::string sentence = violation_sentence(violation);
  const size_t end = std::min(sentence.find('\n'), sentence.find(":\n"));
  return phrases.shows_messages ? sentence.substr(0, end) : sentence;
}

// `core` has the nodes that the liveness phase keeps.
std::vector<NumberedStep> word_steps(std::vector<TracedStep>& traced,
                                     const std::vector<NodeId>& core, const Names& names,
                                     const FactPhrases& phrases) {
  uint64_t next = 0;
  const bool quiet_start = !phrases.hides_packets && traced.size() > 1 && traced[0].index == 0 &&
                           traced[0].effects.empty() && traced[0].drops.empty() &&
                           !traced[0].mutant;
  if (quiet_start) {
    traced.erase(traced.begin());
    next = 1;
  }
  std::vector<NumberedStep> out;
  for (const TracedStep& step : traced) {
    NumberedStep& worded = out.emplace_back(word_step(step, names, phrases));
    worded.follows_gap = std::exchange(next, step.index + 1) != step.index;
    if (step.trigger.kind == EventKind::phase && step.trigger.a == 1)
      worded.text = liveness_sentence(core, true, names);
  }
  return out;
}

}  // namespace

RecordStepsOptions step_options(const Scenario& scenario, const Registry& registry,
                                std::function<bool()> stop) {
  return {fact_phrases(scenario, registry), nullptr, std::move(stop),
          spec_without_mutants(scenario, registry)};
}

NumberedSteps record_steps(const RunSpec& spec, uint64_t seed, const Violation& violation,
                           const RecordStepsOptions& options) {
  const platform::RunAheadScope scope;
  const FactPhrases& phrases = options.phrases;
  NumberedSteps out;
  out.liveness = violation.kind == ViolationKind::liveness;
  Run run(spec, seed, {.record_trace = true, .stop_at_violation = false});
  const Names names(run.world());
  const RunSpec* correct = options.correct.get();
  StepCollector collector(violation, spec, names, phrases,
                          correct != nullptr ? mutant_steps(spec, *correct, seed, violation)
                                             : std::vector<PlantedStep>());
  LateTimers timers(spec);
  StepFolder folder(violation, names.groups(), collector);
  Headline headline(spec.groups[violation.group].leader);
  Standstill standstill(names);
  ProgramWakes wakes;
  const uint64_t calls = collect_steps(run, violation, options, timers, collector, folder,
                                       [&](const TraceEvent& event) {
                                         headline.take(event);
                                         if (phrases.shows_messages) wakes.take(event, run.world());
                                         if (!phrases.hides_packets) standstill.take(event);
                                       });
  out.standstill = standstill.reports(violation);
  out.headline = headline.text(violation, names);
  out.violation = violation;
  out.kinds = names.groups().kinds_text();
  if (violation.node.valid()) out.violating_node = names.node(violation.node);
  out.of_programs = phrases.shows_messages;
  out.of_real_servers = phrases.hides_packets;
  out.count = collector.count();
  out.after_healing = collector.after_healing();
  out.idle_timers = collector.idle_timers();
  out.delays_messages = overrides_a_delay(spec);

  std::vector<TracedStep> traced = collector.finish(run.world().now());
  for (const NodeId node : timers.nodes()) {
    // A silent server may matter, but a client is free to stay silent.
    if (names.groups().is_server(node) || takes_part(node, traced)) {
      out.overdue_nodes.push_back(names.node(node));
    }
  }
  if (correct != nullptr)
    describe_mutant_effects(spec, *correct, seed, phrases, options.stop, traced);
  wakes.describe(spec, seed, options.stop, traced);
  out.causes = key_causes(traced, violation, names, phrases);
  out.steps = word_steps(traced, run.core(), names, phrases);
  if (!phrases.shows_messages) {
    add_changes_and_writes(Run(spec, seed, {.stop_at_violation = false}), traced, options,
                           out.steps);
    add_states(spec, seed, names.groups(), calls, options, out);
  }
  summarise_steps(traced, violation, names, phrases, out.steps);
  folder.add_entries(out.steps);
  if (options.events != nullptr) *options.events = events_of(traced);
  out.ending = single_line(out.liveness ? liveness_ending(violation, spec, run)
                                        : ending_of(violation, phrases));
  return out;
}

}  // namespace ordain
