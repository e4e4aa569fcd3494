// Lists in the configuration lose elements, by delta debugging: what an operator asks for one after
// the other, the changes of a ring. Most of them come after the violation, or have no part in it.
#include "sim/explore/shrink/ddmin.h"
#include "sim/explore/shrink/passes.h"
#include "sim/explore/shrink/tree.h"

namespace ordain::shrinking {

void shorter_lists(Search& search) {
  const Value config = search.best().find("config") ? *search.best().find("config") : Value();
  for (size_t i = 0; i < config.keys.size(); ++i) {
    const std::string& key = config.keys[i].name;
    const Value& list = config.items[i];
    if (!is_list_of_objects(list)) continue;
    const Value base = search.best();
    ddmin(search, list.items.size(), [&](const std::vector<size_t>& kept) {
      if (kept.empty()) return without_member(base, "config", key);
      Value left = Value::array();
      for (const size_t element : kept) left.items.push_back(list.items[element]);
      return with_member(base, "config", key, std::move(left));
    });
  }
}

}  // namespace ordain::shrinking
