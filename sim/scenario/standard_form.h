// Rewrites other unambiguous spellings, such as {"type": "crash", "node": "n1"}, into the standard
// form. The loader, the shrinker and saved files therefore see only that form.
#pragma once

#include <string_view>

#include "sim/base/rule_versions.h"
#include "sim/scenario/request/setting.h"

namespace ordain {

class Registry;

// A fault whose spelling has two readings. The rewritten tree has the one of engine 0.10.
struct Ambiguity {
  std::string pointer;  // of the fault
  Place place;
  std::string message, forms;
};

// Changes only members that the loader would refuse, and discards none. A scenario without a name
// gets that of its file, `source`. The tree must be an object.
void to_standard_form(Value& tree, std::string_view source, const Registry& registry,
                      std::vector<Ambiguity>& ambiguities);

// Returns a warning for each ambiguous fault that the tree still has.
std::vector<Problem> ambiguity_warnings(const Value& tree, const SettingList& settings,
                                        const std::vector<Ambiguity>& ambiguities);

// Returns the rules that the tree's "fault_semantics" selects.
EngineRules rules_of_tree(const Value& tree);

}  // namespace ordain
