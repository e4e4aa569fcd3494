#include "sim/scenario/request/tree_edits.h"

#include <algorithm>
#include <utility>

namespace ordain::tree_edits {

Value& add(Value& object, std::string_view key, Value value, Place place) {
  value.place = place;
  object.keys.push_back({std::string(key), place});
  return object.items.emplace_back(std::move(value));
}

void wrap(Value& value, std::string_view key) {
  Value inner = std::exchange(value, Value::object());
  value.place = inner.place;
  add(value, key, std::move(inner), value.place);
}

void rename_key(Value& object, std::initializer_list<std::string_view> synonyms,
                std::string_view key) {
  if (object.find(key) != nullptr) return;
  for (Key& each : object.keys) {
    if (std::find(synonyms.begin(), synonyms.end(), each.name) == synonyms.end()) continue;
    each.name = key;
    return;
  }
}

void move_into(Value& object, std::string_view key, std::string_view section) {
  if (object.find(key) == nullptr) return;
  const Place place = object.find(key)->place;
  Value* to = object.find(section);
  if (to == nullptr) to = &add(object, section, Value::object(), place);
  if (!to->is(Value::Kind::object) || to->find(key) != nullptr) return;
  add(*to, key, std::move(*object.find(key)), place);
  object.erase(key);
}

void move_units_to_values(Value& object) {
  constexpr size_t kMostKeys = 100;  // bounds the quadratic search; no valid object has more
  const auto is_number = [](const Value& value) { return value.is(Value::Kind::number); };
  for (size_t i = 0; i < std::min(object.keys.size(), kMostKeys); ++i) {
    std::string& key = object.keys[i].name;
    if (!key.ends_with("_ms") && !key.ends_with("_s") && !key.ends_with("_seconds")) continue;
    const size_t end = key.rfind('_');
    if (object.find(key.substr(0, end)) != nullptr) continue;
    const auto add_unit = [&](Value& value) {
      if (!is_number(value)) return;
      value.kind = Value::Kind::string;
      value.text += key.substr(end + 1);
    };
    add_unit(object.items[i]);
    for (Value& item : object.items[i].items) add_unit(item);
    key.resize(end);
  }
}

}  // namespace ordain::tree_edits
