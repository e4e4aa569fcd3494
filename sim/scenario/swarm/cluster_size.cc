#include "sim/scenario/swarm/cluster_size.h"

#include <algorithm>

#include "sim/scenario/swarm/varied_settings.h"
#include "sim/scenario/swarm_ranges.h"

namespace ordain {
namespace {

bool has_only_times_and_switches(const Value& value) {
  if (value.is(Value::Kind::number)) return false;
  if (value.is(Value::Kind::string)) return parse_duration(value.text).has_value();
  return std::all_of(value.items.begin(), value.items.end(), has_only_times_and_switches);
}

}  // namespace

std::string key_that_fixes_size(const Value& written, const Protocol& protocol) {
  for (const char* pointer : {"/faults", "/servers", "/regions", "/network/links"}) {
    if (written.at_pointer(pointer) != nullptr) return pointer;
  }
  if (const Value* ranges = written.at_pointer("/swarm/config")) {
    for (size_t i = 0; i < ranges->keys.size(); ++i) {
      for (const std::string& pointer : range_pointers(ranges->keys[i].name, ranges->items[i])) {
        if (pointer == "/nodes" || pointer.starts_with("/config")) return "/swarm/config";
      }
    }
  }
  // A setting may be the size of a quorum, which only check_config can tell.
  const Value* config = written.find("config");
  const bool is_checked = protocol.check_config || config == nullptr;
  return is_checked || has_only_times_and_switches(*config) ? "" : "/config";
}

std::string size_advice(const Scenario& scenario, const Registry& registry) {
  const Value& written = scenario.unexpanded ? *scenario.unexpanded : scenario.tree;
  const Protocol& protocol = *registry.find(scenario.groups.back().protocol);
  const Value* nodes = written.find("nodes");
  const Value* swarm = scenario.tree.find("swarm");
  if (nodes == nullptr || default_swarm::is_by_option(*nodes) || swarm == nullptr ||
      swarm->keys.empty() || scenario.story || scenario.groups.size() > 1 ||
      protocol.runs_programs || !protocol.tolerates.cluster_sizes ||
      protocol.min_servers == protocol.max_servers || scenario.group().plan.servers == 1)
    return "";
  const std::string ways = "use --nodes N, or add a range for /nodes to the swarm's config";
  if (!scenario.unexpanded) return "; to try other sizes, " + ways;
  const std::string key = key_that_fixes_size(written, protocol);
  if (key.empty()) return "";
  return ", because " + key + " may depend on that number; to try other sizes, " +
         (key == "/config" ? "give the protocol a check_config, " : "") + ways;
}

}  // namespace ordain
