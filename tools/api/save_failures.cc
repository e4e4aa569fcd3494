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
#include "sim/platform/run_ahead.h"
#include "sim/scenario/json_reader.h"
#include "tools/files/file_kinds.h"
#include "tools/files/folder_lock.h"
#include "tools/files/own_files.h"
#include "tools/files/path_claims.h"
#include "tools/files/program_files.h"
#include "tools/files/typed_command.h"
#include "tools/files/write_repro.h"
#include "tools/process/run_deadline.h"

namespace ordain::api {
namespace {

namespace fs = std::filesystem;

constexpr const char* kCorruptsMemory =
    "not examined further, because repeating a failing run corrupted memory; to find the "
    "cause, build with -fsanitize=address";

bool path_exists(const std::string& path) {
  std::error_code none;
  return fs::exists(fs::symlink_status(path, none));
}

// Returns false only if another holder prevents it. Some file systems have no locks.
bool try_lock_folder(DIR* folder, int mode) {
  return folder == nullptr || ::flock(::dirfd(folder), mode | LOCK_NB) == 0 || errno != EWOULDBLOCK;
}

// Returns NAME.json for NAME.original.json, and any other path as it is.
std::string plain_name(const std::string& path) {
  if (!path.ends_with(kOriginalEnding)) return path;
  return path.substr(0, path.size() - kOriginalEnding.size()) + ".json";
}

// Another command may have found the same run, and shares its files.
bool is_shrunk_by_another(const std::string& path, const Value& found) {
  return holds_same_run(original_of(path), found) && !holds_same_run(path, found);
}

fs::file_time_type time_of_write(const std::string& path) {
  std::error_code missing;
  return fs::last_write_time(path, missing);
}

void set_repro(SavedFailure& saved, const std::string& path) {
  saved.repro = path;
  saved.failure.again = command_of("replay") + shell_word(path);
}

// Each replay of a storm lasts until its limit. `ordain shrink` accepts any length.
bool can_shrink(const SavedFailure& saved) {
  constexpr uint64_t kMostEvents = 1'000'000;
  const RunSummary& run = saved.failure.first;
  if (saved.repro.empty() || is_lost(run)) return false;
  return !saved.failure.is_undecided() ||
         (run.counts.events <= kMostEvents && run.can_shrink_undecided);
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

class Saver {
 public:
  Saver(const Registry& registry, const ReproOptions& options, const Control& control)
      : registry_(registry), options_(options), control_(control) {}

  // Returns whether it saved a run that the folder did not have.
  bool save(const CampaignScenario& scenario, SavedFailure& saved) {
    if (is_unfinished(saved.failure.first)) {
      saved.trouble = "no repro is saved, because the run did not finish";
      return false;
    }
    const Value found = found_tree(scenario, saved);
    const FolderLock lock(options_.folder);
    const std::string taken = take_path(scenario.scenario, saved.failure.violation, found);
    const std::string path = options_.shrink ? taken : plain_name(taken);
    const bool is_new = !path_exists(taken);
    try {
      if (!path_exists(path) || (path != taken && !holds_same_run(path, found))) {
        if (peek_json(path).keys.empty()) vacate_path(path);
        OutputFile file("--out", path);
        save_repro_as_found(file, found, scenario.path, registry_);
        stamp_as_own(path);
      }
      std::error_code ignored;  // the new time tells the file's writer that it is cited here too
      fs::last_write_time(path, fs::file_time_type::clock::now(), ignored);
      if (path != taken) remove_if_own(taken);  // `path` now has the same run
      set_repro(saved, saved.original_repro = path);
    } catch (const InputError& error) {
      saved.trouble = error.what();
      return false;
    }
    return is_new;
  }

  // Replays the file, and verifies a program's run unless that has been done. If the run is
  // nondeterministic, the file says at least what was seen.
  void confirm(const CampaignScenario& scenario, SavedFailure& saved, ScenarioOutcome& tally) {
    const RunSummary& run = saved.failure.first;
    if (is_unfinished(run) || control_.stopped()) return;
    // How far a program gets before a limit of the runner depends on real time.
    const bool runs_programs = registry_.find(scenario.scenario.protocol)->runs_programs;
    if (runs_programs && saved.failure.is_undecided() && run.undecided_by == VerdictRule::limits &&
        !run.can_shrink_undecided)
      return;
    const Value found = found_tree(scenario, saved);
    std::string difference = replay(scenario, found, saved);
    if (run.verified || !run.divergence.empty() || is_lost(run) || !runs_programs ||
        !verified_.emplace(saved.scenario, run.index()).second) {
      return;
    }
    const PreparedRun prepared = prepare(registry_, read_scenario(found, scenario.path, registry_));
    if (const std::optional<Divergence> divergence = verify_repeated(prepared.spec, run.seed())) {
      difference = divergence->text();
    }
    if (difference.empty()) {
      ++tally.verified;
    } else {
      tally.nondeterministic.emplace_back(run.seed(), difference);
    }
  }

  bool has_crashed_handler(const CampaignScenario& scenario, const SavedFailure& saved) const {
    return saved.failure.violation.property == kNoCrash && !is_lost(saved.failure.first) &&
           !registry_.find(scenario.scenario.protocol)->runs_programs;
  }

  // The crash may be the effect of an earlier handler that corrupts memory and returns. This
  // process would call that one, so a worker first tries the beginning of the work.
  bool is_safe_to_repeat(const CampaignScenario& scenario, const SavedFailure& saved) const {
    PoolTasks trial;
    trial.count = 1;
    trial.stop = [this] { return control_.stopped() || RunDeadline::has_passed(); };
    trial.work = [&](uint32_t) {
      const Control unstoppable;
      Saver brief(registry_, options_, unstoppable);
      brief.limit_shrinking(seconds(1));
      try {
        brief.shrunk_run(scenario, saved);
      } catch (...) {
        return "thrown";  // this process will meet it too
      }
      return "shrunk";
    };
    const std::vector<WorkResult> results = run_forked(trial, {});
    return results.empty() || results.front().end != WorkResult::End::crashed;
  }

  void limit_shrinking(Duration time) { share_ = TimeLimit(std::max(time, Duration{1})); }

  // The smallest story found within the budget takes its place. What shrinking cannot repeat, or is
  // not allowed to go on with, stays as it was saved.
  void shrink(const CampaignScenario& scenario, SavedFailure& saved) {
    if (!can_shrink(saved) || control_.stopped()) return;
    save_shrunk(scenario, shrunk_run(scenario, saved), saved);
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
      const ShrinkOutcome outcome = shrunk_run(scenario, other);
      const FaultNeeds* needs = outcome.steps.needs.get();
      if (needs == nullptr || needs->is_upper_bound || needs->is_like(*own)) continue;
      auto same = std::find_if(out.begin(), out.end(), [&](const SavedFailure& each) {
        return needs->is_like(*each.steps.needs);
      });
      if (same == out.end()) {
        save(scenario, other);
        if (!other.repro.empty()) save_shrunk(scenario, outcome, other);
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

  ShrinkOutcome shrunk_run(const CampaignScenario& scenario, const SavedFailure& saved) const {
    ordain::ShrinkOptions how;
    how.time = options_.shrink_time;
    how.max_replays = options_.shrink_replays;
    how.exact_replays = options_.exact_replays;
    how.jobs = options_.shrinks_on_threads ? options_.workers.jobs : 1;
    how.stop = [this] { return stops_shrinking(); };
    return ordain::shrink(read_scenario(found_tree(scenario, saved), scenario.path, registry_),
                          registry_, how);
  }

  void save_shrunk(const CampaignScenario& scenario, const ShrinkOutcome& outcome,
                   SavedFailure& saved) {
    if (!outcome.recurs || !replace(scenario, found_tree(scenario, saved), outcome.scenario, saved))
      return;
    saved.original = counts_of(outcome.original);
    saved.shrunk = counts_of(outcome.shrunk);
    saved.original_steps = outcome.original.steps;
    saved.shrunk_steps = outcome.shrunk.steps;
    saved.story = outcome.story;
    saved.steps = outcome.steps;
    saved.shrinking_cut_short = !outcome.in_budget;
  }

  Value found_tree(const CampaignScenario& scenario, const SavedFailure& saved) const {
    Value tree = make_campaign_repro(scenario.scenario, registry_, saved.failure.first,
                                     saved.failure.violation.fingerprint, options_.workers);
    if (ProgramLauncher* launcher = launcher_of(registry_, scenario.scenario.protocol)) {
      record_program_files(tree, *launcher);
    }
    return tree;
  }

  // Returns an unused name, or the file that already has this run: NAME.original.json if it has
  // been shrunk. Names are compared in lower case, as some file systems do.
  std::string take_path(const Scenario& scenario, const Violation& violation, const Value& found) {
    const std::string stem = options_.folder + "/" + safe_file_name(scenario.name) + "-" +
                             safe_file_name(violation.property) + "-" +
                             hex64(violation.fingerprint);
    for (uint64_t n = 1;; ++n) {
      std::string path = stem + (n == 1 ? "" : "-" + std::to_string(n)) + ".json", lower = path;
      for (char& c : lower) c = c >= 'A' && c <= 'Z' ? static_cast<char>(c - 'A' + 'a') : c;
      const std::string original = original_of(path);
      // An example is a repro that is being fuzzed.
      if (is_claimed(path, "--out") || is_claimed(original, "--out")) continue;
      if (path_exists(original)) path = original;
      if (path_exists(path) && !holds_same_run(path, found)) continue;
      if (taken_.insert(lower).second) return path;
    }
  }

  // Returns why the repro does not replay, or "". It then lists all files that its program reads.
  std::string replay(const CampaignScenario& scenario, const Value& found, SavedFailure& saved) {
    if (saved.repro.empty()) return "";
    try {
      OutputFile file("--out", saved.repro);
      std::string why = write_repro(file, found, scenario.path, registry_);
      const FolderLock lock(options_.folder);
      if (is_shrunk_by_another(saved.repro, found)) {
        set_repro(saved, saved.original_repro = original_of(saved.repro));
      } else {
        close_own_file(file);
      }
      if (!why.empty()) saved.trouble = "the repro does not replay: " + why;
      return why;
    } catch (const InputError& error) {
      saved.trouble = error.what();
      return "";
    }
  }

  bool replace(const CampaignScenario& scenario, const Value& found, const Value& shrunk,
               SavedFailure& saved) {
    const std::string path = plain_name(saved.repro);
    try {
      OutputFile file("--out", path);
      const std::string why = write_repro(file, shrunk, scenario.path, registry_);
      if (why.empty()) {
        const FolderLock lock(options_.folder);
        if (!holds_same_run(path, found)) back_up_other_repro(path, shrunk);
        if (!path_exists(original_of(path))) {
          OutputFile original("--out", original_of(path));
          save_repro_as_found(original, found, scenario.path, registry_);
          stamp_as_own(original.path());
        }
        saved.original_repro = original_of(path);
        close_own_file(file);
        set_repro(saved, path);
        return true;
      }
      saved.trouble = "saved without shrinking, because the shrunk run does not replay: " + why;
    } catch (const InputError& error) {
      saved.trouble = "saved without shrinking: " + std::string(error.what());
    }
    return false;
  }

  const Registry& registry_;
  const ReproOptions& options_;
  const Control& control_;
  TimeLimit share_;  // for shrinking the current failure
  std::set<std::string> taken_;
  std::set<std::pair<size_t, uint64_t>> verified_;  // by scenario and run
};

bool may_repeat(const Saver& saver, const std::vector<CampaignScenario>& scenarios,
                const std::vector<SavedFailure>& failures, const ReproOptions& options) {
  bool has_crash = false, is_safe = true;
  for (const SavedFailure& saved : failures) {
    if (!saver.has_crashed_handler(scenarios[saved.scenario], saved)) continue;
    if (!std::exchange(has_crash, true) && options.may_repeat_crashes)
      is_safe = options.may_repeat_crashes();
    platform::expect_handler_crashes();  // the failure may be from a resume file or a shard
    is_safe = is_safe && saver.is_safe_to_repeat(scenarios[saved.scenario], saved);
  }
  return is_safe;
}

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
      Saver(registry_, options_, {}).save(scenarios[scenario], saved)) {
    created_.emplace_back(saved, time_of_write(saved.repro));
  }
  if (options_.on_found) options_.on_found(saved);
}

void EarlyRepros::remove_uncited(const CampaignOutcome& outcome) const {
  for (const auto& file : created_) {
    const SavedFailure& saved = file.first;
    const auto is_same = [&](const DistinctFailure& cited) {
      return !cited.is_duplicate && cited.first.index() == saved.failure.first.index() &&
             cited.violation.fingerprint == saved.failure.violation.fingerprint;
    };
    const auto& failures = outcome.scenarios[saved.scenario].failures;
    if (std::any_of(failures.begin(), failures.end(), is_same)) continue;
    const FolderLock lock(options_.folder);
    if (time_of_write(saved.repro) == file.second) remove_if_own(saved.repro);
  }
}

TimeLimit limit_after_runs(Duration time, const ReproOptions& options, int64_t spent_ms) {
  const bool has_budget = options.shrink_time != kNoShrinkTimeLimit || options.exact_replays ||
                          options.shrink_replays != ReproOptions{}.shrink_replays;
  return options.shrink && has_budget ? TimeLimit() : TimeLimit(time, milliseconds(spent_ms));
}

std::vector<SavedFailure> save_as_found(const std::vector<CampaignScenario>& scenarios,
                                        const Registry& registry, const CampaignOutcome& outcome,
                                        const ReproOptions& options) {
  const Control unstoppable;
  Saver saver(registry, options, unstoppable);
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
                                        const TimeLimit& time) {
  std::vector<SavedFailure> out = save_as_found(scenarios, registry, outcome, options);
  const RunDeadline deadline(time.left_for(TimeLimit::Work::any));
  Saver saver(registry, options, control);
  if (!may_repeat(saver, scenarios, out, options)) {
    for (SavedFailure& saved : out) {
      if (saved.trouble.empty()) saved.trouble = kCorruptsMemory;
    }
    return out;
  }
  const RepeatedRuns repeated;
  try {
    for (SavedFailure& saved : out) {
      saver.confirm(scenarios[saved.scenario], saved, outcome.scenarios[saved.scenario]);
    }
    for (auto next = out.begin(); next != out.end(); ++next) {
      try {
        if (options.shrink && !next->shrunk && !next->failure.prevents_start &&
            !is_part_of_storm(*next, out, outcome.scenarios[next->scenario])) {
          if (time.is_set())
            saver.limit_shrinking(time.left_for(TimeLimit::Work::shrinking) / (out.end() - next));
          saver.shrink(scenarios[next->scenario], *next);
          const auto others = saver.split_by_needs(scenarios[next->scenario], *next);
          next = out.insert(next + 1, others.begin(), others.end()) - 1;
        }
        if (options.on_final && !control.stopped()) options.on_final(*next);
      } catch (const NondeterminismError& error) {
        auto& known = outcome.scenarios[next->scenario].nondeterministic;
        if (known.empty()) known.emplace_back(next->failure.first.seed(), error.what());
      }
    }
  } catch (const Interrupted&) {
    outcome.interrupted |= !RunDeadline::has_passed();
    for (SavedFailure& saved : out) {
      const bool was_due = options.shrink && !saved.shrunk && can_shrink(saved) &&
                           !is_part_of_storm(saved, out, outcome.scenarios[saved.scenario]);
      saved.shrinking_cut_short |= was_due && !outcome.interrupted;
    }
  }
  for (ScenarioOutcome& each : outcome.scenarios)
    std::erase_if(each.failures, [](const DistinctFailure& one) { return !one.is_duplicate; });
  for (const SavedFailure& saved : out)
    outcome.scenarios[saved.scenario].failures.push_back(saved.failure);
  return out;
}

}  // namespace ordain::api
