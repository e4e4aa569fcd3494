#include "tools/api/save_failures.h"

#include <filesystem>
#include <set>

#include "sim/base/error.h"
#include "sim/base/text.h"
#include "sim/explore/campaign/lost_run.h"
#include "sim/explore/shrink/shrink.h"
#include "sim/scenario/json_reader.h"
#include "tools/files/path_claims.h"
#include "tools/files/read_file.h"
#include "tools/files/typed_command.h"
#include "tools/files/write_repro.h"

namespace ordain::api {
namespace {

namespace fs = std::filesystem;

// Whether an earlier campaign saved a failure of another scenario there.
bool holds_another_scenario(const std::string& path, const Scenario& scenario) {
  std::error_code none;
  const std::string original = original_of(path);
  const std::string& file = fs::is_regular_file(original, none) ? original : path;
  if (!fs::is_regular_file(file, none)) return false;
  try {
    const Value saved = read_json(read_text_file(file, kMaxFileBytes), file);
    const Value *name = saved.find("name"), *protocol = saved.find("protocol");
    return name != nullptr && protocol != nullptr &&
           (name->text != scenario.name || protocol->text != scenario.protocol);
  } catch (const InputError&) {
    return false;
  }
}

StoryCounts counts_of(const StorySize& size) {
  return {size.events, size.faults, size.operations, size.nodes};
}

class Saver {
 public:
  Saver(const Registry& registry, const ReproOptions& options, const Control& control)
      : registry_(registry), options_(options), control_(control) {}

  // As it was found; where it does not replay, the run is nondeterministic, and the file says at
  // least what was seen.
  Value save(const CampaignScenario& scenario, SavedFailure& saved) {
    const DistinctFailure& failure = saved.failure;
    Value tree = make_campaign_repro(scenario.scenario, registry_, failure.first,
                                     failure.violation.fingerprint, options_.workers);
    const std::string path = take_path(scenario.scenario, failure.violation);
    try {
      OutputFile file("--out", path);
      const std::string why = write_repro(file, tree, scenario.path, registry_);
      file.close();
      saved.repro = saved.original_repro = path;
      std::error_code none;
      fs::remove(original_of(path), none);  // it belonged to the file that was replaced
      if (!why.empty()) saved.trouble = "the repro does not replay: " + why;
    } catch (const InputError& error) {
      saved.trouble = error.what();
    }
    return tree;
  }

  // The smallest story found within the budget takes its place. What shrinking cannot repeat, or is
  // not allowed to go on with, stays as it was saved.
  void shrink(const CampaignScenario& scenario, const Value& found, SavedFailure& saved) {
    if (is_lost(saved.failure.first) || control_.stopped()) return;
    ordain::ShrinkOptions how;
    how.time = options_.shrink_time;
    how.max_replays = options_.shrink_replays;
    how.exact_replays = options_.exact_replays;
    how.jobs = options_.workers.jobs;
    how.stop = control_.stop;
    const ShrinkOutcome outcome =
        ordain::shrink(read_scenario(found, scenario.path, registry_), registry_, how);
    if (!outcome.recurs || !replace(scenario, found, outcome.scenario, saved)) return;
    saved.original = counts_of(outcome.original);
    saved.shrunk = counts_of(outcome.shrunk);
    saved.original_steps = outcome.original.steps;
    saved.shrunk_steps = outcome.shrunk.steps;
    saved.story = outcome.story;
    saved.steps = outcome.steps;
    saved.shrinking_cut_short = !outcome.in_budget;
  }

 private:
  // Names are compared in lower case, as some file systems do.
  std::string take_path(const Scenario& scenario, const Violation& violation) {
    const std::string stem = options_.folder + "/" + safe_file_name(scenario.name) + "-" +
                             safe_file_name(violation.property) + "-" +
                             hex64(violation.fingerprint);
    for (uint64_t n = 1;; ++n) {
      std::string path = stem + (n == 1 ? "" : "-" + std::to_string(n)) + ".json", lower = path;
      for (char& c : lower) c = c >= 'A' && c <= 'Z' ? static_cast<char>(c - 'A' + 'a') : c;
      const std::string original = original_of(path);
      if (is_claimed(path) || is_claimed(original)) continue;  // such as a repro that is fuzzed
      const bool foreign = holds_another_scenario(path, scenario);
      forget_input(path);
      forget_input(original);
      if (!foreign && taken_.insert(lower).second) return path;
    }
  }

  bool replace(const CampaignScenario& scenario, const Value& found, const Value& shrunk,
               SavedFailure& saved) {
    if (saved.repro.empty()) return false;
    try {
      OutputFile file("--out", saved.repro);
      const std::string why = write_repro(file, shrunk, scenario.path, registry_);
      if (why.empty()) {
        OutputFile original("--out", original_of(saved.repro));
        write_repro(original, found, scenario.path,
                    registry_);  // save() has reported on its replay
        original.close();
        saved.original_repro = original_of(saved.repro);
        file.close();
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
  std::set<std::string> taken_;
};

}  // namespace

ReproFolder::ReproFolder(const std::string& path) {
  claim_output_folder("--out", path);
  std::error_code error;
  for (fs::path at = path; !at.empty() && !fs::exists(at, error); at = at.parent_path()) {
    made_.push_back(at.string());
  }
  fs::create_directories(path, error);
  if (error) {
    throw InputError("--out",
                     Problem{"", "\"" + path + "\" cannot be created: " + error.message(), "", ""});
  }
  const OutputFile tried("--out", path + "/.ordain");
}

ReproFolder::~ReproFolder() {
  std::error_code none;
  for (const std::string& folder : made_) fs::remove(folder, none);  // only if it is empty
}

std::vector<SavedFailure> save_failures(const std::vector<CampaignScenario>& scenarios,
                                        const Registry& registry, CampaignOutcome& outcome,
                                        const ReproOptions& options, const Control& control) {
  Saver saver(registry, options, control);
  std::vector<SavedFailure> out;
  std::vector<Value> found;
  for (size_t i = 0; i < scenarios.size(); ++i) {
    for (DistinctFailure& failure : outcome.scenarios[i].failures) {
      SavedFailure& saved = out.emplace_back();
      saved.scenario = i;
      saved.failure = failure;
      found.push_back(saver.save(scenarios[i], saved));
      if (!saved.repro.empty()) failure.again = command_of("replay") + shell_word(saved.repro);
      saved.failure.again = failure.again;
    }
  }
  for (size_t i = 0; options.shrink && i < out.size(); ++i) {
    saver.shrink(scenarios[out[i].scenario], found[i], out[i]);
  }
  return out;
}

}  // namespace ordain::api
