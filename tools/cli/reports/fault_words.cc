#include "tools/cli/reports/fault_words.h"

#include <algorithm>
#include <utility>

#include "sim/base/text.h"
#include "sim/disk/disk_effect.h"
#include "sim/fault/fault_table.h"
#include "sim/run/export/event_text.h"
#include "sim/run/fault_effects.h"
#include "sim/scenario/swarm/sampled_words.h"
#include "tools/cli/run_report.h"

namespace ordain::cli {
namespace {

// What a run counts apart from its fault rules, and where each stands in the summary.
struct CountedEffect {
  const char *name, *noun;
  FaultKind follows;
};
constexpr CountedEffect kCountedEffects[] = {{"equivocation", "twin message", FaultKind::lie},
                                             {"omission", "withheld message", FaultKind::lie},
                                             {"replay", "replayed message", FaultKind::lie},
                                             {"loss", "lost message", FaultKind::wipe},
                                             {"corrupt", "corrupted message", FaultKind::duplicate},
                                             {"full", "full disk", FaultKind::disk},
                                             {"lying_fsync", "ignored fsync", FaultKind::disk},
                                             {"bit_rot", "disk corruption", FaultKind::disk},
                                             {"buggify", "BUGGIFY fault", FaultKind::disk}};

std::multimap<uint8_t, const FaultRow*> ranked_faults() {
  std::multimap<uint8_t, const FaultRow*> out;
  for (const FaultRow& row : fault_rows()) {
    if (row.counted.rank != FaultCounting::kUnranked) out.emplace(row.counted.rank, &row);
  }
  return out;
}

std::string fault_noun(const std::string& kind) {
  const FaultRow* row = find_fault_row(kind);
  return row == nullptr || row->counted.noun.empty() ? words(kind) : std::string(row->counted.noun);
}

std::string counted_faults(uint64_t times, const std::string& noun) {
  std::string out = count(times, noun);
  if (out.ends_with("shs")) out.insert(out.size() - 1, "e");
  return out;
}

// Returns what follows the count of a kind: " of 3 nodes", " (2 one-way)".
std::string fault_detail(const RunResult& result, const std::string& kind, uint64_t times) {
  uint64_t most_nodes = 0, one_way = 0;
  for (const StruckFault& fault : result.struck) {
    if (fault.action.text().name != kind || fault.met_no_message) continue;
    most_nodes = std::max<uint64_t>(most_nodes, fault.affected_nodes);
    const auto* partition = fault.action.as<faults::Partition>();
    if (partition != nullptr && partition->shape == PartitionShape::one_way) ++one_way;
  }
  if (one_way > 0)
    return " (" + (one_way < times ? std::to_string(one_way) + " " : "") + "one-way)";
  if (most_nodes < 2 || kind == "byzantine") return "";
  const std::string nodes = count(most_nodes, "node");
  return times == 1 ? " of " + nodes : " (the largest of " + nodes + ")";
}

}  // namespace

bool has_switched_threads(const RunResult& result) {
  return std::any_of(result.struck.begin(), result.struck.end(), [](const StruckFault& one) {
    return one.action.as<faults::Switch>() != nullptr && one.changed;
  });
}

std::string faults_text(const RunResult& result, bool is_brief) {
  constexpr size_t kMostKinds = 6;
  std::map<std::string, uint64_t> counts = fault_effects(result);
  const uint64_t data_losses = std::exchange(counts["lost_write"], 0);  // follow from other faults
  if (counts["loss"] > 0) counts["loss"] += std::exchange(counts["drop"], 0);
  for (const FaultRow& row : fault_rows()) {
    if (row.is_repair()) counts.erase(std::string(row.text.name));
  }
  std::vector<std::string> parts;
  const auto add = [&](const std::string& kind, const std::string& noun) {
    const uint64_t times = std::exchange(counts[kind], 0);
    if (times == 0 || is_disk_effect(kind)) return;
    parts.push_back(counted_faults(times, noun) + fault_detail(result, kind, times));
  };
  for (const auto& [rank, row] : ranked_faults()) {
    const std::string kind(row->text.name);
    add(kind, fault_noun(kind));
    for (const CountedEffect& effect : kCountedEffects) {
      if (effect.follows == row->kind) add(effect.name, effect.noun);
    }
  }
  const auto stalls_thread = [](const StruckFault& one) {
    return one.action.as<faults::Stall>() != nullptr;
  };
  if (std::none_of(result.struck.begin(), result.struck.end(), stalls_thread))
    add("stall", "disk stall");
  if (std::exchange(counts["switch"], 0) > 0)
    parts.emplace_back(has_switched_threads(result) ? "thread switches" : "no thread switches");
  for (const auto& [kind, times] : counts) add(kind, fault_noun(kind));
  if (is_brief && parts.size() > kMostKinds + 1) {
    const size_t others = parts.size() - kMostKinds;
    parts.resize(kMostKinds);
    parts.push_back(count(others, "other kind"));
  }
  if (is_brief || data_losses == 0) return join(parts, ", ");
  return join(parts, ", ") + "; " + counted_faults(data_losses, "crash") + " lost synced writes";
}

std::string sampled_text(const Scenario& scenario, const RunResult& result) {
  return with_rounded_durations(join(sampled_words(scenario, result.swarm), "; "));
}

std::string sampled_heading(const Scenario& scenario, bool has_options) {
  constexpr size_t kLongestList = 110;  // the sentence takes two lines
  const std::vector<std::string> words = sampled_words(scenario, {});
  std::string list;
  size_t omitted = 0;
  for (size_t i = 0; i < words.size(); ++i) {
    const std::string& path = scenario.sampled_ranges[i].path;
    if (path == "nodes" && scenario.nodes.servers().size() == 1)
      return "This seed sampled a cluster of only one server; --nodes sets the size.";
    if (!has_options || (path != "nodes" && !path.starts_with("config/"))) continue;
    const std::string item = (list.empty() ? "" : ", ") + with_rounded_durations(words[i]);
    if (list.size() + item.size() <= kLongestList) {
      list += item;
    } else {
      ++omitted;
    }
  }
  if (list.empty()) return "";
  if (omitted > 0) list += ", and " + std::to_string(omitted) + " more";
  return "This seed sampled: " + list + ".";
}

}  // namespace ordain::cli
