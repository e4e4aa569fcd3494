#include "tools/cli/whole/verb_harness.h"

#include <memory>

#include "tools/cli/terminal.h"
#include "tools/cli/whole/harness_command.h"
#include "tools/files/typed_command.h"

namespace ordain::cli {
namespace {

constexpr const char* kTestExamples =
    R"(The program reads and writes Maelstrom's JSON messages on its standard streams.
A cluster file names real servers and their clients, and has its own defaults.
Without either, the words after -- are a command that passes if it exits with 0.
The same flags and seed give the same run. A failure is shrunk and saved for
`ordain replay`. The history, logs and plots are in store/latest; with --runs
they are those of the first failure, or else of the first seed.

Exit status: 0 passed, 1 failed, 2 bad input, 3 nondeterministic, 4 undecided,
130 interrupted.)";

// Returns the command with the options that decide the run, but without its seed.
std::string typed_test_command(const CLI::App& verb) {
  std::string out = command_of("test");
  out.pop_back();
  for (const CLI::Option* option : verb.get_options()) {
    if (option->get_group() != kTestFlagsGroup) continue;
    for (const std::string& value : option->results()) {
      out += " --" + option->get_lnames().front() + " " + shell_quoted(value);
    }
  }
  return out;
}

}  // namespace

void add_test_verb(CLI::App& app, int& status) {
  CLI::App* verb = app.add_subcommand("test", "Test a Maelstrom node, a server or a flaky test");
  verb->footer(kTestExamples);
  auto options = std::make_shared<TestOptions>();
  add_test_options(*verb, *options);
  verb->callback([verb, options, &status] {
    settle_test_flags(*verb, *options);
    warn_of_ignored_options(*verb);
    if (options->test_count > 1) {
      options->runs = options->test_count;
      options->until_failure = true;
    }
    const BoundProgram bound(options->program);
    status = execute_test(*options, bound, typed_test_command(*verb));
  });
}

}  // namespace ordain::cli
