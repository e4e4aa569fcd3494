#include "tools/programs/clusters/caller_variables.h"

#include <algorithm>
#include <array>
#include <cstdlib>
#include <filesystem>
#include <sstream>
#include <utility>

#include "sim/base/hash.h"
#include "sim/base/quirks/projects.h"
#include "sim/base/strings.h"
#include "sim/base/text.h"
#include "tools/files/saved_hashes.h"
#include "tools/files/variables.h"

extern char** environ;  // NOLINT(readability-redundant-declaration): POSIX has no header for it

namespace ordain::clusters {
namespace {

namespace fs = std::filesystem;

struct CodeVariable {
  enum class Kind : uint8_t { search_path, folder, version };
  const char* name;
  Kind kind = Kind::search_path;
  const char* default_in_home = nullptr;  // the command's own HOME is private
};

constexpr auto kCodeVariables = std::to_array<CodeVariable>({
    {"CLASSPATH"},
    {"ERL_LIBS"},
    {"GEM_PATH"},
    {"LD_LIBRARY_PATH"},
    {"NODE_PATH"},
    {"PERL5LIB"},
    {"PYTHONPATH"},
    {"RUBYLIB"},
    {"CARGO_HOME", CodeVariable::Kind::folder, ".cargo"},
    {"CONDA_PREFIX", CodeVariable::Kind::folder},
    {"GEM_HOME", CodeVariable::Kind::folder},
    {"GOROOT", CodeVariable::Kind::folder},
    {"JAVA_HOME", CodeVariable::Kind::folder},
    {"PYTHONUSERBASE", CodeVariable::Kind::folder, ".local"},
    {"RUSTUP_HOME", CodeVariable::Kind::folder, ".rustup"},
    {"VIRTUAL_ENV", CodeVariable::Kind::folder},
    {"PYENV_VERSION", CodeVariable::Kind::version},
    {"RBENV_VERSION", CodeVariable::Kind::version},
    {"RUSTUP_TOOLCHAIN", CodeVariable::Kind::version},
});

std::vector<std::string> tried_variables;

std::string exported_value(const std::string& name) {
  const char* value = std::getenv(name.c_str());
  return value != nullptr ? value : "";
}

// Returns "" unless it exists.
std::string folder_in_home(const std::string& name) {
  const fs::path folder = fs::path(exported_value("HOME")) / name;
  std::error_code ignored;
  return folder.is_absolute() && fs::exists(folder, ignored) ? folder.string() : "";
}

std::string value_on_host(const CodeVariable& variable) {
  const std::string value = exported_value(variable.name);
  const bool has_default = value.empty() && variable.default_in_home != nullptr;
  return has_default ? folder_in_home(variable.default_in_home) : value;
}

std::string key_of_inherited(const std::string& name) { return "the inherited " + name; }

// A host that lacks a saved run's variable sets this one instead, which takes the same memory.
std::string stand_in_for(std::string name) {
  name.back() = '_';
  return name;
}

// The project's copy has the same path in every clone, and the command may write to it.
std::string path_for_command(const ClusterFile& file, const std::string& path) {
  if (file.project.empty() || !path.starts_with('/')) return path;
  std::error_code ignored;
  const std::string relative = saved_path(fs::weakly_canonical(path, ignored), file.project);
  if (!relative.starts_with('.')) return path;
  return (fs::path(file.folder) / relative / "").lexically_normal().parent_path();
}

// Runtimes copy the value to their heap, so it is padded to one length on every host, as PATH is.
std::string value_for_command(const ClusterFile& file, CodeVariable::Kind kind,
                              const std::string& value) {
  constexpr size_t kLengthOfFolder = 128, kLengthOfSearchPath = 1024;
  if (kind == CodeVariable::Kind::version) return value;
  const auto padded = [](std::string text, size_t length) {
    return text.append(length - text.size() % length, '/');
  };
  if (kind == CodeVariable::Kind::folder)
    return padded(path_for_command(file, value), kLengthOfFolder);
  std::string out;
  std::istringstream entries(value + ':');
  for (std::string entry; std::getline(entries, entry, ':');)
    out += path_for_command(file, entry) + ':';
  return padded(out + "/nonexistent", kLengthOfSearchPath);
}

}  // namespace

void select_caller_variables(ClusterFile& file, const SavedProgram& saved) {
  for (const CodeVariable& variable : kCodeVariables) {
    std::string name = variable.name;
    if (file.search_paths.contains(name) || file.servers.front().environment.contains(name))
      continue;
    const bool is_set = !value_on_host(variable).empty();
    const bool is_wanted =
        saved.files.empty() ? is_set : saved.files.contains(key_of_inherited(name));
    if (!is_wanted && !saved.files.contains(key_of_inherited(stand_in_for(name)))) continue;
    if (!is_wanted || !is_set) name = stand_in_for(name);
    file.hashes[key_of_inherited(name)] = hex64(hash_of(name));
  }
}

std::vector<std::string> caller_variables(const ClusterFile& file, EngineRules rules) {
  std::vector<std::string> out;
  if (rules.has(quirk::only_path_inherited)) {
    if (!file.project.empty() && !file.mounts.empty() && !folder_in_home(".local/lib").empty())
      out.push_back("PYTHONUSERBASE=" + exported_value("HOME") + "/.local");
    return out;
  }
  for (const std::string& name : tried_variables) {
    if (!file.search_paths.contains(name)) out.push_back(name + '=' + exported_value(name));
  }
  for (const CodeVariable& variable : kCodeVariables) {
    for (const std::string& name : {std::string(variable.name), stand_in_for(variable.name)}) {
      if (file.hashes.contains(key_of_inherited(name)))
        out.push_back(name + '=' + value_for_command(file, variable.kind, value_on_host(variable)));
    }
  }
  return out;
}

// The command has its own search path and working directory, and could not write to a real TMPDIR
// or CARGO_TARGET_DIR.
std::vector<std::string> exported_variables() {
  std::vector<std::string> out;
  for (char** each = environ; *each != nullptr; ++each) {
    const std::string name = NameAndValue(*each).name;
    const bool is_plain = !name.empty() && size_of_variable_name(name) == name.size();
    if (is_plain && !is_listed(name, {"CARGO_TARGET_DIR", "PATH", "PWD", "TMPDIR"}))
      out.push_back(name);
  }
  std::ranges::sort(out);
  return out;
}

void try_caller_variables(std::vector<std::string> names) { tried_variables = std::move(names); }

}  // namespace ordain::clusters
