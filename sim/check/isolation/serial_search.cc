#include "sim/check/isolation/serial_search.h"

#include <algorithm>
#include <map>
#include <set>

namespace ordain::check::isolation {
namespace {

using SerialStore = std::map<uint64_t, int64_t>;

std::optional<SerialStore> execute_serially(const TimedTransaction& txn,
                                            const SerialStore& before) {
  SerialStore after = before;
  for (const TransactionPart& part : txn.parts) {
    if (part.kind == PartKind::write) {
      after[part.key] = part.value;
    } else if (part.kind == PartKind::compare || txn.completed) {
      const SerialStore& seen = part.kind == PartKind::compare ? before : after;
      const auto found = seen.find(part.key);
      if ((found != seen.end()) != part.has_value) return std::nullopt;
      if (part.has_value && found->second != part.value) return std::nullopt;
    }
  }
  return after;
}

}  // namespace

std::optional<bool> has_strict_serial_order(const std::vector<TimedTransaction>& history) {
  constexpr size_t kLongest = 500, kMostStates = 10'000;
  constexpr uint32_t kNoCompletion = ~uint32_t{0};
  using Prefix = std::pair<std::string, SerialStore>;  // with a flag for each executed transaction
  if (history.size() > kLongest) return std::nullopt;
  std::vector<Prefix> open{{std::string(history.size(), '0'), {}}};
  std::set<Prefix> visited;
  while (!open.empty()) {
    if (visited.size() > kMostStates) return std::nullopt;
    const Prefix prefix = std::move(open.back());
    open.pop_back();
    uint32_t first_completion = kNoCompletion;
    for (size_t i = 0; i < history.size() && history[i].invoked < first_completion; ++i) {
      if (prefix.first[i] == '1') continue;
      first_completion = std::min(first_completion, history[i].completed.value_or(kNoCompletion));
      std::optional<SerialStore> store = execute_serially(history[i], prefix.second);
      if (!store) continue;
      Prefix next{prefix.first, std::move(*store)};
      next.first[i] = '1';
      if (visited.insert(next).second) open.push_back(std::move(next));
    }
    if (first_completion == kNoCompletion) return true;
  }
  return false;
}

}  // namespace ordain::check::isolation
