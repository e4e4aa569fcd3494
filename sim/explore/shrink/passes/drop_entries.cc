// Removes the entries of a story, by delta debugging.
#include "sim/explore/shrink/ddmin.h"
#include "sim/explore/shrink/passes.h"
#include "sim/fault/story.h"

namespace ordain::shrinking {
namespace {

// An expectation may rest on a removed entry, and would then fail once the bug is fixed.
void drop_expected_results(Search& search) {
  Value tree = search.best();
  for (Value& entry : tree.find("events")->items) {
    const auto has = [&](const char* pointer) { return entry.at_pointer(pointer) != nullptr; };
    if (!has("/expect/fact") && !has("/expect/sent") && !has("/expect/received") &&
        !has("/expect/state")) {
      entry.erase("expect");
    }
  }
  search.attempt(std::move(tree));
}

}  // namespace

void drop_entries(Search& search) {
  if (search.best().find("events") == nullptr) return;
  if (search.trial().violation.property != kStoryProperty) drop_expected_results(search);
  const Value base = search.best();
  const std::vector<Value>& entries = base.find("events")->items;
  ddmin(search, entries.size(), [&](const std::vector<size_t>& kept) {
    Value tree = base;
    Value& left = tree.set("events", Value::array());
    for (const size_t i : kept) left.items.push_back(entries[i]);
    return tree;
  });
}

}  // namespace ordain::shrinking
