#include "tools/programs/launcher.h"

#include <sys/statvfs.h>
#include <unistd.h>

#include <algorithm>
#include <cstdlib>
#include <filesystem>
#include <map>
#include <mutex>

#include "protocols/cluster/layout.h"
#include "sim/base/error.h"
#include "sim/base/hash.h"
#include "sim/base/quirks/runner.h"
#include "sim/base/strings.h"
#include "sim/base/text.h"
#include "sim/core/scratch_copy.h"
#include "sim/explore/repeated_runs.h"
#include "tools/files/program_files.h"
#include "tools/files/saved_hashes.h"
#include "tools/files/variables.h"
#include "tools/process/interrupt.h"
#include "tools/process/temporary_folder.h"
#include "tools/programs/isolation.h"
#include "tools/programs/models.h"
#include "tools/programs/runner/files/file_call_watch.h"
#include "tools/programs/runner/inspection.h"
#include "tools/programs/runner/processor/description.h"
#include "tools/programs/runner/runner.h"
#include "tools/programs/runner/supervision/heartbeat.h"
#include "tools/programs/step_cache.h"

namespace ordain::programs {
namespace {

// Each process takes some file descriptors. Beyond this limit, copies of runs replay programs.
constexpr long kMostForks = 32;

using Started = ProgramLauncher::Started;

// Returns /dev/shm, where files are faster, unless the user has chosen a temporary folder. That of
// a container is usually too small, and forbids the libraries that runtimes unpack into /tmp.
std::string usable_memory_folder() {
  constexpr char kFolder[] = "/dev/shm";
  constexpr uint64_t kLeastFreeBytes = uint64_t{4} << 30;
  struct statvfs space {};
  const bool is_usable = std::getenv("TMPDIR") == nullptr && access(kFolder, W_OK | X_OK) == 0 &&
                         statvfs(kFolder, &space) == 0 && (space.f_flag & ST_NOEXEC) == 0 &&
                         space.f_bavail * space.f_frsize >= kLeastFreeBytes;
  return is_usable ? kFolder : "";
}

// The temporary folder, which only the process that made it removes.
class NodeFolders {
 public:
  NodeFolders() : folder_(std::make_unique<TemporaryFolder>("nodes", usable_memory_folder())) {}
  NodeFolders(const NodeFolders&) = delete;
  NodeFolders& operator=(const NodeFolders&) = delete;
  ~NodeFolders() {
    if (getpid() != owner_) static_cast<void>(folder_.release());
  }
  std::string path() const { return std::filesystem::absolute(folder_->path()).string(); }

 private:
  std::unique_ptr<TemporaryFolder> folder_;
  std::shared_ptr<void> janitor_ = runner::remove_if_killed(path());
  pid_t owner_ = getpid();
};

// Remembers a file that may have instructions which the runner can neither replace nor trap.
class RealRandomness {
 public:
  void take(const ProgramOutput& output) {
    if (output.real_randomness.empty()) return;
    const std::lock_guard lock(mutex_);
    file_ = output.real_randomness.front();
  }
  std::string file() {
    const std::lock_guard lock(mutex_);
    return file_;
  }

 private:
  std::mutex mutex_;
  std::string file_;
};

// A program that keeps the temporary folder alive, and limits the forks that copies of runs make.
class LaunchedProgram final : public Program, public runner::HasFootprint, public HasScratchCopy {
 public:
  LaunchedProgram(std::shared_ptr<const NodeFolders> folders,
                  std::shared_ptr<RealRandomness> randomness, std::unique_ptr<Program> process)
      : folders_(std::move(folders)),
        randomness_(std::move(randomness)),
        process_(std::move(process)) {}

  ProgramOutput step(const ProgramInput& input) override {
    ProgramOutput output = process_->step(input);
    randomness_->take(output);
    return output;
  }
  runner::Footprint footprint() override { return runner::footprint_of(*process_); }
  std::unique_ptr<Program> copy() override {
    // The step cache has limits of its own.
    if (const auto* cache = RepeatedRuns::cache(); cache != nullptr && *cache) return fork();
    thread_local const auto forks = std::make_shared<char>();
    if (forks.use_count() > kMostForks) return nullptr;
    std::unique_ptr<LaunchedProgram> out = fork();
    if (out) out->counted_in_ = forks;
    return out;
  }
  std::unique_ptr<Program> scratch_copy() override { return scratch_copy_of(*process_); }
  std::unique_ptr<LaunchedProgram> fork() {
    std::unique_ptr<Program> other = process_->copy();
    if (!other) return nullptr;
    return std::make_unique<LaunchedProgram>(folders_, randomness_, std::move(other));
  }

 private:
  std::shared_ptr<const NodeFolders> folders_;
  std::shared_ptr<RealRandomness> randomness_;
  std::unique_ptr<Program> process_;
  std::shared_ptr<char> counted_in_;
};

void append_output(ProgramOutput& all, ProgramOutput more) {
  for (ProgramOutput::Piece& piece : more.pieces) piece.log_end += all.log.size();
  std::move(more.pieces.begin(), more.pieces.end(), std::back_inserter(all.pieces));
  more.pieces = std::move(all.pieces);
  more.refused.insert(more.refused.begin(), all.refused.begin(), all.refused.end());
  more.failed_calls.insert(more.failed_calls.begin(), all.failed_calls.begin(),
                           all.failed_calls.end());
  if (more.end == ProgramEnd::running)
    more.gaps.insert(more.gaps.begin(), all.gaps.begin(), all.gaps.end());
  more.loopback_ports.insert(more.loopback_ports.begin(), all.loopback_ports.begin(),
                             all.loopback_ports.end());
  more.sanitizer_reports.insert(more.sanitizer_reports.begin(), all.sanitizer_reports.begin(),
                                all.sanitizer_reports.end());
  more.log.insert(0, all.log);
  more.assertions.insert(0, all.assertions);
  if (!more.crash_point) more.crash_point = all.crash_point;
  all = std::move(more);
}

void require_runner(const char* option) {
  runner::heartbeat_hook = heartbeat;
  if (const std::string why = runner::why_unavailable(); !why.empty()) {
    throw InputError(option, Problem{"", "programs cannot run here: " + why, "", ""});
  }
}

// Files may move, and are hashed anyway, so only their order counts here.
std::map<std::string, std::string> hashes_of_settings(const std::vector<std::string>& arguments,
                                                      std::vector<std::string> settings) {
  std::vector<std::string> files;
  for (size_t i = 1; i < arguments.size(); ++i) {
    const std::string& word = arguments[i];
    if (word.starts_with('/')) {
      files.push_back(word.substr(word.rfind('/')));
    } else {
      settings.push_back(word);
    }
  }
  std::map<std::string, std::string> out{{"the arguments or --env", hex64(hash_of(settings))}};
  if (files.size() > 1) out["the files in the arguments"] = hex64(hash_of(files));
  return out;
}

std::map<std::string, std::string> hashes_of_command(const std::vector<std::string>& arguments,
                                                     const std::vector<std::string>& environment) {
  std::vector<std::string> names;
  names.reserve(environment.size());
  for (const std::string& each : environment) names.push_back(NameAndValue(each).name + '=');
  std::map<std::string, std::string> out = hashes_of_settings(without_values(arguments), names);
  add_variable_hashes(out, environment);
  add_variable_hashes(out, assignments_in(arguments));
  return out;
}

class ProcessLauncher final : public ProgramLauncher {
 public:
  ProcessLauncher(std::shared_ptr<const NodeFolders> folders, runner::Command command,
                  const std::map<std::string, std::string>& hashes, CommandOfNode command_of_node,
                  ProgramSelection selection)
      : folders_(std::move(folders)),
        command_(std::move(command)),
        command_of_node_(std::move(command_of_node)),
        selection_(std::move(selection)) {
    std::error_code ignored;
    if (selection_.project.empty()) selection_.project = std::filesystem::current_path(ignored);
    for (const auto& [name, hash] : hashes) add_hash(name, hash);
  }
  ProcessLauncher(const ProcessLauncher&) = delete;
  ProcessLauncher& operator=(const ProcessLauncher&) = delete;
  ~ProcessLauncher() override { discard_models(folders_); }

  Started start(const ProgramStart& how) override {
    const ColdStart cold = [&](const ProgramStart& own) { return start_cold(own); };
    const bool is_watched = is_followed(how) || runner::FileCallWatch::is_on();
    Started out = is_watched ? cold(how) : start_from_model(folders_, how, cold);
    out.program = std::make_unique<LaunchedProgram>(folders_, randomness_, std::move(out.program));
    return out;
  }

  std::string likely_nondeterminism() override {
    for (const std::string& path : runner::files_opened()) {
      std::error_code missing;
      const auto changed = std::filesystem::last_write_time(path, missing);
      if (missing || changed > created_) return "the file " + path + " changed during the test.";
    }
    if (const std::string file = randomness_->file(); !file.empty())
      return file + " " + runner::processor::kHost.unpatched_file + ".";
    if (has_replaced_dates) {
      return "a warm restart kept a value that the start-up derived from the date. Try again with "
             "ORDAIN_COLD_RESTARTS=1.";
    }
    if (!runner::traps_instructions()) return runner::processor::kHost.untrapped_cause;
    return std::string("the program uses something that Ordain does not control: ") +
           runner::processor::kHost.uncontrolled + ", or the metadata of files outside its folder.";
  }

  std::map<std::string, std::string> files_read() override {
    const std::lock_guard lock(mutex_);
    std::set<std::string> paths = runner::files_opened();
    for (const std::string& word : command_.arguments) {
      std::error_code ignored;
      if (word.starts_with('/') && std::filesystem::is_regular_file(word, ignored))
        paths.insert(word);
    }
    paths.erase("/etc/ld.so.cache");  // it changes with every installed library
    runner::run_as(command_.isolation.user, [&] {
      for (const std::string& path : paths) {
        if (hashed_.contains(path) || runner::is_hidden(command_.isolation, path)) continue;
        add_hash(path, saved_hash_of_file(path));
      }
    });
    return hashes_;
  }

  ProgramSelection selection() override { return selection_; }

  void hide_files(const std::vector<std::string>& paths) override {
    command_.isolation.hidden = paths.empty() ? nullptr : runner::hide_paths(paths, {});
  }

 private:
  void add_hash(const std::string& name, const std::string& hash) {
    hashed_.insert(name);
    hashes_[saved_path(name, selection_.project)] = hash;
  }

  bool is_followed(const ProgramStart& how) const {
    if (how.variant == cluster::kWithGuestsVariant) {
      for (const runner::GuestCommand& guest : command_for(how).guests) {
        if (runner::Inspection::follows(guest.name)) return true;
      }
    }
    return runner::Inspection::follows(how.node);
  }

  runner::Command command_for(const ProgramStart& how) const {
    runner::Command out = command_;
    out.limits = how.limits;
    if (!command_of_node_) return out;
    ProgramCommand own = command_of_node_(how);
    out.arguments = std::move(own.arguments);
    out.arguments.insert(out.arguments.begin(), own.bin);
    out.configuration = std::move(own.configuration);
    out.mounts = std::move(own.mounts);
    out.guests = std::move(own.guests);
    out.directory = std::move(own.directory);
    out.is_lone_command = own.is_lone_command;
    out.limits = own.limits;
    out.limits_place = std::move(own.limits_place);
    out.user_name = std::move(own.user_name);
    out.environment = std::move(own.environment);
    out.environment.insert(out.environment.end(), how.environment.begin(), how.environment.end());
    return out;
  }

  Started start_cold(const ProgramStart& how) const {
    // Programs start at different times, since many seed a generator from the clock.
    const bool is_staggered = !how.rules.has(quirk::startup_is_visible);
    auto begin = static_cast<int64_t>(is_staggered ? how.seed % (kHeadStart / 2) : 0);
    // In the head start, threads take turns and never stall, and a short test would end there.
    if (command_of_node_ && command_of_node_(how).is_lone_command) begin += kHeadStart + 1;
    Started out{runner::launch(command_for(how), how), {.wake_at = begin}};
    while (out.output.wake_at <= kHeadStart && out.output.end == ProgramEnd::running) {
      append_output(out.output, out.program->step({.now = out.output.wake_at,
                                                   .wall_offset = how.wall_offset,
                                                   .disk_errors = how.disk_errors}));
      randomness_->take(out.output);
    }
    return out;
  }

  std::shared_ptr<const NodeFolders> folders_;
  std::shared_ptr<RealRandomness> randomness_ = std::make_shared<RealRandomness>();
  runner::Command command_;
  CommandOfNode command_of_node_;  // null: all nodes run command_
  ProgramSelection selection_;
  std::filesystem::file_time_type created_ = std::filesystem::file_time_type::clock::now();
  std::mutex mutex_;
  std::set<std::string> hashed_;               // the paths on this host
  std::map<std::string, std::string> hashes_;  // by the saved paths
};

}  // namespace

std::shared_ptr<ProgramLauncher> make_launcher(const ProgramCommand& command) {
  require_runner("--bin");
  const auto folders = std::make_shared<const NodeFolders>();
  const runner::Isolation isolation = prepare_isolation(command, folders->path());
  const std::vector<std::string> arguments = isolated_arguments(command, isolation);
  note_command_inputs(arguments);
  note_command_inputs(command.environment);
  return with_step_cache(std::make_shared<ProcessLauncher>(
      folders, runner::Command{arguments, command.environment, folders->path(), isolation},
      hashes_of_command(arguments, command.environment), nullptr,
      ProgramSelection{.unkeyed_hashes = hashes_of_settings(arguments, command.environment)}));
}

std::shared_ptr<ProgramLauncher> make_cluster_launcher(
    CommandOfNode command_of_node, const std::map<std::string, std::string>& hashes,
    ProgramSelection selection, const ProgramCommand& confinement) {
  require_runner("--cluster");
  const auto folders = std::make_shared<const NodeFolders>();
  return with_step_cache(std::make_shared<ProcessLauncher>(
      folders,
      runner::Command{{}, {}, folders->path(), prepare_isolation(confinement, folders->path())},
      hashes, std::move(command_of_node), std::move(selection)));
}

}  // namespace ordain::programs
