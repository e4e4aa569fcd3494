#include "tools/api/system_catalogue.h"

#include <ordain/load.h>

#include <array>
#include <filesystem>
#include <map>

#include "sim/base/error.h"
#include "sim/base/text.h"
#include "sim/scenario/fact_pattern.h"
#include "sim/scenario/json_reader.h"
#include "sim/scenario/story/message_pattern.h"
#include "sim/scenario/systems.h"
#include "tools/api/catalogue.h"
#include "tools/api/loading/scenario_names.h"
#include "tools/api/loading/starter_scenario.h"
#include "tools/api/requests.h"
#include "tools/files/read_file.h"
#include "tools/files/scenario_files.h"

namespace ordain::api {
namespace {

void add_row(Value& rows, std::string_view name, const std::string& about) {
  rows.items.push_back(Value::object()
                           .with("name", Value::string(std::string(name)))
                           .with("about", Value::string(about)));
}

void add_settings(Value& rows, const AnyTable& table, const std::string& prefix = "") {
  for (const Field& field : table.fields()) {
    if (field.is_retired) continue;
    const bool has_default = !field.fallback.is(Value::Kind::null);
    add_row(rows, prefix + field.key,
            field.about +
                (has_default ? " (default: " + write_value_inline(field.fallback) + ")" : ""));
    if (!field.nested) continue;
    add_settings(rows, *field.nested,
                 prefix + field.key + (field.nested_as == NestedAs::list ? ".N." : "."));
  }
}

std::string reporter_of(const Protocol& protocol, const FactType* fact) {
  const std::vector<std::string>& leading = protocol.leading_roles;
  const std::string first = "the " + (leading.size() == 1 ? leading.front() : "first server");
  const std::array<std::string, 4> by_reporter{"a server", first, "a server other than " + first,
                                               "a client"};
  for (const auto& [type, nodes] : protocol.reporters) {
    if (type == fact) return by_reporter.at(static_cast<size_t>(nodes));
  }
  return "a node";
}

void add_facts(Value& rows, const Protocol& protocol) {
  for (const FactType* fact : protocol.facts) {
    // The facts of programs have texts, which only a run can resolve.
    const std::string fields =
        protocol.runs_programs
            ? join({fact->field_names.begin(), fact->field_names.begin() + fact->fields}, ", ")
            : fact_fields_text(*fact);
    add_row(rows, fact->name, fields.empty() ? "no fields" : "fields: " + fields);
    rows.items.back().set("reporter", Value::string(reporter_of(protocol, fact)));
    rows.items.back().set("sentence", Value::string(std::string(fact->meaning.sentence)));
  }
}

void add_messages(Value& rows, const Registry& registry, const Protocol& protocol) {
  if (protocol.runs_programs) return;
  std::map<std::string_view, std::vector<std::string>> types;
  const auto add_types = [&](const Scenario& scenario) {
    if (scenario.protocol != protocol.name || scenario.groups.size() != 1) return;
    MessageCatalog catalog(scenario, registry);
    for (const MessageShape& type : catalog.types()) types[type.name] = field_names(type);
  };
  try {
    const NamedScenario named = bundled_folder().empty()
                                    ? NamedScenario{{}, write_value(starter_scenario(protocol))}
                                    : find_named_scenario(registry, protocol.name);
    if (!named.text.empty()) add_types(load_text(registry, named.text));
    for (const std::string& file : named.files) add_types(load_request(registry, file, {}));
  } catch (const InputError&) {
    return;  // the protocol has a required setting, or its library is missing
  }
  for (const auto& [name, fields] : types) {
    add_row(rows, name, fields.empty() ? "no declared fields" : "fields: " + join(fields, ", "));
  }
}

// Lists the system's own folder. `list scenarios` also has its mutants' files and case studies.
void add_scenarios(Value& rows, const BundledSystem& system, const std::string& section) {
  const std::filesystem::path root = bundled_folder();
  const std::string swarm = system.swarm;
  const std::string folder = swarm.empty() ? system.protocol : swarm.substr(0, swarm.find('/'));
  for (const std::string& name : bundled_scenario_names()) {
    if (!name.starts_with(folder + "/")) continue;
    const std::string file = root / (name + ".json");
    try {
      const Value tree = read_json(read_text_file(file, kMaxFileBytes), file);
      const Value *protocol = tree.find("protocol"), *about = tree.find("about");
      if (protocol == nullptr || protocol->text != system.protocol) continue;
      if (section == "stories" && !is_listed_story(tree)) continue;
      add_row(rows, name, about == nullptr ? "" : about->text);
    } catch (const InputError& error) {
      add_row(rows, name, "does not load: " + error.problems().front().text());
    }
  }
}

void add_lessons(Value& rows, const BundledSystem& system) {
  const std::filesystem::path root = bundled_folder();
  if (root.empty()) return;
  for (const std::string& name : listed_words(system.lessons)) {
    const std::string text = read_text_file(root / "lessons" / (name + ".md"), kMaxFileBytes);
    const std::string heading = text.substr(0, text.find('\n'));
    add_row(rows, name, heading.substr(heading.find(' ') + 1));
  }
}

}  // namespace

std::vector<std::string> system_sections() {
  return {"settings",   "workloads", "actions", "messages",  "facts",
          "properties", "mutants",   "stories", "scenarios", "lessons"};
}

Value system_section(const Registry& registry, const Protocol& protocol,
                     const std::string& section) {
  const BundledSystem* system = bundled_system(protocol.name);
  Value rows = Value::array();
  if (section == "settings") {
    if (protocol.config) add_settings(rows, *protocol.config);
  } else if (section == "messages") {
    add_messages(rows, registry, protocol);
  } else if (section == "facts") {
    add_facts(rows, protocol);
  } else if (section == "scenarios" || section == "stories") {
    if (system != nullptr) add_scenarios(rows, *system, section);
  } else if (section == "lessons") {
    if (system != nullptr) add_lessons(rows, *system);
  } else {
    for (const Value& row : catalogue(registry, section).items) {
      if (row.find("protocol")->text == protocol.name) rows.items.push_back(row);
    }
  }
  return rows;
}

}  // namespace ordain::api
