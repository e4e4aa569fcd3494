#include "tools/programs/models.h"

#include <unistd.h>

#include <cstdlib>
#include <map>
#include <tuple>
#include <utility>

#include "sim/base/quirks/runner.h"
#include "sim/program/program_driver.h"
#include "tools/programs/copy_pool.h"
#include "tools/programs/reuse.h"
#include "tools/programs/runner/copies/restart_model.h"

namespace ordain::programs {
namespace {

using Started = ProgramLauncher::Started;
using ModelOwner = std::shared_ptr<const void>;

// The wall offsets of a model and of its trial enclose those of the restarts. They differ by a
// prime number of seconds, so that a remainder differs too, and they round in opposite directions.
// They are in one year, because the C library stores the year of its last conversion.
constexpr int64_t kModelOffset = runner::RestartModel::kWallOffset;
constexpr int64_t kTrialOffset = 3'543'214'864'197'532;

bool allows_warm_restarts() {
  return !restarts_are_cold && !is_switched_on("ORDAIN_COLD_RESTARTS");
}

runner::RestartModel& as_model(Program& program) {
  return dynamic_cast<runner::RestartModel&>(program);
}

struct Model {
  Started started;  // without a program if no copy can be used
  runner::Footprint size{};
};

using ModelKey = std::tuple<ModelOwner, uint64_t, std::string_view, bool, bool, bool, int64_t,
                            int64_t, ProgramLimits>;

struct Models {
  std::map<ModelKey, Model> kept, trials;
  CopyLimits limits = CopyLimits::of_this_host();
};

// A traced process belongs to one thread, and a forked worker inherits none. Returns null once the
// thread is ending, when a static launcher may still be destroyed.
Models* models_of_this_thread() {
  thread_local bool ended = false;
  struct Owned {
    Models models;
    pid_t process = getpid();
    ~Owned() { ended = true; }
  };
  if (ended) return nullptr;
  thread_local Owned owned;
  if (std::exchange(owned.process, getpid()) != getpid()) owned.models = {};
  return &owned.models;
}

// Both of its starts return no program if the caller has to start one.
class ModelStarter {
 public:
  ModelStarter(const ModelOwner& owner, const ColdStart& cold) : owner_(owner), cold_(cold) {}

  Started first_start(const ProgramStart& how) {
    Started& model = find(how);
    const bool is_kept = model.program && &model != &unkept_;
    std::unique_ptr<Program> copy = is_kept ? model.program->copy() : nullptr;
    return {copy ? std::move(copy) : std::move(model.program), model.output};
  }

  Started restart(const ProgramStart& how) {
    ProgramStart blank = how;
    blank.wall_offset = kModelOffset;
    blank.disk = nullptr;
    Program* tried = tried_model(blank);
    if (tried == nullptr || !as_model(*tried).ignores_files(*how.disk)) return {};
    const Started& found = find(blank);
    runner::RestartModel& model = as_model(*found.program);
    if (!model.ignores_files(*how.disk)) return {};
    if (model.date_readings() != as_model(*tried).date_readings()) return {};
    if (model.date_readings() > 0) has_replaced_dates = true;
    return {model.copy_for(how), found.output};
  }

 private:
  ModelKey key_of(const ProgramStart& how) const {
    return {owner_,     how.seed,   how.rules.name(), how.sync_blocks, how.crash_points,
            how.stalls, how.uptime, how.wall_offset,  how.limits};
  }

  bool has_room() const {
    constexpr uint64_t kMostModels = 96, kDescriptorsOfModel = 8;
    const uint64_t count = models_.kept.size();
    uint64_t bytes = 0, threads = 0;
    for (const auto& [key, model] : models_.kept) {
      bytes += model.size.memory + model.size.files;
      threads += model.size.threads;
    }
    const CopyLimits& most = models_.limits;
    return count < kMostModels && count * kDescriptorsOfModel < most.descriptors &&
           bytes < most.bytes && threads < most.threads;
  }

  // A model is made even without room for it, so that no restart depends on earlier runs.
  Started& find(const ProgramStart& how) {
    const auto found = models_.kept.find(key_of(how));
    if (found != models_.kept.end()) return found->second.started;
    Model model{cold_(how)};
    if (!has_room()) return unkept_ = std::move(model.started);
    model.size = runner::footprint_of(*model.started.program);
    return models_.kept.emplace(key_of(how), std::move(model)).first->second.started;
  }

  // Returns null if the program fails the trial.
  Program* tried_model(ProgramStart blank) {
    blank.seed = 1;
    blank.uptime = 0;
    const auto found = models_.trials.find(key_of(blank));
    if (found != models_.trials.end()) return found->second.started.program.get();
    Model model{cold_(blank)};
    if (!passes_trial(model.started, blank)) model = {};
    return (models_.trials[key_of(blank)] = std::move(model)).started.program.get();
  }

  bool passes_trial(const Started& started, ProgramStart how) const {
    runner::RestartModel& model = as_model(*started.program);
    if (!model.ignores_files({})) return false;
    const std::optional<int64_t> offset = model.offset_for_comparison(kTrialOffset);
    if (!offset) return false;
    how.wall_offset = *offset;
    const std::unique_ptr<Program> copy = model.copy_for(how);
    const std::optional<uint64_t> state = copy ? as_model(*copy).state_hash() : std::nullopt;
    if (!state) return false;
    const Started twin = cold_(how);
    const auto describe = hosting::ProgramDriver::describe;
    return describe(twin.output) == describe(started.output) &&
           as_model(*twin.program).state_hash() == state;
  }

  const ModelOwner& owner_;
  const ColdStart& cold_;
  Models& models_ = *models_of_this_thread();
  Started unkept_;
};

}  // namespace

Started start_from_model(const ModelOwner& owner, const ProgramStart& how, const ColdStart& cold) {
  // Servers read their files at once. After a kill, the monotonic clock differs too.
  if (how.cold || how.network || how.kernel || !how.files.empty()) return cold(how);
  if (how.disk_errors != DiskErrors{}) return cold(how);
  Started out;
  if (how.wall_offset == 0 && (!how.disk || *how.disk == FileImage{})) {
    out = ModelStarter(owner, cold).first_start(how);
  } else if (how.disk && !how.rules.has(quirk::startup_is_visible) && allows_warm_restarts() &&
             kModelOffset < how.wall_offset && how.wall_offset < kTrialOffset) {
    out = ModelStarter(owner, cold).restart(how);
  }
  return out.program ? std::move(out) : cold(how);
}

void discard_models(const ModelOwner& owner) {
  Models* models = models_of_this_thread();
  if (models == nullptr) return;
  for (auto* each : {&models->kept, &models->trials}) {
    std::erase_if(*each, [&](const auto& entry) { return std::get<0>(entry.first) == owner; });
  }
}

}  // namespace ordain::programs
