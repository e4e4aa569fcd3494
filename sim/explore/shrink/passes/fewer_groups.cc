// Groups go. Mostly the one that broke its property can do so alone: it then becomes a scenario of
// one group, whose nodes need no group's name, and every other pass knows what to do with it. Else
// groups are taken away while others still matter to it, and those that stay become smaller.
#include "sim/explore/shrink/ddmin.h"
#include "sim/explore/shrink/passes.h"
#include "sim/explore/shrink/single_group.h"
#include "sim/explore/shrink/tree.h"

namespace ordain::shrinking {
namespace {

constexpr uint64_t kSeedsAlone = 100;  // its schedule is another one, without the others' messages

// Halves the number below an entry of "groups" for as long as the violation recurs.
void halve_in_group(Search& search, size_t entry, const char* object, const char* key) {
  constexpr uint64_t kOtherSeeds = 3;
  for (;;) {
    Value tree = search.best();
    Value* owner = &tree.find("groups")->items[entry];
    if (object != nullptr) owner = owner->find(object);
    const uint64_t number = owner == nullptr ? 0 : number_at(*owner, pointer_step(key), 0);
    if (number < 2) return;
    owner->set(key, count_value((number + 1) / 2));
    if (!search.first_of(with_seeds(tree, kOtherSeeds))) return;
  }
}

void smaller_groups(Search& search) {
  for (size_t i = 0; i < search.best().find("groups")->items.size(); ++i) {
    Value idle = search.best();
    idle.find("groups")->items[i].erase("clients");
    search.attempt(std::move(idle));
    halve_in_group(search, i, "clients", "operations");
    halve_in_group(search, i, "clients", "count");
    halve_in_group(search, i, nullptr, "nodes");
  }
}

}  // namespace

void fewer_groups(Search& search) {
  const Value base = search.best();
  const Value* groups = base.find("groups");
  if (groups == nullptr) return;
  const Groups all = search.trial().nodes;
  const std::string& broken = all[search.trial().violation.group].name;
  const bool of_one_whole = all[all.size() - 1].parties > 0;
  if (!of_one_whole && search.first_of(with_seeds(group_alone(base, broken, all), kSeedsAlone)))
    return;
  const Value named = groups_by_name(*groups);
  ddmin(search, named.items.size(), [&](const std::vector<size_t>& kept) {
    Value fewer = Value::object();
    for (const size_t i : kept) fewer.set(named.keys[i].name, named.items[i]);
    Value tree = base;
    tree.set("groups", std::move(fewer));
    return tree;
  });
  smaller_groups(search);
}

}  // namespace ordain::shrinking
