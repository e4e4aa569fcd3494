// A node's state at an event of a run, with the node's last step until then and what that changed:
// the run is driven to that step, and to the moment before it.
#pragma once

#include <CLI/CLI.hpp>
#include <optional>
#include <string>

#include "sim/check/conclusion/conclusion.h"
#include "sim/scenario/prepared_run.h"
#include "sim/scenario/scenario.h"
#include "tools/cli/options.h"
#include "tools/cli/printer.h"

namespace ordain::cli {

struct StateOptions {
  std::string node;            // n1, c2; "": no state is asked for
  std::optional<uint64_t> at;  // an event's number; default: the violation's, else the last
  std::string folder{};        // for the files of the node's program at that event
  std::optional<Time> time{};  // instead of `at`

  bool has_moment() const { return at || time; }
};

// Returns the event that --at selects in this run, if it is given.
std::optional<uint64_t> selected_event(const StateOptions& options, const PreparedRun& prepared);

// With programs, --output exports the node's files at the event, so this moves it to the result.
StateOptions with_output_folder(const Registry& registry, StateOptions options,
                                const Scenario& scenario, std::string& output);

void add_state_options(CLI::App& verb, StateOptions& options);

// Throws InputError where there is no such node or event, and Interrupted. Without --at, it also
// stores the run's conclusion in `whole`.
Report state_report(const PreparedRun& prepared, const StateOptions& options,
                    const OutputOptions& output, const Warn& warn, Conclusion* whole = nullptr);

}  // namespace ordain::cli
