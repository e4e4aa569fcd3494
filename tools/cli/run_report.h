// What a run came to: as the JSON object that scripts read, and as the lines that end a story.
#pragma once

#include <map>
#include <string>
#include <vector>

#include "sim/base/json_writer.h"
#include "sim/explore/campaign/conclude.h"
#include "sim/explore/cause/told_why.h"
#include "sim/run/export/event_text.h"
#include "sim/run/export/names.h"
#include "sim/run/run.h"
#include "sim/scenario/scenario.h"
#include "tools/api/run_steps.h"
#include "tools/cli/document_text.h"
#include "tools/cli/options.h"
#include "tools/cli/paragraph.h"
#include "tools/cli/printer.h"
#include "tools/cli/terminal.h"

namespace ordain::cli {

class Prediction;

struct RunReport {
  const Registry& registry;
  const Scenario& scenario;
  const RunResult& result;
  const Names& names;
  bool verified = false;  // run again twice, and compared event by event
  std::string replay;     // the command that runs it again
  uint64_t unasked = 0;   // of the operations that failed: nobody was asked. Others were refused
  const ToldWhy* why = nullptr;                   // of the first violation, if that was asked
  std::string without = {};                       // the command that runs it without its cause
  std::vector<api::MutantActivity> planted = {};  // where planted bugs acted
  bool live = false;                       // by the system's clock, and so never the same again
  uint64_t fdatasyncs = 0;                 // of a live run's nodes
  const Prediction* prediction = nullptr;  // of a live run, if that was asked
  std::vector<std::string> by_hand = {};   // faults of a live run, as --set takes them
  bool state_in_memory = false;            // a live run's folder is on tmpfs
  // Follows the result; empty if the timeline was printed during the run.
  Blocks timeline = {};
  bool is_replayed = false;         // the conclusion is that of the replay, and not the run's own
  Blocks workload_statistics = {};  // rows that follow the count of operations
  Conclusion conclusion = conclude(scenario, result);
  std::string seed_token = {};  // if one selected the run, which its numeric seed does not repeat
  // The counterexample. Its violation replaces the result's own.
  const NumberedSteps* shown = nullptr;
  bool shows_other_run = false;  // `shown` is of the shrunk run, so the text omits most statistics
  bool is_brief = false;  // `timeline` is the overview (run_overview.h), and few rows follow it
  bool verbose = false;   // the steps have all their details
  Blocks closing{};       // the last rows of a failure's report, such as its page
  const RunRecord* record = nullptr;  // internal

  bool expected() const { return scenario.expect.met(result.verdict, result.violations); }
};

// Returns the report of a run, which must outlive it. The command `again` repeats the run, and
// `as_run` does so with `ordain run` or `ordain test`.
RunReport report_of(const Registry& registry, const api::RunOutcome& run,
                    const std::string& again = "", const std::optional<CommandLine>& as_run = {});

// An object of `violations`, the same for every verb.
void write_violation(JsonWriter& out, const Violation& violation, const Names& names,
                     const ToldWhy* why = nullptr);
void write_members(JsonWriter& out, const Violation& violation, const Names& names);

// The members of `run --format json`, inside of an object that is open.
void write_members(JsonWriter& out, const RunReport& report);

using ordain::verdict_text;
inline bool has_swarm(const Scenario& scenario) { return !scenario.swarm.empty(); }
// Returns what the swarm drew: ranges of the scenario, then faults.
std::vector<std::string> drawn_of(const RunReport& report);
// Returns a hint for a scenario that misses its violation, unless it already selects its rules.
Blocks older_rules_text(const Scenario& scenario);
// Return the report's row and write the JSON member that name old rules; nothing for current ones.
Blocks old_rules_row(const Scenario& scenario);
void write_old_rules(JsonWriter& out, const Scenario& scenario);
// Rounds each duration in the text: "every 1.808767865s" becomes "every 1.81s".
std::string with_rounded_durations(std::string text);

std::string header_text(const Scenario& scenario, const std::string& seed, const Palette& palette,
                        bool is_brief = false);
Blocks statistics_rows(const RunReport& report, const Palette& palette);
Blocks verified_row(const Scenario& scenario, bool is_verified);
std::string brief_of(const RunReport& report);  // see Document::brief
// Returns all that follows the header.
Document run_document(const RunReport& report, const Palette& palette);

// Returns the report in the form that the options choose.
Report make_report(const RunReport& report, const OutputOptions& output, int64_t wall_ms);
std::string divergence_text(const Divergence& divergence, const Names& names);

// The names, or of many the first few and how many more there are.
std::string some_of(const std::vector<std::string>& names);
std::string counts_text(const std::map<std::string, uint64_t>& counts);  // "a 2, b 1"; omits 0
// Those that were hit 0 times.
std::string missed_probes(const std::map<std::string, uint64_t>& probes);

}  // namespace ordain::cli
