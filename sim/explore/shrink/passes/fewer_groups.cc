// Groups go. Mostly the one that broke its property can do so alone: it then becomes a scenario of
// one group, whose nodes need no group's name, and every other pass knows what to do with it. Else
// groups are taken away while others still matter to it, and those that stay become smaller.
#include <algorithm>

#include "sim/explore/shrink/ddmin.h"
#include "sim/explore/shrink/passes.h"
#include "sim/explore/shrink/tree.h"

namespace ordain::shrinking {
namespace {

constexpr uint64_t kSeedsAlone = 100;  // its schedule is another one, without the others' messages

// What a word that faults and choices use means once its group stands alone: "shard2.n1" is "n1",
// "leader of shard2" is "leader". Nothing, if it is about another group.
std::optional<std::string> said_alone(std::string word, const std::string& group,
                                      const Groups& all) {
  for (const Group& one : all) {
    const std::string dotted = one.name + '.', of = " of " + one.name;
    const bool own = one.name == group;
    if (word == one.name) return own ? std::optional<std::string>("servers") : std::nullopt;
    if (word.ends_with(of)) {
      if (!own) return std::nullopt;
      word.resize(word.size() - of.size());
    }
    for (size_t at = word.find(dotted); at != word.npos; at = word.find(dotted, at)) {
      if (at > 0 && word[at - 1] != ' ' && word[at - 1] != '>') {  // the end of a longer name
        ++at;
        continue;
      }
      if (!own) return std::nullopt;
      word.erase(at, dotted.size());
    }
  }
  return word;
}

// The same for all that a value says; false: it is about others.
bool say_alone(Value& value, const std::string& group, const Groups& all) {
  if (value.is(Value::Kind::string)) {
    std::optional<std::string> word = said_alone(value.text, group, all);
    if (word) value.text = std::move(*word);
    return word.has_value();
  }
  if (const Value* in = value.find("in"); in != nullptr) {
    if (in->text != group) return false;
    value.erase("in");
  }
  return std::all_of(value.items.begin(), value.items.end(),
                     [&](Value& item) { return say_alone(item, group, all); });
}

// Each group by its own name: {"shard": {"count": 2}} is {"shard1": {}, "shard2": {}}.
Value by_name(const Value& groups) {
  Value out = Value::object();
  for (size_t i = 0; i < groups.items.size(); ++i) {
    Value one = groups.items[i];
    const uint64_t count = number_at(one, "/count", 1);
    one.erase("count");
    for (uint64_t n = 1; n <= count; ++n) {
      out.set(groups.keys[i].name + (count > 1 ? std::to_string(n) : ""), one);
    }
  }
  return out;
}

Value alone(Value tree, const std::string& name, const Groups& all) {
  const Value groups = by_name(*tree.find("groups"));
  tree.erase("groups");
  const Value* group = groups.find(name);
  for (size_t i = 0; i < group->items.size(); ++i) tree.set(group->keys[i].name, group->items[i]);
  tree.erase("on");
  std::vector<Value> faults;
  for (Value fault : faults_of(tree)) {
    if (say_alone(fault, name, all)) faults.push_back(std::move(fault));
  }
  tree = with_faults(std::move(tree), std::move(faults));
  const Value* overrides = tree.find("overrides");
  if (overrides == nullptr) return tree;
  Value kept = Value::object();
  for (size_t i = 0; i < overrides->items.size(); ++i) {
    const auto choice = said_alone(overrides->keys[i].name, name, all);
    if (choice) kept.set(*choice, overrides->items[i]);
  }
  tree.set("overrides", std::move(kept));
  return tree;
}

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
  if (!of_one_whole && search.first_of(with_seeds(alone(base, broken, all), kSeedsAlone))) return;
  const Value named = by_name(*groups);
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
