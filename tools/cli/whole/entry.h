// The entry point of the whole program: the simulator with programs, labs and sockets.
#pragma once

#include "tools/cli/subcommands.h"

namespace ordain::cli {

extern const WholeProgram kWholeProgramFunctions;

// Each is in the file verb_NAME.cc, and the first in harness/.
void add_test_verb(Parser& parser);
void add_lab_verb(Parser& parser);
void add_grade_verb(Parser& parser);
void add_serve_verb(Parser& parser);
void add_live_verb(Parser& parser);

}  // namespace ordain::cli
