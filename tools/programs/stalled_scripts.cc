#include "tools/programs/stalled_scripts.h"

#include <algorithm>
#include <exception>

#include "sim/base/interrupted.h"
#include "tools/files/warnings.h"
#include "tools/programs/debug_moment.h"
#include "tools/programs/debuggers.h"

namespace ordain::programs {

std::vector<api::NodeExcerpt> stalled_scripts(PreparedRun prepared, const NumberedSteps& steps) {
  constexpr size_t kMostStalls = 3, kShownFrames = 4;  // a stall costs two runs
  if (!has_python_debugger()) return {};
  prepared.spec.group().build = prepared.spec.group().build_cold;
  std::vector<api::NodeExcerpt> out;
  size_t stalls = 0;
  for (auto step = steps.steps.rbegin(); step != steps.steps.rend(); ++step) {
    if (step->kind != EventKind::stall || ++stalls > kMostStalls) continue;
    api::NodeExcerpt found{
        step->node, "stall",
        "step " + std::to_string(step->number) + " stalls " + step->node + " in"};
    const auto read = [&](const auto& process) { found.lines = python_stack(process); };
    try {
      visit_moment(prepared, find_moment(prepared, step->node, step->event, nullptr), read);
    } catch (const Interrupted&) {
      throw;
    } catch (const std::exception& error) {  // it must not change the verdict
      report_warning("the stack of " + step->node + " cannot be read: " + error.what());
    }
    found.lines.resize(std::min(found.lines.size(), kShownFrames));
    if (!found.lines.empty()) out.insert(out.begin(), std::move(found));
  }
  return out;
}

}  // namespace ordain::programs
