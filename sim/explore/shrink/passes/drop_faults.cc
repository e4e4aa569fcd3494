// Whole faults go, by delta debugging over the list (ddmin.h). Each is named by its time and its
// targets, so one more or less changes nothing about the others (STS, Scott et al., SIGCOMM'14, had
// to guess what of a shorter story still corresponds).
#include "sim/explore/shrink/ddmin.h"
#include "sim/explore/shrink/passes.h"
#include "sim/explore/shrink/tree.h"

namespace ordain::shrinking {
namespace {

// A rule that waits for a fact again and again strikes once, or a few times.
void fewer_strikes(Search& search, size_t rule) {
  constexpr uint64_t kMostSkipped = 8;
  const Value base = search.best();
  const Value& fault = faults_of(base)[rule];
  const uint64_t times = number_at(fault, "/when/times", 1), nth = number_at(fault, "/when/nth", 1);
  std::vector<Value> candidates;
  for (const uint64_t fewer : {1, 2, 3, 5}) {
    for (uint64_t skipped = 0; skipped <= kMostSkipped; ++skipped) {
      if (times != 0 && (fewer == times || skipped + fewer > times)) break;
      Value& when = *candidates.emplace_back(base).find("faults")->items[rule].find("when");
      when.set("times", count_value(fewer));
      if (skipped > 0) when.set("nth", count_value(nth + skipped));
    }
  }
  search.first_of(candidates);
}

// A crash loses its last messages to fewer nodes, or to none.
void fewer_unsent(Search& search, size_t rule) {
  const Value base = search.best();
  const Value* missed = faults_of(base)[rule].find("unsent_to");
  if (missed == nullptr) return;
  const std::vector<Value> nodes = missed->items.empty() ? std::vector{*missed} : missed->items;
  ddmin(search, nodes.size(), [&](const std::vector<size_t>& kept) {
    Value tree = base;
    Value& fault = tree.find("faults")->items[rule];
    Value& left = fault.set("unsent_to", Value::array());
    for (const size_t i : kept) left.items.push_back(nodes[i]);
    if (kept.empty()) fault.erase("unsent_to");
    return tree;
  });
}

}  // namespace

void drop_faults(Search& search) {
  const Value base = search.best();
  const std::vector<Value>& faults = faults_of(base);
  ddmin(search, faults.size(), [&](const std::vector<size_t>& kept) {
    std::vector<Value> left;
    for (size_t i : kept) left.push_back(faults[i]);
    return with_faults(base, std::move(left));
  });
  for (size_t i = 0; i < faults_of(search.best()).size(); ++i) {
    fewer_strikes(search, i);
    fewer_unsent(search, i);
  }
}

}  // namespace ordain::shrinking
