// The entry point of the simulator, which has no programs, labs or sockets.
#include "tools/cli/subcommands.h"

int ordain::program(int argc, char** argv, Registration more, std::string_view built_from) {
  return cli::run_program(argc, argv, more, built_from, nullptr);
}
