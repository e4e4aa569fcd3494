// Resolves `"config": {"facts": "../lab.json"}`, with which a scenario uses the facts,
// invariants and driver of its lab. A scenario can name no other file outside its folder.
#pragma once

#include <string>

#include "sim/scenario/protocol.h"

namespace ordain {

// Replaces the reference, if there is one, with the lab's declarations.
void copy_lab_facts(const Value& lab, Value& scenario);

// Does the same with the file that the scenario at `path` names. A story without a protocol, in a
// lab's folder or its folder "stories", first gets the keys that it lacks from "stories" in
// lab.json, and then from stories/playground.json. Throws InputError.
void read_lab_facts(Value& scenario, const std::string& path, const Registry& registry);

}  // namespace ordain
