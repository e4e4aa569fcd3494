#include "sim/scenario/request/requested_faults.h"

#include <algorithm>

#include "sim/scenario/faults/byzantine_text.h"
#include "sim/scenario/story/program_actions.h"
#include "sim/scenario/swarm/default_swarm.h"

namespace ordain {
namespace {

void add_default_swarm(Value& tree) {
  Value* swarm = tree.find("swarm");
  if (swarm == nullptr) {
    tree.set("swarm", Value::string("default"));
  } else if (swarm->is(Value::Kind::object)) {
    swarm->set("base", Value::string("default"));
    swarm->erase("without");
    swarm->erase("stops");
    swarm->erase("only");
  }
}

// The swarm keeps its ranges of other settings.
void replace_swarm(Value& tree, const FaultSelection& selection) {
  std::vector<std::string> without = default_swarm_kinds();
  std::erase(without, "reordering");          // or else the links would become FIFO
  std::erase(without, "partial_broadcasts");  // they come only with crashes
  std::erase(without, "byzantine");           // see drop_unselected_liars()
  for (const SelectedFault& fault : selection.all()) {
    std::erase(without, fault.row->swarm.required);
    std::erase(without, fault.row->swarm.companion);
  }
  Value swarm = Value::object()
                    .with("base", Value::string("default"))
                    .with("without", Value::strings(without));
  if (const Value* ranges = tree.at_pointer("/swarm/config")) {
    Value& kept = swarm.set("config", *ranges);
    for (const Key& range : ranges->keys) {
      if (range.name.starts_with("/swarm/") || range.name.starts_with("/faults"))
        kept.erase(range.name);
    }
  } else if (selection.has_only({NemesisKind::none, NemesisKind::loss, NemesisKind::duplicate,
                                 NemesisKind::corrupt})) {
    // Other faults have several rules each. All of them in one run would stop most operations.
    swarm.set("chance", Value::string("100%"));
  }
  if (!selection.has_only({NemesisKind::none}) || tree.find("swarm") != nullptr)
    tree.set("swarm", std::move(swarm));
  tree.erase("reach");  // its probes may need the other faults
}

Value& swarm_as_object(Value& tree) {
  Value& swarm = *tree.find("swarm");
  if (!swarm.is(Value::Kind::object)) swarm = Value::object().with("base", swarm);
  return swarm;
}

// Removes the members whose keys are pointers to faults, or to objects that may contain some.
void erase_fault_settings(Value& object) {
  for (const Key& key : std::vector(object.keys)) {
    for (const char* part :
         {"/swarm/", "/faults/", "/network/", "/disk/", "/clocks/", "/buggify/"}) {
      if ((key.name + "/").starts_with(part)) object.erase(key.name);
    }
  }
}

Value ranges_without_faults(Value ranges, const FaultSelection& selection) {
  erase_fault_settings(ranges);
  for (Value& range : ranges.items) {
    Value* sets = range.find("any");
    if (sets != nullptr)
      std::for_each(sets->items.begin(), sets->items.end(), erase_fault_settings);
  }
  Value* sizes = ranges.find("/nodes");
  if (sizes == nullptr ||
      !selection.has_any({NemesisKind::partition, NemesisKind::hold, NemesisKind::link}))
    return ranges;
  // These faults need a link between two servers.
  const auto is_single = [](const Value& size) { return size.text == "1"; };
  std::vector<Value>& values = (sizes->find("any") != nullptr ? sizes->find("any") : sizes)->items;
  std::replace_if(values.begin(), values.end(), is_single, Value::number(2));
  return ranges;
}

// Sizes, settings and workloads vary as they did before.
void select_exact_faults(Value& tree, const FaultSelection& selection) {
  if (selection.has(NemesisKind::automatic)) {
    add_default_swarm(tree);
    if (selection.has_only({NemesisKind::automatic})) return;
  } else {
    if (tree.find("shutdowns") == nullptr) tree.set("shutdowns", Value::boolean(false));
    if (selection.has(NemesisKind::none) && tree.find("swarm") == nullptr) return;
    Value swarm = Value::object().with("base", Value::string("default"));
    if (!names_a_swarm(tree))
      swarm.set("without", Value::strings({"workloads", "cluster_sizes", "settings", "long_runs"}));
    if (const Value* without = tree.at_pointer("/swarm/without")) swarm.set("without", *without);
    if (const Value* ranges = tree.at_pointer("/swarm/config"))
      swarm.set("config", ranges_without_faults(*ranges, selection));
    tree.set("swarm", std::move(swarm));
    tree.erase("reach");  // its probes may need the other faults
  }
  std::vector<std::string> words = selection.exact_words();
  std::sort(words.begin(), words.end());  // a seed token hashes them
  swarm_as_object(tree).set("only", Value::strings(words));
}

void set_byzantine_count(Value& swarm, const std::string& count) {
  if (swarm.find("faults") == nullptr) swarm.set("faults", Value::array());
  if (!swarm.find("faults")->is(Value::Kind::array)) return;  // the loader reports it
  std::vector<Value>& rules = swarm.find("faults")->items;
  std::erase_if(rules, [](const Value& rule) { return rule.find("byzantine") != nullptr; });
  rules.push_back(byzantine_rule(count));
}

void require_byzantine_tolerance(const Scenario& scenario, const Registry& registry) {
  for (const ScenarioGroup& group : scenario.groups) {
    if (registry.find(group.protocol)->tolerated_byzantine(group.plan) > 0) return;
  }
  throw InputError(
      "--nemesis byzantine",
      Problem{"", scenario.protocol + " tolerates no Byzantine server in " + scenario.source, "",
              "to inject one anyway, use --faults byzantine"});
}

}  // namespace

void refuse_faults_of_programs(const Value& tree, const FaultSelection& selection,
                               const Registry& registry) {
  const Value* name = tree.find("protocol");
  for (const SelectedFault& fault : selection.all()) {
    const Protocol* protocol = name != nullptr ? registry.find(name->text) : nullptr;
    if (fault.row->action.empty() || protocol == nullptr || !protocol->runs_programs) continue;
    if (has_request(tree, *protocol)) return;  // no test has written such a story
    throw InputError(selection.flag() + " " + fault.word,
                     Problem{"", "a program's scenario has the faults of its test", "",
                             "pass this option to `ordain test`"});
  }
}

void select_swarm_faults(Value& tree, const FaultSelection& selection) {
  if (selection.all().empty()) return;
  if (selection.is_exact()) return select_exact_faults(tree, selection);
  if (selection.has_only({NemesisKind::none})) {
    for (const char* key : {"faults", "keep_faults"}) tree.erase(key);
  }
  selection.has(NemesisKind::automatic) ? add_default_swarm(tree) : replace_swarm(tree, selection);
  for (const SelectedFault& fault : selection.all()) {
    if (fault.row->kind == NemesisKind::byzantine)
      set_byzantine_count(swarm_as_object(tree), fault.argument.value_or("up_to_f"));
  }
  if (!selection.has(NemesisKind::process_kill)) return;
  Value& swarm = swarm_as_object(tree);
  const bool cuts_power =
      selection.has_any({NemesisKind::automatic, NemesisKind::power_loss, NemesisKind::truncate});
  swarm.set("stops", Value::string(cuts_power ? "both" : "kill"));
}

void note_requested_kinds(Scenario& scenario, const FaultSelection& selection) {
  std::vector<std::string> words;
  const Value* only =
      scenario.unexpanded ? scenario.unexpanded->at_pointer("/swarm/only") : nullptr;
  for (size_t i = 0; only != nullptr && i < only->items.size(); ++i)
    words.push_back(only->items[i].text);
  const FaultSelection named =
      words.empty() ? selection
                    : FaultSelection(words, TestSubject::protocol, {}, FaultOption::faults);
  scenario.requested = {{}, !named.is_exact() || named.has(NemesisKind::automatic)};
  for (const SelectedFault& fault : named.all()) {
    if (!fault.row->action.empty()) scenario.requested.rows.push_back(fault.row);
  }
}

void drop_unselected_liars(Scenario& scenario, const FaultSelection& selection,
                           const Registry& registry) {
  if (selection.all().empty() || selection.has(NemesisKind::automatic) || !scenario.unexpanded)
    return;
  const Value& written = *scenario.unexpanded;
  const bool is_from_default_swarm =
      find_byzantine_fault(written).empty() && !find_byzantine_fault(scenario.tree).empty();
  if (is_from_default_swarm && written.at_pointer("/swarm/without") != nullptr)
    scenario = read_scenario(written, scenario.source, registry, {"/swarm/without/-=byzantine"});
}

void require_fault_effect(const Scenario& scenario, const SelectedFault& fault,
                          const Registry& registry) {
  const std::string kind(fault.row->swarm.required);
  if (kind.empty()) return;
  const std::string option = "--nemesis " + fault.word;
  if (fault.row->kind == NemesisKind::byzantine) {
    const std::string count = fault.argument.value_or("f");
    if (count == "f" || count == "up_to_f") require_byzantine_tolerance(scenario, registry);
    return;
  }
  const auto faults_of = [](const Scenario& loaded) {
    Value swarm = *loaded.tree.find("swarm");
    swarm.erase("config");
    return write_value_inline(swarm);
  };
  if (scenario.unexpanded &&
      faults_of(scenario) != faults_of(read_scenario(*scenario.unexpanded, scenario.source,
                                                     registry, {"/swarm/without/-=" + kind}))) {
    return;
  }
  throw InputError(
      option, Problem{"",
                      scenario.protocol + " does not tolerate this fault in " + scenario.source +
                          ", or the scenario sets it already",
                      "", "to inject it anyway, use --faults " + word_for_kind(fault.row->kind)});
}

}  // namespace ordain
