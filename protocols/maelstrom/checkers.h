// The checks of a whole history. properties.h makes properties of them.
#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "protocols/maelstrom/config.h"
#include "protocols/maelstrom/recording.h"

namespace ordain::maelstrom {

struct Judgement {
  enum class Kind : uint8_t { holds, violated, undecided };

  Kind kind = Kind::holds;
  std::string reason{};
  std::string signature{};
  size_t operation = 0;  // whose completion shows the violation

  static Judgement violation(size_t operation, std::string signature, std::string reason) {
    return {Kind::violated, std::move(reason), std::move(signature), operation};
  }
  static Judgement undecided(std::string reason) { return {Kind::undecided, std::move(reason)}; }
};

// Returns the name of the server that an operation was sent to.
std::string server_name(const Recording& recording, const Settings& settings, size_t operation);
// Returns when an operation completed, to the millisecond: "1.204s".
std::string completion_time(const Recording& recording, size_t operation);

// Is undecided if too few operations succeeded for the other checks to mean anything.
Judgement check_progress(const Recording& recording, const Settings& settings);
Judgement check_availability(const Recording& recording, const Settings& settings);
Judgement check_echo(const Recording& recording, const Settings& settings);
Judgement check_ids(const Recording& recording, const Settings& settings);
Judgement check_final_sets(const Recording& recording, const Settings& settings);
Judgement check_final_counts(const Recording& recording, const Settings& settings);
Judgement check_logs(const Recording& recording, const Settings& settings);  // check_logs.cc

// These are in check_transactions.cc.
Judgement check_transactions(const Recording& recording, const Settings& settings);
std::vector<std::string> consistency_model_names();

// Is undecided if some server that has a client has answered no final read.
Judgement check_final_reads_exist(const Recording& recording, const Settings& settings);

}  // namespace ordain::maelstrom
