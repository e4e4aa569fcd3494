#include "tools/cli/subcommands.h"

#include "sim/base/error.h"
#include "tools/cli/options/ignored_options.h"
#include "tools/cli/verb_check.h"
#include "tools/cli/verb_complete.h"
#include "tools/cli/verb_explore.h"
#include "tools/cli/verb_fuzz.h"
#include "tools/cli/verb_list.h"
#include "tools/cli/verb_manual.h"
#include "tools/cli/verb_merge.h"
#include "tools/cli/verb_new.h"
#include "tools/cli/verb_replay.h"
#include "tools/cli/verb_shrink.h"
#include "tools/cli/verb_validate.h"

namespace ordain::cli {
namespace {

const WholeProgram* linked_whole_program = nullptr;

}  // namespace

const WholeProgram& whole_program() {
  if (linked_whole_program != nullptr) return *linked_whole_program;
  throw InputError("ordain", Problem{"", "this build has no programs, labs or live recordings", "",
                                     kHowToGetWholeProgram});
}

void add_subcommands(CLI::App& app, int& status, const WholeProgram* whole) {
  linked_whole_program = whole;
  app.parse_complete_callback([&app] {
    for (const CLI::App* verb : app.get_subcommands()) warn_of_idle_options(*verb);
  });
  add_run_verb(app, status);
  if (whole != nullptr) whole->add_test(app, status);
  add_replay_verb(app, status);
  add_explore_verb(app, status);
  add_fuzz_verb(app, status);
  add_merge_verb(app, status);
  add_shrink_verb(app, status);
  add_list_verb(app, status);
  add_validate_verb(app, status);
  add_check_verb(app, status);
  add_new_verb(app, status);
  if (whole != nullptr) whole->add_labs_and_sockets(app, status);
  add_complete_verb(app, status);
  add_manual_verb(app, status);
}

void add_inert_subcommands(CLI::App& app, int& status, const std::function<void()>& parsed) {
  add_subcommands(app, status, linked_whole_program);
  // The callbacks own the options' variables, so they must stay. This ends the parse before them.
  app.parse_complete_callback([parsed] {
    parsed();
    throw CLI::Success();
  });
}

}  // namespace ordain::cli
