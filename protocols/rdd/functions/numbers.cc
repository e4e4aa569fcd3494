#include "protocols/rdd/functions/numbers.h"

#include <algorithm>
#include <utility>

#include "protocols/mapreduce/job/fields.h"
#include "protocols/mapreduce/job/number.h"
#include "protocols/mapreduce/job/records.h"
#include "sim/base/decimal.h"
#include "sim/base/int128.h"

namespace ordain::rdd {
namespace {

using mapreduce::for_each_word;
using mapreduce::Number;

// What does not fit stays at the end of the scale.
int64_t narrowed(int128 value) {
  constexpr int128 kMost = int128{1} << 62;
  return static_cast<int64_t>(std::clamp(value, -kMost, kMost));
}

// Wraps around, like number_of().
int64_t with_sign(bool negative, uint64_t size) {
  return static_cast<int64_t>(negative ? 0 - size : size);
}

int64_t signed_number(std::string_view text) {
  const bool negative = text.starts_with('-');
  return with_sign(negative, number_of(text.substr(negative ? 1 : 0)));
}

// Rounds to six places. checks.h keeps other texts away from the functions in this file.
int64_t millionths_of(std::string_view text) {
  return parse_fixed_point(mapreduce::with_ascii_minus(text), 6).value_or(FixedPoint{}).value;
}

std::string decimal_text(int64_t millionths) {
  return Number::parse(std::to_string(millionths) + "e-6").value_or(Number{}).text();
}

void numbers(const Element& element, const Arguments&, Elements& out) {
  Vector all;
  for_each_word(element.key, [&](std::string_view word) { all.push_back(millionths_of(word)); });
  if (!all.empty()) out.emit(text_of(all));
}

void decimals(const Element& element, const Arguments&, Elements& out) {
  std::string all;
  for (const int64_t each : vector_of(element.key))
    all.append(all.empty() ? "" : " ").append(decimal_text(each));
  if (!all.empty()) out.emit(all, element.value);
}

void has_number(const Element& element, const Arguments& arguments, Elements& out) {
  uint64_t left = number_of(arguments.text);
  for_each_word(element.key, [&](std::string_view word) {
    if (left > 0 && --left == 0 && Number::parse(word)) out.emit(element);
  });
}

void average(const Element& element, const Arguments&, Elements& out) {
  int128 total = 0, count = 0;
  for_each_word(element.key, [&](std::string_view word) {
    total += millionths_of(word);
    ++count;
  });
  if (count == 0) return;
  const int128 rounded = (2 * total + (total < 0 ? -count : count)) / (2 * count);
  out.emit(decimal_text(static_cast<int64_t>(rounded)));
}

// --- values that are combined: the result must not depend on their order or grouping. So sums are
// exact, and equal numbers are compared as texts.

// A number is preferred to any other text. `wanted` is the order of a value that replaces `into`.
void keep_extreme(std::string& into, std::string_view value, std::strong_ordering wanted) {
  const std::optional<Number> ours = Number::parse(into), theirs = Number::parse(value);
  if (ours.has_value() != theirs.has_value()) {
    if (theirs) into = value;
    return;
  }
  const bool differ = ours && theirs && *ours != *theirs;
  if ((differ ? *theirs <=> *ours : value.compare(into) <=> 0) == wanted) into = value;
}

void sum(std::string& into, std::string_view value) { into = mapreduce::add_numbers(into, value); }
void largest(std::string& into, std::string_view value) {
  keep_extreme(into, value, std::strong_ordering::greater);
}
void smallest(std::string& into, std::string_view value) {
  keep_extreme(into, value, std::strong_ordering::less);
}
void add(std::string& into, std::string_view value) {
  std::string all;
  std::string_view rest = into;
  while (true) {
    const std::string_view ours = mapreduce::take_word(rest), theirs = mapreduce::take_word(value);
    if (ours.empty() && theirs.empty()) break;
    all.append(all.empty() ? "" : " ").append(mapreduce::add_numbers(ours, theirs));
  }
  into = std::move(all);
}

// --- PageRank (Page, Brin, Motwani and Winograd, 1998)

void rank_one(const Element&, const Arguments&, Elements& out) { out.emit(std::to_string(kOne)); }

// From a page with its links and its rank behind them: what it gives to each, and nothing to
// itself, so that it stays.
void contributions(const Element& element, const Arguments&, Elements& out) {
  std::vector<std::string_view> links;
  for_each_word(element.value, [&](std::string_view word) { links.push_back(word); });
  out.emit(element.key, "0");
  if (links.empty()) return;
  const uint64_t rank = number_of(links.back());
  links.pop_back();
  std::erase(links, mapreduce::kEmptyField);
  for (const std::string_view link : links) out.emit(link, std::to_string(rank / links.size()));
}

void damped(const Element& sum, const Arguments&, Elements& out) {
  out.emit(std::to_string(narrowed((kOne * 15 + int128{number_of(sum.key)} * 85) / 100)));
}

// --- k-means (Lloyd, 1982)

int128 distance(const Vector& a, const Vector& b) {
  int128 out = 0;
  for (size_t i = 0; i < std::min(a.size(), b.size()); ++i) {
    const int128 apart = narrowed(int128{a[i]} - b[i]);
    out = std::min(out + apart * apart, int128{1} << 126);
  }
  return out;
}

// The number of the nearest center, with the point and a 1 behind it.
void nearest(const Element& point, const Arguments& arguments, Elements& out) {
  const Vector here = vector_of(point.key);
  uint64_t number = 0, best = 0;
  int128 shortest = 0;
  if (arguments.values.empty()) return;
  for_each_element(arguments.values.front(), [&](const Element& center) {
    const int128 far = distance(here, vector_of(center.key));
    if (number++ > 0 && far >= shortest) return;
    shortest = far;
    best = number;
  });
  out.emit(std::to_string(best), std::string(point.key).append(" 1"));
}

void mean(const Element& cluster, const Arguments&, Elements& out) {
  Vector sums = vector_of(cluster.value);
  if (sums.empty()) return;
  const int64_t count = std::max<int64_t>(1, sums.back());
  sums.pop_back();
  for (int64_t& each : sums) each /= count;
  out.emit(text_of(sums));
}

// --- logistic regression (Zaharia et al., 2012, section 3.2.1)

int64_t times(int64_t a, int64_t b) { return narrowed(int128{a} * b / kOne); }

Vector value_of(const Arguments& arguments) {
  if (arguments.values.empty() || arguments.values.front().empty()) return {};
  std::string_view first = arguments.values.front();
  return vector_of(mapreduce::take_pair(first).key);
}

// Of a point whose first number says on which side it is, 1 or -1.
void gradient(const Element& point, const Arguments& arguments, Elements& out) {
  Vector x = vector_of(point.key);
  if (x.empty()) return;
  const Vector w = value_of(arguments);
  const int64_t side = x.front();
  x.erase(x.begin());
  int64_t dot = 0;
  for (size_t i = 0; i < std::min(x.size(), w.size()); ++i)
    dot = narrowed(int128{dot} + times(w[i], x[i]));
  const int64_t scale = times(sigmoid(times(side, dot)) - kOne, side);
  for (int64_t& each : x) each = times(each, scale);
  out.emit(text_of(x));
}

void minus(const Element& gradient, const Arguments& arguments, Elements& out) {
  Vector w = value_of(arguments);
  const Vector by = vector_of(gradient.key);
  w.resize(std::max(w.size(), by.size()));
  for (size_t i = 0; i < by.size(); ++i) w[i] = narrowed(int128{w[i]} - by[i]);
  out.emit(text_of(w));
}

}  // namespace

Vector vector_of(std::string_view text) {
  Vector out;
  for_each_word(text, [&](std::string_view word) { out.push_back(signed_number(word)); });
  return out;
}

std::string text_of(const Vector& vector) {
  std::string out;
  for (const int64_t each : vector) out.append(out.empty() ? "" : " ").append(std::to_string(each));
  return out;
}

// e^-x is 2^-k e^-r with r below ln 2, where few terms of its series are enough.
int64_t sigmoid(int64_t x) {
  constexpr int128 kLog2 = 693'147'181, kScale = 1'000'000'000;
  const int128 positive = std::min<int128>(x < 0 ? -int128{x} : int128{x}, 40 * kOne) * 1000;
  const int128 halvings = positive / kLog2, rest = positive % kLog2;
  int128 term = kScale, power = kScale;
  for (int128 i = 1; i <= 12; ++i) {
    term = -term * rest / kScale / i;
    power += term;
  }
  power >>= static_cast<int>(halvings);
  const auto right = static_cast<int64_t>(kScale * kOne / (kScale + power));
  return x < 0 ? kOne - right : right;
}

void add_number_functions(Functions& to) {
  to.of_elements.insert({{"numbers", numbers},
                         {"decimals", decimals},
                         {"has_number", has_number},
                         {"average", average},
                         {"rank_one", rank_one},
                         {"contributions", contributions},
                         {"damped", damped},
                         {"nearest", nearest},
                         {"mean", mean},
                         {"gradient", gradient},
                         {"minus", minus}});
  to.of_values.insert({{"sum", sum}, {"largest", largest}, {"smallest", smallest}, {"add", add}});
}

}  // namespace ordain::rdd
