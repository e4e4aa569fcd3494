#include "tools/programs/clusters/builds/build_inputs.h"

#include <sys/stat.h>
#include <unistd.h>

#include <algorithm>
#include <cctype>
#include <ctime>
#include <fstream>
#include <iomanip>
#include <iterator>
#include <set>
#include <sstream>
#include <utility>

#include "sim/base/hash.h"
#include "sim/base/strings.h"
#include "sim/base/text.h"
#include "tools/process/lies_in.h"

extern char** environ;  // NOLINT(readability-redundant-declaration): POSIX has no header for it

namespace ordain::clusters {

namespace fs = std::filesystem;

namespace {

std::map<std::string, uint64_t> hashes_of_variables() {
  std::map<std::string, uint64_t> out;
  for (char** each = environ; *each != nullptr; ++each) {
    const std::string setting = *each, name = setting.substr(0, setting.find('='));
    if (!is_listed(name, BuildInputs::kShellVariables)) out[name] = hash_of(setting);
  }
  return out;
}

// Returns one of the names that is a whole word in the stream, or "".
std::string mentioned_name(std::istream& in, const std::set<std::string>& names) {
  constexpr size_t kBlock = 1 << 16, kOverlap = 1 << 9;
  const auto is_in_word = [](unsigned char c) { return std::isalnum(c) != 0 || c == '_'; };
  for (std::string text = " ", block(kBlock, ' '); in;) {
    in.read(block.data(), kBlock);
    text.erase(0, text.size() - std::min(text.size(), kOverlap));
    text.append(block, 0, in.gcount());
    for (const std::string& name : names) {
      for (size_t at = 0; (at = text.find(name, at + 1)) != text.npos;) {
        if (!is_in_word(text[at - 1]) && !is_in_word(text[at + name.size()])) return name;
      }
    }
  }
  return "";
}

bool is_kernel_path(std::string_view path) {
  return path.starts_with("/proc/") || path.starts_with("/sys/") ||
         (path.starts_with("/dev/") && !path.starts_with("/dev/shm/"));
}

// Many projects ask Git for their version once. A commit is no reason to build them from scratch.
bool is_file_of_git(const std::string& path) { return path.find("/.git/") != path.npos; }

// Go's cache holds only results, as 3f/3f...-a and 3f/3f...-d, and any call of Go may add some.
// Since 1.23, each call also updates the telemetry's counters.
bool is_state_of_go(std::string_view path) {
  constexpr size_t kHashDigits = 64, kEntrySize = sizeof "/3f/-a" - 1 + kHashDigits;
  if (path.find("/go/telemetry/local/") != path.npos) return true;
  if (path.size() < kEntrySize || !(path.ends_with("-a") || path.ends_with("-d"))) return false;
  const std::string_view entry = path.substr(path.size() - kEntrySize);
  const std::string hash(entry.substr(sizeof "/3f/" - 1, kHashDigits));
  return entry.starts_with('/' + hash.substr(0, 2) + '/') &&
         hash.find_first_not_of("0123456789abcdef") == hash.npos;
}

}  // namespace

BuildInputs::BuildInputs(const std::string& build_folder, std::string project)
    : project_(std::move(project)),
      is_complete_(true),
      start_time_(file_time_now()),
      start_second_(std::time(nullptr)),
      variables_(hashes_of_variables()) {
  std::error_code ignored;
  build_folder_ = fs::weakly_canonical(build_folder, ignored).string();
}

void BuildInputs::add(const std::string& path, FileUse use, const FileUser& user) {
  if (is_kernel_path(path) || is_state_of_go(path)) return;
  const bool only_reads = use == FileUse::lookup || (use == FileUse::read && user);
  if (!project_.empty() && !only_reads) note_change(path, use);
  if (use == FileUse::alter || use == FileUse::enter) return;
  record(path, use, user);
  if (project_.empty()) return;
  // Both a link and its target count. An update keeps some of the original's contents.
  std::error_code ignored;
  for (const fs::path& each :
       {fs::path(path).lexically_normal(), fs::weakly_canonical(path, ignored)}) {
    if (!lies_in(build_folder_, each)) continue;
    const std::string original = project_ / each.lexically_relative(build_folder_);
    if (use == FileUse::update) record(original, FileUse::read, user);
    record(original, use, user);
  }
}

void BuildInputs::note_change(const fs::path& path, FileUse use) {
  std::error_code ignored;
  const fs::path real = use == FileUse::alter
                            ? fs::weakly_canonical(path.parent_path(), ignored) / path.filename()
                            : fs::weakly_canonical(path, ignored);
  // The copy's path ends with that of the project (surroundings.h).
  const fs::path surroundings = build_folder_.substr(0, build_folder_.rfind(project_));
  if (real.empty() || lies_in(surroundings, real) || is_kernel_path(real.native())) return;
  const auto leads_there = [&](const fs::path& folder) { return lies_in(folder, path); };
  if (!lies_in(project_, real) && !leads_there(surroundings) &&
      std::none_of(entered_originals_.begin(), entered_originals_.end(), leads_there))
    return;
  if (use == FileUse::enter) {
    entered_originals_.insert(real);
  } else {
    changed_originals_.insert(real);
  }
}

// A source is hashed at once, because the user may edit it before the build ends.
void BuildInputs::record(const std::string& path, FileUse use, const FileUser& user) {
  File& file = files_[path];
  if (user && use == FileUse::read) file.readers.insert(user);
  if (user && use == FileUse::lookup) file.inspectors.insert(user);
  file.is_written |= use == FileUse::write || use == FileUse::update;
  if (file.use == FileUse::read || file.use == FileUse::write || use == FileUse::lookup) return;
  std::error_code ignored;
  if (use != FileUse::read) {
    file.use = use;
  } else if (fs::is_regular_file(path, ignored) &&
             !lies_in(build_folder_, fs::canonical(path, ignored))) {
    file.use = use;
    file.state = state_of_file(path);
  }
}

const BuildInputs::File* BuildInputs::find(const std::string& path) const {
  const auto found = files_.find(path);
  return found == files_.end() ? nullptr : &found->second;
}

bool BuildInputs::is_created_later(const std::string& path) const {
  struct stat status {};
  return lstat(path.c_str(), &status) == 0 && status.st_ctime >= start_second_;
}

// A build that only looks a file up may take its contents from a cache, so they count too.
void BuildInputs::finish(const Snapshot& copied, const BuildInputs& earlier) {
  std::error_code ignored;
  std::erase_if(files_, [&](const auto& entry) {
    return entry.second.use != FileUse::read &&
           lies_in(build_folder_, fs::weakly_canonical(entry.first, ignored));
  });
  for (auto& [path, file] : files_) {
    if (file.use == FileUse::read && !fs::exists(path, ignored)) file.is_written = true;
    if (file.is_result() || (file.use == FileUse::read && !file.is_written)) continue;
    const File* known = earlier.find(path);
    file.state = state_of_file(path, known != nullptr ? known->state : FileState{});
  }
  for (auto& [path, file] : files_) {
    if (!path.starts_with(project_ + '/')) continue;
    const FileState& state = state_in(copied, path.substr(project_.size() + 1));
    if (state.kind == FileState::Kind::file && !file.state.has_contents_of(state))
      file.state = state;
  }
}

void BuildInputs::inherit(const BuildInputs& earlier) {
  // After a failure, the next build must see these as changed, even if the user restores them.
  for (const std::string& path : earlier.changes_only_read_by(*this)) files_[path].state = {};
  for (const auto& [path, old] : earlier.files_) {
    if (const auto found = files_.find(path); found != files_.end()) {
      File& file = found->second;
      // A failed build may stop before it reads a changed source, which the next one must read.
      if (file.use == FileUse::lookup && old.use != FileUse::lookup) file = old;
      file.is_written |= old.is_written;
      continue;
    }
    // Temporary files have new names in each build, and would accumulate.
    std::error_code ignored;
    if (fs::exists(old.is_written ? fs::path(path) : fs::path(path).parent_path(), ignored))
      files_.emplace(path, old);
  }
}

// A tracer cannot see which variables a program reads, but the program or its input names them.
std::string BuildInputs::changed_variable(const std::vector<std::string>& command) const {
  const std::map<std::string, uint64_t> now = hashes_of_variables();
  std::vector<std::pair<std::string, uint64_t>> differences;
  std::set_symmetric_difference(now.begin(), now.end(), variables_.begin(), variables_.end(),
                                std::back_inserter(differences));
  std::set<std::string> names;
  for (const auto& each : differences) names.insert(each.first);
  if (names.empty()) return "";
  std::istringstream words(join(command, " "));
  std::string name = mentioned_name(words, names);
  for (auto at = files_.begin(); at != files_.end() && name.empty(); ++at) {
    std::error_code ignored;
    if (at->second.use != FileUse::read || !fs::is_regular_file(at->first, ignored)) continue;
    std::ifstream in(at->first, std::ios::binary);
    name = mentioned_name(in, names);
  }
  return name.empty() ? "" : '$' + name;
}

std::string BuildInputs::removed_source() const {
  for (const auto& [path, file] : files_) {
    std::error_code ignored;
    const bool is_source = file.use == FileUse::read && !file.is_written && !is_file_of_git(path);
    if (is_source && !fs::exists(path, ignored)) return path;
  }
  return "";
}

bool BuildInputs::has_unchanged_sources() const {
  const auto is_unchanged = [](const auto& entry) {
    const auto& [path, file] = entry;
    return file.use != FileUse::read || file.is_written ||
           state_of_file(path, file.state).has_contents_of(file.state);
  };
  return std::all_of(files_.begin(), files_.end(), is_unchanged);
}

// Returns those that have looked up a source which the build then did not read, and their
// ancestors.
std::set<FileUser> BuildInputs::processes_that_skip(const BuildInputs& later) const {
  std::set<FileUser> out;
  for (const auto& [path, file] : later.files_) {
    const File* old = find(path);
    if (file.use != FileUse::lookup || old == nullptr || old->use != FileUse::read) continue;
    for (FileUser each : file.inspectors) {
      while (each && out.insert(each).second) each = each->parent;
    }
  }
  return out;
}

// Reading a new or changed source is not enough: make reads a changed Makefile, and remakes
// nothing. Every reader must have written a file, and one of them must have skipped no work.
std::vector<std::string> BuildInputs::changes_only_read_by(const BuildInputs& later) const {
  if (!later.is_complete_) return {};
  const std::set<FileUser> skipping = processes_that_skip(later);
  const auto skips = [&](const FileUser& each) { return skipping.contains(each); };
  const auto has_written = [](const FileUser& each) { return each->has_written; };
  std::vector<std::string> out;
  for (const auto& [path, file] : later.files_) {
    const std::set<FileUser>& readers = file.readers;
    if (file.use != FileUse::read || file.is_written || readers.empty() || is_file_of_git(path))
      continue;
    const File* old = find(path);
    const bool is_changed = old == nullptr ? is_created_later(path)
                                           : !old->is_written && !old->state.is_same_as(file.state);
    if (is_changed && (!std::all_of(readers.begin(), readers.end(), has_written) ||
                       std::all_of(readers.begin(), readers.end(), skips))) {
      out.push_back(path);
    }
  }
  return out;
}

std::string BuildInputs::change_missed_by(const BuildInputs& later) const {
  if (!later.is_complete_) return "";
  if (const auto paths = changes_only_read_by(later); !paths.empty()) return paths.front();
  for (const auto& [path, file] : files_) {
    if (file.is_written || is_file_of_git(path)) continue;
    const File* again = later.find(path);
    if (file.use == FileUse::read) {
      const bool is_used = again != nullptr && again->use != FileUse::lookup;
      if (!is_used && !state_of_file(path, file.state).is_same_as(file.state)) return path;
    } else if (again == nullptr && file.state.kind == FileState::Kind::missing) {
      // A new file, such as a header, may hide the one that the build has found instead.
      if (state_of_file(path).kind != FileState::Kind::missing) return path;
    } else if (again != nullptr && again->use == FileUse::lookup) {
      // A Makefile may ask only whether a file exists.
      constexpr auto kFile = FileState::Kind::file;
      if ((file.state.kind == kFile) != (again->state.kind == kFile)) return path;
    }
  }
  // A file that was moved or linked into place looks older than the results.
  for (const auto& [path, file] : later.files_) {
    if (file.use != FileUse::lookup || file.state.kind != FileState::Kind::file) continue;
    const bool is_new = !contains(path) && is_complete_ && is_created_later(path);
    if (is_new && file.state.time < start_time_) return path;
  }
  return "";
}

bool BuildInputs::has_sources_of(const BuildInputs& later, const std::string& folder,
                                 bool has_new_results) const {
  const auto is_unchanged = [](const auto& entry) {
    const auto& [path, file] = entry;
    return file.is_result() || state_of_file(path, file.state).has_contents_of(file.state);
  };
  // A build that has more to do than this one had also reads more of the system's files.
  const auto is_new_source = [&](const auto& entry) {
    const auto& [path, file] = entry;
    const bool is_used =
        file.use == FileUse::read || (has_new_results && file.state.kind == FileState::Kind::file);
    return is_used && !file.is_written && !files_.contains(path) &&
           (lies_in(folder, path) || is_created_later(path));
  };
  return is_complete_ && later.is_complete_ &&
         std::all_of(files_.begin(), files_.end(), is_unchanged) &&
         std::none_of(later.files_.begin(), later.files_.end(), is_new_source);
}

uint64_t BuildInputs::hash_of_sources() const {
  std::map<std::string, std::string> hashes;
  for (const auto& [path, file] : files_) {
    if (!file.is_result() && !file.state.contents.empty()) hashes[path] = file.state.contents;
  }
  return hash_of(hashes);
}

std::ostream& operator<<(std::ostream& out, const BuildInputs& inputs) {
  out << inputs.is_complete_ << ' ' << inputs.start_time_ << ' ' << inputs.start_second_ << ' '
      << inputs.variables_.size() << ' ' << inputs.files_.size() << '\n';
  for (const auto& [name, hash] : inputs.variables_)
    out << std::quoted(name) << ' ' << hash << '\n';
  for (const auto& [path, file] : inputs.files_) {
    out << std::quoted(path) << ' ' << int(file.use) << ' ' << file.is_written << ' ' << file.state;
  }
  return out;
}

std::istream& operator>>(std::istream& in, BuildInputs& inputs) {
  size_t variables = 0, files = 0;
  in >> inputs.is_complete_ >> inputs.start_time_ >> inputs.start_second_ >> variables >> files;
  std::string name;
  for (; variables > 0 && in >> std::quoted(name); --variables) in >> inputs.variables_[name];
  for (int use = 0; files > 0 && in >> std::quoted(name) >> use; --files) {
    BuildInputs::File& file = inputs.files_[name];
    file.use = FileUse(use);
    in >> file.is_written >> file.state;
  }
  return in;
}

// A state ends with the file's hash if the build has read the file, and otherwise with its time.
BuildInputs BuildInputs::read_format_of_0_11(std::istream& in) {
  BuildInputs out;
  out.start_second_ = std::time(nullptr);
  uint64_t environment = 0, left = 0;
  in >> out.is_complete_ >> environment >> left;
  out.variables_ = hashes_of_variables();  // its one hash of them cannot show which has changed
  int use = 0;
  for (std::string path, state; left > 0 && in >> use >> std::quoted(path) >> std::quoted(state);
       --left) {
    File& file = out.files_[path] = {FileUse(use), false, state_of_file(path)};
    const std::string now =
        file.use == FileUse::read ? file.state.contents : std::to_string(file.state.time);
    const bool is_removed = file.state.kind == FileState::Kind::missing && !state.empty();
    const bool is_file = file.state.kind == FileState::Kind::file;
    if (!file.is_result() && (is_file ? !state.ends_with(' ' + now) : is_removed))
      out.mark_incomplete();
  }
  if (!in) out.mark_incomplete();
  return out;
}

}  // namespace ordain::clusters
