#include "tools/api/loading/saved_tables.h"

#include <utility>
#include <vector>

#include "sim/base/quirks/protocols.h"
#include "sim/base/strings.h"
#include "sim/scenario/prepared_run.h"

namespace ordain {
namespace {

// Each reading costs a run. These are all readings of three inputs.
constexpr size_t kMostTableReadings = 27;

// Returns the tree with each combination of settings for its inputs, beginning with none.
std::vector<Value> table_readings(const Value& tree) {
  std::vector<Value> out{tree};
  for (const auto& input : tree.find("inputs")->keys) {
    for (size_t i = 0, known = out.size(); i < known && out.size() < kMostTableReadings; ++i) {
      for (const bool header : {false, true}) {
        Value reading = out[i];
        Value* config = reading.find("config");
        if (config == nullptr) config = &reading.set("config", Value::object());
        if (!config->is(Value::Kind::object)) return out;
        Value* tables = config->find("tables");
        if (tables == nullptr) tables = &config->set("tables", Value::array());
        if (!tables->is(Value::Kind::array)) return out;
        tables->items.push_back(Value::object()
                                    .with("input", Value::string(input.name))
                                    .with("header", Value::boolean(header)));
        out.push_back(std::move(reading));
      }
    }
  }
  return out;
}

}  // namespace

void restore_table_headers(Value& tree, const Registry& registry, InputSource& files) {
  const Value *engine = tree.at_pointer("/repro/engine"),
              *digest = tree.at_pointer("/repro/digest");
  const Value* name = tree.find("protocol");
  const Protocol* protocol = name != nullptr ? registry.find(name->text) : nullptr;
  if (engine == nullptr || digest == nullptr || protocol == nullptr ||
      tree.find("inputs") == nullptr || !is_listed("tables", protocol->cluster_settings) ||
      !EngineRules::of_engine(engine->text).has(quirk::doubtful_inputs_read))
    return;
  for (Value& reading : table_readings(tree)) {
    try {
      const Scenario saved = read_scenario(reading, "repro", registry, {}, &files);
      if (prepare_run(saved, registry).run().digest.hex() != digest->text) continue;
      tree = std::move(reading);
      return;
    } catch (const InputError&) {
      continue;  // the table cannot be read in this way
    }
  }
}

}  // namespace ordain
