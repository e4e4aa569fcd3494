// Asks a scratch copy of a program for its variables and named timers.
//
// The copy gets the message `ordain_inspect`, and answers with one line on standard error. If its
// handler waits for the disk, it also gets SIGURG, so that it can answer without going on.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "sim/program/stepped_program.h"
#include "sim/scenario/value.h"
#include "sim/world/program_timers.h"

namespace ordain::maelstrom {

enum class Question : uint8_t { timers, timers_and_variables };

struct Inspection {
  std::optional<std::vector<ProgramTimer>> timers{};  // by name; nothing without an answer
  Value variables{};           // an object, a string that says why there are none, or null
  std::string failure{};       // of the copy, as a predicate; empty if it answered or was not made
  bool is_busy = false;        // in the middle of a handler
  bool reached_limit = false;  // of the runner, which takes long

  std::vector<std::string> timer_names() const;
};

Inspection inspect_program(const hosting::SteppedProgram& program, const std::string& node,
                           Question question);

}  // namespace ordain::maelstrom
