// What is a group's own: which protocol it runs, how many nodes and clients it has, its
// configuration and the bugs planted in it. A scenario of one group says so at its top, others in
// each of "groups".
#pragma once

#include "sim/scenario/scenario_text.h"

namespace ordain {

// `at` is the object that says it; `name` the group's, if it has one; `parties` how many groups are
// its servers, where that is so.
ScenarioGroup read_group(const At& at, const scenario_text::GroupText& text, std::string name,
                         const Registry& registry, Reading& reading, uint32_t parties = 0);

// Sets the plan's configuration from the object `at`, and from the plan's story.
void read_plan_config(const At& at, const Protocol& protocol, ClusterPlan& plan, Reading& reading);

// The entry of that name, or null.
template <class Entry>
const Entry* find_entry(const std::vector<Entry>& entries, std::string_view name) {
  for (const Entry& entry : entries) {
    if (entry.name == name) return &entry;
  }
  return nullptr;
}

// The same, where it is a problem that there is none.
template <class Entry>
const Entry* known_entry(const At& at, std::string_view name, const std::vector<Entry>& entries,
                         const char* what, const std::string& protocol, Reading& reading) {
  const Entry* found = find_entry(entries, name);
  if (found != nullptr) return found;
  const std::vector<std::string> names = names_of(entries);
  reading.problem(at,
                  protocol + " has no " + what + ' ' + describe(Value::string(std::string(name))),
                  names.empty() ? std::string("it has none") : "one of: " + join(names, ", "),
                  reading.suggest(name, names));
  return nullptr;
}

}  // namespace ordain
