// How each kind of action (sim/fault/action.h) is spelled in a scenario, there and back.
#pragma once

#include "sim/scenario/fault_writer.h"
#include "sim/scenario/field_table.h"

namespace ordain {

struct SpelledAction {
  LinkConfig link;  // what changes of links and of disks start from
  DiskConfig disk;
  Action action;
  class MessageCatalog* messages = nullptr;
};

// A key for each kind.
Table<SpelledAction> action_table();

// What stands under that key.
Value write_action(const Action& action, const WriteContext& context);
Value write_target(const Target& target, const WriteContext& context);

}  // namespace ordain
