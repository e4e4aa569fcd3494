#include "sim/explore/shrink/single_group.h"

#include <algorithm>

#include "sim/explore/shrink/tree.h"

namespace ordain::shrinking {
namespace {

// Returns a target or a choice's name for the group alone: "shard2.n1" is "n1", and "leader of
// shard2" is "leader". Returns nothing if it names another group.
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

// Rewrites every string of the value likewise. Returns false if one names another group.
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

}  // namespace

Value groups_by_name(const Value& groups) {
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

Value group_alone(Value tree, const std::string& name, const Groups& all) {
  const Value groups = groups_by_name(*tree.find("groups"));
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

}  // namespace ordain::shrinking
