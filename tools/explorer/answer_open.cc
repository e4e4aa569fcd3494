#include <algorithm>

#include "sim/base/text.h"
#include "sim/check/conclusion/account_text.h"
#include "sim/explore/counterexample/key_causes.h"
#include "sim/explore/counterexample/mutant_effects.h"
#include "sim/explore/counterexample/record_steps.h"
#include "sim/explore/counterexample/step_collector.h"
#include "sim/explore/record/run_record.h"
#include "sim/scenario/additions.h"
#include "sim/scenario/faults/byzantine_properties.h"
#include "sim/scenario/request/stated_bounds.h"
#include "sim/story/story.h"
#include "tools/explorer/answers.h"
#include "tools/explorer/play_offer.h"

namespace ordain::explorer {
namespace {

void write_nodes(const OpenedRun& run, JsonWriter& out) {
  const Groups& groups = run.names().groups();
  out.key("nodes");
  out.begin_array();
  for (NodeId node(0); node.value < run.nodes(); ++node.value) {
    const uint16_t group = groups.of(node);
    out.begin_object();
    out.field("name", groups.name(node));
    out.field("role", groups.is_server(node) ? "server" : "client");
    if (groups.size() > 1) out.field("group", groups[group].name);
    out.field("protocol", run.protocol(group).name);
    if (groups.is_server(node) && run.logs().has_log(group)) out.field("has_log", true);
    out.end_object();
  }
  out.end_array();
}

std::vector<std::string> leading_roles_of(const Protocol& protocol) {
  if (!protocol.leading_roles.empty()) return protocol.leading_roles;
  return {std::begin(undeclared::kLeadingRoles), std::end(undeclared::kLeadingRoles)};
}

void write_key_names(const OpenedRun& run, JsonWriter& out) {
  const StoryWords* words = run.names().groups().words();
  if (words == nullptr) return;
  out.key("key_names");
  out.begin_object();
  for (const auto& [key, word] : words->keys) out.field(std::to_string(key), word);
  out.end_object();
  out.field("value_names", words->values);
}

void write_mutants(const OpenedRun& run, JsonWriter& out) {
  out.key("mutants");
  out.begin_array();
  for (uint16_t group = 0; group < run.scenario().groups.size(); ++group) {
    const std::vector<std::string>& on = run.scenario().groups[group].plan.mutants;
    for (const MutantEntry& mutant : run.protocol(group).mutants) {
      if (std::find(on.begin(), on.end(), mutant.name) == on.end()) continue;
      out.begin_object();
      out.field("name", mutant.name);
      out.field("about", mutant.about);
      out.field("violates", mutant.violates);
      out.end_object();
    }
  }
  out.end_array();
}

// What the property asks for, in the words of the group's protocol.
std::string about_property(const OpenedRun& run, const Violation& violation) {
  if (violation.property == kStoryProperty) return "each entry has its expected result";
  const ClusterPlan& plan = run.scenario().groups[violation.group].plan;
  std::string out;
  for (const PropertyEntry& property : all_properties(run.protocol(violation.group), plan)) {
    if (property.name == violation.property) out = property.about;
  }
  return out;
}

// Writes the facts and invariants that the scenario itself declares, if there are any.
void write_declared_facts(const OpenedRun& run, JsonWriter& out) {
  const Additions added = additions_to(run.protocol(0), run.scenario().group().plan);
  if (added.facts.empty()) return;
  out.key("declared_facts");
  out.begin_array();
  for (const FactType* fact : added.facts) out.string(fact->name);
  out.end_array();
  out.key("declared_invariants");
  out.begin_object();
  for (const PropertyEntry& property : added.properties) {
    if (property.kind == PropertyKind::always) out.field(property.name, property.about);
  }
  out.end_object();
}

// Returns the violation's causes, followed by the violation. A playground's run exists only in its
// timeline, which also saves repeating the beginning of a long run.
std::vector<Moment> moments_of(OpenedRun& run, const Violation& violation) {
  constexpr uint64_t kWindow = 100'000;       // events
  constexpr uint32_t kLabelledSteps = 2'000;  // the last ones
  const uint32_t first = run.step_of(violation.event - std::min(violation.event, kWindow));
  const uint32_t last = run.step_of(violation.event);
  const RecordStepsOptions options = step_options(run.scenario(), run.registry());
  StepCollector collector(violation, run.spec(), run.names(), options.phrases,
                          options.correct
                              ? mutant_steps(run.spec(), *options.correct, run.seed(), violation)
                              : std::vector<PlantedStep>());
  EntryLabels labels;
  run.timeline().replay(first, last, [&](const World& world, uint32_t step) {
    collector.take_call(world.trace().events(), {step, step == last});
    if (last - step >= kLabelledSteps) return;
    for (const TraceEvent& event : world.trace().events()) {
      if (event.kind == EventKind::fact) labels.learn(run.logs(), world, event.node);
    }
  });
  std::vector<TracedStep> steps = collector.finish(violation.time);
  if (options.correct)
    describe_mutant_effects(run.spec(), *options.correct, run.seed(), options.phrases, {}, steps);
  std::vector<Moment> out;
  for (const KeyCause& cause : key_causes(steps, violation, run.names(), options.phrases)) {
    out.push_back({cause.event, run.step_of(cause.event), cause.time, cause.node,
                   enum_name(cause.kind), cause.fact,
                   labels.apply(cause.text) +
                       (cause.has_mutant_effect ? " (the mutant takes effect here)" : ""),
                   cause.explanation, cause.is_major ? 3 : 2});
  }
  out.push_back(moment_of(violation, last));
  return out;
}

// The main violation comes first.
void write_violations(OpenedRun& run, JsonWriter& out) {
  const Violation* first = main_violation(run.scenario(), run.result());
  std::vector<Violation> violations;
  for (const Violation& one : run.result().violations) {
    violations.insert(&one == first ? violations.begin() : violations.end(), one);
  }
  out.key("violations");
  out.begin_array();
  for (const Violation& violation : violations) {
    out.begin_object();
    out.field("property", violation.property);
    out.field("about", about_property(run, violation));
    out.field("reason", violation.reason);
    out.field("event", violation.event);
    out.field("step", run.step_of(violation.event));
    out.field("time_ns", violation.time);
    if (violation.node.valid()) out.field("node", run.names().node(violation.node));
    out.field("fingerprint", hex64(violation.fingerprint));
    write_moments(run.names(), moments_of(run, violation), out);
    out.end_object();
  }
  out.end_array();
}

// The page finds each step's place in the run by its event.
void write_counterexample(const OpenedRun& run, JsonWriter& out) {
  if (run.result().violations.empty()) return;
  if (!is_shrunk(run.scenario()) && !has_bounds(run.scenario())) return;
  out.key("counterexample");
  record_steps(run.spec(), run.seed(), *main_violation(run.scenario(), run.result()),
               step_options(run.scenario(), run.registry()))
      .write(out, "time_ns");
}

void write_opened_verdict(const Scenario& scenario, const RunResult& result, JsonWriter& out) {
  Verdict verdict = result.verdict;
  std::string undecided = result.undecided;
  if (verdict == Verdict::pass && scenario.expect.verdict == verdict && result.story_account) {
    undecided = unexercised_requirements(*result.story_account);
    if (!undecided.empty()) verdict = Verdict::undecided;
  }
  out.field("verdict", verdict);
  out.field("expected", scenario.expect.met(verdict, result.violations));
  if (!undecided.empty()) out.field("undecided", undecided);
}

// The user's own entries are marked in their list instead (answer_play.cc).
void write_written_account(const OpenedRun& run, JsonWriter& out) {
  const StorySpec* story = run.scenario().story.get();
  if (!run.result().story_account || story->is_playground || story->written() == 0) return;
  StoryAccount account = *run.result().story_account;
  account.entries.resize(story->written());
  write_account(out, account, AccountOf::run);
  if (const std::string gaps = account_gaps(account); !gaps.empty())
    out.field("account_gaps", gaps);
}

}  // namespace

void write_opened(OpenedRun& run, std::string& text) { write_opened(run, "", text); }

void write_opened(OpenedRun& run, const std::string& seed_token, std::string& text) {
  JsonWriter out(text);
  out.begin_object();
  const Scenario& scenario = run.scenario();
  const RunResult& result = run.result();
  out.field("name", scenario.name);
  out.field("about", scenario.about);
  out.field("protocol", scenario.protocol);
  out.field("seed", std::to_string(run.seed()));
  if (!seed_token.empty()) {
    out.field("seed_token", seed_token);
    out.field("resolved", write_value_inline(scenario.tree));
  }
  out.field("digest", result.digest.hex());
  write_opened_verdict(scenario, result, out);
  const auto unchecked = switched_off_properties(scenario, run.registry(), result.struck);
  if (!unchecked.empty()) out.field("unchecked", unchecked);
  out.field("steps", run.timeline().steps());
  out.field("events", result.events);
  out.field("end_ns", result.virtual_time);
  write_nodes(run, out);
  out.field("words", run.columns().words());
  out.field("leading_roles", leading_roles_of(run.protocol(0)));
  out.field("roles", run.truth().role_names());
  write_key_names(run, out);
  if (const auto lines = input_lines(scenario.tree, run.protocol(0)); !lines.empty())
    out.field("input", lines);
  write_mutants(run, out);
  write_violations(run, out);
  write_declared_facts(run, out);
  write_counterexample(run, out);
  write_written_account(run, out);
  out.key("warnings");
  out.begin_array();
  for (const Problem& warning : run.warnings()) out.string(warning.text());
  out.end_array();
  out.end_object();
}

}  // namespace ordain::explorer
