// Recognises failures that the host causes: a full disk, a resource limit, or a kill from outside.
//
// They are no part of the simulation and must not become a verdict, so each check throws RunAborted
// with the limit's name. A lower limit that a program has set for itself applies as on Linux.
#pragma once

#include <csignal>
#include <string_view>

#include "tools/programs/runner/call.h"

namespace ordain::runner {

bool host_limits_memory();

// Runtimes often do without a reservation, so its failure counts only if the program then fails.
enum class Allocation : uint8_t { memory, reservation };
void check_failed_allocation(Machine& machine, const Process& process, uint64_t size,
                             Allocation kind);

// Checks the result with which a call is about to be answered.
void check_host_result(const Call& call, long result);
// Returns whether neither the program's nor Ordain's limit of file size is below `size`.
bool allows_file_size(const Process& process, uint64_t size);
// Checks a write to a node's file that has stored `size` bytes at `offset`.
void check_complete_write(const Call& call, uint64_t offset, uint64_t size);
void check_host_signal(Machine& machine, const Thread& thread, const siginfo_t& info);
// Checks a program that has failed after it wrote `log`.
void check_failed_program(const Machine& machine, std::string_view log);

}  // namespace ordain::runner
