#include "tools/api/tested_program.h"

#include <ordain/run.h>

#include <algorithm>
#include <filesystem>
#include <fstream>
#include <map>
#include <set>

#include "sim/base/hash.h"
#include "sim/base/text.h"
#include "sim/core/program.h"
#include "sim/explore/campaign/wire.h"
#include "sim/platform/platform.h"
#include "sim/run/engine_version.h"
#include "tools/files/program_files.h"
#include "tools/files/saved_hashes.h"
#include "tools/process/file_hash.h"

namespace ordain::api {
namespace {

constexpr uint64_t kEventsOfStart = 500;
constexpr size_t kMostNamedChanges = 5;
constexpr char kOwnCode[] = "the executable with the protocol";

// A protocol may be in a shared library. The system's libraries are left out.
std::string hash_of_own_code() {
  std::set<std::string> hashes{hash_of_file(platform::own_executable_to_run())};
  std::ifstream maps("/proc/self/maps");
  for (std::string line; std::getline(maps, line);) {
    const std::string path = line.substr(std::min(line.find('/'), line.size()));
    const bool is_library =
        line.find("r-xp") != std::string::npos && path.find(".so") != std::string::npos;
    if (is_library && !path.starts_with("/usr/lib") && !path.starts_with("/lib")) {
      hashes.insert(hash_of_file(path));
    }
  }
  return hex64(hash_of(join({hashes.begin(), hashes.end()}, " ")));
}

ProgramHashes hashes_after_start(PreparedRun prepared, ProgramLauncher& launcher,
                                 const WorkerLimits& limits, const Control& control) {
  const auto files_read = [&] {
    const std::map<std::string, std::string> files = launcher.files_read();
    return ProgramHashes(files.begin(), files.end());
  };
  prepared.spec.limits.events = std::min(prepared.spec.limits.events, kEventsOfStart);
  PoolTasks tasks;
  tasks.count = 1;
  tasks.stop = control.stop;
  tasks.work = [&](uint32_t) {
    const RunResult result = prepared.run();
    ProgramHashes hashes = files_read();
    // The digest would show more changes, but it also depends on the program's path.
    for (const Violation& violation : result.violations) {
      if (violation.property == "no_crash")
        hashes.emplace("whether it crashes at its start", "yes");
    }
    WireWriter out;
    write_hashes(out, hashes);
    return out.take();
  };
  const std::vector<WorkResult> results = run_forked(tasks, limits);
  if (results.empty()) throw Interrupted{};
  if (results.front().end != WorkResult::End::answered) return files_read();
  WireReader in(results.front().answer);
  return read_hashes(in);
}

using NameMap = std::map<std::string, std::string>;

// Maps the saved path of each folder that has moved to its new path.
NameMap moved_paths(const ProgramHashes& saved, const NameMap& now) {
  NameMap out;
  for (const auto& [old_name, old_hash] : saved) {
    if (now.contains(old_name)) continue;
    for (const auto& [name, hash] : now) {
      std::error_code ignored;
      if (hash != old_hash || std::filesystem::is_empty(name, ignored)) continue;
      std::filesystem::path from = old_name, to = name;
      // The program may have read two equal files, which is no sign of a move.
      if (saved.contains({name, hash}) && hash_of_file(old_name) == hash) continue;
      while (from.has_filename() && from.filename() == to.filename()) {
        from = from.parent_path();
        to = to.parent_path();
        out.emplace(from.string(), to.string());
      }
    }
  }
  return out;
}

std::string present_path(const std::string& saved, const NameMap& moves) {
  for (std::filesystem::path at = saved; at.has_filename(); at = at.parent_path()) {
    const auto move = moves.find(at.string());
    if (move != moves.end()) return move->second + saved.substr(move->first.size());
  }
  return saved;
}

std::set<std::string> changed_names(const ProgramHashes& as_saved, const ProgramHashes& as_read,
                                    const ProgramSelection& selection) {
  ProgramHashes saved;
  NameMap now;
  for (const auto& [name, hash] : as_saved)
    saved.emplace(path_from_saved(name, selection.project), hash);
  for (const auto& [name, hash] : as_read)
    now.emplace(path_from_saved(name, selection.project), hash);
  const NameMap moves = moved_paths(saved, now);
  std::set<std::string> out, compared;
  for (const auto& [old_name, hash] : saved) {
    const std::string name = now.contains(old_name) ? old_name : present_path(old_name, moves);
    // The start does not show the files that only some runs read.
    const std::string present = now.contains(name) ? now.at(name) : saved_hash_of_file(name);
    if (compare_hashes(name, hash, present, selection) == HashMatch::changed) out.insert(name);
    compared.insert(name);
  }
  // The settings' hashes cover the names of the variables, for which older engines had no entries.
  for (const auto& entry : now) {
    if (!compared.contains(entry.first) && !entry.first.starts_with(kSavedVariable))
      out.insert(entry.first);
  }
  return out;
}

}  // namespace

TestedProgram::TestedProgram(const Registry& registry,
                             const std::vector<CampaignScenario>& scenarios,
                             const CampaignOptions& options, const Control& control) {
  std::set<ProgramLauncher*> seen;
  for (const CampaignScenario& each : scenarios) {
    ProgramLauncher* launcher = launcher_of(registry, each.scenario.protocol);
    if (!seen.insert(launcher).second) continue;
    if (launcher == nullptr) {
      hashes_.emplace(kOwnCode, hash_of_own_code());
    } else {
      selection_ = launcher->selection();
      hashes_.merge(hashes_after_start(prepare(registry, each.scenario, options.first_seed),
                                       *launcher, options.workers, control));
    }
  }
  is_bundled_ = has_only_bundled_protocols() && seen.size() == 1 && seen.contains(nullptr);
}

bool TestedProgram::is_upgraded_since(const ProgramHashes& saved, const std::string& engine) const {
  return !is_bundled_ && engine != kEngineVersion && !saved.empty() &&
         changed_names(saved, hashes_, selection_) == std::set{std::string(kOwnCode)};
}

void TestedProgram::require_same(const std::string& file, const ProgramHashes& saved,
                                 std::vector<VerdictReason>& doubts, const Warn& warn) const {
  if (saved.empty()) {
    if (is_bundled_) return;
    doubts.push_back({VerdictRule::limits,
                      file + " is from an older release and does not identify the tested program, "
                             "which may have changed; remove it and run `fuzz` again"});
    return;
  }
  const auto is_of_program = [](const auto& entry) { return entry.first != kOwnCode; };
  if (std::none_of(hashes_.begin(), hashes_.end(), is_of_program) &&
      std::any_of(saved.begin(), saved.end(), is_of_program)) {
    throw InputError(file, Problem{"", "these runs tested a program, which may have changed", "",
                                   "name it with --bin or --cluster"});
  }
  const std::set<std::string> changed = changed_names(saved, hashes_, selection_);
  if (changed.empty()) return;
  // A campaign over the bundled protocols continues after an upgrade, and on other platforms.
  if (is_bundled_) return warn({file + ": it has runs from another build of Ordain"});
  std::vector<std::string> names(changed.begin(), changed.end());
  if (names.size() > kMostNamedChanges) {
    names.resize(kMostNamedChanges);
    names.push_back("and " + std::to_string(changed.size() - kMostNamedChanges) + " more");
  }
  throw InputError(
      file, Problem{"", "the program has changed since these runs were saved: " + join(names, ", "),
                    "", "remove this file and run `fuzz` again, or restore the program"});
}

}  // namespace ordain::api
