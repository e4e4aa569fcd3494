#include "sim/core/story_account.h"

#include <algorithm>
#include <utility>

namespace ordain {
namespace {

void add_entry_runs(const EntryRuns& more, std::vector<EntryRuns>& outcomes) {
  const auto sum = std::find_if(outcomes.begin(), outcomes.end(),
                                [&](const EntryRuns& one) { return one.outcome >= more.outcome; });
  if (sum == outcomes.end() || sum->outcome != more.outcome) {
    outcomes.insert(sum, more);
    return;
  }
  const auto rank = [](const EntryRuns& one) {
    return std::pair(!one.is_listed(), one.example.seed);
  };
  if (rank(more) < rank(*sum)) sum->example = more.example;
  sum->runs += more.runs;
  sum->disturbed += more.disturbed;
  sum->unlisted += more.unlisted;
}

}  // namespace

const EntryRuns* EntryAccount::find(EntryOutcome outcome) const {
  for (const EntryRuns& one : outcomes) {
    if (one.outcome == outcome) return &one;
  }
  return nullptr;
}

uint64_t EntryAccount::total(uint64_t EntryRuns::*count) const {
  uint64_t out = 0;
  for (const EntryRuns& one : outcomes) out += one.*count;
  return out;
}

void StoryAccount::add(const StoryAccount& more) {
  entries.resize(std::max(entries.size(), more.entries.size()));
  for (size_t i = 0; i < more.entries.size(); ++i) {
    EntryAccount& sum = entries[i];
    const EntryAccount& entry = more.entries[i];
    if (sum.place.empty() && !entry.label.empty()) {
      sum.place = entry.place;
      sum.label = entry.label;
    }
    sum.is_required |= entry.is_required;
    sum.ignored_event = std::max(sum.ignored_event, entry.ignored_event);
    for (const EntryRuns& runs : entry.outcomes) add_entry_runs(runs, sum.outcomes);
  }
}

}  // namespace ordain
