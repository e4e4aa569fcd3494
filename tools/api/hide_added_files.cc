#include "tools/api/hide_added_files.h"

#include "sim/core/program.h"
#include "tools/files/program_files.h"

namespace ordain::api {

// A test runner acts on whether its cache's folder exists, and the repro does not record that.
std::vector<std::string> hide_added_files(const Registry& registry, const Scenario& repro,
                                          const ReplayOptions& options) {
  ProgramLauncher& launcher = *launcher_of(registry, repro.protocol);
  std::vector<std::string> files = changed_program_files(repro, launcher).added;
  if (files.empty()) return {};
  const auto recurs_without = [&](const std::vector<std::string>& paths) {
    launcher.hide_files(paths);
    // A command may also fail with the same status because it lacks a hidden file.
    const ReplayOutcome outcome = replay(registry, repro, options);
    return outcome.status == Status::passed && outcome.repro.digest == outcome.run.digest();
  };
  std::vector<std::string> folders = added_folders(repro, launcher);
  if (recurs_without(folders)) return folders;
  if (files != folders && recurs_without(files)) return files;
  launcher.hide_files({});
  return {};
}

}  // namespace ordain::api
