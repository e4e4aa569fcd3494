#include "tools/api/save_failures.h"

#include <ordain/run.h>
#include <sys/file.h>
#include <unistd.h>

#include <algorithm>
#include <cerrno>
#include <filesystem>
#include <set>

#include "sim/base/error.h"
#include "sim/base/text.h"
#include "sim/core/node_error.h"
#include "sim/explore/campaign/conclude.h"
#include "sim/explore/campaign/lost_run.h"
#include "sim/explore/counterexample/fault_needs.h"
#include "sim/explore/repeated_runs.h"
#include "sim/explore/shrink/shrink.h"
#include "sim/platform/supervisor.h"
#include "sim/scenario/lone_command.h"
#include "sim/scenario/repro_origin.h"
#include "tools/api/repro_files.h"
#include "tools/api/with_seed.h"
#include "tools/files/folder_lock.h"
#include "tools/files/own_files.h"
#include "tools/files/path_claims.h"
#include "tools/files/program_files.h"
#include "tools/files/write_repro.h"
#include "tools/process/run_deadline.h"

namespace ordain::api {
namespace {

// Returns the number that a single run had in the campaign that printed this value of --seed.
uint64_t runs_up_to(const std::string& seed) {
  const bool is_token = is_seed_token(seed);
  const uint64_t number = is_token ? read_seed_token(seed).seed : parse_u64(seed).value_or(1);
  return number <= (is_token ? kLongestCampaign : CampaignOptions{}.runs) ? number : 1;
}

namespace fs = std::filesystem;

// Returns false only if another holder prevents it. Some file systems have no locks.
bool try_lock_folder(DIR* folder, int mode) {
  return folder == nullptr || ::flock(::dirfd(folder), mode | LOCK_NB) == 0 || errno != EWOULDBLOCK;
}

fs::file_time_type time_of_write(const std::string& path) {
  std::error_code missing;
  return fs::last_write_time(path, missing);
}

// Reports show a storm once, by its first violation, and each of its replays is long.
bool is_part_of_storm(const SavedFailure& saved, const std::vector<SavedFailure>& all,
                      const ScenarioOutcome& outcome) {
  const DistinctFailure* primary = primary_failure(outcome, saved.failure);
  return primary != nullptr && std::any_of(all.begin(), all.end(), [&](const SavedFailure& other) {
           return other.scenario == saved.scenario && !other.steps.violation.cycle.empty() &&
                  other.failure.violation.fingerprint == primary->violation.fingerprint;
         });
}

// How far a program gets before a limit of the runner depends on real time.
bool is_repeatable(const RunSummary& run, bool runs_programs) {
  return !is_unfinished(run) &&
         !(runs_programs && run.verdict == Verdict::undecided &&
           run.undecided_by == VerdictRule::limits && !run.can_shrink_undecided);
}

void record_shrinking(const ShrinkOutcome& outcome, SavedFailure& saved) {
  saved.original = counts_of(outcome.original);
  saved.shrunk = counts_of(outcome.shrunk);
  saved.original_steps = outcome.original.steps;
  saved.shrunk_steps = outcome.shrunk.steps;
  saved.story = outcome.story;
  saved.steps = outcome.steps;
  saved.shrinking_cut_short = !outcome.in_budget;
}

// Gives the failures of a campaign their names and budgets.
class Saver {
 public:
  Saver(const Registry& registry, const ReproOptions& options, const Control& control,
        const CampaignOutcome* campaign = nullptr)
      : registry_(registry), options_(options), control_(control), campaign_(campaign) {}

  // Returns whether it saved a run that the folder did not have.
  bool save(const CampaignScenario& scenario, SavedFailure& saved) {
    if (options_.folder.empty()) return false;
    if (is_unfinished(saved.failure.first)) {
      saved.trouble = "no repro is saved, because the run did not finish";
      return false;
    }
    const FolderLock lock(options_.folder);
    const std::string taken =
        take_path(scenario.scenario, saved.failure.violation, found_tree(scenario, saved));
    const bool is_new = !path_exists(taken);
    files_at(taken, scenario, saved).save_found();
    return is_new && !saved.repro.empty();
  }

  // One crash that corrupts memory keeps this process from repeating any run.
  bool may_repeat(const std::vector<CampaignScenario>& scenarios,
                  const std::vector<SavedFailure>& failures) const {
    if (!failures.empty() && !platform::may_repeat_failure()) return false;
    std::function<bool()> ask = options_.may_repeat_crashes;
    for (const SavedFailure& saved : failures) {
      const CampaignScenario& scenario = scenarios[saved.scenario];
      const DistinctFailure& failure = saved.failure;
      if (!has_crashed_handler(registry_, scenario.scenario, failure.first, failure.violation))
        continue;
      if (ask && !std::exchange(ask, nullptr)()) return false;
      if (!is_safe_to_repeat(registry_, found_run(scenario, saved), control_)) return false;
    }
    return true;
  }

  void limit_shrinking(Duration time) { share_ = TimeLimit(std::max(time, Duration{1})); }

  // Replays the file, and verifies each run of programs once.
  void verify(const CampaignScenario& scenario, SavedFailure& saved, ScenarioOutcome& tally) {
    const RunSummary& run = saved.failure.first;
    const bool runs_programs = registry_.find(scenario.scenario.protocol)->runs_programs;
    if (!is_repeatable(run, runs_programs)) return;
    const bool verifies = runs_programs && !run.verified && run.divergence.empty() &&
                          !is_lost(run) && verified_.emplace(saved.scenario, run.index()).second;
    examine(scenario, saved, {.verifies = verifies, .stop = control_.stop}, tally);
  }

  void shrink(const CampaignScenario& scenario, SavedFailure& saved, ScenarioOutcome& tally) {
    FailurePlan plan = shrinking_plan();
    plan.is_other_failure = [&](const Violation& shrunk) {
      const uint64_t ending = ending_of_output(shrunk);
      return ending != saved.failure.ending &&
             std::any_of(tally.failures.begin(), tally.failures.end(),
                         [&](const DistinctFailure& other) { return other.ending == ending; });
    };
    examine(scenario, saved, std::move(plan), tally);
  }

  bool has_diverged(const SavedFailure& saved) const {
    return diverged_.contains({saved.scenario, saved.failure.first.index()});
  }
  const std::optional<Divergence>& last_divergence() const { return last_divergence_; }

  void add_divergence(const SavedFailure& saved, Divergence divergence, bool is_of_found_run,
                      ScenarioOutcome& tally) {
    const RunSummary& run = saved.failure.first;
    diverged_.emplace(saved.scenario, run.index());
    if (is_of_found_run || tally.nondeterministic.empty())
      tally.nondeterministic.emplace_back(run.seed(), difference_text(divergence));
    last_divergence_ = std::move(divergence);
  }

  // Shrinks the variants of a shrunk failure, and returns those that need other faults as failures
  // of their own. The counts of the others go to the failure with the same needs.
  std::vector<SavedFailure> split_by_needs(const CampaignScenario& scenario, SavedFailure& saved) {
    std::vector<SavedFailure> out;
    for (DistinctFailure::Variant& variant : std::exchange(saved.failure.variants, {})) {
      const std::shared_ptr<const FaultNeeds>& own = saved.steps.needs;
      if (!own || own->is_upper_bound || stops_shrinking()) break;
      SavedFailure other;
      other.scenario = saved.scenario;
      other.failure = {variant.violation, variant.first, 0, saved.failure.expected, ""};
      const ExaminedFailure outcome =
          examine_failure(registry_, found_run(scenario, other), shrinking_plan());
      if (outcome.divergence) throw NondeterminismError(difference_text(*outcome.divergence));
      const FaultNeeds* needs = outcome.steps.needs.get();
      if (needs == nullptr || needs->is_upper_bound || needs->is_like(*own)) continue;
      auto same = std::find_if(out.begin(), out.end(), [&](const SavedFailure& each) {
        return needs->is_like(*each.steps.needs);
      });
      if (same == out.end()) {
        save(scenario, other);
        if (files_at(other.repro, scenario, other)
                .save_shrunk(*outcome.shrunk, *outcome.shrunk_run))
          record_shrinking(*outcome.shrunk, other);
        other.steps = outcome.steps;
        same = out.insert(out.end(), std::move(other));
      }
      same->failure.count += variant.count;
    }
    for (const SavedFailure& other : out) saved.failure.count -= other.failure.count;
    return out;
  }

 private:
  bool stops_shrinking() const {
    return control_.stopped() || share_.has_ended(TimeLimit::Work::new_runs);
  }

  // Throws Interrupted.
  void examine(const CampaignScenario& scenario, SavedFailure& saved, FailurePlan plan,
               ScenarioOutcome& tally) {
    try {
      ReproFiles files = files_at(saved.repro, scenario, saved);
      if (!saved.repro.empty()) plan.store = &files;
      const ExaminedFailure out = examine_failure(registry_, found_run(scenario, saved), plan);
      if (out.is_verified) ++tally.verified;
      if (out.shrunk) record_shrinking(*out.shrunk, saved);
      if (out.divergence) add_divergence(saved, *out.divergence, plan.verifies, tally);
      if (out.is_interrupted) throw Interrupted{};
    } catch (const InputError& error) {  // such as a run that is too large for a scenario
      saved.trouble = error.what();
    }
  }

  FailurePlan shrinking_plan() const {
    FailurePlan plan{.stop = control_.stop, .resumes = true, .progress = control_.progress};
    ordain::ShrinkOptions& how = plan.shrinking.emplace();
    how.time = options_.shrink_time;
    how.max_replays = options_.shrink_replays;
    how.jobs = options_.shrinks_on_threads ? options_.workers.jobs : 1;
    how.stop = [this] { return stops_shrinking(); };
    return plan;
  }

  ReproFiles files_at(const std::string& path, const CampaignScenario& scenario,
                      SavedFailure& saved) const {
    return {registry_,
            {path, scenario.path, true, options_.shrink},
            found_tree(scenario, saved),
            saved,
            control_.warn};
  }

  Scenario found_run(const CampaignScenario& scenario, const SavedFailure& saved) const {
    return read_scenario(found_tree(scenario, saved), scenario.path, registry_);
  }

  Value found_tree(const CampaignScenario& scenario, const SavedFailure& saved) const {
    Value tree = make_campaign_repro(scenario.scenario, registry_, saved.failure.first,
                                     saved.failure.violation.fingerprint, options_.workers);
    uint64_t runs = campaign_ != nullptr ? campaign_->scenarios[saved.scenario].runs
                                         : saved.failure.first.index() + 1;
    if (runs == 1) runs = runs_up_to(saved.failure.first.token);
    const uint64_t failures = std::max<uint64_t>(saved.failure.count, 1);
    record_failure_rate(tree, std::max(runs, failures), failures);
    record_campaign(tree, scenario.scenario, options_.strategy);
    if (ProgramLauncher* launcher = launcher_of(registry_, scenario.scenario.protocol)) {
      record_program_files(tree, *launcher);
    }
    return tree;
  }

  // Returns an unused name, or the file that already has this run, perhaps shrunk. Names are
  // compared in lower case, as some file systems do.
  std::string take_path(const Scenario& scenario, const Violation& violation, const Value& found) {
    const std::string stem = options_.folder + "/" + safe_file_name(scenario.name) + "-" +
                             safe_file_name(violation.property) + "-" +
                             hex64(violation.fingerprint);
    for (uint64_t n = 1;; ++n) {
      std::string path = stem + (n == 1 ? "" : "-" + std::to_string(n)) + ".json", lower = path;
      for (char& c : lower) c = c >= 'A' && c <= 'Z' ? static_cast<char>(c - 'A' + 'a') : c;
      // An example is a repro that is being fuzzed.
      if (is_claimed(path, "--out") || path_exists(original_of(path))) continue;
      if (path_exists(path) && !holds_same_run(path, found) && !holds_shrunk_run(path, found))
        continue;
      if (taken_.insert(lower).second) return path;
    }
  }

  const Registry& registry_;
  const ReproOptions& options_;
  const Control& control_;
  const CampaignOutcome* campaign_;  // null while it continues
  TimeLimit share_;                  // for shrinking the current failure
  std::set<std::string> taken_;
  std::set<std::pair<size_t, uint64_t>> verified_, diverged_;  // by scenario and run
  std::optional<Divergence> last_divergence_;
};

}  // namespace

ReproFolder::ReproFolder(const std::string& path) {
  claim_output_folder("--out", path);
  std::error_code error;
  for (fs::path at = path; !at.empty() && !fs::exists(at, error); at = at.parent_path()) {
    made_.push_back(at.string());
  }
  // Another campaign may be removing the folder just now.
  constexpr int kAttempts = 20, kPauseMicroseconds = 5000;
  for (int attempt = 0; attempt < kAttempts; ++attempt) {
    fs::create_directories(path, error);
    in_use_.reset(::opendir(path.c_str()));
    if (try_lock_folder(in_use_.get(), LOCK_SH) && path_exists(path)) break;
    ::usleep(kPauseMicroseconds);
  }
  if (error) {
    throw InputError("--out",
                     Problem{"", "\"" + path + "\" cannot be created: " + error.message(), "", ""});
  }
  const OutputFile tried("--out", path + "/.ordain");
}

ReproFolder::~ReproFolder() {
  std::error_code none;
  try_lock_folder(in_use_.get(), LOCK_UN);
  for (const std::string& path : made_) {
    const Folder folder(::opendir(path.c_str()), ::closedir);
    if (try_lock_folder(folder.get(), LOCK_EX)) fs::remove(path, none);  // only if it is empty
  }
}

void EarlyRepros::save(const std::vector<CampaignScenario>& scenarios, size_t scenario,
                       const DistinctFailure& failure) {
  SavedFailure saved;
  saved.scenario = scenario;
  saved.failure = failure;
  if (const FolderLock lock(options_.folder);
      Saver(registry_, options_, {.warn = warn_}).save(scenarios[scenario], saved)) {
    created_.emplace_back(saved, time_of_write(saved.repro));
  }
  if (options_.on_found) options_.on_found(saved);
}

void EarlyRepros::remove_uncited(const CampaignOutcome& outcome) const {
  for (const auto& file : created_) {
    const SavedFailure& saved = file.first;
    // A further ending must not keep the first name merely because its worker was faster.
    const auto is_same = [&](const DistinctFailure& cited) {
      return !cited.is_duplicate && !cited.repeats_tests &&
             cited.first.index() == saved.failure.first.index() &&
             cited.violation.fingerprint == saved.failure.violation.fingerprint;
    };
    const auto& failures = outcome.scenarios[saved.scenario].failures;
    if (std::any_of(failures.begin(), failures.end(), is_same)) continue;
    const FolderLock lock(options_.folder);
    if (time_of_write(saved.repro) == file.second) remove_if_own(saved.repro);
  }
}

TimeLimit limit_after_runs(Duration time, const ReproOptions& options, int64_t spent_ms) {
  const bool has_budget = options.shrink_time != kNoShrinkTimeLimit || options.shrink_replays;
  return options.shrink && has_budget ? TimeLimit() : TimeLimit(time, milliseconds(spent_ms));
}

std::vector<SavedFailure> save_as_found(const std::vector<CampaignScenario>& scenarios,
                                        const Registry& registry, const CampaignOutcome& outcome,
                                        const ReproOptions& options, const Warn& warn) {
  const Control unstoppable{.warn = warn};
  Saver saver(registry, options, unstoppable, &outcome);
  std::vector<SavedFailure> out;
  for (size_t i = 0; i < scenarios.size(); ++i) {
    for (const DistinctFailure& failure : outcome.scenarios[i].failures) {
      if (failure.is_duplicate) continue;
      SavedFailure& saved = out.emplace_back();
      saved.scenario = i;
      saved.failure = failure;
      saver.save(scenarios[i], saved);
      if (options.on_saved) options.on_saved(saved);
    }
  }
  return out;
}

std::vector<SavedFailure> save_failures(const std::vector<CampaignScenario>& scenarios,
                                        const Registry& registry, CampaignOutcome& outcome,
                                        const ReproOptions& options, const Control& control,
                                        const TimeLimit& time,
                                        std::optional<Divergence>* divergence) {
  std::vector<SavedFailure> out =
      save_as_found(scenarios, registry, outcome, options, control.warn);
  const RunDeadline deadline(time.left_for(TimeLimit::Work::any));
  Saver saver(registry, options, control, &outcome);
  if (!saver.may_repeat(scenarios, out)) {
    for (SavedFailure& saved : out) {
      if (saved.trouble.empty()) saved.trouble = kCorruptsMemory;
    }
    return out;
  }
  const auto is_to_shrink = [&](const SavedFailure& saved) {
    return options.shrink && !options.folder.empty() && !saved.shrunk &&
           !saved.failure.repeats_tests && !saver.has_diverged(saved) &&
           !is_unfinished(saved.failure.first) && !saved.failure.prevents_start &&
           can_shrink(saved.failure.first) &&
           !is_part_of_storm(saved, out, outcome.scenarios[saved.scenario]);
  };
  const RepeatedRuns repeated;
  try {
    for (SavedFailure& saved : out)  // first, because it decides the status, and time may run out
      saver.verify(scenarios[saved.scenario], saved, outcome.scenarios[saved.scenario]);
    for (auto next = out.begin(); next != out.end(); ++next) {
      const CampaignScenario& scenario = scenarios[next->scenario];
      ScenarioOutcome& tally = outcome.scenarios[next->scenario];
      try {
        if (is_to_shrink(*next)) {
          if (time.is_set())
            saver.limit_shrinking(time.left_for(TimeLimit::Work::shrinking) / (out.end() - next));
          saver.shrink(scenario, *next, tally);
          const auto others = saver.split_by_needs(scenario, *next);
          next = out.insert(next + 1, others.begin(), others.end()) - 1;
        }
        if (options.on_final && !control.stopped() && !saver.has_diverged(*next))
          options.on_final(*next);
      } catch (const NondeterminismError& error) {
        saver.add_divergence(*next, {0, kNoNode, Time{}, error.what()}, false, tally);
      } catch (const InputError& error) {
        next->trouble = error.what();
      }
    }
  } catch (const Interrupted&) {
    outcome.interrupted |= !RunDeadline::has_passed();
    for (SavedFailure& saved : out)
      saved.shrinking_cut_short |= is_to_shrink(saved) && !outcome.interrupted;
  }
  if (divergence != nullptr) *divergence = saver.last_divergence();
  for (ScenarioOutcome& each : outcome.scenarios)
    std::erase_if(each.failures, [](const DistinctFailure& one) { return !one.is_duplicate; });
  for (const SavedFailure& saved : out)
    outcome.scenarios[saved.scenario].failures.push_back(saved.failure);
  return out;
}

}  // namespace ordain::api
