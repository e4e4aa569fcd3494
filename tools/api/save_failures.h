// Saves each distinct failure of a campaign as a scenario of its own.
#pragma once

#include <dirent.h>
#include <ordain/fuzz.h>

#include <filesystem>
#include <memory>
#include <string>
#include <vector>

#include "sim/base/error.h"
#include "sim/explore/campaign/time_limit.h"
#include "sim/run/verify.h"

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
// belongs to another run. The failures take the path of failure_path.h together: all are saved,
// then verified, and then, unless the options have no folder, shrunk. Also records each replay
// command, and each verification of a program, in the outcome. `divergence` gets the details of the
// last verification that has failed.
std::vector<SavedFailure> save_failures(const std::vector<CampaignScenario>& scenarios,
                                        const Registry& registry, CampaignOutcome& outcome,
                                        const ReproOptions& options, const Control& control,
                                        const TimeLimit& time = {},
                                        std::optional<Divergence>* divergence = nullptr);

// Returns the limit for the work that follows a campaign's runs. An explicit budget for shrinking
// replaces it.
TimeLimit limit_after_runs(Duration time, const ReproOptions& options, int64_t spent_ms);

// Does only the first step of save_failures(), which may follow and then uses the same files.
std::vector<SavedFailure> save_as_found(const std::vector<CampaignScenario>& scenarios,
                                        const Registry& registry, const CampaignOutcome& outcome,
                                        const ReproOptions& options, const Warn& warn);

// Saves failures while their campaign continues, so that a kill loses none. save_failures() then
// uses the same files.
class EarlyRepros {
 public:
  EarlyRepros(const Registry& registry, ReproOptions options, Warn warn)
      : registry_(registry), options_(std::move(options)), warn_(std::move(warn)) {}

  void save(const std::vector<CampaignScenario>& scenarios, size_t scenario,
            const DistinctFailure& failure);
  // Removes the new files whose runs the outcome does not cite, as they depend on workers' speed.
  // A file stays if another command has saved the same run since.
  void remove_uncited(const CampaignOutcome& outcome) const;

 private:
  const Registry& registry_;
  ReproOptions options_;
  Warn warn_;
  std::vector<std::pair<SavedFailure, std::filesystem::file_time_type>> created_;
};

// Throws InputError for an unknown strategy, or for seeds beyond 64 bits.
void require_valid(const CampaignOptions& campaign);

// The result of shrink(), which stands even if its file cannot be written.
struct ShrinkAndSave {
  ShrinkOutcome outcome{};
  std::string shrunk_story{};  // the file, if one is saved
  std::optional<InputError> error{};
};
ShrinkAndSave shrink_and_save(const Registry& registry, const Scenario& failing,
                              const ShrinkOptions& options);

inline StoryCounts counts_of(const StorySize& size) {
  return {size.events, size.faults, size.operations, size.nodes};
}

// Returns "12 events, 1 fault, 2 operations, 3 nodes".
std::string size_text(const StorySize& size);

}  // namespace ordain::api
