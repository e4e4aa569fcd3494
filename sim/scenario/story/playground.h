// A playground is a story whose cluster does not depend on its entries (sim/story/story.h). Its
// key "playground" lists the explorer's controls.
#pragma once

#include "sim/scenario/actions.h"
#include "sim/scenario/scenario.h"

namespace ordain {

struct PlaygroundText {
  struct Setting {
    std::string name, pointer;
    Raw choices;
  };

  std::vector<std::string> keys{"x", "y", "z"};
  Raw actions, bugs;
  std::vector<Setting> settings;
  Duration speed = milliseconds(20);
  std::string spare;

  Value offered = Value::array();           // `actions`, with servers for "last" and "spare"
  std::vector<const MutantEntry*> mutants;  // those of `bugs`
};

std::shared_ptr<const AnyTable> playground_table();
// The result refers to both `playground` and `protocol`.
PlaygroundText read_playground(const Value& playground, const Protocol& protocol, uint32_t servers,
                               Reading& reading);

// Returns the example of each action, without its expectation and its receiver.
std::vector<Value> example_entries(const Protocol& protocol);
std::vector<Value> example_entries(const ActionList& actions);
// Returns a playground that offers those examples. Throws InputError.
Value default_playground(const std::string& protocol, const Registry& registry);

// Copies the input text of an entry to the offered action, for which the cluster is built.
void adopt_entered_input(Value& tree, const Protocol& protocol);
// Returns the playground as it would be written without the key "spare" and that server.
Value without_spare(Value tree);

}  // namespace ordain
