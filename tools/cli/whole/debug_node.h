// `replay --debug`, and the stacks in the reports of programs.
#pragma once

#include <optional>
#include <string>

#include "sim/base/json_writer.h"
#include "tools/cli/terminal.h"
#include "tools/programs/debug_moment.h"
#include "tools/programs/debuggers.h"
#include "tools/programs/failure_evidence.h"

namespace ordain::cli {

struct DebugOptions {
  std::string node;  // empty: no debugger is wanted
  std::string command;
  std::optional<uint64_t> event{};
};

// Prints where the node stands, and runs the debugger. Throws InputError if that fails.
void debug_node(const PreparedRun& prepared, const DebugOptions& options, const Palette& palette);

// `replay` is the command that repeats the run, or "".
std::string stack_lines(const programs::NodeStack& stack, const std::string& replay,
                        const Palette& palette);
void write_stacks(JsonWriter& out, const std::vector<programs::NodeStack>& stacks);  // one member

// These functions for `replay`, which is also in builds without programs. There they are null.
struct Debugging {
  decltype(&cli::debug_node) debug_node = nullptr;
  decltype(&programs::with_stack) with_stack = nullptr;
  decltype(&cli::stack_lines) stack_lines = nullptr;
  decltype(&cli::write_stacks) write_stacks = nullptr;
  programs::PacketReader packet_data = nullptr;
  decltype(&programs::keep_evidence) keep_evidence = nullptr;
};
Debugging debugging();  // defined in subcommands.cc

}  // namespace ordain::cli
