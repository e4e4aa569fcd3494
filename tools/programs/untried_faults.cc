#include "tools/programs/untried_faults.h"

#include "sim/explore/campaign/fault_rule_label.h"
#include "tools/programs/nemesis.h"

namespace ordain::programs {
namespace {

std::vector<std::string> nemesis_words_of(const Action& action) {
  std::vector<std::string> out{std::string(action.text().name)};
  if (const auto* stop = action.as<faults::Crash>()) {
    out = {action.as<faults::Kill>() != nullptr ? "process-kill" : "power-loss"};
    if (stop->damage) {
      out.emplace_back(stop->damage->kind == DamageKind::flip ? "bitflip" : "truncate");
    }
  } else if (const auto* disk = action.as<faults::Disk>()) {
    const DiskConfig& config = disk->config;
    if (!config.sync_error.zero() || !config.write_error.zero()) out.emplace_back("disk-error");
    if (config.free_bytes != DiskConfig{}.free_bytes) out.emplace_back("disk-full");
    if (config.stuck) out.emplace_back("disk-stuck");
  } else if (const faults::Maintenance* work = action.maintenance()) {
    if (work->kind == MaintenanceKind::rolling_restart) out = {"rolling-restart"};
  }
  return out;
}

}  // namespace

std::vector<std::string> untried_faults(const Scenario& scenario,
                                        const std::map<std::string, uint64_t>& injected) {
  std::vector<std::string> out = nemesis_names();
  std::erase(out, "auto");
  std::erase(out, "kill");
  if (scenario.nodes.servers().size() < 2) std::erase(out, "partition");
  if (scenario.nodes.is_cluster_file()) {
    out.insert(out.end(), {"reset", "terminate", "rolling-restart"});
  }
  for (const bool of_swarm : {false, true}) {
    const std::vector<FaultRule>& rules = of_swarm ? scenario.swarm.rules : scenario.faults;
    for (size_t place = 0; place < rules.size(); ++place) {
      const auto runs = injected.find(fault_rule_label(of_swarm, place, rules[place]));
      if (runs == injected.end() || runs->second == 0) continue;
      for (const std::string& word : nemesis_words_of(rules[place].action)) std::erase(out, word);
    }
  }
  return out;
}

}  // namespace ordain::programs
