#include "sim/run/export/repeated_facts.h"

#include <algorithm>
#include <utility>

namespace ordain {
namespace {

bool adds_nothing(const Fact& fact, const Fact& earlier) {
  if (fact.type != earlier.type) return false;
  for (uint32_t i = 0; i < fact.type->fields; ++i) {
    if (fact.words[i] == earlier.words[i]) continue;
    if (fact.words[i] != 0 || fact.type->is_stated(i)) return false;
  }
  return true;
}

}  // namespace

FactRepeat RepeatedFacts::take(const TraceEvent& event) {
  constexpr size_t kMostResults = 64;
  Reports& node = nodes_[event.node];
  const Fact& fact = event.fact;
  const Fact previous = std::exchange(node.previous, fact);
  if (event.kind == EventKind::crash) node.results.clear();
  if (event.kind != EventKind::fact) return FactRepeat::none;
  if (fact.is_progress() && !fact.type->meaning.sentence.empty()) {
    const auto covers = [&](const Fact& earlier) { return adds_nothing(fact, earlier); };
    if (std::any_of(node.results.begin(), node.results.end(), covers)) return FactRepeat::result;
    if (node.results.size() == kMostResults) node.results.pop_front();
    node.results.push_back(fact);
  }
  const bool is_retry = fact.type == previous.type && fact.words == previous.words;
  return is_retry ? FactRepeat::retry : FactRepeat::none;
}

}  // namespace ordain
