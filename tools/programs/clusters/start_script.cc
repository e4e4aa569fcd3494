#include "tools/programs/clusters/start_script.h"

#include <algorithm>
#include <cctype>
#include <cstdlib>
#include <set>

#include "sim/base/strings.h"
#include "sim/base/text.h"
#include "sim/core/dotted_address.h"
#include "tools/files/typed_command.h"
#include "tools/programs/clusters/fixed_paths.h"
#include "tools/programs/clusters/placeholders.h"

namespace ordain::clusters {
namespace {

constexpr char kVariableMark = '\x01';  // surrounds the name of a variable in place of its value

ClusterFile with_marked_secrets(ClusterFile file, const std::vector<std::string>& assignments) {
  const ProgramSelection known = selection_of(file);
  for (const std::string& assignment : assignments) {
    const std::string name = NameAndValue(assignment).name;
    if (!known.variables.contains(name))
      file.variables[name] = kVariableMark + name + kVariableMark;
  }
  return file;
}

std::string script_word(const std::string& word) {
  const char* path = std::getenv("PATH");  // add_search_paths() appends it, and some padding
  const size_t inherited = path != nullptr ? word.rfind(":" + std::string(path) + ":") : word.npos;
  if (word.starts_with("PATH=") && inherited != word.npos)
    return shell_quoted(word.substr(0, inherited)) + R"(:"$PATH")";
  std::string out;
  for (size_t at = 0, piece = 0; at < word.size(); ++piece) {
    const size_t end = std::min(word.find(kVariableMark, at), word.size());
    std::string text = word.substr(at, end - at);
    at = end + 1;
    if (piece % 2 == 0) {
      out += text.empty() ? "" : shell_quoted(text);
      continue;
    }
    std::replace_if(
        text.begin(), text.end(), [](unsigned char c) { return std::isalnum(c) == 0; }, '_');
    out += "\"${VAR_" + text + ":?set it to the value of --var}\"";
  }
  return out.empty() ? "''" : out;
}

// The values of .env may be secrets, so the script reads them from that file.
std::optional<std::string> reference_to_dot_env(const ClusterFile& file, const std::string& word) {
  const std::string name = word.substr(0, word.find('='));
  const auto found = file.dot_env.find(name);
  if (found == file.dot_env.end() || word != name + '=' + found->second) return std::nullopt;
  return '"' + name + "=${dot_env[" + name + "]-}\"";
}

// Returns the environment and the command. The program's path must exist, so it hides no variable.
std::vector<std::string> start_words(const ClusterFile& file, ClusterFile marked, Node node,
                                     const CommandInFile& command_of, const ProgramStart& how,
                                     std::set<std::string>& links) {
  const programs::ProgramCommand real = command_of(file, how);
  for (const runner::Mount& mount : real.mounts) {
    if (mount.is_shared && mount.seen != kProjectInNode) continue;
    const std::string use =
        mount.seen == runner::kHome ? "use_project" : "link " + shell_quoted(mount.seen);
    links.insert("  " + use + " " + shell_quoted(mount.real));
  }
  Role& role = marked.servers.at(node.role - file.servers.data());
  CommandTemplate& words =
      how.variant.empty() ? role.command : role.versions.at(how.variant).command;
  const std::string program = expand(words, marked, {&role, node.index}).front();
  const bool has_marked_program = program.find(kVariableMark) != std::string::npos;
  if (has_marked_program) words.front().text = replace_all(real.bin, "{{", "{{{{");
  const programs::ProgramCommand command = command_of(marked, how);
  std::vector<std::string> out = command.environment;
  out.push_back(command.bin);
  out.insert(out.end(), command.arguments.begin(), command.arguments.end());
  return out;
}

}  // namespace

std::string start_script(const ClusterFile& file, const std::vector<std::string>& assignments,
                         const CommandInFile& command_of,
                         const std::map<std::string, std::string>& versions) {
  constexpr size_t kWidth = 96;
  const ClusterFile fixed = with_fixed_paths(file);
  std::set<std::string> links;
  std::string starts;
  for (const auto& [name, version] : versions) {
    const Node node = find_node(fixed, name).value();
    const Role& role = *node.role;
    const std::string host = " " + dotted_address(role.first_address + node.index - 1);
    if (is_role_a_host_name(fixed, role))
      links.insert("  add_name " + shell_quoted(role.name) + host);
    std::string line = "  start " + shell_quoted(name) + host + " " +
                       std::to_string(role.ready_port) + " " +
                       shell_quoted(role.user.empty() ? "root" : role.user);
    const ProgramStart how{.node = name, .variant = version};
    for (const std::string& each : start_words(fixed, with_marked_secrets(fixed, assignments), node,
                                               command_of, how, links)) {
      const std::string word = reference_to_dot_env(file, each).value_or(script_word(each));
      if (line.size() + word.size() > kWidth) starts += std::exchange(line, "   ") + " \\\n";
      line += " " + word;
    }
    starts += line + "\n";
  }
  return replace_all(start_servers_script(), "  : SERVERS\n",
                     join({links.begin(), links.end()}, "\n") + "\n" + starts);
}

}  // namespace ordain::clusters
