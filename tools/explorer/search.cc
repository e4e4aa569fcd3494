#include <ordain/run.h>

#include "sim/base/json_writer.h"
#include "sim/scenario/request/requested_mutants.h"
#include "sim/scenario/scenario.h"
#include "tools/explorer/catalogue.h"

namespace ordain::explorer {

void write_searched(const Question& question, const Registry& registry, std::string& text) {
  const Scenario scenario = load_scenario(question.text("scenario"), "scenario.json", registry,
                                          question.texts("settings"));
  if (question.yes("armed")) require_armed_story(scenario, registry);
  const uint64_t runs = question.number("runs");
  const uint64_t first = question.number("from");
  const api::Seeds seeds{first, first + std::min(runs - 1, UINT64_MAX - first)};
  std::optional<RunResult> found;
  const auto try_seed = [&](const PreparedRun& prepared) {
    RunResult result = prepared.run();
    if (!result.violations.empty()) found = std::move(result);
    return !found;
  };
  const uint64_t done = runs == 0 ? 0 : api::for_each_seed(registry, scenario, seeds, {}, try_seed);
  JsonWriter out(text);
  out.begin_object();
  out.field("runs", done);
  out.field("next", std::to_string(first + done));
  if (found) {
    out.field("seed", std::to_string(found->seed));
    out.field("property", found->violations.front().property);
  }
  out.end_object();
}

}  // namespace ordain::explorer
