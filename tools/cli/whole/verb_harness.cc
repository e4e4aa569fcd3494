// `ordain test`: runs an unmodified Maelstrom node, server or test command in virtual time.
#include <memory>

#include "tools/cli/terminal.h"
#include "tools/cli/whole/entry.h"
#include "tools/cli/whole/harness_execution.h"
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

}  // namespace

void add_test_verb(Parser& parser) {
  auto [verb, command] =
      parser.add<TestJob>("test", "Test a Maelstrom node, a server or a flaky test");
  verb.footer(kTestExamples);
  add_test_options(verb, command);
}

}  // namespace ordain::cli
