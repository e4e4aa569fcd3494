#include "sim/scenario/codec.h"

#include "sim/base/decimal.h"
#include "sim/base/typed_number.h"

namespace ordain {
namespace {

std::string quoted(const std::string& text) { return '"' + text + '"'; }

// "at least 1 and at most 9", of numbers already spelled.
std::string bounds(const std::optional<std::string>& low, const std::optional<std::string>& high) {
  if (low && high) return "from " + *low + " to " + *high;
  return low ? "at least " + *low : "at most " + *high;
}

std::optional<std::string> spelled(const std::optional<int64_t>& number, bool duration) {
  if (!number) return std::nullopt;
  return duration ? quoted(format_duration({*number})) : std::to_string(*number);
}

std::string allowed(const Limits& limits, bool duration) {
  return "allowed: " + bounds(spelled(limits.low, duration), spelled(limits.high, duration));
}

bool within(int64_t number, const Limits& limits) {
  return !(limits.low && number < *limits.low) && !(limits.high && number > *limits.high);
}

// Returns advice for a bare number, or for a range in one text such as "5ms-20ms".
std::string duration_advice(const Value& value) {
  const std::string& text = value.text;
  if (value.is(Value::Kind::string) &&
      (text.find("..") != text.npos || text.find('-', 1) != text.npos)) {
    return R"(a range is a list, such as ["5ms", "20ms"]; --delay takes 5ms..20ms)";
  }
  if (text.size() > 15 || !parse_duration(text + "ms") || !parse_fixed_point(text, 0)) return "";
  return "did you mean " + quoted(text + "s") + " or " + quoted(text + "ms") + "?";
}

}  // namespace

namespace codec {

bool read_integer(const At& at, bool is_signed, const Limits& type, const Limits& limits,
                  uint64_t& out, Reading& reading) {
  const std::optional<FixedPoint> number = parse_fixed_point(at.value.text, 0);
  if (!at.value.is(Value::Kind::number) || (number && !number->exact)) {
    reading.expected(at, "a whole number");
    return false;
  }
  const Limits both{limits.low ? limits.low : type.low, limits.high ? limits.high : type.high};
  if (number && within(number->value, both) && (is_signed || number->value >= 0)) {
    out = static_cast<uint64_t>(number->value);
    return true;
  }
  // Only an unsigned 64-bit field without a limit goes beyond int64.
  const std::optional<uint64_t> large = parse_count(at.value.text);
  if (!is_signed && !both.high && large && (!both.low || *both.low <= 0 || !number)) {
    out = *large;
    return true;
  }
  Limits told = both;
  if (!is_signed && (!told.low || *told.low < 0)) told.low = 0;
  reading.problem(at,
                  at.value.text.size() > 40 ? "this number is out of range"
                                            : at.value.text + " is out of range",
                  allowed(told, false));
  return false;
}

bool read_duration(const At& at, const Limits& limits, Duration& out, Reading& reading) {
  std::optional<Duration> read;
  if (at.value.is(Value::Kind::string)) read = parse_duration(at.value.text);
  if (at.value.is(Value::Kind::number) && parse_count(at.value.text) == 0U) read = Duration{};
  if (!read) {
    reading.problem(at, "expected a duration such as \"150ms\", got " + describe(at.value),
                    "units: ns, us, ms, s, m, h", duration_advice(at.value));
    return false;
  }
  // Unless a table says otherwise. The cap keeps sums of times far from overflow.
  constexpr Duration kLongest = seconds(24 * 3600);
  const Limits told{limits.low ? limits.low : 0, limits.high ? limits.high : kLongest.ns};
  if (!within(read->ns, told)) {
    reading.problem(at, describe(at.value) + " is out of range", allowed(told, true));
    return false;
  }
  out = *read;
  return true;
}

void read_ratio(const At& at, Ratio& out, Reading& reading) {
  const bool spelled = at.value.is(Value::Kind::string) || at.value.is(Value::Kind::number);
  const std::optional<Ratio> read = spelled ? parse_ratio(at.value.text) : std::nullopt;
  if (read) {
    out = *read;
    return;
  }
  reading.problem(at, "expected a ratio from 0 to 1 such as \"5%\", got " + describe(at.value),
                  "such as \"5%\", 0.05 or \"1/20\"");
}

std::optional<size_t> read_choice(const At& at, const std::vector<std::string>& names,
                                  Reading& reading) {
  const std::string allowed_names = "one of: " + join(names, ", ");
  if (!at.value.is(Value::Kind::string)) {
    reading.problem(at, "expected a name, got " + describe(at.value), allowed_names);
    return std::nullopt;
  }
  for (size_t i = 0; i < names.size(); ++i) {
    if (names[i] == at.value.text) return i;
  }
  reading.problem(at, "unknown name " + describe(at.value), allowed_names,
                  reading.suggest(at.value.text, names));
  return std::nullopt;
}

bool is_list(const At& at, Reading& reading) {
  if (at.value.is(Value::Kind::array)) return true;
  reading.expected(at, "a list");
  return false;
}

bool is_pair(const At& at, Reading& reading, const char* of) {
  if (at.value.items.size() == 2) return true;
  reading.problem(at, "expected a range [lowest, highest], got " + describe(at.value),
                  std::string("a list of two values, each a ") + of);
  return false;
}

void reversed_range(const At& at, Reading& reading) {
  reading.problem(at, "the range's lowest value is above its highest");
}

Value reference(const char* definition) {
  return Value::object().with("$ref", Value::string(std::string("#/definitions/") + definition));
}

Value integer_schema(const Limits& type, const Limits& limits) {
  Value out = Value::object().with("type", Value::string("integer"));
  const std::optional<int64_t> low = limits.low ? limits.low : type.low;
  const std::optional<int64_t> high = limits.high ? limits.high : type.high;
  if (low) out.set("minimum", Value::number(*low));
  if (high) out.set("maximum", Value::number(*high));
  return out;
}

Value choice_schema(const std::vector<std::string>& names) {
  return Value::object().with("enum", Value::strings(names));
}

std::string choice_words(const std::vector<std::string>& names) {
  return "one of `" + join(names, "`, `") + "`";
}

}  // namespace codec

void Codec<bool>::read(const At& at, bool& out, const Limits&, Reading& reading) {
  if (!at.value.is(Value::Kind::boolean)) return reading.expected(at, "true or false");
  out = at.value.flag;
}

Value Codec<bool>::schema(const Limits&) {
  return Value::object().with("type", Value::string("boolean"));
}

void Codec<std::string>::read(const At& at, std::string& out, const Limits&, Reading& reading) {
  if (!at.value.is(Value::Kind::string)) {
    const bool is_number = at.value.is(Value::Kind::number);
    return reading.problem(at, "expected text, got " + describe(at.value), "",
                           is_number ? "did you mean \"" + at.value.text + "\", in quotes?" : "");
  }
  out = at.value.text;
}

Value Codec<std::string>::schema(const Limits&) {
  return Value::object().with("type", Value::string("string"));
}

}  // namespace ordain
