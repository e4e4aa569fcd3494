#include "tools/programs/binding.h"

#include <functional>

#include "protocols/maelstrom/registration.h"
#include "sim/base/error.h"
#include "sim/base/strings.h"
#include "sim/base/text.h"
#include "tools/files/typed_command.h"
#include "tools/files/variables.h"
#include "tools/programs/executable.h"
#include "tools/programs/launcher.h"

namespace ordain::programs {
namespace {

// Word processors and web pages replace hyphens with dashes, which turns a flag into an argument.
void refuse_dashes(const std::string& argument) {
  for (const std::string_view dash :
       {"\u2010", "\u2011", "\u2012", "\u2013", "\u2014", "\u2015", "\u2212"}) {
    if (!argument.starts_with(dash)) continue;
    const char next = argument[dash.size()];
    if (next != '-' && (next < 'a' || next > 'z')) continue;
    throw InputError("", Problem{"", '"' + argument + "\" begins with a typographic dash", "",
                                 "type a flag with hyphens"});
  }
}

// The values of variables may be secrets, so the script takes them from its own environment.
std::string start_script_of(const ProgramCommand& command,
                            const std::map<std::string, std::string>& nodes) {
  std::vector<std::string> names, words;
  names.reserve(nodes.size());
  for (const auto& node : nodes) names.push_back(to_json(node.first));
  const std::vector<std::string> arguments = absolute_arguments(command);
  const std::vector<std::string> variables = assignments_in(arguments);
  for (const std::string& word : arguments) {
    const std::string name = NameAndValue(word).name;
    words.push_back(is_listed(word, variables)
                        ? shell_quoted(name + '=') + script_reference("--env", name)
                        : shell_quoted(word));
  }
  return R"script(#!/usr/bin/env bash
# Starts one node without Ordain, on a copy of the data that a crash has left. The node gets its
# init message, and then the lines of standard input. Export the test's variables first.
#
#   [CRASH=crash-1.tar] bash start.sh [NODE]
set -euo pipefail
node=${1:-)script" +
         nodes.begin()->first + R"script(} here=$(dirname "$0") data=$(mktemp -d)
last=$(cd "$here" && printf '%s\n' crash-*.tar | sort -V | tail -n 1)
tar -xpf "$here/${CRASH:-$last}" -C "$data" --no-same-owner --warning=no-timestamp
echo "The data is in $data" >&2
cd "$data/$node"
mkdir -p .ordain-tmp
init='{"type":"init","msg_id":0,"node_id":"'$node'","node_ids":[)script" +
         join(names, ",") + R"script(]}'
{ echo '{"src":"c0","dest":"'"$node"'","body":'"$init}" && cat; } |
  HOME=$PWD TMPDIR=$PWD/.ordain-tmp )script" +
         join(words, " ") + "\n";
}

}  // namespace

ProgramCommand program_command(const std::string& bin, const std::vector<std::string>& arguments,
                               const std::vector<std::string>& variables) {
  std::vector<std::string> words = arguments;
  words.insert(words.begin(), bin);
  words = with_exported_values(std::move(words));
  ProgramCommand command{bin, {words.begin() + 1, words.end()}, {}};
  for (const std::string& each : variables)
    command.environment.push_back(assignment_of("--env", each));
  return command;
}

// A shell's script may set the variables too, so the arguments count.
void refuse_leak_check(const ProgramCommand& command) {
  for (const auto* words : {&command.environment, &command.arguments}) {
    for (const std::string& word : *words) {
      const size_t variable = word.find("SAN_OPTIONS="), flag = word.rfind("detect_leaks=");
      if (variable == word.npos || flag == word.npos || flag < variable) continue;
      const std::string option = word.substr(flag, word.find_first_of(" ,:;'\"", flag) - flag);
      if (!is_listed(option, {"detect_leaks=1", "detect_leaks=true", "detect_leaks=yes"})) continue;
      throw InputError(option, Problem{"", "LeakSanitizer cannot run under Ordain", "",
                                       "remove that option, and check for leaks outside Ordain"});
    }
  }
}

// The output of most of these cannot be told from that of a program without a test framework.
void refuse_test_listing(const ProgramCommand& command) {
  for (const std::string& word : command.arguments) {
    const std::string flag = word.substr(0, word.find('='));
    if (!is_listed(flag, {"-test.list", "--gtest_list_tests", "--collect-only", "--list-tests",
                          "--listTests", "--show-only"}))
      continue;
    throw InputError(
        flag, Problem{"", "this flag only lists the tests, so none would run", "", "remove it"});
  }
}

Protocol bind_program(const std::string& bin, const std::vector<std::string>& arguments,
                      const std::vector<std::string>& variables, const SavedProgram& saved) {
  const ProgramCommand command = program_command(bin, arguments, variables);
  if (!saved.exists()) {
    for (const std::string& argument : arguments) refuse_dashes(argument);
    refuse_leak_check(command);
  }
  Protocol out = maelstrom::protocol(make_launcher(command));
  out.start_script = std::bind_front(start_script_of, command);
  return out;
}

}  // namespace ordain::programs
