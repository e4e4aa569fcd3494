#include "tools/programs/clusters/commands.h"

#include <filesystem>

#include "sim/base/text.h"
#include "tools/process/search_path.h"
#include "tools/programs/clusters/builds/packages.h"
#include "tools/programs/executable.h"

namespace ordain::clusters {
namespace {

bool is_plain_file(const std::filesystem::path& path, const ClusterFile& file) {
  std::error_code ignored;
  return std::filesystem::is_regular_file(runner::path_on_host(file.mounts, path.string()),
                                          ignored);
}

// Returns "" if a name without "/" is found nowhere. Debian puts servers into /usr/sbin, which is
// not in a user's PATH.
std::string program_path(const std::string& name, const ClusterFile& file) {
  if (name.starts_with("../") && !file.folder_above_build.empty())
    return file.folder_above_build + name.substr(2);
  const std::filesystem::path beside = std::filesystem::path(file.folder) / name;
  if (name.find('/') != std::string::npos || is_plain_file(beside, file)) return beside.string();
  if (const auto folders = file.search_paths.find("PATH"); folders != file.search_paths.end()) {
    for (const std::string& folder : folders->second) {
      if (is_plain_file(folder + '/' + name, file)) return folder + '/' + name;
    }
  }
  if (std::string found = find_in_path(name).string(); !found.empty()) return found;
  return is_plain_file("/usr/sbin/" + name, file) ? "/usr/sbin/" + name : "";
}

std::string advice_for_missing(const std::string& name, const ClusterFile& file) {
  if (name.find(' ') != std::string::npos && file.is_typed_command)
    return "remove the quotes around the command, or write `sh -c` before them";
  if (name.find(' ') != std::string::npos) return "give each argument as an element of the list";
  const std::string packages = packages_to_install(file);
  if (!packages.empty()) return "install it: sudo apt-get install " + packages;
  if (file.packages.empty()) return "install it, or correct the name";
  return "correct the name or the packages; without apt-get, install Debian's packages yourself";
}

// Throws InputError if the program cannot be executed. An installed command keeps its name, since
// a package may link many commands to one script.
std::string path_to_execute(const std::filesystem::path& path, bool is_installed) {
  const std::filesystem::path target = programs::absolute_arguments({path.string()}).front();
  const bool is_renamed = target.filename() != path.filename();
  return (is_installed && is_renamed ? std::filesystem::absolute(path) : target).string();
}

}  // namespace

std::vector<std::string> absolute_command(const CommandTemplate& command, const ClusterFile& file,
                                          Node node) {
  std::vector<std::string> words = expand(command, file, node);
  const std::string name = words.front(),
                    path = runner::path_on_host(file.mounts, program_path(name, file));
  if (path.empty() || (name.starts_with("/usr/") && !is_plain_file(path, file))) {
    throw mistake_in(command.front(), file,
                     {"", "the program " + to_json(shortened(name, 200)) + " was not found", "",
                      advice_for_missing(name, file)});
  }
  const bool is_installed = !path.starts_with(runner::path_on_host(file.mounts, file.folder) + '/');
  try {
    words.front() = runner::path_in_node(file.mounts, path_to_execute(path, is_installed));
  } catch (const InputError& error) {
    Problem problem = error.problems().front();
    problem.message = (file.has_procfile_rules ? name : path) + ": " + problem.message;
    if (problem.suggestion.find("--bin") != std::string::npos) {
      problem.suggestion = "build it for Linux, or put its interpreter first in the command";
    }
    throw mistake_in(command.front(), file, problem);
  }
  for (size_t i = 1; i < words.size() && !file.has_procfile_rules; ++i) {
    const bool is_own = node.role != nullptr && node.role->files.contains(words[i]);
    const std::filesystem::path beside = std::filesystem::path(file.folder) / words[i];
    if (!is_own && is_plain_file(beside, file)) words[i] = beside.string();
  }
  return words;
}

}  // namespace ordain::clusters
