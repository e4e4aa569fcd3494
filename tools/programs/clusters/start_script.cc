#include "tools/programs/clusters/start_script.h"

#include <algorithm>
#include <cstdlib>
#include <set>

#include "sim/base/strings.h"
#include "sim/base/text.h"
#include "sim/core/dotted_address.h"
#include "tools/files/typed_command.h"
#include "tools/files/variables.h"
#include "tools/programs/clusters/fixed_paths.h"
#include "tools/programs/clusters/placeholders.h"

namespace ordain::clusters {
namespace {

constexpr char kVariableMark[] = "\x01";  // surrounds the name of a variable in place of its value

std::string script_word(const std::string& word) {
  const char* path = std::getenv("PATH");  // add_search_paths() appends it, and some padding
  const size_t inherited = path != nullptr ? word.rfind(":" + std::string(path) + ":") : word.npos;
  if (word.starts_with("PATH=") && inherited != word.npos)
    return shell_quoted(word.substr(0, inherited)) + R"(:"$PATH")";
  std::string out;
  for (size_t at = 0, piece = 0; at < word.size(); ++piece) {
    const size_t end = std::min(word.find(kVariableMark, at), word.size());
    const std::string text = word.substr(at, end - at);
    at = end + 1;
    if (!text.empty()) out += piece % 2 == 0 ? shell_quoted(text) : script_reference("--var", text);
  }
  return out.empty() ? "''" : out;
}

// The script reads the values of .env from that file, and a command's own from its environment.
std::optional<std::string> reference_to_secret(const ClusterFile& file, const std::string& word) {
  const std::string name = word.substr(0, word.find('='));
  if (file.is_typed_command && is_listed(word, file.secrets))
    return shell_quoted(name + '=') + script_reference("--env", name);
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

std::string start_script(const ClusterFile& file, const CommandInFile& command_of,
                         const std::map<std::string, std::string>& versions) {
  constexpr size_t kWidth = 96;
  const ClusterFile fixed = with_fixed_paths(file);
  const ClusterFile marked = without_secrets(fixed, kVariableMark, kVariableMark);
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
    for (const std::string& each : start_words(fixed, marked, node, command_of, how, links)) {
      const std::string word = reference_to_secret(file, each).value_or(script_word(each));
      if (line.size() + word.size() > kWidth) starts += std::exchange(line, "   ") + " \\\n";
      line += " " + word;
    }
    starts += line + "\n";
  }
  return replace_all(start_servers_script(), "  : SERVERS\n",
                     join({links.begin(), links.end()}, "\n") + "\n" + starts);
}

}  // namespace ordain::clusters
