// Reads the entries that change one timer, message, link, action or fault in force.
#pragma once

#include "sim/scenario/scenario.h"
#include "sim/scenario/story/server_words.h"
#include "sim/story/story.h"

namespace ordain {

struct NamedNode {
  std::string name;
  std::vector<std::string> timers;
  bool has_program_timers = false;  // whose names only the run reveals
};

// Builds the scenario's nodes, which include those that only the protocol knows.
std::vector<NamedNode> named_nodes(const Scenario& scenario, const Registry& registry);

// Returns the key that makes the entry an intervention, or null.
const char* intervention_in(const Value& entry);
// Accepts ["n1", "n2"] and {"from": "n1", "to": "n2"}, and reports any other form.
bool is_link(const At& at, Reading& reading);

// These require an entry that is an intervention.
std::string intervention_text(const Value& entry);
// Returns the entry with a message's name, "n1>n2#17", as an object of its three parts.
Value with_split_message_name(Value entry);
// Reads the result of that function. It requires a `key` other than "end".
Unbound<Intervention> read_intervention(const At& at, const std::string& key,
                                        const std::vector<NamedNode>& nodes, Reading& reading);

}  // namespace ordain
