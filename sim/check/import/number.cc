#include "sim/check/import/number.h"

#include <algorithm>
#include <charconv>
#include <numeric>
#include <string>

#include "sim/base/int128.h"

namespace ordain::check {
namespace {

constexpr int64_t kMostZeros = 40;  // a number that needs more is spelled with an exponent

template <class Integer>
std::optional<Integer> whole_integer(std::string_view text) {
  Integer number = 0;
  const auto [end, error] = std::from_chars(text.data(), text.data() + text.size(), number);
  if (error != std::errc{} || end != text.data() + text.size()) return std::nullopt;
  return number;
}

// Returns sign * digits * 10^exponent.
Value scaled_number(const std::string& sign, std::string digits, int64_t exponent) {
  digits.erase(0, digits.find_first_not_of('0'));
  if (digits.empty()) return 0;
  for (; digits.back() == '0'; ++exponent) digits.pop_back();
  const int64_t point = static_cast<int64_t>(digits.size()) + exponent;
  if (exponent > kMostZeros || point < -kMostZeros) {
    digits += "e" + std::to_string(exponent);
  } else if (exponent >= 0) {
    digits.append(static_cast<size_t>(exponent), '0');
    if (const auto number = whole_integer<int64_t>(sign + digits)) return *number;
  } else if (point > 0) {
    digits.insert(static_cast<size_t>(point), 1, '.');
  } else {
    digits = "0." + std::string(static_cast<size_t>(-point), '0') + digits;
  }
  return Value::symbol(sign + digits);
}

std::optional<Value> canonical_ratio(const std::string& sign, std::string_view word, size_t slash) {
  const auto above = whole_integer<uint64_t>(word.substr(0, slash));
  const auto below = whole_integer<uint64_t>(word.substr(slash + 1));
  if (!above || !below || *below == 0) return std::nullopt;
  const uint64_t common = std::gcd(*above, *below);
  const uint64_t numerator = *above / common, denominator = *below / common;
  // A fraction with a denominator of 64 bits that ends at all ends within 64 digits.
  std::string digits = std::to_string(numerator / denominator);
  uint128 rest = numerator % denominator;
  int64_t exponent = 0;
  for (; rest != 0 && exponent > -64; --exponent) {
    digits += static_cast<char>('0' + static_cast<int>(rest * 10 / denominator));
    rest = rest * 10 % denominator;
  }
  if (rest == 0) return scaled_number(sign, std::move(digits), exponent);
  return Value::symbol(sign + std::to_string(numerator) + "/" + std::to_string(denominator));
}

}  // namespace

std::optional<Value> canonical_number(std::string_view word) {
  const std::string sign = word.starts_with('-') ? "-" : "";
  word.remove_prefix(sign.size());
  if (const size_t slash = word.find('/'); slash != std::string_view::npos)
    return canonical_ratio(sign, word, slash);
  if (word.ends_with('M')) word.remove_suffix(1);
  int64_t exponent = 0;
  if (const size_t e = word.find_first_of("eE"); e != std::string_view::npos) {
    std::string_view power = word.substr(e + 1);
    if (power.starts_with('+')) power.remove_prefix(1);
    const auto parsed = whole_integer<int32_t>(power);
    if (!parsed) return std::nullopt;
    exponent = *parsed;
    word = word.substr(0, e);
  }
  const size_t point = std::min(word.find('.'), word.size());
  const std::string_view fraction = word.substr(std::min(point + 1, word.size()));
  std::string digits = std::string(word.substr(0, point)).append(fraction);
  if (digits.empty() || digits.find_first_not_of("0123456789") != std::string::npos)
    return std::nullopt;
  return scaled_number(sign, std::move(digits), exponent - static_cast<int64_t>(fraction.size()));
}

}  // namespace ordain::check
