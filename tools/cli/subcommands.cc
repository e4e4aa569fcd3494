#include "tools/cli/subcommands.h"

#include "tools/cli/ignored_options.h"
#include "tools/cli/page_file.h"
#include "tools/cli/program_options.h"

#ifdef ORDAIN_RUN_ONLY
#include "tools/api/without_explain.h"
#else
#include "sim/base/error.h"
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
#include "tools/cli/whole/debug_node.h"
#include "tools/cli/whole/live_replay.h"
#include "tools/cli/whole/verb_live.h"
#include "tools/cli/whole/verb_serve.h"
#include "tools/explorer/recorder.h"
#endif

#ifdef ORDAIN_PROGRAMS
#include "tools/cli/whole/verb_harness.h"
#include "tools/programs/binding.h"
#endif

#ifdef ORDAIN_CLUSTERS
#include "tools/programs/clusters/binding.h"
#endif

#ifdef ORDAIN_LABS
#include "protocols/builtin.h"
#include "tools/cli/whole/verb_grade.h"
#include "tools/cli/whole/verb_lab.h"
#include "tools/programs/grader/driver_program.h"
#include "tools/programs/grader/languages.h"
#endif

namespace ordain::cli {

void add_subcommands(CLI::App& app, int& status) {
  app.parse_complete_callback([&app] {
    for (const CLI::App* verb : app.get_subcommands()) warn_of_idle_options(*verb);
  });
  add_run_verb(app, status);
#ifdef ORDAIN_PROGRAMS
  add_test_verb(app, status);
#endif
#ifndef ORDAIN_RUN_ONLY
  add_replay_verb(app, status);
  add_explore_verb(app, status);
  add_fuzz_verb(app, status);
  add_merge_verb(app, status);
  add_shrink_verb(app, status);
  add_list_verb(app, status);
  add_validate_verb(app, status);
  add_check_verb(app, status);
  add_new_verb(app, status);
#ifdef ORDAIN_LABS
  add_lab_verb(app, status);
  add_grade_verb(app, status);
#endif
#ifndef ORDAIN_NOT_WHOLE
  add_serve_verb(app, status);
  add_live_verb(app, status);
#endif
  add_complete_verb(app, status);
  add_manual_verb(app, status);
#endif
}

ProgramBinder program_binder() {
#ifdef ORDAIN_PROGRAMS
  return programs::bind_program;
#else
  return nullptr;
#endif
}

DriverBinder driver_binder() {
#ifdef ORDAIN_LABS
  return grader::bind_driver;
#else
  return nullptr;
#endif
}

ClusterBinder cluster_binder() {
#ifdef ORDAIN_CLUSTERS
  return clusters::bind_cluster;
#else
  return nullptr;
#endif
}

#ifndef ORDAIN_RUN_ONLY
void validate_lab(const std::string& path) {
#ifdef ORDAIN_LABS
  const grader::Lab lab = grader::read_lab(path, builtin_registry());
  if (!lab.student_files.empty()) grader::lab_files(lab);
#else
  throw InputError(path, Problem{"", "this build cannot read labs", "", "use the full program"});
#endif
}

void validate_cluster(const std::string& path,
                      [[maybe_unused]] const std::vector<std::string>& variables) {
#ifdef ORDAIN_CLUSTERS
  clusters::check_cluster(path, variables);
#else
  throw InputError(path,
                   Problem{"", "this build cannot read cluster files", "", "use the full program"});
#endif
}

Debugging debugging() {
  Debugging out;
#ifdef ORDAIN_PROGRAMS
  out = {debug_node, programs::with_stack, stack_lines, write_stacks};
  out.keep_evidence = programs::keep_evidence;
#endif
#ifdef ORDAIN_CLUSTERS
  out.packet_data = clusters::packet_data;
#endif
  return out;
}
#endif

RunRecorder run_recorder() {
#ifdef ORDAIN_RUN_ONLY
  return nullptr;
#else
  return [](const Scenario& scenario, uint64_t seed, const Registry& registry) {
    return explorer::record_run(scenario, seed, registry);
  };
#endif
}

#if defined(ORDAIN_NOT_WHOLE) && !defined(ORDAIN_RUN_ONLY)
void replay_live(const std::string& folder, const StateOptions&, const OutputOptions&,
                 const LiveReplayOptions&) {
  throw InputError(
      folder, {"", "this build cannot replay live recordings", "", "build with -DORDAIN_WHOLE=ON"});
}
#endif

}  // namespace ordain::cli
