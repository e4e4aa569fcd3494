// Saves the page of a failure beside its repro, as NAME.html for NAME.json.
#pragma once

#include <ordain/fuzz.h>

#include <string>
#include <vector>

#include "tools/report/document.h"
#include "tools/report/pages/run_page.h"

namespace ordain::report {

// Returns the page's path, or "" if the failure has no repro.
std::string page_of_failure(const api::SavedFailure& saved);

bool is_result_page(const std::string& path);
// Returns false, and warns, if a file that is not such a page has that name.
bool may_save_result_page(const std::string& path, const Warn& warn);

// Never replaces a file that is not such a page. No result depends on a page, so an error is only a
// warning. Returns whether the page is saved.
bool save_result_page(const std::string& path, const std::string& text, const Warn& warn);

// Describes a run by its conclusion and its violation. Requires run.record.
RunPage describe_run(const api::RunOutcome& run, NumberedSteps steps);

// Repeats the run for the page's states, if its servers are programs that show their variables.
// Requires run.record. Throws Interrupted.
void add_variables(const Registry& registry, const api::RunOutcome& run,
                   const api::Control& control, RunPage& page);

// Repeats the run, and returns a page with the document's verdict that links no other file. It
// finds the steps if `steps` is empty. `command` replays the run. Throws Interrupted.
std::string page_of_run(const Document& document, const Registry& registry,
                        const PreparedRun& prepared, NumberedSteps steps,
                        const std::string& command, const api::Control& control,
                        std::string plots = "");

// Requires the repro's run, with its record. `software` names the tested programs; by default, the
// page names the repro's packages.
void save_failure_page(const Registry& registry, const api::SavedFailure& saved,
                       const api::RunOutcome& run, std::vector<PageStack> stacks,
                       std::string software, const Warn& warn);
// Runs the repro for the page. If that run would crash the process or take long, the page has no
// timeline and no log. Throws Interrupted.
void save_failure_page(const Registry& registry, const api::SavedFailure& saved,
                       const api::Control& control);

}  // namespace ordain::report
