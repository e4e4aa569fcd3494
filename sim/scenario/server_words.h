// Reads the names and roles in a part of a story's entry (sim/story/late_servers.h).
#pragma once

#include "sim/scenario/reading.h"
#include "sim/story/late_servers.h"

namespace ordain {

// Returns the placeholder for a name or role, which the run must then find. Returns none for any
// other value, and outside a story. A reader asks only when it would otherwise refuse the word. So
// nodes, the story's keys and values, and a state's "role": "leader" take precedence.
std::optional<NodeId> read_server_ref(const At& word, Reading& reading);

// Returns a reading in which words mean the same. Its problems, placeholders and checks are
// discarded, so read the chosen alternative again.
Reading trial_reading(const Reading& reading);

// Runs a check of `nodes` now, or at each binding if one of them is a placeholder. The check must
// own what it uses, and reports to `Binding::refuse`.
using ServerCheck = std::function<void(const std::vector<NodeId>&, Binding&)>;
void check_servers(const At& at, const std::vector<NodeId>& nodes, Reading& reading,
                   ServerCheck check);

// Returns a function that writes a value for reports, with servers for the names and roles that
// have been read in it. Returns null if it has none.
std::function<std::string(const Binding&)> bound_text(const At& at, const Reading& reading);

}  // namespace ordain
