// A cluster file's "facts", "invariants" and forbidden patterns (tools/docs/facts.md).
#pragma once

#include <vector>

#include "tools/programs/clusters/codecs.h"
#include "tools/programs/clusters/placeholders.h"

namespace ordain::clusters {

// Adds the patterns to the file's roles, which must have been read, and the declarations to its
// defaults.
void read_log_facts(const Raw& facts, const Raw& invariants, ClusterFile& file, Reading& reading);

// Reads {"pattern": ...} in a role's "forbidden_log".
void read_forbidden_pattern(const At& at, Role& role, Reading& reading);

// Replaces the placeholders and compiles the pattern. Throws InputError with its place.
cluster::LogPattern compile_pattern(const PatternTemplate& pattern, const ClusterFile& file,
                                    Node node);

}  // namespace ordain::clusters
