#include "protocols/rdd/functions/checks.h"

#include <algorithm>
#include <charconv>
#include <utility>

#include "protocols/mapreduce/job/fields.h"
#include "protocols/mapreduce/job/number.h"
#include "protocols/mapreduce/job/records.h"
#include "sim/base/decimal.h"

namespace ordain::rdd {
namespace {

// Returns the worst result for the words of a text.
template <class CheckWord>
Screening check_words(std::string_view text, CheckWord check) {
  Screening out;
  mapreduce::for_each_word(text, [&](std::string_view word) {
    Screening result = check(word);
    if (result.fit > out.fit) out = std::move(result);
  });
  return out;
}

// Whether a text that is no number stands where somebody meant one.
bool is_failed_number(std::string_view text) {
  return text.find_first_of("0123456789") != text.npos || text == mapreduce::kEmptyField ||
         mapreduce::is_placeholder(text);
}

bool is_amount_with_unit(std::string_view text) {
  for (const char* unit : {"$", "%", "\u20ac", "\u00a3", "\u00a5"}) {
    if (text.find(unit) != text.npos)
      return mapreduce::looks_numeric(mapreduce::decode_fields(text));
  }
  return false;
}

// "2024-01-05" and "09:30" are in the right order as texts.
bool starts_like_iso_time(std::string_view text) {
  const size_t digits = text.find_first_not_of("0123456789");
  return (digits == 4 && (text[4] == '-' || text[4] == '/')) || (digits == 2 && text[2] == ':');
}

Screening check_scaled_word(std::string_view word) {
  int64_t value = 0;
  const char* end = word.data() + word.size();
  const auto [stop, error] = std::from_chars(word.data(), end, value);
  if (stop == end && error == std::errc()) return {};
  if (!mapreduce::Number::parse(word))
    return not_a_number(is_failed_number(word) ? Fit::wrong : Fit::skipped, word);
  return {Fit::wrong, std::string(word), quoted_field(word) + " is not a number in millionths",
          "write at most 18 digits without a point, or convert the input with map(numbers)"};
}

Screening check_rank_word(std::string_view word) {
  Screening out = check_scaled_word(word);
  if (out.fit != Fit::fits || !word.starts_with('-')) return out;
  return {Fit::wrong, std::string(word), "the rank " + quoted_field(word) + " is negative"};
}

uint64_t count_fields(std::string_view text) {
  uint64_t out = 0;
  mapreduce::for_each_word(text, [&](std::string_view) { ++out; });
  return out;
}

}  // namespace

Screening check_point(const Element& element, const Arguments&) {
  return check_words(element.key, [](std::string_view word) -> Screening {
    if (parse_fixed_point(mapreduce::with_ascii_minus(word), 6)) return {};
    if (!mapreduce::Number::parse(word)) return not_a_number(Fit::wrong, word);
    return {Fit::wrong, std::string(word), quoted_field(word) + " is out of range",
            "a number in millionths lies between -9.2e12 and 9.2e12"};
  });
}

Screening check_summands(const Element& element, const Arguments& arguments) {
  std::string shortest;
  Screening out = check_words(element.key, [&](std::string_view word) {
    Screening result = check_summand({word, ""}, arguments);
    if (!shortest.empty()) shortest += ' ';
    shortest += result.shortest.empty() ? word : std::string_view(result.shortest);
    return result;
  });
  if (shortest.empty()) return not_a_number(Fit::wrong, "");
  out.shortest = std::move(shortest);
  return out;
}

Screening check_comparable(const Element& element, const Arguments& arguments) {
  Screening out = check_summand(element, arguments);
  const std::string& text = out.text;
  const bool grouped = text.find(',') != text.npos && mapreduce::looks_numeric(text);
  if (out.fit == Fit::fits || grouped || mapreduce::Number::parse(text)) return out;
  if (is_amount_with_unit(text)) {
    out.advice = "remove the currency or percent sign";
    return out;
  }
  if (starts_like_iso_time(text)) {
    out.advice.clear();
  } else if (out.advice.empty() && text.find_first_of("0123456789") != text.npos) {
    out.advice = "texts are compared character by character, so 9 comes after 10";
  }
  out.fit = is_failed_number(text) ? Fit::suspect : Fit::text;
  if (out.fit == Fit::text) out.advice = "any number is preferred to it";
  return out;
}

Screening check_scaled_key(const Element& element, const Arguments&) {
  return check_words(element.key, check_scaled_word);
}

Screening check_scaled_value(const Element& element, const Arguments&) {
  return check_words(element.value, check_scaled_word);
}

Screening check_rank(const Element& element, const Arguments&) {
  std::string_view last;
  mapreduce::for_each_word(element.value, [&](std::string_view word) { last = word; });
  return last.empty() ? Screening{} : check_rank_word(last);
}

Screening check_rank_sum(const Element& element, const Arguments&) {
  return check_rank_word(element.key);
}

Screening check_fields(const Element& element, const Arguments& arguments) {
  uint64_t highest = 0;
  mapreduce::for_each_word(
      arguments.text, [&](std::string_view word) { highest = std::max(highest, number_of(word)); });
  const uint64_t fields = count_fields(element.key);
  if (fields >= highest) return {};
  return {Fit::skipped, std::string(element.key),
          quoted_field(element.key) + " has only " + std::to_string(fields) +
              (fields == 1 ? " field" : " fields"),
          "to leave out such rows, write filter(field " + std::to_string(highest) + ") first" +
              (fields == 1 ? "; set \"separator\" if the input is a table" : "")};
}

Screening check_pair(const Element& element, const Arguments& arguments) {
  if (!arguments.text.empty()) return check_fields(element, arguments);
  std::string_view rest = element.key;
  mapreduce::take_word(rest);
  if (!rest.empty()) return {};
  return {Fit::idle, "", "no element has a second field, so all values are empty",
          "set \"separator\" if the input is a table"};
}

}  // namespace ordain::rdd
