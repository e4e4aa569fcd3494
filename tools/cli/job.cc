#include "tools/cli/job.h"

#include <ordain/load.h>

#include <csignal>
#include <random>
#include <utility>

#include "sim/core/program.h"
#include "sim/platform/run_ahead.h"
#include "tools/api/requests.h"
#include "tools/api/system_scenarios.h"
#include "tools/cli/scenario_files.h"
#include "tools/files/path_claims.h"
#include "tools/files/typed_command.h"
#include "tools/process/interrupt.h"

namespace ordain::cli {

void OutputErrors::attempt(const std::function<void()>& write) {
  try {
    write();
  } catch (const InputError& error) {
    all.push_back(error);
  }
}

Job::Job(Command& command, Printer& to)
    : printer(to), output(command.output), program(command.program) {
  if (command.seed.is_random) command.seed.text = std::to_string(random_seed());
}

void Job::show(const Report& report) {
  const Document whole = printer.completed(report);
  printer.print(report);
  for (const Save& save : report.saves) {
    try {
      if (save) output_errors.attempt([&] { save(whole); });
    } catch (const Interrupted&) {  // the verdict stands, and the other files need no run
      warn({"--report: no page is written, because its run was interrupted"});
    }
  }
}

int Job::print(const Report& report) {
  show(report);
  output_errors.throw_first();
  return report.status;
}

// Each death leads to a more careful execution, so there are at most four.
void Job::checkpoint() {
  if (!platform::is_supervised()) return;
  if (!platform::can_execute_again()) platform::expect_handler_crashes();
  bool is_interrupted = false;
  while (const std::optional<platform::Death> death = platform::fork_supervised()) {
    if (death->is_interrupted) {
      // A search precedes its own checkpoint, so a further child can report what it has found.
      if (sets_own_checkpoint_ && !death->has_reported && !std::exchange(is_interrupted, true))
        continue;
      if (!first_death_ || first_death_->has_found_failure) throw Interrupted{};
      first_death_->is_interrupted = true;
      throw platform::Death(*first_death_);
    }
    if (death->has_reported) throw platform::Death(*death);
    if (death->user_code.empty() && !platform::expects_handler_crashes()) {
      first_death_ = death;
      platform::expect_handler_crashes();
    } else if (death->has_found_failure && may_repeat_failure()) {
      platform::forbid_repetitions(crash_reason(*death));
    } else {
      throw platform::Death(*death);
    }
  }
  if (is_interrupted) std::raise(SIGTERM);
}

// The crash fails the command, unless that would hide another failure.
Report Job::with_unrepeated_crash(Report repeated, platform::Death death) const {
  death.cause += " (but not when the command was repeated)";
  const bool has_failure = starts_from_failure_ || death.has_found_failure || repeated.status == 1;
  if (!has_failure && !interrupted()) return crash_report(output, death);
  repeated.add({{crash_reason(death)}});
  return repeated;
}

int Job::finish() {
  Report report;
  try {
    printer.warn(outputs_inside_inputs());  // those that precede a long campaign
    if (!sets_own_checkpoint_) checkpoint();
    report = execute();
    report.add(outputs_inside_inputs());
    if (!may_repeat_failure())
      report.add({{"the failure is shown as it was found; when it was repeated or shrunk, " +
                   platform::crash_in_repetition()}});
    else if (first_death_ && !platform::has_repeated_crash())
      report = with_unrepeated_crash(std::move(report), *first_death_);
  } catch (const platform::Death& death) {
    const bool is_final = death.has_reported || death.is_interrupted || death.has_hung;
    report = is_final ? crash_report(output, death) : report_crash(death);
  }
  platform::begin_last_report();
  return print(report);
}

void Job::bind(const SavedRuns& saved) {
  refuse_mismatches(program, registry);
  if (!program.names_programs()) return;
  catch_all_signals();  // the launcher has a folder to remove
  survive_failed_writes();
  cluster = bind_programs(program, registry, warn, saved);
  for (const Protocol& protocol : registry.protocols()) {
    if (protocol.launcher == nullptr) continue;
    protocol.launcher->named_by = program.typed();
    set_public_variables(protocol.launcher->selection().variables);
  }
}

Scenario Job::load(const ScenarioOptions& source, const std::string& seed) const {
  Scenario out =
      api::load_for_seed(registry, source.path, source.request, source.inputs, seed, warn);
  printer.warn(warnings_about(out, api::warnings(out)));
  return out;
}

CommandLine Job::suggest(const std::string& verb, const ScenarioOptions& source,
                         const Scenario& loaded, const ArgumentList& more) const {
  ScenarioOptions again = source;
  try {
    again = source.repeatable(loaded);
  } catch (const InputError& error) {  // the run's result still counts
    printer.warn({{std::string(error.what()) + "; the printed command needs the same pipe again",
                   {},
                   true}});
  }
  return suggested_command(registry, verb, again.path).with_all(more).with_all(again.arguments());
}

uint64_t random_seed() {
  std::random_device device;
  return std::uniform_int_distribution<uint64_t>(1, 999'999'999'999)(device);
}

}  // namespace ordain::cli
