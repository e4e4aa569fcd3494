#include "sim/check/workload/losses.h"

#include <map>

#include "sim/base/text.h"

namespace ordain::check::workload {

void sort_losses(const History& history, Losses& losses) {
  std::map<uint32_t, Loss> sorted;
  for (const Loss& loss : losses) sorted.emplace(history.operations[loss.update].complete, loss);
  losses.clear();
  for (const auto& [position, loss] : sorted) losses.push_back(loss);
}

std::string losses_text(const History& history, const Losses& losses, size_t acknowledged,
                        const std::string& noun) {
  constexpr size_t kListed = 3;
  std::vector<std::string> listed;
  for (size_t i = 0; i < losses.size() && i <= kListed; ++i)
    listed.push_back(i < kListed ? shortened(losses[i].element.edn(), 40) : "...");
  const std::string elements =
      losses.size() == 1 ? "the " + noun + " " + listed.front() + ", which was"
                         : std::to_string(losses.size()) + " of " + std::to_string(acknowledged) +
                               " " + noun + "s (" + join(listed, ", ") + "),";
  const int64_t first = history.operations[losses.front().update].complete_time;
  const int64_t last = history.operations[losses.back().update].complete_time;
  if (first < 0 || last < 0) return elements + " acknowledged earlier";
  const std::string from = format_seconds(first), to = format_seconds(last);
  return elements + " acknowledged " + (from == to ? "at " : "between " + from + " and ") + to;
}

}  // namespace ordain::check::workload
