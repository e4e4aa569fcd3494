// The effects of disk faults on programs, which a run counts in RunResult::faults.
#pragma once

#include <cstdint>
#include <map>
#include <string>

#include "sim/base/describe.h"

namespace ordain {

// Each of these two comes with a log line of the kind Remark::data_loss, although it loses nothing.
inline constexpr const char* kDiskError = "disk_error";
inline constexpr const char* kStuckWrite = "stuck_write";

// A host passes this to Ctx::order(). It is not part of the trace.
struct DiskEffect {
  std::string name;
  bool is_damage = false;  // `name` is then the fault's file pattern, for RunResult::damage
};
BOOST_DESCRIBE_STRUCT(DiskEffect, (), (name, is_damage))

// Returns whether the entry counts such an effect, and not an injected fault.
inline bool is_disk_effect(const std::string& name) {
  return name == kDiskError || name == kStuckWrite || name.starts_with("damage:");
}

inline uint64_t count_of_effect(const std::map<std::string, uint64_t>& faults,
                                const std::string& name) {
  const auto found = faults.find(name);
  return found == faults.end() ? 0 : found->second;
}

}  // namespace ordain
