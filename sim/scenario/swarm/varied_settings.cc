#include "sim/scenario/swarm/varied_settings.h"

#include <algorithm>
#include <set>

#include "sim/scenario/json_reader.h"

namespace ordain::default_swarm {
namespace {

template <class T>
std::optional<T> decoded_as(const Value& value) {
  Reading reading;
  T out{};
  Codec<T>::read(At{value}, out, {}, reading);
  return reading.clean() ? std::optional(out) : std::nullopt;
}

// Never turns a positive number into 0, which often means "off".
int64_t percent_of(int64_t number, uint64_t percent, const Limits& limits) {
  if (number <= 0) return number;
  const uint128 exact = static_cast<uint128>(number) * percent / 100;
  const auto out = static_cast<int64_t>(std::clamp<uint128>(exact, 1, INT64_MAX));
  return std::min(std::max(out, limits.low.value_or(out)), limits.high.value_or(INT64_MAX));
}

// Scales a whole number, a duration, a ratio, or both ends of a range.
Value scaled_setting(Value value, uint64_t percent, const Limits& limits) {
  for (Value& end : value.items) end = scaled_setting(end, percent, limits);
  if (const auto number = decoded_as<int64_t>(value)) {
    return Value::number(percent_of(*number, percent, limits));
  }
  if (const auto time = decoded_as<Duration>(value)) {
    return Codec<Duration>::write({percent_of(time->ns, percent, limits)});
  }
  if (const auto ratio = decoded_as<Ratio>(value)) {
    constexpr int64_t kWhole = 1'000'000;
    const int64_t parts = percent_of(kWhole * ratio->num / ratio->den, percent, {});
    return Codec<Ratio>::write({static_cast<uint32_t>(std::min(parts, kWhole)), kWhole});
  }
  return value;
}

// Returns the values of a setting that is not scaled, or nothing.
std::optional<std::vector<Value>> listed_values(const Field& field, const Variation& variation) {
  if (!variation.values.empty()) {
    Value list = read_json(variation.values, "varies_among() of the setting " + field.key);
    return list.is(Value::Kind::array) ? std::move(list.items) : std::vector{list};
  }
  if (field.fallback.is(Value::Kind::boolean)) return {{Value::boolean(!field.fallback.flag)}};
  const Value schema = field.schema ? field.schema(field.limits) : Value();
  const Value* names = schema.find("enum");
  return names != nullptr ? std::optional(names->items) : std::nullopt;
}

std::vector<Value> other_values(const Field& field, const Variation& variation, const Value* own) {
  const Value& usual = own != nullptr ? *own : field.fallback;
  std::vector<Value> out;
  if (auto listed = listed_values(field, variation)) {
    if (own == nullptr) out = std::move(*listed);
  } else if (own == nullptr || !is_by_option(*own)) {
    for (uint64_t percent = std::max(variation.low_percent, 1U); percent < variation.high_percent;
         percent *= 4) {
      out.push_back(scaled_setting(usual, percent, field.limits));
    }
    out.push_back(scaled_setting(usual, variation.high_percent, field.limits));
  }
  std::set<std::string> seen{write_value_inline(scaled_setting(usual, 100, field.limits))};
  std::erase_if(out,
                [&](const Value& one) { return !seen.insert(write_value_inline(one)).second; });
  return out;
}

bool holds_time(const Value& value) {
  if (value.is(Value::Kind::string)) return decoded_as<Duration>(value).has_value();
  return std::any_of(value.items.begin(), value.items.end(), holds_time);
}

}  // namespace

std::vector<VariedSetting> varied_settings(const AnyTable& table, const Value* written) {
  std::vector<VariedSetting> out;
  for (const Field& field : table.fields()) {
    const Value* own = written != nullptr ? written->find(field.key) : nullptr;
    const std::string pointer = pointer_step(field.key);
    if (field.variation) {
      std::vector<Value> values = other_values(field, *field.variation, own);
      const bool is_time = std::any_of(values.begin(), values.end(), holds_time);
      out.push_back({pointer, std::move(values), is_time});
    }
    const bool exists = field.write || own != nullptr;  // an optional object may be absent
    if (!field.nested || field.nested_as != NestedAs::object || !exists) continue;
    for (VariedSetting& inner : varied_settings(*field.nested, own)) {
      inner.pointer.insert(0, pointer);
      out.push_back(std::move(inner));
    }
  }
  return out;
}

}  // namespace ordain::default_swarm
