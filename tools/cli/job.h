// A loaded command. A subcommand's constructor binds the user's program, fixes the seed, reads the
// inputs and opens the outputs. Its execute() then does the work, and returns the report.
#pragma once

#include <functional>
#include <optional>
#include <string>
#include <vector>

#include "protocols/builtin.h"
#include "tools/cli/options/command.h"
#include "tools/cli/printer.h"
#include "tools/cli/reports/crash_report.h"

namespace ordain::cli {

// An output that cannot be written must not cost the verdict, so its error comes after the report.
struct OutputErrors {
  std::vector<InputError> all;

  void attempt(const std::function<void()>& write);
  void throw_first() const {
    if (!all.empty()) throw InputError(all.front());
  }
};

class Job {
 public:
  Job(Command& command, Printer& to);
  virtual ~Job() = default;

  // Executes the job and prints its report. Returns the exit status.
  int finish();
  // The same for a job that is a part of another one.
  int finish_part() { return print(execute()); }

  // Makes the registry run the command's program. Loading a scenario then fails if it needs a
  // program and there is none, or the reverse. The `saved` runs may select an earlier build.
  void bind(const SavedRuns& saved = {});
  // Also shows the scenario's warnings. `seed` may be the token of an earlier release.
  Scenario load(const ScenarioOptions& source, const std::string& seed = "") const;
  // Returns "ordain VERB FILE MORE --set ... --input ...", which loads the same scenario again.
  CommandLine suggest(const std::string& verb, const ScenarioOptions& source,
                      const Scenario& loaded, const ArgumentList& more = {}) const;

  Report report(Document document, const Members& members) const {
    return make_report(output, std::move(document), members);
  }

  // A Procfile may name one too.
  bool is_lone_command() const { return cluster && cluster->is_lone_command(); }
  static bool may_repeat_failure() { return platform::crash_in_repetition().empty(); }
  bool runs_earlier_build() const { return cluster && cluster->has_earlier_build; }

  Printer& printer;
  // The receiver for the layers below.
  const Warn warn = [&to = printer](const Warning& warning) { to.warn({warning}); };
  const OutputOptions& output;
  const ProgramOptions& program;
  const Palette palette = output.palette();
  Registry registry = builtin_registry();
  std::optional<programs::ClusterDefaults> cluster;
  OutputErrors output_errors;

 protected:
  // In a supervised command, what follows is executed again if it crashes. Returns in a child.
  void checkpoint();
  // Prints the report and saves its files, whose errors it adds to `output_errors`.
  void show(const Report& report);

  bool sets_own_checkpoint_ = false;  // otherwise it is at the start of execute()
  bool starts_from_failure_ = false;  // its other runs only serve to explain that failure

 private:
  virtual Report execute() = 0;
  virtual Report report_crash(const platform::Death& death) { return crash_report(output, death); }
  Report with_unrepeated_crash(Report repeated, platform::Death death) const;
  int print(const Report& report);

  std::optional<platform::Death> first_death_;  // after which handlers run ahead
};

template <class OwnCommand>
struct JobOf : Job {
  using Options = OwnCommand;
  JobOf(OwnCommand& parsed, Printer& to) : Job(parsed, to), command(parsed) {}

  OwnCommand& command;
};

// The job of a subcommand that has nothing to load.
template <auto work, class OwnCommand>
struct PlainJob : JobOf<OwnCommand> {
  using JobOf<OwnCommand>::JobOf;
  Report execute() override { return work(*this, this->command); }
};

// Returns a new seed of at most 12 digits, so that seed tokens stay short.
uint64_t random_seed();

}  // namespace ordain::cli
