#include "sim/explore/cause/trials.h"

#include "sim/base/rng.h"
#include "sim/platform/run_ahead.h"

namespace ordain {

Trial Trials::without(const Candidate& candidate) {
  const platform::RunAheadScope scope;
  Overrides overrides = spec_.overrides ? *spec_.overrides : Overrides();
  overrides[candidate.site] = candidate.value;
  const auto shared = std::make_shared<const Overrides>(std::move(overrides));
  if (candidate.made == 0) {
    RunSpec spec = spec_;
    spec.overrides = shared;
    return finish(Run(spec, seed_), 0);
  }
  Run run = timeline_.at(candidate.made - 1);
  run.world().choices().set_overrides(shared);
  const uint64_t before = run.world().trace().count();
  return finish(std::move(run), before);
}

Trial Trials::afresh(uint32_t step, uint64_t nth) {
  const platform::RunAheadScope scope;
  constexpr uint64_t kAfresh = 0x6166'7265'7368;  // a stream of its own: "afresh"
  Run run = timeline_.at(step);
  Choices& choices = run.world().choices();
  choices.set_overrides(nullptr);
  choices.reseed(draw(derive_key(derive_key(mix64(seed_), kAfresh), step), nth));
  const uint64_t before = run.world().trace().count();
  return finish(std::move(run), before);
}

Trial Trials::finish(Run run, uint64_t before) {
  while (run.step()) {
  }
  ++runs_;
  events_ += run.world().trace().count() - before;
  const RunResult result = run.finish();
  Trial out{result.verdict, std::nullopt};
  if (!result.violations.empty()) out.violation = result.violations.front();
  return out;
}

}  // namespace ordain
