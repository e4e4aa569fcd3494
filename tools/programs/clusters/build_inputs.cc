#include "tools/programs/clusters/build_inputs.h"

#include <unistd.h>

#include <algorithm>
#include <filesystem>
#include <iomanip>
#include <istream>
#include <ostream>
#include <set>
#include <utility>

#include "sim/base/hash.h"
#include "tools/process/file_hash.h"
#include "tools/process/lies_in.h"

extern char** environ;  // NOLINT(readability-redundant-declaration): POSIX has no header for it

namespace ordain::clusters {
namespace {

namespace fs = std::filesystem;

// A tracer cannot see which variables a program reads, so all count but those that only identify a
// shell, a terminal, a login or a CI job.
uint64_t hash_of_environment() {
  constexpr std::string_view kStarts[] = {
      "_=",       "PWD=",         "OLDPWD=", "SHLVL=",  "COLUMNS=",       "LINES=",
      "TERM",     "COLORTERM=",   "TMUX",    "STY=",    "WINDOW",         "GNOME_TERMINAL_",
      "KONSOLE_", "VSCODE_",      "WT_",     "WSL_",    "GPG_TTY=",       "SSH_",
      "DISPLAY=", "XDG_SESSION_", "DBUS_",   "ORDAIN_", "HOSTNAME=",      "XAUTHORITY=",
      "GITHUB_",  "RUNNER_",      "CI_",     "SLURM_",  "INVOCATION_ID=", "JOURNAL_STREAM="};
  std::set<std::string> settings;
  for (char** each = environ; *each != nullptr; ++each) {
    const std::string_view setting = *each;
    if (std::none_of(std::begin(kStarts), std::end(kStarts),
                     [&](std::string_view start) { return setting.starts_with(start); })) {
      settings.emplace(setting);
    }
  }
  return hash_of(settings);
}

// Describes the properties of a file that such a use can see. A build that only looks a file up may
// take its contents from a cache. A folder's entries count only when they are used themselves.
std::string input_state(const std::string& path, FileUse use) {
  std::error_code ignored;
  const fs::file_status status = fs::status(path, ignored);
  const std::string target = fs::read_symlink(path, ignored).string();
  if (!fs::exists(status)) return target;
  if (!fs::is_regular_file(status)) return "other " + target;
  const std::string start =
      "file " + std::to_string(int(status.permissions())) + ' ' + target + ' ';
  if (use != FileUse::lookup) return start + hash_of_file(path);
  const auto time = int64_t(fs::last_write_time(path, ignored).time_since_epoch().count());
  return start + std::to_string(fs::file_size(path, ignored)) + ' ' + std::to_string(time);
}

bool is_kernel_path(std::string_view path) {
  return path.starts_with("/proc/") || path.starts_with("/sys/") ||
         (path.starts_with("/dev/") && !path.starts_with("/dev/shm/"));
}

}  // namespace

BuildInputs::BuildInputs(const std::string& build_folder, std::string project)
    : project_(std::move(project)), environment_(hash_of_environment()) {
  std::error_code ignored;
  build_folder_ = fs::weakly_canonical(build_folder, ignored).string();
}

void BuildInputs::add(const std::string& path, FileUse use) {
  if (is_kernel_path(path)) return;
  record(path, use);
  if (project_.empty()) return;
  // Both a link and its target count. A write changes only the copy, which a later build may read.
  std::error_code ignored;
  for (const fs::path& each :
       {fs::path(path).lexically_normal(), fs::weakly_canonical(path, ignored)}) {
    if (!lies_in(build_folder_, each)) continue;
    record((project_ / each.lexically_relative(build_folder_)).string(),
           use == FileUse::lookup ? use : FileUse::read);
  }
}

void BuildInputs::note_late_edit(const std::string& source) {
  if (files_.contains((fs::path(project_) / source).string())) mark_incomplete();
}

// A source is hashed at once, because the user may edit it before the build ends.
void BuildInputs::record(const std::string& path, FileUse use) {
  File& file = files_[path];
  if (file.use == FileUse::read || file.use == FileUse::write || use == FileUse::lookup) return;
  std::error_code ignored;
  if (use != FileUse::read) {
    file.use = use;
  } else if (fs::is_regular_file(path, ignored) &&
             !lies_in(build_folder_, fs::canonical(path, ignored))) {
    file = {use, input_state(path, use)};
  }
}

void BuildInputs::finish() {
  std::erase_if(files_, [&](const auto& entry) {
    std::error_code ignored;
    return entry.second.use != FileUse::read &&
           lies_in(build_folder_, fs::weakly_canonical(entry.first, ignored));
  });
  for (auto& [path, file] : files_) {
    if (file.use != FileUse::read) file.state = input_state(path, file.use);
  }
}

bool BuildInputs::are_same_as(const BuildInputs& earlier, bool has_new_results) const {
  if (!is_complete_ || !earlier.is_complete_ || environment_ != earlier.environment_) return false;
  for (const auto& [path, file] : files_) {
    const auto found = earlier.files_.find(path);
    const bool is_new = found == earlier.files_.end();
    if (file.use == FileUse::read && (is_new || found->second.state != file.state)) return false;
    if (file.use == FileUse::lookup && is_new && has_new_results && !file.state.empty())
      return false;
  }
  return std::all_of(earlier.files_.begin(), earlier.files_.end(), [&](const auto& entry) {
    const auto& [path, file] = entry;
    const auto found = files_.find(path);
    const bool is_compared = found != files_.end() && found->second.use == FileUse::read;
    const bool is_result = file.use == FileUse::write || file.use == FileUse::update;
    return is_compared || is_result || input_state(path, file.use) == file.state;
  });
}

std::ostream& operator<<(std::ostream& out, const BuildInputs& inputs) {
  out << inputs.is_complete_ << ' ' << inputs.environment_ << ' ' << inputs.files_.size() << '\n';
  for (const auto& [path, file] : inputs.files_) {
    out << int(file.use) << ' ' << std::quoted(path) << ' ' << std::quoted(file.state) << '\n';
  }
  return out;
}

std::istream& operator>>(std::istream& in, BuildInputs& inputs) {
  size_t left = 0;
  in >> inputs.is_complete_ >> inputs.environment_ >> left;
  int use = 0;
  for (std::string path, state; left > 0 && in >> use >> std::quoted(path) >> std::quoted(state);
       --left) {
    inputs.files_[path] = {FileUse(use), state};
  }
  if (!in) inputs.mark_incomplete();
  return in;
}

}  // namespace ordain::clusters
