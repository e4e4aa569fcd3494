// Reads "events" in two passes: the actions decide which nodes exist, and the triggers and faults
// name those nodes.
#pragma once

#include "sim/scenario/actions.h"
#include "sim/scenario/fault_reader.h"
#include "sim/scenario/scenario.h"
#include "sim/scenario/story/story_intervention.h"
#include "sim/story/story.h"

namespace ordain {

// Describes the keys of an entry that faults lack.
std::shared_ptr<const AnyTable> story_table();
// Returns the schema of "events" for a protocol, without the types of the faults' keys.
Value story_schema(const Protocol& protocol);

// Returns the action that the entry names first, or null.
const ActionSpec* action_in(const Value& entry, const ActionList& actions);
bool has_trigger(const Value& entry);
bool has_fault(const Value& entry);
// Returns the index of the latest entry before `before` that has this "name".
std::optional<uint32_t> entry_named(const Value& events, size_t before, const std::string& name);

// Returns an entry with its place in the file. A continuation's entries follow those of `events`.
At entry_at(const At& events, const StorySpec& story, size_t index);

struct StorySource {
  const At& events;
  const Protocol* protocol = nullptr;  // null for independent groups, which take no actions
  const Value* clients = nullptr;      // the scenario's key
  std::vector<std::string> parties{};  // the names of the servers, if they are groups
  const Value* playground = nullptr;   // the scenario's key
  EngineRules rules{};
};

// What the second pass reads an entry's parts with.
struct StoryContext {
  const FaultContext& faults;
  const Scenario& scenario;  // it must not own the story that is being read
  const Registry& registry;
  const std::vector<NamedNode>& nodes;  // empty if the cluster has errors, or no entry needs them
};

// The first pass sets the plan's story, and adds its clients.
void read_story_entries(const StorySource& source, ClusterPlan& plan, Reading& reading);
// The second pass sets the scenario's story, and its defaults for the end of the run.
void read_story_rules(const At& events, const FaultContext& context, const Registry& registry,
                      Scenario& scenario, Reading& reading);

// The same passes for the last entry of a story that grows. It has "at", and `story` lacks it.
void read_last_entry(const StorySource& source, const ClusterPlan& plan, StorySpec& story,
                     Reading& reading);
void read_last_rule(const At& events, const StoryContext& context, StorySpec& story,
                    Reading& reading);

}  // namespace ordain
