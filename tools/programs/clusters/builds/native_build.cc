#include "tools/programs/clusters/builds/native_build.h"

#include <algorithm>
#include <cstdio>
#include <cstdlib>
#include <filesystem>
#include <fstream>
#include <iomanip>
#include <map>
#include <sstream>

#include "sim/base/hash.h"
#include "sim/base/quirks/projects.h"
#include "sim/base/strings.h"
#include "sim/base/text.h"
#include "tools/files/saved_hashes.h"
#include "tools/files/write_repro.h"
#include "tools/process/lies_in.h"
#include "tools/programs/clusters/builds/folder_mirror.h"
#include "tools/programs/clusters/builds/kept_builds.h"
#include "tools/programs/clusters/builds/native_command.h"
#include "tools/programs/clusters/builds/packages.h"
#include "tools/programs/clusters/builds/project_copy.h"
#include "tools/programs/clusters/builds/surroundings.h"
#include "tools/programs/clusters/commands.h"
#include "tools/programs/launcher.h"

namespace ordain::clusters {
namespace {

namespace fs = std::filesystem;

// Returns the variables of .env that the user's environment does not set.
std::vector<std::string> build_variables(const ClusterFile& file, EngineRules rules) {
  if (rules.has(quirk::dot_env_by_lines)) return {};
  std::vector<std::string> out;
  for (const auto& [name, value] : file.dot_env) {
    if (std::getenv(name.c_str()) == nullptr) out.push_back(name + '=' + value);
  }
  return out;
}

// Saved runs name the build's folders, whose hashes must therefore reveal no secret.
std::vector<std::string> with_hashed_secrets(std::vector<std::string> words,
                                             const ClusterFile& file) {
  for (std::string& word : words) {
    const auto is_in_word = [&](const std::string& secret) {
      const std::string value = NameAndValue(secret).value.value_or("");
      return !value.empty() && word.find(value) != std::string::npos;
    };
    if (std::ranges::any_of(file.secrets, is_in_word)) word = hash_of_secret(word);
  }
  return words;
}

// The files among the command's words count as inputs too.
uint64_t hash_of_build(const ClusterFile& file, const std::vector<std::string>& variables) {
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
  if (!variables.empty()) hashes[".env"] = hash_of_secret(hex64(hash_of(variables)));
  return mix64(hash_of(with_hashed_secrets(words, file))) ^ hash_of(hashes);
}

size_t count_subfolders(const std::string& folder) {
  size_t out = 0;
  for (const fs::directory_entry& each : fs::recursive_directory_iterator(folder)) {
    out += !each.is_symlink() && each.is_directory() ? 1 : 0;
  }
  return out;
}

// Runs the command, on top of its last results if they can be trusted.
class Builder {
 public:
  Builder(ClusterFile file, const CacheEntry& entry, uint64_t hash,
          std::vector<std::string> variables)
      : file_(std::move(file)),
        entry_(entry),
        state_path_(entry.folder() + ".state"),
        variables_(std::move(variables)),
        made_{hash} {
    file_.build_folder = entry.folder();
    if (file_.has_procfile_rules) file_.build_folder = place_of_copy(entry.folder(), file_.folder);
    words_ = absolute_command(file_.build_command, file_, {});
    // A script that builds in its own folder must do so in the copy.
    if (file_.has_procfile_rules && words_.front().starts_with(file_.folder + '/'))
      words_.front().replace(0, file_.folder.size(), folder());
    std::vector<std::string> env{"env"};
    add_search_paths(file_, env);
    if (env.size() > 1) words_.insert(words_.begin(), env.begin(), env.end());
    std::ifstream in(state_path_);
    std::string format;
    if (!(in >> format) || format != kFormat || !fs::exists(folder()) ||
        !(in >> last_.hash >> is_incremental_ >> last_.inputs >> last_.sources >> last_.files)) {
      last_ = {};
    }
  }

  uint64_t last_hash() const { return last_.hash; }  // 0: there is none

  const std::vector<std::string>& command() const { return words_; }

  const std::string& folder() const { return file_.build_folder; }

  const Build& build(BuildTool tool) {
    std::fputs(("building the programs of " + file_.path + "\n").c_str(), stderr);
    fs::remove(state_path_);  // a killed build leaves no state
    is_incremental_ = last_.hash == made_.hash &&
                      ((tool == BuildTool::go && confirm_last_build()) || build_incrementally());
    if (!is_incremental_) build_from_scratch();
    made_.files = file_.has_procfile_rules ? snapshot_of_copy(folder(), file_.folder, last_.files)
                                           : take_snapshot(folder(), last_.files);
    save();
    last_ = {};  // later snapshots reuse its memory
    return made_;
  }

 private:
  static constexpr const char* kFormat = "build-state-3";

  void begin() {
    made_.inputs = BuildInputs(folder(), file_.has_procfile_rules ? file_.folder : "");
    if (!file_.has_procfile_rules) return;
    link_surroundings(entry_.folder(), file_.folder);
    made_.sources = snapshot_of_project(file_.folder, last_.sources);
  }

  void copy_sources(const Snapshot& copied) {
    made_.sources =
        update_project_copy(file_.folder, folder(), copied, last_.files, std::move(made_.sources));
  }

  CommandEnd run() {
    const CommandEnd end = run_in_entry(entry_, words_, &made_.inputs, {folder(), variables_});
    if (file_.has_procfile_rules && !has_warned_) warn_of_changed_originals();
    made_.inputs.finish(made_.sources, last_.inputs);
    return end;
  }

  void warn_of_changed_originals() {
    std::set<std::string> paths = made_.inputs.changed_originals();
    if (!made_.inputs.is_complete()) paths.merge(changed_sources(file_.folder, made_.sources));
    const fs::path cache = fs::weakly_canonical(cache_folder());
    std::erase_if(paths, [&](const std::string& path) { return lies_in(cache, path); });
    if (paths.empty()) return;
    has_warned_ = true;
    const std::string name = fs::path(*paths.begin()).lexically_relative(file_.folder);
    const std::string others =
        paths.size() > 1 ? " and " + std::to_string(paths.size() - 1) + " more" : "";
    const char* advice = name.starts_with("../")
                             ? "to avoid that, move the Procfile to a folder that contains both"
                             : "use relative paths within the project, such as "
                               "`.venv/bin/python -m pip` for `.venv/bin/pip`";
    file_.warn({"the build has changed your own file " + name + others +
                ", outside its copy of the project; " + advice});
  }

  // Says so if there is a change, which then requires an empty folder.
  bool reports(const std::string& change) const {
    if (change.empty()) return false;
    const std::string start = file_.folder + '/';
    const std::string name = change.substr(change.starts_with(start) ? start.size() : 0);
    std::fputs(("building from scratch, because " + name + " has changed\n").c_str(), stderr);
    return true;
  }

  // Tracing costs several times as much as a build with nothing to do. The last trace still
  // describes the results if they come out the same. Returns false if a new trace is needed.
  bool confirm_last_build() {
    if (!last_.inputs.is_complete() || !last_.inputs.has_unchanged_sources() ||
        run_in_entry(entry_, words_, nullptr, {folder(), variables_}) != CommandEnd::succeeded)
      return false;
    Snapshot files = snapshot_of_copy(folder(), file_.folder, last_.files);
    if (!has_same_files(files, last_.files)) return false;
    last_.files = std::move(files);
    begin();
    copy_sources(last_.sources);
    made_.inputs = std::move(last_.inputs);
    return true;
  }

  // Returns false if the command must run in an empty folder.
  bool build_incrementally() {
    const BuildInputs& earlier = last_.inputs;
    if (reports(earlier.removed_source()) || reports(earlier.changed_variable(words_)))
      return false;
    begin();
    if (reports(conflicting_source(folder(), last_.sources, earlier, made_.sources))) {
      return false;
    }
    copy_sources(last_.sources);
    backdate_binaries(folder(), last_.sources, made_.sources);
    // A command that needs an empty folder fails, as `mkdir out` does, or nests its new results in
    // the old ones, as `cp -r` does.
    const size_t before = is_incremental_ ? 0 : count_subfolders(folder());
    const CommandEnd end = run();
    const bool succeeded = end == CommandEnd::succeeded;
    if (!is_incremental_ && (!succeeded || count_subfolders(folder()) > before)) return false;
    if (succeeded && reports(earlier.change_missed_by(made_.inputs))) return false;
    made_.inputs.inherit(earlier);
    if (end == CommandEnd::failed) save();
    if (!succeeded)
      refuse(file_.is_typed_command ? "" : "for a clean build, remove " + entry_.folder());
    return true;
  }

  // A machine may have a project's binaries, but not the tools that make them.
  void build_from_scratch() {
    entry_.clear();
    begin();
    copy_sources({});
    const bool has_binaries = backdate_binaries(folder(), {}, made_.sources);
    const CommandEnd end = run();
    if (end == CommandEnd::succeeded) return;
    refuse(has_binaries && end != CommandEnd::killed && !file_.is_typed_command
               ? "to test the project's binaries as they are, remove the line `build:`"
               : "");
  }

  void save() const {
    std::ofstream(state_path_) << kFormat << ' ' << made_.hash << ' ' << is_incremental_ << '\n'
                               << made_.inputs << made_.sources << made_.files;
  }

  [[noreturn]] void refuse(const std::string& suggestion) const {
    const std::string packages = packages_to_install(file_);
    const std::string hint = packages.empty() ? "" : " (it may need the packages " + packages + ")";
    refuse_with_output(entry_, "the build failed" + hint, suggestion);
  }

  ClusterFile file_;
  const CacheEntry& entry_;
  std::string state_path_;
  std::vector<std::string> words_, variables_;
  bool has_warned_ = false;
  bool is_incremental_ = false;  // the command has worked on top of its own results
  Build last_, made_;
};

std::string name_of_copies(const ClusterFile& file) {
  return "clusters/" + safe_file_name(file.defaults.name);
}

CacheEntry copy_of_build(const ClusterFile& file, uint64_t slot) {
  return {file, file.build_command.front(), name_of_copies(file), slot};
}

// Release 0.11 kept one earlier build, as the nodes' copy. Its campaigns may still need it.
void keep_build_of_0_11(const ClusterFile& file, const CacheEntry& work) {
  std::ifstream in(work.folder() + ".state");
  Build old;
  uint64_t slot = 0, unused = 0;
  if (!(in >> old.hash >> unused >> slot >> unused)) return;
  const CacheEntry copy = copy_of_build(file, slot);
  if (!fs::exists(copy.folder())) return;
  old.inputs = BuildInputs::read_format_of_0_11(in);
  old.files = take_snapshot(copy.folder(), {});
  // A result may have replaced one of the listed sources, but only if the build has used that.
  std::ifstream list(copy.folder() + "/.ordain-sources");
  std::map<std::string, FileState> sources;
  for (std::string name, stamp; list >> std::quoted(name) >> std::quoted(stamp);) {
    if (!old.inputs.contains(fs::path(file.folder) / name))
      sources[name] = state_in(old.files, name);
  }
  old.sources.assign(sources.begin(), sources.end());
  KeptBuilds(work.folder()).keep(old, copy.folder());
}

// Returns the hashes of the saved files that were in a copy of the build, by their relative paths.
std::map<std::string, std::string> recorded_files(const ClusterFile& file,
                                                  const SavedProgram& saved) {
  const std::string start = '/' + name_of_copies(file) + '-';
  std::map<std::string, std::string> out;
  for (const auto& [path, hash] : saved.files) {
    const size_t at = path.find(start);
    if (at != path.npos && !is_secret_file(path))
      out[path.substr(path.find('/', at + start.size()) + 1)] = hash;
  }
  return out;
}

// Shards that start together have saved no hashes yet. The first one records those of its build
// here, and the record lasts while any of them runs. The build's lock protects its contents.
class RunningShards {
 public:
  RunningShards(ClusterFile& file, std::vector<std::string> identity, const std::string& group) {
    if (group.empty()) return;
    identity.push_back(group);
    const CacheEntry entry(file, file.build_command.front(), "builds/shards", hash_of(identity));
    entry.remove_unless_leased();
    file.cache_leases.push_back(entry.lease());
    record_ = entry.folder() + ".state";
  }

  std::map<std::string, std::string> recorded_files() const {
    Snapshot files;
    if (!record_.empty()) std::ifstream(record_) >> files;
    std::map<std::string, std::string> out;
    for (const auto& [name, state] : files) {
      if (state.kind == FileState::Kind::file) out[name] = state.contents;
    }
    return out;
  }

  void record(const Snapshot& files) const {
    if (!record_.empty()) std::ofstream(record_) << files;
  }

 private:
  std::string record_;  // empty unless this command is a shard
};

}  // namespace

void build_natively(ClusterFile& file, const SavedProgram& saved, BuildTool tool) {
  file.build_folder = ".";  // a hash cannot depend on the folder that it names
  std::vector<std::string> identity =
      with_hashed_secrets(absolute_command(file.build_command, file, {}), file);
  identity.push_back(file.folder);
  for (const auto& entry : file.search_paths) identity.push_back(join(entry.second, ":"));
  identity.push_back(cache_folder());                             // build tools save absolute paths
  const RunningShards shards(file, identity, saved.shard_group);  // before waiting for the lock
  const CacheEntry work(file, file.build_command.front(),
                        "builds/" + safe_file_name(file.defaults.name), hash_of(identity));
  work.require_lock();
  file.cache_leases.push_back(work.lease());
  const std::vector<std::string> variables = build_variables(file, saved.rules);
  const uint64_t hash = hash_of_build(file, variables);
  try {
    keep_build_of_0_11(file, work);
    Builder builder(file, work, hash, variables);
    if (const uint64_t last = builder.last_hash(); last != 0 && last != hash)
      copy_of_build(file, last).remove_unless_leased();
    const Build& made = builder.build(tool);
    const KeptBuilds kept(work.folder());
    kept.keep(made, builder.folder());
    if (file.has_procfile_rules) file.folder_above_build = fs::path(builder.folder()).parent_path();
    // A repro repeats a run of the past, but a campaign's verdict is about the present program.
    const auto is_eligible = [&](const BuildInputs& inputs) {
      return saved.is_repro || inputs.changed_variable(builder.command()).empty();
    };
    const auto earlier = kept.select(
        made, file.folder,
        saved.files.empty() ? shards.recorded_files() : recorded_files(file, saved), is_eligible);
    file.defaults.has_earlier_build = earlier.has_value();
    const Snapshot& wanted = earlier ? *earlier : made.files;
    shards.record(wanted);
    const auto original_of = [&](const std::string& name) {
      const FileState& state = state_in(wanted, name);
      const bool is_current = state.has_contents_of(state_in(made.files, name));
      return is_current ? fs::path(builder.folder()) / name : kept.path_of(state);
    };
    // The first copy has the path on which the repros of engines up to 0.9 depend.
    for (uint64_t slot = hash;; ++slot) {
      const CacheEntry copy = copy_of_build(file, slot);
      if (!update_mirror(copy, wanted, original_of)) continue;
      file.cache_leases.push_back(copy.lease());
      file.build_folder = copy.folder();
      return kept.prune();
    }
  } catch (const fs::filesystem_error& error) {
    work.refuse("the build's file " + error.path1().string() +
                    " cannot be copied: " + error.code().message(),
                "correct that, or set XDG_CACHE_HOME to another folder");
  }
}

}  // namespace ordain::clusters
