#include "protocols/mapreduce/difference.h"

#include <algorithm>
#include <vector>

#include "sim/base/json_writer.h"
#include "sim/base/text.h"

namespace ordain::mapreduce {
namespace {

std::string quoted_element(std::string_view line) {
  constexpr size_t kLongest = 40;
  std::string text = shortened(std::string(line), kLongest);
  std::replace(text.begin(), text.end(), '\t', ' ');
  return to_json(text);
}

std::string first_few(std::vector<std::string> items) {
  constexpr size_t kShown = 3;
  const size_t more = items.size() - std::min(items.size(), kShown);
  items.resize(items.size() - more);
  return ordain::join(items, ", ") + (more == 0 ? "" : " and " + std::to_string(more) + " more");
}

std::vector<std::string_view> result_lines(std::string_view text) {
  std::vector<std::string_view> out;
  for (size_t at = 0; at < text.size(); at += out.back().size() + 1)
    out.push_back(text.substr(at, text.find('\n', at) - at));
  return out;
}

struct Occurrences {
  uint64_t actual = 0, expected = 0;
};

}  // namespace

std::string difference_of_lines(std::string_view actual, std::string_view expected) {
  const std::vector<std::string_view> found = result_lines(actual), wanted = result_lines(expected);
  std::map<std::string_view, Occurrences> lines;
  for (const std::string_view line : found) ++lines[line].actual;
  for (const std::string_view line : wanted) ++lines[line].expected;
  std::vector<std::string> missing, duplicated, unexpected, parts;
  for (const auto& [line, times] : lines) {
    if (times.actual < times.expected) missing.push_back(quoted_element(line));
    if (times.actual > times.expected)
      (times.expected > 0 ? duplicated : unexpected).push_back(quoted_element(line));
  }
  if (!missing.empty()) parts.push_back("missing: " + first_few(missing));
  if (!duplicated.empty()) parts.push_back("duplicated: " + first_few(duplicated));
  if (!unexpected.empty()) parts.push_back("unexpected: " + first_few(unexpected));
  if (!parts.empty() || found == wanted) return ordain::join(parts, "; ");
  const auto [early, late] = std::mismatch(found.begin(), found.end(), wanted.begin());
  return "the order is wrong: " + quoted_element(*early) + " comes before " + quoted_element(*late);
}

std::string difference_of_counts(const std::map<std::string, uint64_t>& actual,
                                 const std::map<std::string, uint64_t>& expected) {
  std::map<std::string_view, Occurrences> counts;
  for (const auto& [name, count] : actual) counts[name].actual = count;
  for (const auto& [name, count] : expected) counts[name].expected = count;
  std::vector<std::string> parts;
  for (const auto& [name, count] : counts) {
    if (count.actual == count.expected) continue;
    parts.push_back(quoted_element(name) + " is " + std::to_string(count.actual) + " instead of " +
                    std::to_string(count.expected));
  }
  return first_few(parts);
}

}  // namespace ordain::mapreduce
