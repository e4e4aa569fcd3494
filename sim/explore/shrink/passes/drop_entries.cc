// Removes the entries of a story, by delta debugging.
#include "sim/explore/shrink/ddmin.h"
#include "sim/explore/shrink/passes.h"
#include "sim/story/story.h"

namespace ordain::shrinking {
namespace {

// An expectation may rest on a removed entry, and would then fail once the bug is fixed.
void drop_expected_results(Search& search) {
  Value tree = search.best();
  for (Value& entry : tree.find("events")->items) {
    const auto has = [&](const char* pointer) { return entry.at_pointer(pointer) != nullptr; };
    if (has("/expect") || has("/never")) entry.erase("required");
    if (!has("/expect/fact") && !has("/expect/sent") && !has("/expect/received") &&
        !has("/expect/state")) {
      entry.erase("expect");
    }
  }
  search.attempt(std::move(tree));
}

void drop_from_list(Search& search, bool of_continuation) {
  const Value base = search.best();
  const Value* entries = base.at_pointer(of_continuation ? "/continuation/events" : "/events");
  if (entries == nullptr) return;
  ddmin(search, entries->items.size(), [&](const std::vector<size_t>& kept) {
    Value tree = base;
    Value& left =
        (of_continuation ? *tree.find("continuation") : tree).set("events", Value::array());
    for (const size_t i : kept) left.items.push_back(entries->items[i]);
    return tree;
  });
}

}  // namespace

void drop_entries(Search& search) {
  drop_from_list(search, /*of_continuation=*/true);
  if (search.best().find("events") == nullptr) return;
  if (search.trial().violation.property != kStoryProperty) drop_expected_results(search);
  drop_from_list(search, /*of_continuation=*/false);
}

}  // namespace ordain::shrinking
