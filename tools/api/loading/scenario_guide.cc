#include "tools/api/loading/scenario_guide.h"

#include <algorithm>

#include "sim/base/strings.h"
#include "sim/base/text.h"
#include "sim/scenario/systems.h"
#include "tools/api/loading/scenario_names.h"
#include "tools/api/loading/starter_scenario.h"
#include "tools/files/typed_command.h"

namespace ordain {
namespace guide_text {
namespace {

// Replaces the word only where it stands alone, so quoted input and paths stay as they are.
void replace_word(std::string& text, const std::string& word, const std::string& other) {
  for (size_t at = 0; (at = text.find(word, at)) != text.npos;) {
    const size_t end = at + word.size();
    const bool stands_alone = (at == 0 || text[at - 1] == ' ') &&
                              (end == text.size() || text.find_first_of(" :;`", end) == end);
    if (stands_alone) text.replace(at, word.size(), other);
    at = stands_alone ? at + other.size() : end;
  }
}

}  // namespace
}  // namespace guide_text

std::string system_in_file(const Value& tree) {
  const Value* name = tree.find(tree.find("protocol") != nullptr ? "protocol" : "system");
  return name != nullptr ? name->text : "";
}

std::string system_in_name(const std::string& word, const Registry& registry) {
  const std::string first = word.substr(0, word.find('/'));
  return may_be_scenario_name(word) && !protocol_called(registry, first).empty() ? first : "";
}

std::vector<Problem> with_system_name(std::vector<Problem> problems, const std::string& system,
                                      const Registry& registry) {
  const std::string protocol = protocol_called(registry, system);
  if (protocol.empty()) return problems;
  for (Problem& problem : problems) {
    for (std::string* text : {&problem.message, &problem.allowed, &problem.suggestion})
      guide_text::replace_word(*text, protocol, shell_word(system));
    const std::string key = R"({"protocol": )";  // of an example
    problem.allowed = replace_all(problem.allowed, key + to_json(protocol), key + to_json(system));
  }
  return problems;
}

std::string scenario_guide(const Value& tree, const std::vector<Problem>& problems,
                           const Registry& registry) {
  const std::string system = system_in_file(tree);
  const Protocol* protocol = registry.find(protocol_called(registry, system));
  if (protocol == nullptr || protocol->runs_programs || protocol->role_only) return "";
  const std::string story = starter_story(*protocol);
  std::string list;
  for (const Problem& problem : problems) {
    if (story.empty() || !problem.suggestion.empty() || !problem.option.empty()) continue;
    list = "`" + command_of("list") + shell_word(system) +
           "` names the settings, actions, facts and scenarios.";
    const std::string& place = problem.place;
    const std::string pointer = place.substr(std::min(place.find('/'), place.size()));
    if (!pointer.starts_with("/events")) continue;  // other keys' errors have their own examples
    return "A valid story for " + system + ":\n" +
           replace_all(story, to_json(protocol->name), to_json(system)) + list;
  }
  return list;
}

}  // namespace ordain
