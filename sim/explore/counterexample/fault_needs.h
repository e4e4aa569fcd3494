// The mildest faults with which a failure of programs was reproduced (shrink/milder_faults.h).
#pragma once

#include <cstdint>
#include <map>
#include <string>
#include <vector>

#include "sim/base/json_writer.h"
#include "sim/disk/power_loss.h"
#include "sim/fault/fault_table.h"

namespace ordain {

// What the power losses must leave of an unsynced write: all or nothing, zeros, some of its pages,
// or some of its sectors.
BOOST_DEFINE_ENUM_CLASS(NeededTear, none, zeros, page, sector)

struct FaultNeeds {
  // Returns "one kill", "one power loss on XFS, with a write torn between pages" or "no fault".
  std::string text() const;
  void write(JsonWriter& out) const;  // an object
  // Returns whether both have the same harshest fault among those that can lose data.
  bool is_like(const FaultNeeds& other) const;

  std::map<NeededFault, uint64_t> faults{};
  uint64_t servers_at_once = 1;  // the most that one power loss, kill or restart hits
  NeededTear tear = NeededTear::none;
  std::vector<FileSystem> file_systems{};  // on which its power losses cause it
  bool is_upper_bound = false;             // the shrinker did not finish, so less may suffice
  // Divides the message faults, disk faults and damaged files by their words for --nemesis.
  std::map<NeededFault, std::map<std::string, uint64_t>> nemesis_words{};
};

}  // namespace ordain
