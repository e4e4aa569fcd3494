// Saves each distinct failure of a campaign as a scenario of its own.
#pragma once

#include <string>
#include <vector>

#include "sim/explore/shrink/shrink.h"
#include "tools/cli/fuzz_report.h"

namespace ordain::cli {

struct ReproOptions {
  std::string folder = "ordain-failures";
  bool shrink = true;
  Duration shrink_time = seconds(20);  // for each; when it is over, the best so far counts
  uint64_t shrink_replays = ShrinkOptions{}.max_replays;  // likewise
  WorkerLimits workers;
};

// The folder for failures. It is made, and tried, before the first run, and is gone afterwards if
// nothing was saved.
class ReproFolder {
 public:
  explicit ReproFolder(const std::string& path);  // throws InputError
  ~ReproFolder();
  ReproFolder(const ReproFolder&) = delete;
  ReproFolder& operator=(const ReproFolder&) = delete;

 private:
  std::vector<std::string> made_;  // the innermost first
};

// Files are named SCENARIO-PROPERTY-FINGERPRINT.json, with -2, -3, ... added where that name
// belongs to another failure. All failures are saved as they were found before the first is shrunk.
// A shrunk repro takes the name only if it replays, and once the original is safe in
// NAME.original.json, so an interrupt or a full disk loses nothing. Also records each replay
// command in the outcome.
std::vector<SavedFailure> save_failures(const std::vector<CampaignScenario>& scenarios,
                                        const Registry& registry, CampaignOutcome& outcome,
                                        const ReproOptions& options);

}  // namespace ordain::cli
