#include "sim/explore/shrink/shrunk_repro.h"

#include "sim/explore/counterexample/fault_needs.h"
#include "sim/explore/shrink/tree.h"
#include "sim/run/engine_version.h"
#include "sim/run/undecided_label.h"
#include "sim/scenario/repro.h"
#include "sim/scenario/repro_origin.h"

namespace ordain::shrinking {
namespace {

Value size_value(const StorySize& size) {
  return Value::object()
      .with("steps", count_value(size.steps))
      .with("events", count_value(size.events))
      .with("faults", count_value(size.faults))
      .with("operations", count_value(size.operations))
      .with("nodes", count_value(size.nodes));
}

// Orders the keys for a reader: the cluster, then every key that is not listed here, then the run.
Value ordered(Value tree) {
  Value out = Value::object();
  const auto take = [&](std::initializer_list<const char*> keys) {
    for (const char* key : keys) {
      if (const Value* value = tree.find(key)) {
        out.erase(key);
        out.set(key, *value);
      }
    }
  };
  take({"$schema", "name", "about", "protocol", "nodes", "groups", "hosts", "config", "mutants",
        "inputs", "network", "disk", "machines", "clocks", "clients"});
  for (size_t i = 0; i < tree.keys.size(); ++i) out.set(tree.keys[i].name, tree.items[i]);
  take({"faults", "keep_faults", "events", "properties", "duration", "liveness", "limits", "seed",
        "overrides", "expect", "repro"});
  return out;
}

Value found_repro(const Scenario& failing, const ShrinkOutcome& outcome) {
  Value out = failing.tree;
  out.erase("reach");
  set_seed(out, failing.seed);
  const Value* engine = known_origin(failing, "engine");
  if (engine != nullptr && engine->text != kEngineVersion)
    return out;  // its digest is not compared
  if (engine == nullptr) {
    out.set("expect", *outcome.scenario.find("expect"));
    Value& repro = out.set("repro", Value::object());
    for (const char* key : {"property", "fingerprint", "digest", "engine"}) {
      if (const Value* value = outcome.scenario.find("repro")->find(key)) repro.set(key, *value);
    }
  }
  out.find("repro")->set("digest", Value::string(outcome.original_digest.hex()));
  return out;
}

}  // namespace

const Value* known_origin(const Scenario& failing, const char* key) {
  return failing.repro() == nullptr ? nullptr : failing.repro()->find(key);
}

bool has_program_clients(const Scenario& scenario, const Registry& registry) {
  return registry.find(scenario.groups.front().protocol)->clients_are_programs;
}

Value shrunk_repro(const Scenario& failing, Value tree, const RunResult& result,
                   const Registry& registry, const ShrinkOutcome& outcome,
                   const Explanation& explanation) {
  const Value* origin = known_origin(failing, "from");
  const Value from = origin != nullptr
                         ? *origin
                         : Value::string(failing.name + ", seed " + std::to_string(failing.seed));
  const std::string& reason = outcome.violation.reason;
  const std::string verdict = is_undecided_label(outcome.violation)
                                  ? "The run is undecided"
                                  : outcome.violation.property + " is violated";
  tree.set(
      "about",
      Value::string((has_program_clients(failing, registry) ? verdict : reason) + ". Shrunk from " +
                    from.text + "." +
                    (outcome.by_steps ? " To force this order of steps, the file's overrides delay "
                                        "messages and timers; a delay of 3600s means never."
                                      : "")));
  const Scenario shrunk = read_scenario(tree, failing.source, registry);
  Value out = make_repro(shrunk, result, outcome.violation.fingerprint);
  Value& repro = *out.find("repro");
  const Value* original = known_origin(failing, "original");
  repro.set("from", from);
  repro.set("original", original != nullptr ? *original : size_value(outcome.original));
  repro.set("shrunk", size_value(outcome.shrunk));
  repro.set("minimal", Value::boolean(outcome.minimal));
  repro.set("reason", Value::string(reason.substr(0, reason.find('\n'))));
  if (outcome.steps.needs) repro.set("needs", Value::string(outcome.steps.needs->text()));
  repro.set("story", Value::strings(explanation.lines));
  return ordered(std::move(out));
}

void keep_first_run(const Scenario& failing, ShrinkOutcome& outcome) {
  if (!outcome.recurs) return;
  std::optional<Value> found = unshrunk_tree(failing.tree);
  if (!found && known_origin(failing, "shrunk") == nullptr) found = found_repro(failing, outcome);
  if (!found) return;
  keep_unshrunk(outcome.scenario, *found);
  if (outcome.shrunk_story) keep_unshrunk(*outcome.shrunk_story, *found);
}

}  // namespace ordain::shrinking
