#include "sim/check/packed_list.h"

#include <algorithm>
#include <charconv>

namespace ordain::check {

Value packed_list(const Value& value) {
  constexpr size_t kShortestPacked = 100;
  const std::vector<Value>& items = value.items();
  const bool packs =
      value.kind() == Value::Kind::Vector && items.size() >= kShortestPacked &&
      std::all_of(items.begin(), items.end(), [](const Value& item) { return item.is_int(); });
  return packs ? Value::symbol(value.edn()) : value;
}

Value unpacked_list(const Value& value) {
  const std::string_view text = value.text();
  if (value.kind() != Value::Kind::Symbol || !text.starts_with('[')) return value;
  std::vector<Value> items;
  items.reserve(std::count(text.begin(), text.end(), ' ') + 1);
  for (const char* at = text.data(); at < &text.back();) {
    int64_t number = 0;
    at = std::from_chars(at + 1, &text.back(), number).ptr;
    items.emplace_back(number);
  }
  return Value::vector(std::move(items));
}

}  // namespace ordain::check
