#include "tools/cli/replay_files.h"

#include "tools/api/hide_added_files.h"
#include "tools/cli/run_report.h"
#include "tools/files/program_files.h"

namespace ordain::cli {

std::vector<std::string> report_changed_files(const Job& job, const api::ReplayOutcome& outcome,
                                              bool expected) {
  const Scenario& repro = outcome.run.scenario;
  ProgramLauncher* launcher = launcher_of(job.registry, repro.protocol);
  if (launcher == nullptr || outcome.in_worker) return {};
  ChangedFiles files = changed_program_files(repro, *launcher);
  const bool differs = outcome.repro.digest != outcome.run.digest();
  std::vector<std::string> unexpected = files.changed;
  // A fix or another processor changes files. The other entries are settings, such as arguments.
  expected = expected || !other_processor(job.registry, repro).empty();
  if (expected)
    std::erase_if(unexpected, [](const std::string& name) { return name.starts_with('/'); });
  if (!unexpected.empty()) {
    job.printer.warn({{"changed since the run was saved: " + some_of(unexpected), {}, true}});
  }
  // A repro may also list files that other runs of its campaign have read.
  if (!expected && !files.unread.empty() && differs) {
    job.printer.warn(
        {{"read when the run was saved, but not now: " + some_of(files.unread), {}, true}});
    files.changed.insert(files.changed.end(), files.unread.begin(), files.unread.end());
  }
  if (!expected && !files.added.empty() && differs) {
    job.printer.warn(
        {{"read now, but not when the run was saved: " + some_of(files.added), {}, true}});
    files.changed.insert(files.changed.end(), files.added.begin(), files.added.end());
  }
  if (!expected && !files.unknown.empty() && differs) {
    job.printer.warn({{"saved with another user's or machine's key, so these may have changed: " +
                           some_of(files.unknown),
                       {},
                       true}});
  }
  return files.changed;
}

bool hide_newer_files(const Job& job, const Scenario& repro, const api::ReplayOptions& options,
                      const api::ReplayOutcome* first) {
  if (options.mode == api::ReplayMode::expect_pass) return false;  // a fix may be a new file
  if (!job.is_lone_command() || repro.repro() == nullptr || api::needs_worker(repro)) return false;
  const api::Status status =
      first != nullptr ? first->status : api::replay(job.registry, repro, options).status;
  if (status != api::Status::failed) return false;
  const std::vector<std::string> hidden = api::hide_added_files(job.registry, repro, options);
  if (hidden.empty()) return false;
  const std::string text =
      "the saved run recurs only without files that it did not read, so this replay hides ";
  job.printer.warn({{text + some_of(hidden), {}, true}});
  return true;
}

}  // namespace ordain::cli
