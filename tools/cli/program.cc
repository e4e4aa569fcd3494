// One file a verb, and here only what all of them share: how trouble ends.
#include "tools/cli/program.h"

#include <fcntl.h>
#include <ordain/version.h>

#include <CLI/CLI.hpp>
#include <cstdio>
#include <mutex>
#include <new>
#include <set>
#include <string>
#include <vector>

#include "protocols/builtin.h"
#include "sim/base/assert.h"
#include "sim/base/error.h"
#include "sim/base/over_budget.h"
#include "sim/base/strings.h"
#include "sim/core/node_error.h"
#include "sim/platform/platform.h"
#include "sim/platform/run_ahead.h"
#include "sim/scenario/key_advice.h"
#include "sim/scenario/systems.h"
#include "tools/cli/help_format.h"
#include "tools/cli/options/help_examples.h"
#include "tools/cli/options/numeric_options.h"
#include "tools/cli/options/program_options.h"
#include "tools/cli/options/shipped_paths.h"
#include "tools/cli/paragraph.h"
#include "tools/cli/parse_error.h"
#include "tools/cli/scenario_files.h"
#include "tools/cli/subcommands.h"
#include "tools/cli/terminal.h"
#include "tools/files/changed_command.h"
#include "tools/files/path_claims.h"
#include "tools/files/program_files.h"
#include "tools/files/read_file.h"
#include "tools/files/typed_command.h"
#include "tools/files/warnings.h"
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

int complain(const std::string& message, int status, const std::string& guide = "") {
  write_to(stderr, with_guide(message_lines(stderr, "error: ", message), guide));
  return status;
}

// Output that could not be written is never success.
int delivered(int status) {
  const std::string lost = lost_output();
  if (lost.empty()) return status;
  complain("the output could not be written: " + lost, kBadInput);
  return status == 0 ? kBadInput : status;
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
  const auto named =
      app.get_subcommands([&](const CLI::App* each) { return each->get_name() == words[1]; });
  if (named.empty()) return {words[1]};
  return {words[1], "--help"};
}

int run_verb(int argc, char** argv, std::string_view built_from, const WholeProgram* whole) {
  CLI::App app("Deterministic simulation testing for distributed systems", "ordain");
  int status = 0;
  app.formatter(help_format());  // verbs take it over
  app.set_help_flag("-h,--help", "print this help; -h prints one screen");
  app.require_subcommand(1);
  app.footer(program_footer());
  std::string version =
      "ordain " + std::string(kLibraryVersion) + ", engine " + std::string(kEngineVersion);
  if (!built_from.empty()) version += ", built from " + std::string(built_from);
  app.set_version_flag("--version", version);
  add_subcommands(app, status, whole);
  use_decimal_numbers(app);
  if (argc < 2) {  // not a success, because a script may have lost its arguments
    write_to(stderr, short_help(app));
    return kBadInput;
  }
  const std::vector<std::string> typed = with_help_as_option(app, {argv + 1, argv + argc});
  const std::vector<std::string> words =
      with_shipped_paths(app, with_program_arguments(app, typed));
  remember_command(words);
  try {
    app.parse(std::vector<std::string>(words.rbegin(), words.rend()));  // CLI11 reads from the back
  } catch (const CLI::Success& success) {                               // --help, --version
    if (!is_listed("-h", words) || is_listed("--help", words) || is_listed("--version", words))
      return app.exit(success);
    write_to(stdout, short_help(app.get_subcommands().empty() ? app : *app.get_subcommands()[0]));
  } catch (const CLI::ParseError& error) {
    set_warning_handler([](const std::string&) {});  // of the commands that explain() tries
    const std::string text = explain(app, error, typed);
    const size_t gap = text.find("\n\n");
    return complain(text.substr(0, gap), kBadInput, gap == text.npos ? "" : text.substr(gap + 2));
  }
  return status;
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
  // A command may load its scenario several times, as for each point of a sweep.
  set_warning_handler([seen = std::set<std::string>()](const std::string& text) mutable {
    static std::mutex mutex;
    const std::lock_guard lock(mutex);
    if (!seen.insert(text).second) return;
    const size_t end = text.find(kCommandLine);
    write_lines(stderr, "warning", text.substr(0, end));
    if (end != std::string::npos) write_to(stderr, text.substr(end + 1) + "\n");
  });
  set_only_bundled_protocols(more == nullptr);
  std::optional<platform::CrashProtection> protection;
  if (more != nullptr) {
    protection.emplace();
    register_also(more);
    set_program_name(argv[0]);
  }
  try {
    return delivered(run_verb(argc, argv, built_from, whole));
  } catch (const Interrupted&) {
    write_to(stderr, "interrupted\n");
    return kInterruptedStatus;
  } catch (const InputError& error) {
    return complain(error.what(), kBadInput, guide_of(error));
  } catch (const std::bad_alloc& error) {
    if (const std::string cause = blame_large_file(); !cause.empty())
      return complain(cause, kBadInput);
    return complain(
        "undecided: " + reason_of(error) + "; use a smaller input, or allow more memory",
        kOutOfBudget);
  } catch (const RunAborted& error) {
    return complain(error.what(), kInternalError);
  } catch (const std::exception& error) {
    return complain(std::string("internal error: ") + error.what(), kInternalError);
  }
}

}  // namespace ordain::cli
