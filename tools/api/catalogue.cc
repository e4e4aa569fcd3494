#include "tools/api/catalogue.h"

#include <algorithm>

#include "sim/base/error.h"
#include "sim/base/strings.h"
#include "sim/base/text.h"
#include "sim/explore/strategy/strategy.h"
#include "sim/fault/fault_table.h"
#include "sim/scenario/actions.h"
#include "sim/scenario/fault_reader.h"
#include "sim/scenario/faults/named_faults.h"
#include "sim/scenario/json_reader.h"
#include "sim/scenario/story/program_actions.h"
#include "tools/api/loading/given_inputs.h"
#include "tools/files/read_file.h"
#include "tools/files/scenario_files.h"

namespace ordain::api {
namespace {

Value entry(const std::string& name, const std::string& about) {
  return Value::object().with("name", Value::string(name)).with("about", Value::string(about));
}

// Calls add(list, protocol) for each protocol, by name.
template <class Add>
Value of_protocols(const Registry& registry, Add&& add) {
  Value out = Value::array();
  for (const std::string& name : registry.names()) {
    add(out.items, *registry.find(name));
  }
  return out;
}

Value protocols(const Registry& registry) {
  return of_protocols(registry, [](std::vector<Value>& out, const Protocol& protocol) {
    Value& added = out.emplace_back(entry(protocol.name, protocol.about));
    added.set("paper", Value::string(protocol.paper));
    added.set("min_nodes", Value::number(protocol.min_servers));
    added.set("max_nodes", Value::number(protocol.max_servers));
  });
}

Value properties(const Registry& registry) {
  return of_protocols(registry, [](std::vector<Value>& out, const Protocol& protocol) {
    for (const PropertyEntry& property : protocol.properties) {
      Value& added = out.emplace_back(entry(property.name, property.about));
      added.set("protocol", Value::string(protocol.name));
      added.set("kind", Value::string(std::string(enum_name(property.kind))));
    }
  });
}

Value mutants(const Registry& registry) {
  return of_protocols(registry, [](std::vector<Value>& out, const Protocol& protocol) {
    for (const MutantEntry& mutant : protocol.mutants) {
      Value& added = out.emplace_back(entry(mutant.name, mutant.about));
      added.set("protocol", Value::string(protocol.name));
      added.set("violates", Value::string(mutant.violates));
      added.set("source", Value::string(mutant.source));
      added.set("armed_by", Value::string(mutant.armed_by));
      added.set("scenario", Value::string(mutant.scenario));
    }
  });
}

Value workloads(const Registry& registry) {
  return of_protocols(registry, [](std::vector<Value>& out, const Protocol& protocol) {
    for (const WorkloadEntry& workload : protocol.workloads) {
      Value& added = out.emplace_back(entry(workload.name, workload.about));
      added.set("protocol", Value::string(protocol.name));
    }
  });
}

std::string action_description(const ActionSpec& action) {
  std::string out = action.about + ": " + action.example + ".";
  for (const NamedEntry& option : action.options)
    out += " \"" + option.name + "\": " + option.about + ".";
  out += " Results: ";
  if (action.returns == ActionReturns::values) out += "VALUE, ";
  if (action.returns == ActionReturns::named) out += "{KEY: VALUE}, ";
  for (const std::string& status : action.statuses) out += '"' + status + "\", ";
  return out + "or \"" + kNoResponse + "\" after " + format_duration(action.timeout);
}

Value action_entries(const Registry& registry) {
  return of_protocols(registry, [](std::vector<Value>& out, const Protocol& protocol) {
    if (protocol.role_only) return;
    for (const auto& action : listed_actions(protocol)) {
      Value& added = out.emplace_back(entry(action->name, action_description(*action)));
      added.set("protocol", Value::string(protocol.name));
      added.set("example", Value::string(action->example));
    }
  });
}

// Returns the kind's own word for --faults, and those of its special cases.
std::vector<std::string> option_words_of(const FaultRow& kind) {
  std::vector<std::string> out;
  for (const TestSubject subject : {TestSubject::protocol, TestSubject::cluster}) {
    for (const std::string& word : fault_words(subject)) {
      const SelectedFault fault = FaultSelection({word}, subject, {}, FaultOption::faults).all()[0];
      if (fault.row->action == kind.text.name && !is_listed(fault.word, out))
        out.push_back(fault.word);
    }
  }
  return out;
}

Value faults(const Registry&) {
  Value out = Value::array();
  for (const FaultRow& kind : fault_rows()) {
    const ActionText& fault = kind.text;
    out.items.push_back(entry(std::string(fault.name), std::string(fault.about))
                            .with("faults", Value::strings(option_words_of(kind))));
  }
  return out;
}

Value strategy_entries(const Registry&) {
  Value out = Value::array();
  for (const StrategyEntry& strategy : ordain::strategies()) {
    out.items.push_back(entry(strategy.name, strategy.about));
  }
  return out;
}

// A file that does not load is listed too, with its first error in place of what it is about.
Value scenario_entry(const Registry& registry, const std::string& path) {
  Value out;
  Value expect = Value::object().with("verdict", Value::string("pass"));
  try {
    const Scenario scenario = GivenInputs(registry, {}).load_file(path, {});
    out = entry(scenario.name, scenario.about);
    out.set("protocol", Value::string(scenario.protocol));
    if (const Value* given = scenario.tree.find("expect")) expect = *given;
  } catch (const InputError& error) {
    out = entry(path, "does not load: " + error.problems().front().text());
    out.set("protocol", {});
    expect = {};
  }
  out.set("path", Value::string(path));
  out.set("expect", std::move(expect));
  return out;
}

Value scenarios(const Registry& registry) {
  Value out = Value::array();
  for (const std::string& path : scenario_files())
    out.items.push_back(scenario_entry(registry, path));
  return out;
}

Value story_entries(const Registry& registry) {
  Value out = Value::array();
  for (const std::string& path : scenario_files()) {
    try {
      if (is_listed_story(read_json(read_text_file(path, kMaxFileBytes), path)))
        out.items.push_back(scenario_entry(registry, path));
    } catch (const InputError&) {  // it may be a story, so list it with its error
      out.items.push_back(scenario_entry(registry, path));
    }
  }
  return out;
}

struct Section {
  const char* name;
  Value (*list)(const Registry&);
};

constexpr Section kSections[] = {
    {"protocols", protocols},   {"stories", story_entries},  {"scenarios", scenarios},
    {"properties", properties}, {"mutants", mutants},        {"faults", faults},
    {"workloads", workloads},   {"actions", action_entries}, {"strategies", strategy_entries}};

}  // namespace

std::vector<std::string> catalogue_names() {
  std::vector<std::string> out;
  for (const Section& section : kSections) out.emplace_back(section.name);
  return out;
}

Value catalogue(const Registry& registry, const std::string& what) {
  for (const Section& section : kSections) {
    if (what == section.name) return section.list(registry);
  }
  return Value::array();
}

Value entries_called(const Registry& registry, const std::string& name) {
  for (const char* section :
       {"properties", "mutants", "faults", "actions", "workloads", "strategies"}) {
    Value rows = catalogue(registry, section);
    std::erase_if(rows.items, [&](const Value& row) {
      const Value* owner = row.find("protocol");
      const Protocol* protocol = owner != nullptr ? registry.find(owner->text) : nullptr;
      return row.find("name")->text != name || (protocol != nullptr && protocol->role_only);
    });
    if (!rows.items.empty()) return rows;
  }
  return Value::array();
}

bool is_listed_story(const Value& tree) {
  const Value* events = tree.find("events");
  return events != nullptr && !events->items.empty() && tree.find("repro") == nullptr &&
         tree.find("swarm") == nullptr;
}

}  // namespace ordain::api
