#include "protocols/rdd/program/screening.h"

#include <algorithm>
#include <utility>

#include "protocols/mapreduce/job/fields.h"
#include "protocols/mapreduce/job/number.h"
#include "protocols/mapreduce/job/records.h"
#include "sim/base/text.h"
#include "sim/base/utf8.h"

namespace ordain::rdd {
namespace {

// The second is enough for any double. Both leave mapreduce::Number room for sums.
constexpr size_t kMostWholeDigits = 38, kMostFractionDigits = 400;

bool is_plain_count(std::string_view text) {
  return !text.empty() && text.size() <= kMostWholeDigits && text[0] != '0' &&
         std::all_of(text.begin(), text.end(), [](char c) { return c >= '0' && c <= '9'; });
}

std::string advice_for(std::string_view text) {
  std::string_view rest = text;
  mapreduce::take_word(rest);
  if (!rest.empty()) return "choose one field, as in map(pair 1 3) or map(field 2)";
  if (text.find(',') != text.npos) {
    return mapreduce::looks_numeric(text)
               ? R"(remove thousands separators, or set "decimal" to "comma")"
               : "set \"separator\" if the input is a table";
  }
  return "";
}

// Also knows the Arabic, Persian, Devanagari and full-width digits.
bool has_any_digit(std::string_view text) {
  for (std::string digit : {"0", "\u0660", "\u06f0", "\u0966", "\uff10"}) {
    for (int value = 0; value < 10; ++value, ++digit.back()) {
      if (text.find(digit) != text.npos) return true;
    }
  }
  return false;
}

bool has_content(std::string_view elements, ElementPart part) {
  while (!elements.empty()) {
    const Element element = mapreduce::take_pair(elements);
    if (!element.value.empty()) return true;
    if (part == ElementPart::whole && !mapreduce::trim_blanks(element.key).empty()) return true;
  }
  return false;
}

}  // namespace

void add_findings(const Findings& more, Findings& to) {
  for (const auto& [site, found] : more) {
    to[site].call = found.call;
    to[site].first.insert(found.first.begin(), found.first.end());
  }
}

Bytes screened(const Bytes& elements, const Call& call, const Arguments& arguments,
               ElementPart part, uint32_t site, Findings& findings) {
  if (call.check == nullptr) return elements;
  SiteFindings& found = findings[site];
  found.call = call.text;
  for (const std::string_view variable : arguments.values) {
    for_each_element(variable, [&](const Element& element) {
      const Screening result = call.check(element, arguments);
      if (result.fit == Fit::wrong) found.first.try_emplace(Fit::wrong, result);
    });
  }
  Elements out;
  for_each_element(elements.view(), [&](Element element) {
    const bool of_value = part == ElementPart::value;
    if (mapreduce::trim_blanks(element.key).empty() && element.value.empty()) return;
    const Screening result = call.check(of_value ? Element{element.value, ""} : element, arguments);
    found.first.try_emplace(result.fit, result);
    if (result.fit == Fit::wrong || result.fit == Fit::skipped) return;
    if (!result.shortest.empty()) (of_value ? element.value : element.key) = result.shortest;
    out.emit(element);
  });
  return call.check == check_optional_number ? elements : out.take();
}

void screen_output(const Program& program, uint32_t dataset, std::string_view input,
                   std::string_view output, Findings& findings) {
  const Call& call = program.datasets[dataset].call;
  if (call.function == nullptr || !has_content(input, ElementPart::whole)) return;
  const bool of_values = program.datasets[dataset].operation == Operation::map_values;
  Screening found;
  if (!has_content(output, of_values ? ElementPart::value : ElementPart::whole)) {
    const bool has_values = has_content(input, ElementPart::value);
    const char* advice = has_values
                             ? "to combine the values of each key, use reduce_by_key(sum) or "
                               "group_by_key().map_values(mean)"
                             : "the elements have no values; make pairs first, as in map(pair 1 2)";
    // A function without a check may select elements, and so give nothing on purpose.
    if (!output.empty()) {
      found = {Fit::idle, "", "all its results are empty", advice};
    } else if (!has_values && (of_values || (call.check != nullptr && call.argument.empty()))) {
      found = {Fit::barren, "", "it applies to no element of its input", advice};
    }
  }
  SiteFindings& site = findings[output_site(dataset)];
  site.call = call.text;
  site.first.try_emplace(found.fit, found);
}

Screening check_summand(const Element& element, const Arguments&) {
  if (is_plain_count(element.key)) return {};
  const std::string_view text = mapreduce::trim_blanks(element.key);
  const std::optional<mapreduce::Number> number = mapreduce::Number::parse(text);
  if (!number) return not_a_number(Fit::wrong, text);
  if (number->whole.size() <= kMostWholeDigits && number->fraction.size() <= kMostFractionDigits)
    return {.shortest = number->text()};
  return {Fit::wrong, std::string(text), quoted_field(text) + " is out of range",
          "a number has at most " + std::to_string(kMostWholeDigits) +
              " digits before the point and " + std::to_string(kMostFractionDigits) + " after it"};
}

Screening check_sort_key(const Element& element, const Arguments& arguments) {
  Screening out = check_summand(element, arguments);
  out.shortest.clear();
  return out;
}

Screening check_optional_number(const Element& element, const Arguments& arguments) {
  Screening out;
  uint64_t left = number_of(arguments.text);
  mapreduce::for_each_word(element.key, [&](std::string_view word) {
    if (left > 0 && --left == 0 && !mapreduce::Number::parse(word) && has_any_digit(word)) {
      out = not_a_number(Fit::dropped, word);
    }
  });
  return out;
}

bool is_quoted_filter(const Dataset& dataset) {
  const std::string& text = dataset.call.argument;
  return dataset.operation == Operation::filter && text.size() > 1 && text.front() == text.back() &&
         (text.front() == '"' || text.front() == '\'');
}

Screening not_a_number(Fit fit, std::string_view text) {
  const bool empty = text.empty() || text == mapreduce::kEmptyField;
  return {fit, std::string(text),
          empty ? "the number is missing" : quoted_field(text) + " is not a number",
          advice_for(text)};
}

std::string quoted_field(std::string_view text) {
  return "\"" + to_valid_utf8(shortened(mapreduce::decode_fields(text), 60)) + "\"";
}

}  // namespace ordain::rdd
