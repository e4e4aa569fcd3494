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

namespace detail {

// Reports that the protocol has no `what` of this name. `list` is the word of `ordain list` for
// `names`, which stands for them if they are many.
void refuse_name(const At& at, std::string_view name, const std::vector<std::string>& names,
                 const std::string& what, const std::string& list, const std::string& protocol,
                 Reading& reading);

}  // namespace detail

// Like find_entry(), where it is a problem that there is none.
template <class Entry>
const Entry* known_entry(const At& at, std::string_view name, const std::vector<Entry>& entries,
                         const char* what, const std::string& protocol, Reading& reading) {
  const Entry* found = find_entry(entries, name);
  if (found != nullptr) return found;
  detail::refuse_name(at, name, names_of(entries), what, std::string(what) + "s", protocol,
                      reading);
  return nullptr;
}

}  // namespace ordain
