#include "sim/scenario/scenario.h"

#include <algorithm>

#include "sim/scenario/json_reader.h"
#include "sim/scenario/request/request.h"

namespace ordain {

std::string Expectation::text() const {
  return violates.empty() ? std::string(enum_name(verdict)) : "violates " + violates;
}

bool Expectation::met(Verdict ended, const std::vector<Violation>& violations) const {
  if (ended != verdict || violates.empty()) return ended == verdict;
  const auto is_it = [this](const Violation& each) { return each.property == violates; };
  return violations.empty() || std::any_of(violations.begin(), violations.end(), is_it);
}

Scenario read_scenario(Value tree, const std::string& source, const Registry& registry,
                       const std::vector<std::string>& settings, InputSource* files) {
  return resolve_request(std::move(tree), source, registry, {parse_settings(settings)}, files);
}

Scenario load_scenario(std::string_view text, const std::string& source, const Registry& registry,
                       const std::vector<std::string>& settings, InputSource* files) {
  return read_scenario(read_json(text, source), source, registry, settings, files);
}

std::string write_scenario(const Value& tree) { return write_value(tree); }

}  // namespace ordain
