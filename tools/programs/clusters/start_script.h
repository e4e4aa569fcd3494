// Writes the script that starts a cluster's servers without Ordain (Protocol::start_script).
#pragma once

#include <functional>
#include <map>
#include <string>
#include <vector>

#include "tools/programs/clusters/cluster_file.h"
#include "tools/programs/launcher.h"

namespace ordain::clusters {

using CommandInFile =
    std::function<programs::ProgramCommand(const ClusterFile& file, const ProgramStart& how)>;

// The script reads the file's secrets from its environment. Throws InputError.
std::string start_script(const ClusterFile& file, const CommandInFile& command_of,
                         const std::map<std::string, std::string>& versions);

const char* start_servers_script();  // start_servers.sh; tools/cmake/embedded.cmake defines it

}  // namespace ordain::clusters
