#include "sim/explore/shrink/rename.h"

#include <algorithm>
#include <map>
#include <numeric>
#include <string>

#include "sim/explore/shrink/tree.h"

namespace ordain::shrinking {
namespace {

constexpr const char* kNamers[] = {"faults", "clocks", "machines", "network", "config", "clients"};

using Renaming = std::map<std::string, std::string>;  // old name to new; "": gone

void count_names(const Value& value, std::map<std::string, uint64_t>& counts) {
  if (value.is(Value::Kind::string)) ++counts[value.text];
  for (const Value& item : value.items) count_names(item, counts);
}

// The name of a choice in words and what stands between them: "n1", ">", "c2", "#", "3", " ", ...
template <class See>
void for_words(const std::string& name, See see) {
  std::string word;
  for (char c : name + ' ') {
    if (c != ' ' && c != '>' && c != '#') {
      word += c;
      continue;
    }
    see(word, c);
    word.clear();
  }
}

void count_words(const std::string& name, std::map<std::string, uint64_t>& counts) {
  for_words(name, [&](const std::string& word, char) { ++counts[word]; });
}

std::string renamed_words(const std::string& name, const Renaming& renaming, bool& gone) {
  std::string out;
  for_words(name, [&](const std::string& word, char end) {
    const auto found = renaming.find(word);
    gone = gone || (found != renaming.end() && found->second.empty());
    out += found == renaming.end() ? word : found->second;
    out += end;
  });
  out.pop_back();
  return out;
}

// False: the value was about a node that is gone, and goes with it.
bool rename(Value& value, const Renaming& renaming) {
  if (value.is(Value::Kind::string)) {
    const auto found = renaming.find(value.text);
    if (found == renaming.end()) return true;
    value.text = found->second;
    return !found->second.empty();
  }
  if (value.is(Value::Kind::array)) {
    const bool had_any = !value.items.empty();
    std::erase_if(value.items, [&](Value& item) { return !rename(item, renaming); });
    return !had_any || !value.items.empty();
  }
  return std::all_of(value.items.begin(), value.items.end(),
                     [&](Value& item) { return rename(item, renaming); });
}

// A fault's description would be false if a node that it mentions has another name, or is gone.
void drop_outdated_name(Value& fault, const Renaming& renaming) {
  const Value* name = fault.find("name");
  if (name == nullptr) return;
  std::string text = name->text;
  std::replace_if(
      text.begin(), text.end(), [](char c) { return c < '0' || c == ':' || c == ';'; }, ' ');
  bool gone = false;
  if (renamed_words(text, renaming, gone) != text) fault.erase("name");
}

Value renamed(Value tree, const Renaming& renaming) {
  if (Value* faults = tree.find("faults")) {
    for (Value& fault : faults->items) drop_outdated_name(fault, renaming);
  }
  for (const char* key : kNamers) {
    Value* inner = tree.find(key);
    if (inner != nullptr && !rename(*inner, renaming)) tree.erase(key);
  }
  const Value* overrides = tree.find("overrides");
  if (overrides == nullptr) return tree;
  Value left = Value::object();
  for (size_t i = 0; i < overrides->items.size(); ++i) {
    bool gone = false;
    const std::string name = renamed_words(overrides->keys[i].name, renaming, gone);
    if (!gone) left.set(name, overrides->items[i]);
  }
  left.items.empty() ? tree.erase("overrides")
                     : static_cast<void>(tree.set("overrides", std::move(left)));
  return tree;
}

}  // namespace

std::vector<uint64_t> by_mentions(const Value& tree, char kind, uint64_t count, uint64_t first) {
  std::map<std::string, uint64_t> counts;
  for (const char* key : kNamers) {
    if (const Value* inner = tree.find(key)) count_names(*inner, counts);
  }
  if (const Value* overrides = tree.find("overrides")) {
    for (const Key& key : overrides->keys) count_words(key.name, counts);
  }
  std::vector<uint64_t> out(count);
  std::iota(out.begin(), out.end(), first);
  std::stable_sort(out.begin(), out.end(), [&](uint64_t a, uint64_t b) {
    return counts[kind + std::to_string(a)] > counts[kind + std::to_string(b)];
  });
  return out;
}

std::vector<uint64_t> servers_to_keep(const Value& tree, const Groups& nodes, uint64_t first) {
  const uint64_t servers = number_at(tree, "/nodes", 1);
  std::vector<uint64_t> out = by_mentions(tree, 'n', servers, first);
  uint64_t before = 0, after = 0;  // the kind that gets the rest; `nodes` may have another size
  uint64_t* fixed = &before;
  for (const ServerKind& kind : nodes[0].naming.kinds) {
    if (!kind.count) fixed = &after;
    *fixed += kind.count.value_or(0);
  }
  std::stable_partition(out.begin(), out.end(), [&](uint64_t server) {
    return server - first < before || server - first + after >= servers;
  });
  return out;
}

Value with_nodes(Value tree, char kind, uint64_t count, std::vector<uint64_t> kept,
                 uint64_t first) {
  std::sort(kept.begin(), kept.end());
  Renaming renaming;
  for (uint64_t old = first; old < first + count; ++old) renaming[kind + std::to_string(old)] = "";
  for (size_t i = 0; i < kept.size(); ++i) {
    renaming[kind + std::to_string(kept[i])] = kind + std::to_string(first + i);
  }
  return renamed(std::move(tree), renaming);
}

}  // namespace ordain::shrinking
