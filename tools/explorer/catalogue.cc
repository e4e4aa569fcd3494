#include "tools/explorer/catalogue.h"

#include "sim/base/json_writer.h"
#include "sim/run/engine_version.h"
#include "sim/scenario/in_vain.h"
#include "sim/scenario/json_reader.h"
#include "sim/scenario/request/request.h"

namespace ordain::explorer {
namespace {

template <class Write>
void write_protocols(std::string_view key, const Registry& registry, JsonWriter& out, Write write) {
  out.key(key);
  out.begin_array();
  for (const std::string& name : registry.names()) write(*registry.find(name));
  out.end_array();
}

void begin_entry(const std::string& name, const std::string& about, JsonWriter& out) {
  out.begin_object();
  out.field("name", name);
  out.field("about", about);
}

void write_problem(const Problem& problem, JsonWriter& out) {
  out.begin_object();
  out.field("place", problem.place);
  out.field("message", problem.message);
  if (!problem.allowed.empty()) out.field("allowed", problem.allowed);
  if (!problem.suggestion.empty()) out.field("suggestion", problem.suggestion);
  out.end_object();
}

}  // namespace

void write_catalogue(const Registry& registry, std::string& text) {
  JsonWriter out(text);
  out.begin_object();
  out.field("version", kEngineVersion);
  write_protocols("protocols", registry, out, [&](const Protocol& protocol) {
    begin_entry(protocol.name, protocol.about, out);
    out.field("paper", protocol.paper);
    out.end_object();
  });
  write_protocols("mutants", registry, out, [&](const Protocol& protocol) {
    for (const MutantEntry& mutant : protocol.mutants) {
      begin_entry(mutant.name, mutant.about, out);
      out.field("protocol", protocol.name);
      out.field("violates", mutant.violates);
      out.field("source", mutant.source);
      out.field("armed_by", mutant.armed_by);
      out.field("scenario", mutant.scenario);
      out.end_object();
    }
  });
  write_protocols("properties", registry, out, [&](const Protocol& protocol) {
    for (const PropertyEntry& property : protocol.properties) {
      begin_entry(property.name, property.about, out);
      out.field("protocol", protocol.name);
      out.end_object();
    }
  });
  out.end_object();
}

void write_validated(const std::string& scenario, const Registry& registry, std::string& text) {
  std::vector<Problem> problems;
  try {
    const std::string source = "scenario.json";
    const Scenario loaded =
        resolve_request(read_json(scenario, source), source, registry, {}, nullptr, &problems);
    for (const auto& found : {scenario_mistakes(loaded), scenario_warnings(loaded)})
      problems.insert(problems.end(), found.begin(), found.end());
  } catch (const InputError& error) {
    problems = error.problems();
  }
  JsonWriter out(text);
  out.begin_object();
  out.key("problems");
  out.begin_array();
  for (const Problem& problem : problems) write_problem(problem, out);
  out.end_array();
  out.end_object();
}

}  // namespace ordain::explorer
