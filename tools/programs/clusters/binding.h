// Binds the cluster file that the command line names to the protocol that runs it.
#pragma once

#include <functional>
#include <memory>
#include <string>
#include <vector>

#include "tools/files/saved_program.h"
#include "tools/files/warnings.h"
#include "tools/programs/launcher.h"
#include "tools/programs/prepared_cluster.h"

namespace ordain::clusters {

// Runs the file's build step if that is needed. `variables` are the values of --var. Throws
// InputError.
programs::BoundCluster bind_cluster(const std::string& path,
                                    const std::vector<std::string>& variables,
                                    const SavedProgram& saved, const Warn& warn);

// Does the same for a lone command. `environment` has the values of --env.
programs::BoundCluster bind_command(const std::vector<std::string>& words,
                                    const std::vector<std::string>& environment,
                                    const SavedProgram& saved, const Warn& warn);

// Returns a protocol whose scenarios can be read but not run. A lab's cluster file may neither
// build nor fetch anything, since that would happen as the grader's own user. Throws InputError.
programs::BoundCluster describe_lab_cluster(const std::string& path, const Warn& warn);

struct LabBinding {
  std::string servers_folder{}, others_folder{};  // these replace the file's own folder
  programs::ProgramCommand confinement{};         // the user and the hidden paths of all commands
  std::function<std::shared_ptr<ProgramLauncher>(std::shared_ptr<ProgramLauncher>)> wrap{};
};
Protocol bind_lab_cluster(const std::string& path, const LabBinding& how);  // throws InputError

// Checks the file and its programs, but runs nothing, so it skips the programs that the build step
// makes. A missing program that one of the file's packages may provide is a warning.
void check_cluster(const std::string& path, const std::vector<std::string>& variables,
                   const Warn& warn);

// Returns the data of a packet between two nodes, or "" for any other payload.
std::string packet_data(const Payload& payload);

}  // namespace ordain::clusters
