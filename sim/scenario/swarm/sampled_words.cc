#include "sim/scenario/swarm/sampled_words.h"

#include <algorithm>

#include "sim/base/text.h"
#include "sim/run/export/event_text.h"

namespace ordain {
namespace {

// The first row that begins a range's path names that part of it.
constexpr std::pair<std::string_view, const char*> kRangeNouns[] = {
    {"swarm/chance", "chance of each kind of fault"},
    {"clients/count", "clients"},
    {"clients/", "clients' "},
    {"config/", ""}};

std::string range_noun(std::string_view path) {
  for (const auto& [start, noun] : kRangeNouns) {
    if (path.starts_with(start)) return noun + words(path.substr(start.size()));
  }
  return words(path);
}

// Returns "(uniform [1ms, 2ms])" for {"uniform": ["1ms", "2ms"]}.
std::string value_words(const Value& value) {
  const bool is_object = value.is(Value::Kind::object);
  if (!is_object && !value.is(Value::Kind::array)) {
    std::string out = write_value_inline(value);
    std::erase_if(out, [](char c) { return c == '"' || c == '^'; });
    return out;
  }
  std::vector<std::string> parts;
  parts.reserve(value.items.size());
  for (size_t i = 0; i < value.items.size(); ++i)
    parts.push_back((is_object ? value.keys[i].name + " " : "") + value_words(value.items[i]));
  const std::string inner = join(parts, ", ");
  if (is_object) return "(" + inner + ")";
  // A list of objects needs no brackets of its own.
  return (inner.starts_with('(') ? "" : "[") + inner + (inner.ends_with(')') ? "" : "]");
}

std::string range_words(const detail::SampledRange& range) {
  std::string out = range_noun(range.path);
  std::replace(out.begin(), std::find(out.begin(), out.end(), ' '), '/', ' ');
  if (range.value) out += " " + words(value_words(*range.value));
  for (char& c : out) c = c == '[' || c == '{' ? '(' : c == ']' || c == '}' ? ')' : c;
  return out;
}

}  // namespace

std::vector<std::string> sampled_words(const Scenario& scenario, const SwarmDraw& faults) {
  std::vector<std::string> out;
  out.reserve(scenario.sampled_ranges.size() + faults.sampled.size());
  for (const detail::SampledRange& range : scenario.sampled_ranges)
    out.push_back(range_words(range));
  for (const auto& [noun, extent, drift_ppm] : faults.sampled)
    out.push_back(words(noun) + (drift_ppm ? " up to " + drift_text(*drift_ppm) : words(extent)));
  return out;
}

}  // namespace ordain
