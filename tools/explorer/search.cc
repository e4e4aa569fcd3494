#include "sim/base/json_writer.h"
#include "sim/scenario/prepared_run.h"
#include "sim/scenario/scenario.h"
#include "tools/explorer/catalogue.h"

namespace ordain::explorer {

void write_searched(const Question& question, const Registry& registry, std::string& text) {
  const Scenario scenario = load_scenario(question.text("scenario"), "scenario.json", registry,
                                          question.texts("settings"));
  const uint64_t runs = question.number("runs");
  uint64_t seed = question.number("from");
  uint64_t done = 0;
  std::optional<RunResult> found;
  while (done < runs && !found) {
    RunResult result = prepare_run(scenario, registry, seed).run();
    if (!result.violations.empty()) found = std::move(result);
    ++done;
    ++seed;
  }
  JsonWriter out(text);
  out.begin_object();
  out.field("runs", done);
  out.field("next", std::to_string(seed));
  if (found) {
    out.field("seed", std::to_string(found->seed));
    out.field("property", found->violations.front().property);
  }
  out.end_object();
}

}  // namespace ordain::explorer
