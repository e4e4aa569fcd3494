// Saves each distinct failure of a campaign as a scenario of its own.
#pragma once

#include <dirent.h>
#include <ordain/fuzz.h>

#include <filesystem>
#include <memory>
#include <string>
#include <vector>

#include "sim/explore/campaign/time_limit.h"

namespace ordain::api {

// The folder for failures. It is made, and tried, before the first run, and is gone afterwards if
// nothing was saved and no other campaign uses it.
class ReproFolder {
 public:
  explicit ReproFolder(const std::string& path);  // throws InputError
  ~ReproFolder();
  ReproFolder(const ReproFolder&) = delete;
  ReproFolder& operator=(const ReproFolder&) = delete;

 private:
  std::vector<std::string> made_;  // the innermost first
  using Folder = std::unique_ptr<DIR, int (*)(DIR*)>;
  Folder in_use_{nullptr, ::closedir};  // holds a shared lock
};

// Files are named SCENARIO-PROPERTY-FINGERPRINT.json, with -2, -3, ... added where that name
// belongs to another run. All failures are saved as they were found before the first is verified.
// A shrunk repro takes the name only if it replays, and once the original is safe in
// NAME.original.json, so an interrupt or a full disk loses nothing. Also records each replay
// command, and each verification of a program, in the outcome.
std::vector<SavedFailure> save_failures(const std::vector<CampaignScenario>& scenarios,
                                        const Registry& registry, CampaignOutcome& outcome,
                                        const ReproOptions& options, const Control& control,
                                        const TimeLimit& time = {});

// Returns the limit for the work that follows a campaign's runs. An explicit budget for shrinking
// replaces it.
TimeLimit limit_after_runs(Duration time, const ReproOptions& options, int64_t spent_ms);

// Does only the first step of save_failures(), which may follow and then uses the same files.
std::vector<SavedFailure> save_as_found(const std::vector<CampaignScenario>& scenarios,
                                        const Registry& registry, const CampaignOutcome& outcome,
                                        const ReproOptions& options);

// Saves failures while their campaign continues, so that a kill loses none. save_failures() then
// uses the same files.
class EarlyRepros {
 public:
  EarlyRepros(const Registry& registry, ReproOptions options)
      : registry_(registry), options_(std::move(options)) {}

  void save(const std::vector<CampaignScenario>& scenarios, size_t scenario,
            const DistinctFailure& failure);
  // Removes the new files whose runs the outcome does not cite, as they depend on workers' speed.
  // A file stays if another command has saved the same run since.
  void remove_uncited(const CampaignOutcome& outcome) const;

 private:
  const Registry& registry_;
  ReproOptions options_;
  std::vector<std::pair<SavedFailure, std::filesystem::file_time_type>> created_;
};

// Throws InputError for an unknown strategy, or for seeds beyond 64 bits.
void require_valid(const CampaignOptions& campaign);

inline StoryCounts counts_of(const StorySize& size) {
  return {size.events, size.faults, size.operations, size.nodes};
}

// Returns "12 events, 1 fault, 2 operations, 3 nodes".
std::string size_text(const StorySize& size);

}  // namespace ordain::api
