// Ctrl-C, or SIGTERM from whoever set a time limit: work that takes long looks here now and then,
// stops cleanly and shows what it has.
#pragma once

#include "sim/base/interrupted.h"

namespace ordain {

inline constexpr int kInterruptedStatus = 130;

void catch_interrupts();  // a second Ctrl-C ends the program at once
bool interrupted();

// For work that must clean up: treats every signal that would end the program as an interrupt,
// however often it comes. A signal that is ignored, as under nohup, stays ignored.
void catch_all_signals();

// Makes a closed pipe and a file size limit fail the write instead of ending the program.
void survive_failed_writes();

}  // namespace ordain
