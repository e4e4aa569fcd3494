// One file a verb, and here only what all of them share: how trouble ends.
#include "tools/cli/program.h"

#include <fcntl.h>
#include <ordain/version.h>

#include <CLI/CLI.hpp>
#include <algorithm>
#include <new>
#include <sstream>
#include <string>
#include <vector>

#include "protocols/builtin.h"
#include "sim/base/assert.h"
#include "sim/base/error.h"
#include "sim/base/over_budget.h"
#include "sim/base/strings.h"
#include "sim/core/run_refused.h"
#include "sim/platform/handler_output.h"
#include "sim/platform/platform.h"
#include "sim/platform/run_ahead.h"
#include "sim/scenario/key_advice.h"
#include "sim/scenario/systems.h"
#include "tools/cli/help_format.h"
#include "tools/cli/options/shipped_paths.h"
#include "tools/cli/parse_error.h"
#include "tools/cli/scenario_files.h"
#include "tools/cli/subcommands.h"
#include "tools/cli/terminal.h"
#include "tools/files/path_claims.h"
#include "tools/files/program_files.h"
#include "tools/files/read_file.h"
#include "tools/files/typed_command.h"
#include "tools/process/exit_guard.h"
#include "tools/process/freed_memory.h"
#include "tools/process/interrupt.h"
#include "tools/process/memory_reserve.h"

namespace ordain::cli {
namespace {

constexpr int kBadInput = 2;
constexpr int kInternalError = 3;
constexpr int kOutOfBudget = 4;

// Names the documents where they really are, which outside a checkout is in the package.
std::string program_footer() {
  std::string out = "Systems: " + main_system_names() + "\n";
  if (const std::string folder = scenarios_folder(); !folder.empty()) {
    out += "Manual: " + shipped_root() + "tools/docs/README.md\n";
    out += "Scenarios: " + folder + "/README.md\nGlossary: " + folder + "/GLOSSARY.md\n";
  }
  return out + "The same scenario and seed give the same run.";
}

Report error_report(const std::string& message, int status, const std::string& guide = "") {
  Report out{status};
  out.add_error(message, guide);
  return out;
}

// Output that could not be written is never success.
Report checked_output(int status) {
  const std::string lost = lost_output();
  if (lost.empty()) return {status};
  return error_report("the output could not be written: " + lost, status == 0 ? kBadInput : status);
}

// If stdout is closed, the next file to be opened would take its descriptor, and then its text.
void occupy_standard_descriptors() {
  for (int descriptor = 0; descriptor <= 2; ++descriptor) {
    if (::fcntl(descriptor, F_GETFD) < 0 && ::open("/dev/null", O_RDONLY) < 0) return;
  }
}

// Rewrites `help [SUBCOMMAND]` as `[SUBCOMMAND] --help`. An unknown subcommand stays an error.
std::vector<std::string> with_help_as_option(const CLI::App& app, std::vector<std::string> words) {
  if (words.empty() || words.front() != "help") return words;
  if (words.size() == 1 || words[1] == "help" || words[1].starts_with('-')) return {"--help"};
  if (subcommand_named(app, words[1]) == nullptr) return {words[1]};
  return {words[1], "--help"};
}

Report help_report(const CLI::App& app, const CLI::Success& asked,
                   const std::vector<std::string>& words) {
  if (is_listed("-h", words) && !is_listed("--help", words) && !is_listed("--version", words))
    return {0, short_help(app.get_subcommands().empty() ? app : *app.get_subcommands()[0])};
  std::ostringstream text;
  app.exit(asked, text);
  return {0, text.str()};
}

// Only a user's own protocol can crash. A tested program has processes of its own.
bool needs_supervision(const Command& command) {
  return command.calls_handlers && !has_only_bundled_protocols() &&
         !command.program.names_programs() && !command.has("--debug");
}

int run_command(const std::vector<std::string>& arguments, std::string_view built_from,
                Printer& printer) {
  std::string version =
      "ordain " + std::string(kLibraryVersion) + ", engine " + std::string(kEngineVersion);
  if (!built_from.empty()) version += ", built from " + std::string(built_from);
  Parser parser(program_footer(), version);
  // This is no success, because a script may have lost its arguments.
  if (arguments.empty()) return printer.print({kBadInput, "", short_help(parser.app)});
  const std::vector<std::string> typed = with_help_as_option(parser.app, arguments);
  const CommandLine line = parser.expand(typed);
  try {
    const Command& command = parser.parse(line);
    printer.begin(command.line, command.output);
    if (needs_supervision(command)) {
      platform::manage_handler_output(command.output.format != "text");
      // This covers the loading, and reports what the job's own checkpoint does not.
      if (const auto death = platform::fork_supervised()) {
        if (death->is_interrupted && !death->has_hung) throw Interrupted{};
        return printer.print(crash_report(command.output, *death));
      }
      if (!platform::is_supervised() && !platform::is_under_debugger())
        platform::expect_handler_crashes();
    }
    return parser.load(printer)->finish();
  } catch (const CLI::Success& asked) {
    return printer.print(help_report(parser.app, asked, line.words()));
  } catch (const CLI::ParseError& error) {
    const auto [problem, guide] = explain(parser.app, error, typed);
    return printer.print(error_report(problem.text(), kBadInput, guide));
  }
}

// Requires an exception that is being handled.
Report exception_report() {
  try {
    throw;
  } catch (const Interrupted&) {
    return {kInterruptedStatus, "", "interrupted\n"};
  } catch (const InputError& error) {
    return error_report(error.what(), kBadInput, guide_of(error));
  } catch (const std::bad_alloc& error) {
    if (const std::string cause = blame_large_file(); !cause.empty())
      return error_report(cause, kBadInput);
    return error_report(
        "undecided: " + reason_of(error) + "; use a smaller input, or allow more memory",
        kOutOfBudget);
  } catch (const RunRefused& error) {
    return error_report(error.what(), kBadInput);
  } catch (const RunAborted& error) {
    return error_report(error.what(), kInternalError);
  } catch (const std::exception& error) {
    return error_report(std::string("internal error: ") + error.what(), kInternalError);
  }
}

}  // namespace

int run_program(int argc, char** argv, Registration more, std::string_view built_from,
                const WholeProgram* whole) {
  platform::remember_program_name(argv[0]);
  occupy_standard_descriptors();
  keep_memory_reserve();
  keep_freed_memory();
  const ExitGuard exit_guard;
  const PathClaimScope claims;
  link_whole_program(whole);
  Printer printer;
  set_only_bundled_protocols(more == nullptr);
  if (more != nullptr) {
    register_also(more);
    set_program_name(argv[0]);
  }
  Report last;
  try {
    last = checked_output(run_command({argv + 1, argv + std::max(argc, 1)}, built_from, printer));
  } catch (...) {
    last = exception_report();
  }
  platform::finish_supervision();
  platform::restore_handler_output();
  return printer.print(last);
}

}  // namespace ordain::cli
