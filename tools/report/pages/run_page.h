// Draws the record of a run as a self-contained page: its failure, settings, timeline, states,
// steps and merged logs. pages.js draws the timeline from the markup, and state.js the states.
#pragma once

#include <ordain/run.h>

#include <optional>
#include <string>
#include <vector>

#include "sim/core/state_layout.h"
#include "sim/explore/record/run_record.h"
#include "tools/report/pages/evidence_subjects.h"
#include "tools/report/pages/page_parts.h"
#include "tools/report/pages/run_settings.h"

namespace ordain::report {

struct PageStack {
  std::string node;
  std::vector<std::string> frames;  // the innermost first
  std::string title{};              // replaces the usual heading
};

// The parts of a page that do not come from the run's events.
struct RunPage {
  std::string title;
  std::string verdict;  // "FAILED"
  std::string tone;     // tone_of()
  std::string headline;
  std::string reason{};
  std::vector<std::string> labels{};  // beside the verdict: "3 runs"
  std::vector<std::string> notes{};   // a paragraph each
  std::string command{};              // that replays the run
  std::optional<Violation> violation{};
  NumberedSteps steps{};
  std::vector<PageStack> stacks{};
  std::vector<PageLink> links{};
  std::string plots{};  // from plots_html()
  std::vector<PageSetting> mutants{};
  std::vector<PageSetting> settings{};
  std::string seed{};
  std::string explorer_command{};
  std::string states{};  // from state_samples()
  std::vector<SummaryLine> summary{};
  std::vector<RoleSpan> tasks{};
  std::vector<PageSubject> subjects{};
  std::vector<StateLayout> layouts{};
  std::vector<std::string> warnings{};
  std::string rows{};  // HTML of the command's document
};

// Returns a sentence that can stand for the violation. `steps` may be empty.
std::string headline_of(const Violation& violation, const NumberedSteps& steps);

// The result is under 2 MB, plus the plots, however long the run and its logs are. Requires
// run.record.
std::string run_page_html(const RunPage& page, const api::RunOutcome& run);
// For a run that cannot be repeated.
std::string run_page_html(const RunPage& page);

}  // namespace ordain::report
