#include "sim/run/export/history.h"

#include <ordain/run.h>

#include "sim/check/import/edn.h"
#include "sim/check/isolation/strict_serializable.h"
#include "sim/check/lin/run_property.h"
#include "tools/api/run_steps.h"

namespace ordain::api {
namespace {

// Takes the description of a group's store from the protocol's own consistency check, so that
// `ordain check` starts from the same state.
HistoryStore history_store(const Registry& registry, const ScenarioGroup& group) {
  HistoryStore store;
  if (group.plan.clients == 0) return store;
  const Protocol& protocol = *registry.find(group.protocol);
  if (protocol.history_check) {
    const std::string map = protocol.history_check(group.plan);
    check::FormReader reader(map, protocol.name, check::FormReader::Dialect::Edn);
    store.test = reader.next().value_or(check::Form{}).value;
  }
  store.bank = group.plan.workload == "bank";
  bool strong = false;
  store.eventual = protocol.eventually_consistent;
  for (const PropertyEntry& entry : protocol.properties) {
    store.eventual |= entry.name == "replicas_equal";  // the fallback
    const std::unique_ptr<Property> property = entry.make(group.plan);
    if (const auto* own = dynamic_cast<const check::lin::RunProperty*>(property.get())) {
      const check::lin::OnlineOptions& options = own->online_options();
      const bool registers =
          options.model == check::Model::Register || options.model == check::Model::Kv;
      if (registers || !options.initial.is_nil()) store.initial = options.initial;
      store.fenced_locks = options.model == check::Model::FencedLock;
      strong = true;
    } else if (dynamic_cast<const check::isolation::StrictSerializable*>(property.get())) {
      if (property->wants_operations()) store.initial = check::Value();
      strong = true;
    }
  }
  store.eventual &= !strong;
  if (protocol.initial) store.initial = *protocol.initial;
  return store;
}

}  // namespace

std::vector<HistoryStore> history_stores(const Registry& registry, const Scenario& scenario) {
  std::vector<HistoryStore> out;
  out.reserve(scenario.groups.size());
  for (const ScenarioGroup& group : scenario.groups) out.push_back(history_store(registry, group));
  return out;
}

std::string history_text(const Registry& registry, const RunOutcome& run, HistoryFormat format,
                         HistoryDialect dialect) {
  HistoryOptions options;
  options.dialect = dialect;
  options.stores = history_stores(registry, run.scenario);
  std::string text;
  TextSink sink(text);
  export_history(format, run.result.history, run.names.groups(), options, sink);
  return text;
}

}  // namespace ordain::api
