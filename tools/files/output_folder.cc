#include "tools/files/output_folder.h"

#include <algorithm>
#include <filesystem>
#include <fstream>
#include <set>
#include <utility>

#include "sim/base/error.h"
#include "sim/base/text.h"
#include "sim/core/job_result.h"
#include "tools/files/folder_lock.h"
#include "tools/files/input_files.h"
#include "tools/files/output_file.h"
#include "tools/files/own_files.h"
#include "tools/files/path_claims.h"
#include "tools/files/sorted_entries.h"
#include "tools/process/lies_in.h"

namespace ordain {
namespace {

namespace fs = std::filesystem;

constexpr const char* kOption = "--output";
constexpr const char* kFirstPart = "part-00000";

void make_folder(const fs::path& path) {
  std::error_code error;
  fs::create_directories(path, error);
  if (fs::is_directory(path, error)) return;
  throw InputError(kOption, {"", "\"" + path.string() + "\" is not a folder and cannot be created",
                             "choose a writable folder", ""});
}

bool is_part_name(const fs::path& path) {
  const std::string name = path.filename().string();
  return name.starts_with("part-") && name.size() == std::string_view(kFirstPart).size() &&
         name.find_first_not_of("0123456789", name.find('-') + 1) == std::string::npos;
}

// Whether the file begins as a job's counters do: a name, a tab and a number.
bool holds_counters(const fs::path& path) {
  std::string text(4096, '\0');
  std::ifstream(path, std::ios::binary)
      .read(text.data(), static_cast<std::streamsize>(text.size()));
  const size_t tab = text.find('\t'), end = text.find('\n');
  return tab < end && end != std::string::npos &&
         parse_u64(text.substr(tab + 1, end - tab - 1)).has_value();
}

// Returns the parts in the order of their numbers, and then the counters.
std::vector<fs::path> job_files_in(const fs::path& folder) {
  std::error_code none;
  std::vector<fs::path> out = sorted_entries(folder);
  std::erase_if(out, [&](const fs::path& path) {
    return !is_part_name(path) || !fs::is_regular_file(path, none);
  });
  const fs::path counters = folder / "counters";
  if (!out.empty() && fs::is_regular_file(counters, none) && holds_counters(counters)) {
    out.push_back(counters);
  }
  return out;
}

// Returns the earlier job's files that are not replaced. A job numbers its parts without gaps, so
// a part after a gap has another origin.
std::vector<fs::path> stale_files_in(const fs::path& folder, const std::set<fs::path>& replaced) {
  const std::vector<fs::path> files = job_files_in(folder);
  std::vector<fs::path> out;
  for (size_t i = files.size(); i-- > 0;) {
    claim_output(kOption, files[i].string());
    if (replaced.contains(files[i])) continue;
    const std::string name = files[i].filename().string();
    if (is_part_name(name) && parse_u64(name.substr(name.find('-') + 1)) != i) {
      throw InputError(
          kOption, {"", "\"" + files[i].string() + "\" would be mistaken for a part of this job",
                    "", "remove it, or choose another folder"});
    }
    out.push_back(files[i]);
  }
  return out;
}

// Returns the results of an earlier job's actions, except those that this command reads or writes.
std::vector<fs::path> stale_results_in(const fs::path& folder) {
  std::vector<fs::path> out = sorted_entries(folder);
  std::erase_if(out, [](const fs::path& path) {
    const auto name = JobResultName::parse("results/" + path.filename().string());
    const std::set<std::string> actions{"collect", "count", "reduce", "take"};
    std::error_code none;
    return !name || !actions.contains(name->action) || !fs::is_regular_file(path, none) ||
           is_claimed(path.string());
  });
  return out;
}

void warn_of_kept_files(const std::vector<fs::path>& files, const Warn& warn) {
  if (files.empty()) return;
  warn({std::string(kOption) + ": files from an earlier job remain, such as \"" +
        files.front().string() + "\""});
}

// A subfolder of parts that this run does not write is either stale or the result of a separate
// command. Only the user knows which.
void require_no_other_results(const fs::path& folder, const std::set<fs::path>& written) {
  for (const fs::path& entry : sorted_entries(folder)) {
    if (written.contains(entry)) continue;
    const std::vector<fs::path> files = sorted_entries(entry);
    if (files.empty() || !std::all_of(files.begin(), files.end(), is_part_name)) continue;
    if (is_claimed(files.front().string())) continue;  // an input
    throw InputError(kOption, {"", "\"" + entry.string() + "\" holds the parts of another job", "",
                               "remove it, or choose another folder"});
  }
}

}  // namespace

OutputFolder::OutputFolder(std::string path) : path_(std::move(path)) {
  claim_output_folder(kOption, path_);
  require_outside_inputs(kOption, fs::path(path_) / kFirstPart);
  for (const fs::path& file : job_files_in(path_)) claim_output(kOption, file.string());
  for (const fs::path& file : claimed_outputs_in(path_)) {
    if (is_part_name(file)) claim_output(kOption, file.string());
  }
  make_folder(path_);
  const OutputFile tried(kOption, (fs::path(path_) / ".ordain").string());
}

void OutputFolder::write(const std::map<std::string, Bytes>& files, const Warn& warn) const {
  if (files.empty()) return;
  const FolderLock lock(path_);  // the parts of two jobs must not mix
  const fs::path root = path_, real_root = resolved_path(root);
  std::set<fs::path> paths, folders;
  for (const auto& [name, contents] : files) {
    const fs::path path = root / name;
    if (!is_path_inside(name) || !lies_in(real_root, resolved_path(path))) {
      throw InputError(kOption,
                       {"", "the run's file \"" + name + "\" would be outside the folder", "", ""});
    }
    require_outside_inputs(kOption, path);
    claim_output(kOption, path.string());
    paths.insert(path);
    folders.insert(path.parent_path());
  }
  const fs::path results = root / "results", top = results.parent_path();
  if (folders != std::set{top}) require_no_other_results(root, folders);
  if (!folders.contains(top)) warn_of_kept_files(job_files_in(top), warn);
  std::vector<fs::path> stale = stale_results_in(results);
  if (!folders.contains(results)) warn_of_kept_files(std::exchange(stale, {}), warn);
  for (const fs::path& file : stale) claim_output(kOption, file.string());
  for (const fs::path& folder : folders) {
    const std::vector<fs::path> found = stale_files_in(folder, paths);
    stale.insert(stale.end(), found.begin(), found.end());
  }
  for (const auto& [name, contents] : files) {
    make_folder((root / name).parent_path());
    write_own_file(kOption, root / name, contents.view(), warn, Backup::hidden);
  }
  for (const fs::path& file : stale) vacate_path(file, warn, Backup::hidden);
}

}  // namespace ordain
