#include <ordain/replay.h>

#include "sim/scenario/json_reader.h"
#include "tools/api/run_steps.h"
#include "tools/files/path_claims.h"
#include "tools/files/write_repro.h"

namespace ordain::api {

Value cause_value(const ToldWhy& why) {
  std::string text;
  JsonWriter out(text);
  out.begin_object();
  why.write(out, "virtual_time_ns");
  out.end_object();
  return read_json(text, "--why");
}

Value repro_tree(const Scenario& scenario, const RunResult& result,
                 const std::optional<ToldWhy>& cause) {
  Value tree = make_repro(scenario, result);
  if (cause) tree.find("repro")->set("cause", cause_value(*cause));
  for (const char* key :
       {"search", "unshrunk"}) {  // a failure that is saved again keeps its origin
    const Value* origin = scenario.repro() != nullptr ? scenario.repro()->find(key) : nullptr;
    if (origin != nullptr && !result.violations.empty()) tree.find("repro")->set(key, *origin);
  }
  return tree;
}

void save_repro(const Registry& registry, const RunOutcome& run, const std::string& path) {
  const PathClaimScope claims;
  OutputFile file("--save-repro", path, run.scenario.source);
  ordain::save_repro(file, repro_tree(run.scenario, run.result, run.cause), run.scenario.source,
                     registry, pass_to_warning_handler);
}

}  // namespace ordain::api
