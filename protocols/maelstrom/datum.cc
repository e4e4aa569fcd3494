#include "protocols/maelstrom/datum.h"

#include "protocols/maelstrom/message.h"
#include "sim/base/decimal.h"

namespace ordain::maelstrom {

Datum datum_of(const Value& json) {
  if (json.is(Value::Kind::null)) return {};
  if (json.is(Value::Kind::boolean)) return Datum::boolean(json.flag);
  if (json.is(Value::Kind::string)) return {std::string_view(json.text)};
  if (json.is(Value::Kind::number)) {
    if (const std::optional<int64_t> integer = integer_of(json)) return *integer;
    const std::optional<FixedPoint> whole = parse_fixed_point(json.text, 0);
    return whole && whole->exact ? Datum(whole->value) : Datum::symbol(json.text);
  }
  const bool is_object = json.is(Value::Kind::object);
  std::vector<Datum> items;
  items.reserve(json.items.size() + json.keys.size());
  for (size_t i = 0; i < json.items.size(); ++i) {
    if (is_object) items.emplace_back(std::string_view(json.keys[i].name));
    items.push_back(datum_of(json.items[i]));
  }
  return is_object ? Datum::map(std::move(items)) : Datum::vector(std::move(items));
}

Value json_of(const Datum& datum) {
  if (datum.is_nil()) return {};
  if (datum.is_int()) return Value::number(datum.number());
  if (datum.kind() == Datum::Kind::Bool) return Value::boolean(datum.is_true());
  if (datum.kind() == Datum::Kind::Symbol) return Value::number(std::string(datum.text()));
  if (datum.is_text()) return Value::string(std::string(datum.text()));
  const std::vector<Datum>& items = datum.items();
  Value out = datum.is_map() ? Value::object() : Value::array();
  for (size_t i = 0; i < items.size(); ++i) {
    if (datum.is_map()) out.keys.push_back({std::string(items[i++].text()), {}});
    out.items.push_back(json_of(items[i]));
  }
  return out;
}

}  // namespace ordain::maelstrom
