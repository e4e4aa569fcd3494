// Keeps the evidence of one failure of programs. Beside the repro NAME.json, the folder NAME has
// history.edn, node-logs/, node-files/ and the files of crash_evidence.h for that repro's run, and
// NAME.html is its page.
#pragma once

#include <ordain/fuzz.h>
#include <ordain/run.h>

#include <optional>

#include "tools/programs/debuggers.h"
#include "tools/programs/results_folder.h"

namespace ordain::programs {

// For the logs of all nodes together, and again for their files.
inline constexpr uint64_t kEvidenceBytes = uint64_t{16} << 20;

struct EvidenceOptions {
  api::Control control{};
  bool seeks_stack = false;  // a crash then needs new processes instead of stored steps
  std::string software{};    // the programs and their versions, for the page
  std::vector<NodeStack> known_stacks{};  // of the run as it was found
};

// Runs the repro once, and sets SavedFailure::evidence, or `trouble` if a file cannot be written.
// Call it from ReproOptions::on_final. Returns the failure's stack, if any. Throws Interrupted.
std::optional<NodeStack> keep_evidence(const Registry& registry, api::SavedFailure& saved,
                                       const EvidenceOptions& options);

// Writes node-files/ for a run with RunOptions::keep_folders. Throws InputError.
void keep_node_files(const api::RunOutcome& run, ResultsFolder& results);

}  // namespace ordain::programs
