#include "tools/programs/clusters/native_build.h"

#include <cstdio>
#include <filesystem>
#include <fstream>
#include <map>

#include "sim/base/hash.h"
#include "sim/base/text.h"
#include "tools/files/write_repro.h"
#include "tools/programs/clusters/commands.h"
#include "tools/programs/clusters/folder_mirror.h"
#include "tools/programs/clusters/native_command.h"
#include "tools/programs/clusters/packages.h"
#include "tools/programs/clusters/project_copy.h"
#include "tools/programs/launcher.h"

namespace ordain::clusters {
namespace {

namespace fs = std::filesystem;

// It is saved beside the build's folder, and absent while the command runs or after it was killed.
struct BuildState {
  uint64_t hash = 0;            // of the command and its inputs
  bool is_incremental = false;  // the command has worked on top of its own results
};

// The copy that the nodes got last, and the inputs of the build that made it. It follows the state
// in the same file, and only a successful build saves it again: any other may have compiled a
// changed source, which the next one would then not read.
struct BuildCopy {
  BuildInputs inputs;
  uint64_t slot = 0, stamp = 0;
};

// The files among the command's words count as inputs too.
uint64_t hash_of_build(const ClusterFile& file) {
  const std::vector<std::string> words = absolute_command(file.build_command, file, {});
  std::map<std::string, std::string> hashes;
  for (size_t i = 1; i < words.size(); ++i) {
    if (words[i].starts_with(file.folder)) hashes[words[i]] = programs::hash_of_file(words[i]);
  }
  if (words[0].starts_with(file.folder)) hashes[words[0]] = programs::hash_of_file(words[0]);
  for (const Template& input : file.build_inputs) {
    const fs::path path = fs::path(file.folder) / expand(input, file, {});
    std::error_code error;
    if (!fs::exists(path, error)) {
      throw mistake_in(input, file, {"", "there is no file or folder " + path.string(), "", ""});
    }
    hashes[path.string()] = programs::hash_of_file(path.string());
    for (fs::recursive_directory_iterator at(path, error), end; at != end; at.increment(error)) {
      hashes[at->path().string()] = programs::hash_of_file(at->path().string());
    }
  }
  for (const auto& [name, folders] : file.search_paths) hashes[name] = join(folders, ":");
  return mix64(hash_of(words)) ^ hash_of(hashes);
}

std::optional<BuildState> take_build_state(const CacheEntry& entry, BuildCopy& copy) {
  const std::string path = entry.folder() + ".state";
  BuildState state;
  std::ifstream in(path);
  in >> state.hash >> state.is_incremental;
  const bool is_saved = !in.fail();
  in >> copy.slot >> copy.stamp >> copy.inputs;
  fs::remove(path);
  return is_saved && fs::exists(entry.folder()) ? std::optional(state) : std::nullopt;
}

void save_build_state(const CacheEntry& entry, BuildState state) {
  std::ofstream(entry.folder() + ".state") << state.hash << ' ' << state.is_incremental << '\n';
}

void save_build_copy(const CacheEntry& entry, const BuildCopy& copy) {
  std::ofstream(entry.folder() + ".state", std::ios::app) << copy.slot << ' ' << copy.stamp << '\n'
                                                          << copy.inputs;
}

size_t count_subfolders(const std::string& folder) {
  size_t out = 0;
  for (const fs::directory_entry& each : fs::recursive_directory_iterator(folder)) {
    out += fs::is_directory(each.symlink_status()) ? 1 : 0;
  }
  return out;
}

void run_build(ClusterFile file, const CacheEntry& entry, uint64_t hash,
               const std::optional<BuildState>& last, BuildInputs& inputs) {
  file.build_folder = entry.folder();
  std::vector<std::string> words = absolute_command(file.build_command, file, {}), env{"env"};
  // A script that builds in its own folder must do so in the copy.
  if (file.has_procfile_rules && words.front().starts_with(file.folder + '/'))
    words.front().replace(0, file.folder.size(), entry.folder());
  add_search_paths(file, env);
  if (env.size() > 1) words.insert(words.begin(), env.begin(), env.end());
  const std::string packages = packages_to_install(file);
  const std::string failure =
      "the build failed" + (packages.empty() ? "" : " (it may need the packages " + packages + ")");
  std::fputs(("building the programs of " + file.path + "\n").c_str(), stderr);
  const auto copy_sources = [&] {
    if (file.has_procfile_rules) update_project_copy(file.folder, entry.folder());
  };
  if (last && last->hash == hash) copy_sources();
  if (last && last->hash == hash && last->is_incremental) {
    const CommandEnd end = run_in_entry(entry, words, &inputs);
    if (end != CommandEnd::killed) save_build_state(entry, *last);
    if (end == CommandEnd::succeeded) return;
    refuse_with_output(entry, failure, "for a clean build, remove " + entry.folder());
  }
  if (last && last->hash == hash) {
    // A command that needs an empty folder fails, as `mkdir out` does, or nests its new results in
    // the old ones, as `cp -r` does.
    const size_t before = count_subfolders(entry.folder());
    if (run_in_entry(entry, words, &inputs) == CommandEnd::succeeded &&
        count_subfolders(entry.folder()) <= before) {
      return save_build_state(entry, {hash, true});
    }
  }
  entry.clear();
  copy_sources();
  if (run_in_entry(entry, words, &inputs) != CommandEnd::succeeded)
    refuse_with_output(entry, failure);
  save_build_state(entry, {hash, false});
}

}  // namespace

std::string build_natively(ClusterFile& file) {
  file.build_folder = ".";  // a hash cannot depend on the folder that it names
  const Template& place = file.build_command.front();
  const std::string name = safe_file_name(file.defaults.name);
  std::vector<std::string> identity = absolute_command(file.build_command, file, {});
  identity.push_back(file.folder);
  for (const auto& entry : file.search_paths) identity.push_back(join(entry.second, ":"));
  identity.push_back(cache_folder());  // build tools save absolute paths
  const CacheEntry work(file, place, "builds/" + name, hash_of(identity));
  work.require_lock();
  file.cache_leases.push_back(work.lease());
  const uint64_t hash = hash_of_build(file);
  try {
    BuildCopy earlier{BuildInputs(work.folder(), file.has_procfile_rules ? file.folder : "")},
        made = earlier;
    const std::optional<BuildState> last = take_build_state(work, earlier);
    if (last && last->hash != hash) {
      CacheEntry(file, place, "clusters/" + name, last->hash).remove_unless_leased();
    }
    const SourceStamps before = stamps_of_copies(work.folder());
    run_build(file, work, hash, last, made.inputs);
    made.inputs.finish();
    const SourceStamps copied = stamps_of_copies(work.folder());
    const std::set<std::string> edited = changed_sources(before, copied);
    if (file.has_procfile_rules) {
      for (const std::string& source : changed_sources(copied, stamps_of_sources(file.folder)))
        made.inputs.note_late_edit(source);
    }
    const auto use = [&](const CacheEntry& copy, const BuildCopy& record) {
      save_build_copy(work, record);
      file.cache_leases.push_back(copy.lease());
      return copy.folder();
    };
    if (last && last->hash == hash && earlier.stamp != 0) {
      const CacheEntry copy(file, place, "clusters/" + name, earlier.slot);
      if (stamp_of_mirror(copy.folder()) == earlier.stamp &&
          (edited.empty() || !copy.is_leased())) {
        // The nodes also need the files that the build does not use, such as the client's script.
        if (!edited.empty()) {
          update_mirror(work.folder(), copy.folder(), &edited);
          earlier.stamp = stamp_of_mirror(copy.folder());
        }
        const bool has_new_results = has_unmirrored_names(work.folder(), copy.folder());
        if (made.inputs.are_same_as(earlier.inputs, has_new_results)) return use(copy, earlier);
      }
    }
    // The first copy has the path on which the repros of engines up to 0.9 depend.
    for (made.slot = hash;; ++made.slot) {
      const CacheEntry copy(file, place, "clusters/" + name, made.slot);
      if (!copy.is_leased()) {
        update_mirror(work.folder(), copy.folder());
      } else if (!is_mirror_current(work.folder(), copy.folder())) {
        continue;
      }
      made.stamp = stamp_of_mirror(copy.folder());
      return use(copy, made);
    }
  } catch (const fs::filesystem_error& error) {
    work.refuse("the build's file " + error.path1().string() +
                    " cannot be copied: " + error.code().message(),
                "correct that, or set XDG_CACHE_HOME to another folder");
  }
}

}  // namespace ordain::clusters
