#include "sim/scenario/default_ranges.h"

#include "sim/base/text.h"
#include "sim/scenario/loader.h"
#include "sim/scenario/settings.h"

namespace ordain::default_swarm {
namespace {

class RangeBuilder {
 public:
  RangeBuilder(const Scenario& scenario, const Value& written, const Registry& registry,
               CommonTolerance& common)
      : scenario_(scenario),
        written_(written),
        registry_(registry),
        common_(common),
        plan_(scenario.groups.back().plan),
        protocol_(*registry.find(scenario.groups.back().protocol)) {}

  Value build() {
    if (is_set("/overrides")) return ranges_;  // they describe one particular run
    if (common_.kinds.cluster_sizes && may_grow()) {
      add("/nodes", {Value::number(plan_.servers + 1), Value::number(plan_.servers + 2)});
    }
    if (!common_.kinds.workloads || plan_.clients == 0 || scenario_.tree.find("clients") == nullptr)
      return ranges_;
    if (!has_range("/clients") && !has_range("/clients/workload")) add("/clients", workloads());
    if (!is_set("/clients/count") && !has_range("/clients/count") && !is_set("/regions")) {
      add("/clients/count", {Value::number(1), Value::number(2), Value::number(5)});
    }
    return ranges_;
  }

 private:
  bool is_set(const std::string& pointer) const { return written_.at_pointer(pointer) != nullptr; }
  bool has_range(std::string_view pointer) const {
    return is_set("/swarm/config" + pointer_step(pointer));
  }

  // Returns whether nothing in the scenario may depend on its number of servers.
  bool may_grow() const {
    const Value* nodes = written_.find("nodes");
    const bool by_option = nodes != nullptr && nodes->place.line == 0 && nodes->place.column != 0;
    if (nodes == nullptr || by_option || plan_.servers == 1) return false;
    for (const char* pointer : {"/faults", "/servers", "/regions", "/network/links"}) {
      if (is_set(pointer)) return false;
    }
    if (const Value* ranges = written_.at_pointer("/swarm/config")) {
      for (const Key& range : ranges->keys) {
        if (range.name == "/nodes" || range.name.starts_with("/config")) return false;
      }
    }
    // A setting may be the size of a quorum, which only check_config can tell.
    return protocol_.check_config || !is_set("/config");
  }

  bool is_free_option(const std::string& key) const {
    if (is_set("/clients/" + key)) return false;
    return key == "operations" ||
           std::any_of(protocol_.workloads.begin(), protocol_.workloads.end(),
                       [&](const WorkloadEntry& entry) {
                         return entry.name == plan_.workload && entry.options &&
                                entry.options->find(key) != nullptr;
                       });
  }

  // Each workload is a whole "clients" object, because its settings belong together.
  std::vector<Value> workloads() const {
    const Duration duration = scenario_.duration;
    const Value hurried = Value::strings({"0ms", "10ms"});
    const Value busy =
        Value::object().with("think", hurried).with("operations", Value::number(400));
    std::vector<Value> changes{busy, Value::object().with("keys", Value::number(1))};
    if (scenario_.liveness.on) {  // otherwise the faults could leave every request unanswered
      const Value idle =
          Value::strings({format_duration(duration / 20), format_duration(duration / 4)});
      changes.push_back(Value::object().with("think", idle));
      changes.push_back(Value::object().with("operations", Value::number(5)));
      changes.push_back(Value::object()
                            .with("think", hurried)
                            .with("start", Value::string(format_duration(duration / 4))));
    }
    std::vector<Value> out;
    for (const Value& change : changes) {
      Value clients = *scenario_.tree.find("clients");
      const size_t before = clients.keys.size();
      for (size_t i = 0; i < change.keys.size(); ++i) {
        if (is_free_option(change.keys[i].name)) clients.set(change.keys[i].name, change.items[i]);
      }
      if (clients.keys.size() > before) out.push_back(std::move(clients));
    }
    return out;
  }

  bool admit(const std::string& pointer, const Value& value) {
    Value tree = scenario_.tree;
    // These may name a client.
    if (const Value* faults = written_.at_pointer("/swarm/faults"))
      tree.find("swarm")->set("faults", *faults);
    CommonTolerance with = common_;
    try {
      apply_settings(tree, {pointer + "=" + write_value_inline(value)});
      with.restrict_to(decode_scenario(std::move(tree), scenario_.source, registry_, {}, nullptr),
                       registry_);
    } catch (const InputError&) {
      return false;
    }
    if (!with.covers(common_)) return false;
    common_ = with;
    return true;
  }

  void add(const std::string& pointer, std::vector<Value> values) {
    std::erase_if(values, [&](const Value& value) { return !admit(pointer, value); });
    if (!values.empty())
      ranges_.set(pointer, Value::object().with("any", Value::array(std::move(values))));
  }

  const Scenario& scenario_;
  const Value& written_;
  const Registry& registry_;
  CommonTolerance& common_;
  const ClusterPlan& plan_;
  const Protocol& protocol_;
  Value ranges_ = Value::object();
};

}  // namespace

Value default_ranges(const Scenario& scenario, const Value& written, const Registry& registry,
                     CommonTolerance& common) {
  return RangeBuilder(scenario, written, registry, common).build();
}

}  // namespace ordain::default_swarm
