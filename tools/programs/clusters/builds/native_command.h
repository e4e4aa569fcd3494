// Runs the commands of a cluster file that belong outside the simulation.
#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "tools/programs/clusters/builds/build_inputs.h"
#include "tools/programs/clusters/builds/cache_entry.h"

namespace ordain::clusters {

enum class CommandEnd : uint8_t { succeeded, failed, killed };

struct NativeSettings {
  std::string folder{};                  // empty: the entry's
  std::vector<std::string> variables{};  // as NAME=VALUE, beside those of this process
};

// Runs the command in the entry's folder. If this process dies, the command is killed, and any
// process that escapes keeps the entry locked. Adds the files that it uses to any `inputs`. Throws
// InputError and Interrupted.
CommandEnd run_in_entry(const CacheEntry& entry, const std::vector<std::string>& words,
                        BuildInputs* inputs = nullptr, const NativeSettings& settings = {});

// Throws InputError with the end of that command's output.
[[noreturn]] void refuse_with_output(const CacheEntry& entry, const std::string& failure,
                                     const std::string& suggestion = "");

struct QueryResult {
  bool succeeded = false;
  std::string output{};
};

// Runs a short command that changes nothing.
QueryResult run_query(const std::vector<std::string>& words, const std::string& folder = "");

}  // namespace ordain::clusters
