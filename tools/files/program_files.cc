#include "tools/files/program_files.h"

#include <algorithm>
#include <filesystem>
#include <set>

#include "sim/base/error.h"
#include "sim/base/text.h"
#include "sim/core/program.h"
#include "sim/run/engine_version.h"
#include "sim/scenario/repro.h"
#include "tools/files/path_claims.h"
#include "tools/files/saved_hashes.h"
#include "tools/process/lies_in.h"

namespace ordain {
namespace {

constexpr const char* kAmd64Name = "x86-64";
constexpr const char* kArm64Name = "arm64";

bool only_bundled_protocols = false;

std::string_view last_component(std::string_view path) { return path.substr(path.rfind('/') + 1); }

using TextsByName = std::map<std::string, std::string>;

void record_texts(Value& tree, const char* key, const TextsByName& texts) {
  Value object = Value::object();
  for (const auto& [name, text] : texts) object.set(name, Value::string(text));
  tree.find("repro")->set(key, std::move(object));
}

// Both return hashes by the paths on this host.
TextsByName files_read_now(ProgramLauncher& launcher) {
  const std::string project = launcher.selection().project;
  TextsByName out;
  for (const auto& [path, hash] : launcher.files_read()) out[path_from_saved(path, project)] = hash;
  return out;
}

TextsByName files_of_repro(const Scenario& repro, ProgramLauncher& launcher) {
  const std::string project = launcher.selection().project;
  const Value* saved = repro.tree.at_pointer("/repro/files");
  TextsByName out;
  for (size_t i = 0; saved != nullptr && i < saved->keys.size(); ++i)
    out[path_from_saved(saved->keys[i].name, project)] = saved->items[i].text;
  return out;
}

// Returns "NAME=SAVED (now VALUE)" for each saved entry that differs.
std::vector<std::string> changed_texts(const Scenario& repro, const char* pointer,
                                       const TextsByName& now) {
  std::vector<std::string> out;
  const Value* saved = repro.tree.at_pointer(pointer);
  for (size_t i = 0; saved != nullptr && i < saved->keys.size(); ++i) {
    const std::string &name = saved->keys[i].name, &text = saved->items[i].text;
    if (now.contains(name) && now.at(name) == text) continue;
    out.push_back(shortened(name + '=' + text, 200) +
                  (now.contains(name) ? " (now " + now.at(name) + ")" : ""));
  }
  return out;
}

bool lies_in_any(const std::string& path, const std::vector<std::string>& folders) {
  return std::any_of(folders.begin(), folders.end(),
                     [&](const std::string& folder) { return lies_in(folder, path); });
}

bool is_system_file(const std::string& path) {
  return lies_in_any(path, {"/bin", "/etc", "/lib", "/lib64", "/sbin", "/usr/bin", "/usr/lib",
                            "/usr/lib64", "/usr/libexec", "/usr/sbin", "/usr/share"});
}

// One user may have installed a package that the other has fetched.
bool has_moved_system_file(const TextsByName& saved, const TextsByName& now) {
  for (const auto& [old, old_hash] : saved) {
    if (now.contains(old)) continue;
    for (const auto& [path, hash] : now) {
      if (old.ends_with(path) && is_system_file(path)) return true;
      if (path.ends_with(old) && is_system_file(old)) return true;
    }
  }
  return false;
}

// A recorded file may have moved with its project, and then keeps its name and contents.
std::vector<std::string> added_files(const TextsByName& saved, const TextsByName& now,
                                     const std::vector<std::string>& changed) {
  std::set<std::string> paths(changed.begin(), changed.end());
  std::set<std::pair<std::string_view, std::string_view>> contents;
  for (const auto& [path, hash] : saved) {
    paths.insert(path);
    contents.emplace(last_component(path), hash);
  }
  std::vector<std::string> out;
  for (const auto& [path, hash] : now) {
    if (path.starts_with('/') && !paths.contains(path) && !is_system_file(path) &&
        !contents.contains({last_component(path), hash}))
      out.push_back(path);
  }
  return out;
}

}  // namespace

ProgramLauncher* launcher_of(const Registry& registry, const std::string& protocol) {
  const Protocol* found = registry.find(protocol);
  return found != nullptr ? found->launcher.get() : nullptr;
}

void note_command_inputs(const std::vector<std::string>& words) {
  for (const std::string& word : words) {
    note_input(word);
    note_input(word.substr(word.find('=') + 1));
  }
}

bool has_only_bundled_protocols() { return only_bundled_protocols; }
void set_only_bundled_protocols(bool only) { only_bundled_protocols = only; }

std::string own_processor() {
#ifdef __aarch64__
  return kArm64Name;
#else
  return kAmd64Name;
#endif
}

void record_processor(Value& tree) {
  tree.find("repro")->set("processor", Value::string(own_processor()));
}

std::string other_processor(const Registry& registry, const Scenario& repro) {
  if (launcher_of(registry, repro.protocol) == nullptr) return "";
  const Value* saved = repro.tree.at_pointer("/repro/processor");
  if (saved == nullptr && read_repro(repro).engine == kEngineVersion) return "";
  // Older engines ran programs only on x86-64.
  const std::string name = saved != nullptr ? saved->text : kAmd64Name;
  if (name != kAmd64Name && name != kArm64Name) {
    throw InputError(repro.source, Problem{"/repro/processor", "this processor is unknown",
                                           "one of: x86-64, arm64", "correct or remove this key"});
  }
  return name == own_processor() ? "" : name;
}

void record_program_files(Value& tree, ProgramLauncher& launcher) {
  record_processor(tree);
  const ProgramSelection selection = launcher.selection();
  if (!selection.versions.empty()) record_texts(tree, "versions", selection.versions);
  if (!selection.variables.empty()) record_texts(tree, "variables", selection.variables);
  if (!selection.folder.empty()) tree.find("repro")->set("folder", Value::string(selection.folder));
  record_texts(tree, "files", launcher.files_read());
}

ChangedFiles changed_program_files(const Scenario& repro, ProgramLauncher& launcher) {
  if (repro.tree.at_pointer("/repro/files") == nullptr) return {};
  const TextsByName saved = files_of_repro(repro, launcher), now = files_read_now(launcher);
  const ProgramSelection selection = launcher.selection();
  std::set<std::string> hashes_now, hashes_saved;
  for (const auto& [path, hash] : now) hashes_now.insert(hash);
  for (const auto& [path, hash] : saved) hashes_saved.insert(hash);
  ChangedFiles out;
  for (const auto& entry : saved) {
    const std::string &path = entry.first, &hash = entry.second;
    auto same = now.find(path);
    if (same == now.end() && hashes_now.contains(hash)) continue;
    if (same == now.end()) {
      same = std::find_if(now.begin(), now.end(), [&](const auto& file) {
        return last_component(file.first) == last_component(path) &&
               !hashes_saved.contains(file.second);
      });
    }
    if (same == now.end()) {
      out.unread.push_back(path);
    } else if (const HashMatch match = compare_hashes(path, hash, same->second, selection);
               match != HashMatch::same) {
      (match == HashMatch::changed ? out.changed : out.unknown).push_back(same->first);
    }
  }
  out.added = added_files(saved, now, out.changed);
  for (const std::string& path : out.unknown) std::erase(out.added, path);
  return out;
}

void require_same_variables(const Registry& registry, const Scenario& repro) {
  ProgramLauncher* launcher = launcher_of(registry, repro.protocol);
  if (launcher == nullptr) return;
  const ChangedFiles files = changed_program_files(repro, *launcher);
  const auto refuse = [&](const std::vector<std::string>& names, const char* difference) {
    for (const std::string& name : names) {
      if (!name.starts_with(kSavedVariable)) continue;
      throw InputError(repro.source, Problem{"", shortened(name, 100) + difference, "",
                                             "set it as in the test, or replay with --lenient"});
    }
  };
  refuse(files.unread, " was set when this run was saved, but is missing now");
  refuse(files.changed, " had another value when this run was saved");
}

std::vector<std::string> added_folders(const Scenario& repro, ProgramLauncher& launcher) {
  namespace fs = std::filesystem;
  const std::vector<std::string> added = changed_program_files(repro, launcher).added;
  TextsByName recorded = files_read_now(launcher);
  for (const std::string& path : added) recorded.erase(path);
  std::set<fs::path> old_folders{"/"};
  const auto add_folders = [&](fs::path folder) {
    while (old_folders.insert(folder).second) folder = folder.parent_path();
  };
  std::error_code ignored;
  add_folders(fs::current_path(ignored));
  for (const auto& [path, hash] : recorded) add_folders(fs::path(path).parent_path());
  std::set<std::string> out;
  for (const std::string& path : added) {
    fs::path top = path;
    while (!old_folders.contains(top.parent_path())) top = top.parent_path();
    out.insert(top.parent_path() == "/" ? path : top.string());
  }
  return {out.begin(), out.end()};
}

bool only_system_files_changed(const Scenario& repro, ProgramLauncher& launcher) {
  const ProgramSelection now = launcher.selection();
  const bool same_versions = changed_texts(repro, "/repro/versions", now.versions).empty();
  // Conda writes the cache's path into the files, and a package's dependencies get updates.
  const auto is_provided = [&](const std::string& path) {
    const bool is_fetched =
        lies_in_any(path, now.package_folders) || path.find("/ordain/packages/") != path.npos;
    return is_system_file(path) || (same_versions && is_fetched);
  };
  const auto [changed, unread, added, unknown] = changed_program_files(repro, launcher);
  return (!changed.empty() ||
          has_moved_system_file(files_of_repro(repro, launcher), files_read_now(launcher))) &&
         std::all_of(changed.begin(), changed.end(), is_provided) &&
         std::all_of(unread.begin(), unread.end(), is_provided);
}

void warn_of_other_selection(const Scenario& repro, ProgramLauncher& launcher, const Warn& warn) {
  const ProgramSelection now = launcher.selection();
  for (const std::string& text : changed_texts(repro, "/repro/variables", now.variables)) {
    warn({"this run was saved with --var " + text});
  }
  for (const std::string& text : changed_texts(repro, "/repro/versions", now.versions)) {
    warn({"this run was saved with the package " + text});
  }
}

}  // namespace ordain
