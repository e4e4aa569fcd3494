#include "sim/run/fault_effects.h"

#include <algorithm>
#include <set>
#include <utility>

#include "sim/base/assert.h"
#include "sim/fault/fault_table.h"

namespace ordain {

void mark_unused_cuts(const Cuts& cuts, std::vector<StruckFault>& struck) {
  std::vector<uint64_t> used = cuts.used_ids();
  std::sort(used.begin(), used.end());
  for (StruckFault& fault : struck) {
    if (!row_of(fault.action).blocks_links()) continue;
    fault.met_no_message = message_fault(fault.action) != nullptr
                               ? !fault.changed
                               : !std::binary_search(used.begin(), used.end(), fault.id.packed());
  }
}

std::vector<Site> unsent_overrides(World& world) {
  std::vector<Site> out;
  const Overrides* overrides = world.choices().overrides();
  if (overrides == nullptr) return out;
  for (const auto& [site, value] : *overrides) {
    if (site.stream != Stream::link || site.a >= world.size() || site.b >= world.size()) continue;
    const uint32_t sent =
        std::as_const(world).network().last_number(NodeId(site.a), NodeId(site.b));
    // A node's message to itself uses no link, and can only wait.
    const bool can_act = site.a != site.b || site.aspect == static_cast<uint8_t>(LinkAspect::delay);
    if (!can_act || site.ordinal > sent) out.push_back(site);
  }
  return out;
}

std::map<std::string, uint64_t> fault_effects(const RunResult& result) {
  std::map<std::string, uint64_t> out = result.faults;
  std::set<NodeId> byzantine;
  for (const StruckFault& fault : result.struck) {
    if (fault.action.as<faults::Byzantine>()) {
      byzantine.insert(fault.nodes.begin(), fault.nodes.end());
      continue;
    }
    const FaultRow& row = row_of(fault.action);
    const bool is_lie = row.selects == MessageEffect::lie;  // its messages are counted as well
    const bool found_no_node = fault.affected_nodes == 0 && row.needs != NodeNeeds{};
    if (!found_no_node && !fault.met_no_message && !is_lie) continue;
    uint64_t& times = out[std::string(fault.action.text().name)];
    SIM_ASSERT(times > 0);
    --times;
  }
  if (out.contains("byzantine")) out["byzantine"] = byzantine.size();
  const MessageCounts& messages = result.messages;
  for (const auto& [kind, times] : {std::pair{"loss", messages.lost},
                                    {"drop", messages.selected},
                                    {"delay", messages.delayed},
                                    {"duplicate", messages.duplicated}}) {
    if (times > 0 || out.contains(kind)) out[kind] = times;
  }
  return out;
}

}  // namespace ordain
