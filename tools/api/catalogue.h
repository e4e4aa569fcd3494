// What `ordain list` lists: an array of objects for each word, each with at least name and about.
#pragma once

#include <string>
#include <vector>

#include "sim/scenario/protocol.h"
#include "sim/scenario/value.h"

namespace ordain::api {

std::vector<std::string> catalogue_names();  // "protocols", "scenarios", ...

// requires that `what` is one of catalogue_names()
Value catalogue(const Registry& registry, const std::string& what);

// Returns the properties, mutants, faults, actions, workloads or strategies with this name.
Value entries_called(const Registry& registry, const std::string& name);

// Whether lists show a file as a story. Repros, swarms and idle playgrounds are left out.
bool is_listed_story(const Value& tree);

}  // namespace ordain::api
