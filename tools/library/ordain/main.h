// A program with every subcommand of `ordain`, for your protocols and the bundled ones.
//
//   int main(int argc, char** argv) { return ordain::program(argc, argv, my::register_protocol); }
//
// program() calls the registration function once, prints all errors itself, and returns the exit
// status. It handles Ctrl-C, forks workers and starts its own executable for `live`, so call it
// directly from main(), and only once. To get results as values, use api.h.
#pragma once

#include <ordain/version.h>

#include "tools/cli/program.h"  // IWYU pragma: export
#include "tools/files/data_folder.h"

#ifdef ORDAIN_DATA_FOLDER
namespace ordain::detail {
inline const bool kHasDataFolder = !(data_folder() = ORDAIN_DATA_FOLDER).empty();
}  // namespace ordain::detail
#endif
