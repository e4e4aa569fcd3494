#include "tools/process/run_deadline.h"

#include <chrono>
#include <optional>

#include "sim/base/assert.h"
#include "sim/base/interrupted.h"
#include "sim/base/step_hook.h"

namespace ordain {
namespace {

std::optional<std::chrono::steady_clock::time_point> end_of_runs;

}  // namespace

RunDeadline::RunDeadline(Duration left) : is_set_(left != kForever) {
  if (!is_set_) return;
  SIM_ASSERT(!end_of_runs);
  end_of_runs = std::chrono::steady_clock::now() + std::chrono::nanoseconds(left.ns);
  step_hook = [](const RunPosition& /*position*/) {
    if (has_passed()) throw Interrupted{};
  };
}

RunDeadline::~RunDeadline() {
  if (!is_set_) return;
  end_of_runs.reset();
  step_hook = nullptr;
}

bool RunDeadline::has_passed() {
  return end_of_runs && std::chrono::steady_clock::now() >= *end_of_runs;
}

}  // namespace ordain
