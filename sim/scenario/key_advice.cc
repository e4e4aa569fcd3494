#include "sim/scenario/key_advice.h"

#include <utility>

#include "sim/base/strings.h"

namespace ordain {

bool refuse_key(const At& object, const Key& key, std::vector<std::string> known,
                std::string message, std::string allowed, Reading& reading) {
  constexpr size_t kShortList = 16;
  // The keys of these sections depend on the protocol, so the list beside the error lacks them.
  const char* section = is_listed("where", known)    ? R"(a field's condition goes into "where")"
                        : is_listed("config", known) ? R"(a system's setting goes into "config")"
                                                     : nullptr;
  const bool is_long = known.size() > kShortList;
  std::string suggestion = reading.suggest(key.name, known);
  // Only the first errors get a suggestion, so a huge object is not searched for each of its keys.
  // An option may well be meant to replace a key of the file.
  if (!suggestion.empty() && key.place.line > 0) {
    std::erase_if(known,
                  [&](const std::string& name) { return object.value.find(name) != nullptr; });
    suggestion = reading.suggest(key.name, known);
  }
  if (suggestion.empty() && section != nullptr && !allowed.empty())
    allowed.append("; ").append(section);
  const bool shows_list = suggestion.empty() || !is_long;
  reading.problem(key.place, object.pointer(), std::move(message),
                  shows_list ? std::move(allowed) : "", std::move(suggestion));
  return shows_list;
}

std::string guide_of(const InputError& error) {
  const auto* known = dynamic_cast<const ScenarioError*>(&error);
  return known != nullptr ? known->guide : "";
}

}  // namespace ordain
