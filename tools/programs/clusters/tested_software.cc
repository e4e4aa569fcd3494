#include "tools/programs/clusters/tested_software.h"

#include <algorithm>
#include <filesystem>
#include <fstream>
#include <set>
#include <sstream>

#include "sim/base/strings.h"
#include "tools/process/lies_in.h"
#include "tools/process/search_path.h"
#include "tools/programs/clusters/builds/native_command.h"
#include "tools/programs/clusters/commands.h"

namespace ordain::clusters {
namespace {

namespace fs = std::filesystem;

bool is_in_package(const Package& package, const fs::path& program) {
  return !package.root.empty() && lies_in(package.root, program);
}

bool is_from_debian(const fs::path& program) {
  return is_listed(program.parent_path().string(), {"/usr/bin", "/usr/sbin", "/bin", "/sbin"}) ||
         lies_in("/usr/lib", program);
}

// Returns "" for an interpreter, whose version says nothing about the server.
std::string installed_version(const fs::path& program) {
  const std::string name = program.filename().string();
  if (name.starts_with("python") || is_listed(name, {"sh", "bash", "env"})) return "";
  const QueryResult owner = run_query({"dpkg-query", "-S", program.string()});
  if (!owner.succeeded) return "";
  const QueryResult version = run_query(
      {"dpkg-query", "-W", "-f", "${Version}", owner.output.substr(0, owner.output.find(':'))});
  return version.succeeded ? version.output : "";
}

// A folder also has the programs of dependencies, so the names must begin alike, as "mariadbd" and
// "mariadb-server-core" do.
std::string version_of_program(const ClusterFile& file, const fs::path& program) {
  if (is_from_debian(program)) return installed_version(program);
  const std::string stem = program.filename().string().substr(0, 4);
  std::set<std::string> versions;
  for (const Package& package : file.packages) {
    if (!is_in_package(package, program)) continue;
    if (package.name == program.filename()) return package.version;
    if (package.name.starts_with(stem)) versions.insert(package.version);
  }
  return versions.size() == 1 ? *versions.begin() : "";
}

void require_pinned_program(const ClusterFile& file, const CommandTemplate& command, Node node,
                            const fs::path& program) {
  if (program.parent_path() == file.folder) return;
  const std::string name = expand(command, file, node).front();
  const Package* pinned = nullptr;
  for (const Package& package : file.packages) {
    if (is_in_package(package, program)) return;
    if (package.alias == name && package.request != package.name) pinned = &package;
  }
  if (pinned == nullptr || (pinned->prefix == "/usr" && is_from_debian(program))) return;
  throw mistake_in(command.front(), file,
                   {"", program.string() + " is not from the package " + pinned->request, "",
                    "name a program in {{package." + name + "}}, which is " + pinned->prefix});
}

// Returns the shim that the program is, or that its #! line finds; otherwise an empty path.
fs::path shim_of_program(const ClusterFile& file, const fs::path& program) {
  const auto is_shim = [](const fs::path& path) {
    return path.parent_path().filename() == "shims";
  };
  if (is_shim(program)) return program;
  std::string start(100, ' '), launcher, name;
  std::ifstream(program).read(start.data(), static_cast<std::streamsize>(start.size()));
  std::istringstream(start) >> launcher >> name;
  if (launcher != "#!/usr/bin/env") return {};
  std::error_code ignored;
  for (const Package& package : file.packages) {
    if (package.prefix != "/usr" && fs::exists(package.prefix + "/bin/" + name, ignored)) return {};
  }
  const fs::path found = find_in_path(name);
  return is_shim(found) ? found : fs::path();
}

// Returns the program that `env` or a package's with-SUITE starts, or else `program` itself.
std::string launched_program(const ClusterFile& file, const CommandTemplate& command, Node node,
                             const fs::path& program) {
  const auto has_launcher = [&](const Package& package) {
    return is_in_package(package, program) &&
           program.filename() == "with-" + package.source.substr(package.source.find('/') + 1);
  };
  const bool is_launcher = program.filename() == "env" ||
                           std::any_of(file.packages.begin(), file.packages.end(), has_launcher);
  if (command.size() < 2 || !is_launcher) return program.string();
  try {
    return absolute_command({command[1]}, file, node).front();
  } catch (const InputError&) {  // an option, or a program that only the node can find
    const std::string word = expand(command[1], file, node);
    return word.starts_with('/') ? word : program.string();
  }
}

}  // namespace

void identify_software(ClusterFile& file) {
  std::set<std::string> shims;
  const auto program_of = [&](const CommandTemplate& command, Node node) {
    std::string program = absolute_command(command, file, node).front();
    require_pinned_program(file, command, node, program);
    const fs::path shim = shim_of_program(file, program);
    if (!shim.empty() && shims.insert(shim.string()).second) {
      file.warn({shim.string() +
                 " is a version manager's shim, which slows down every start of a node; "
                 "put the real program's folder first in PATH"});
    }
    return program;
  };
  const auto add = [&](const Role& role, const CommandTemplate& command,
                       const std::string& suffix) {
    std::set<std::string> seen;
    for (Node node{&role, 1}; node.index <= role.count; ++node.index) {
      const std::string program = launched_program(file, command, node, program_of(command, node));
      if (!seen.insert(program).second) continue;
      file.defaults.server_programs.push_back({(node.index == 1 ? role.name : node.name()) + suffix,
                                               program, version_of_program(file, program)});
    }
  };
  for (const Role& role : file.servers) {
    add(role, role.command, "");
    for (const auto& [name, version] : role.versions) add(role, version.command, '/' + name);
  }
  if (file.clients.count > 0) program_of(file.clients.command, {&file.clients, 1});
  for (const Package& package : file.packages) {
    if (package.source.empty()) continue;
    file.defaults.fetched_packages.push_back({package.name, package.prefix, package.version});
  }
}

}  // namespace ordain::clusters
