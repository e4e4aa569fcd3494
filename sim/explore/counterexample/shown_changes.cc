#include "sim/explore/counterexample/shown_changes.h"

#include <algorithm>

#include "sim/base/text.h"
#include "sim/core/fact_meaning.h"
#include "sim/core/liveness_keys.h"
#include "sim/run/export/value_diff.h"
#include "sim/run/export/value_text.h"

namespace ordain {
namespace {

struct ChangeWording {
  size_t limit;
  Digits digits;

  // `other` is the value with which a reader compares it.
  std::string text_of(ValueRef value, ValueRef other = {}) const {
    if (value.is_none()) return "none";
    if (value.is(ValueKind::label)) return print_fields(value, limit);
    if (value.is(ValueKind::list) && value.is_blank() && is_set_of_words(other)) return "{}";
    return shortened_values(print_value(value, 2 * limit, digits), limit);
  }

  std::string text_of(const std::vector<ValueRef>& elements) const {
    std::string out;
    size_t next = 0;
    for (; next < elements.size() && out.size() <= limit / 2; ++next)
      out += (out.empty() ? "" : " ") + text_of(elements[next]);
    const size_t others = elements.size() - next;
    return others == 0 ? out : out + " and " + std::to_string(others) + " more";
  }

  // An entry that is stored under a hash goes by its own key, as in a story (state_shape.h).
  std::string item_name(const ValueStep& step) const {
    if (step.into == ValueStep::Into::element) return ordinal_of(step.index);
    const ValueRef key = step.value.member(undeclared::kKeyField);
    if (!key || !is_long_number(step.key)) return text_of(step.key);
    const std::optional<uint64_t> number = parse_u64(key.json());
    if (!number) return text_of(key);
    const std::string name = liveness_key_name(*number);
    return name.empty() ? "k" + text_of(key) : name;
  }

  std::vector<std::string> places(const std::vector<ValueStep>& path) const {
    std::vector<std::string> out;
    for (const ValueStep& step : path) {
      if (step.into == ValueStep::Into::member) {
        out.push_back((out.empty() ? "" : ".") + shortened(std::string(step.key.escaped()), limit));
      } else {
        out.push_back("[" + item_name(step) + "]");
      }
    }
    return out;
  }

  FieldChange change(const ValueDifference& found) const {
    const std::string path = join(places(found.path), "");
    if (found.elements.empty())
      return {path, text_of(found.before, found.after), text_of(found.after, found.before)};
    const std::string elements = text_of(found.elements);
    return {path, found.before ? elements : "", found.after ? elements : ""};
  }
};

// A protocol may give a value that name, such as the ballot before the first.
bool stands_for_none(ValueRef value) { return value.is_none() || value.escaped() == "none"; }

ShownChange shown_change(const ValueDifference& found, size_t limit) {
  const ChangeWording briefly{limit, Digits::abbreviated};
  const std::vector<ValueStep>& path = found.path;
  ShownChange out;
  out.whole = ChangeWording{limit, Digits::readable}.change(found);
  out.brief = briefly.change(found);
  const FieldChange& whole = out.whole;
  if (out.brief.before == out.brief.after) out.brief = {out.brief.path, whole.before, whole.after};
  out.places = briefly.places(path);
  for (size_t i = 0; i < path.size() && path[i].into == ValueStep::Into::member; ++i)
    out.field += out.places[i];
  const size_t depth = std::max<size_t>(path.size(), 1) - 1;
  const size_t longest = std::max(whole.before.size(), whole.after.size());
  if (!found.elements.empty()) {
    out.score = score_of_value(found.elements.front(), longest, depth);
    return out;
  }
  out.score = score_of_value(found.after, whole.after.size(), depth);
  out.is_hash = found.before.is(ValueFormat::hash) || found.after.is(ValueFormat::hash);
  out.is_new = stands_for_none(found.before);
  if (!path.empty() && path.back().into != ValueStep::Into::member && longest > kShortValue &&
      (out.is_new || stands_for_none(found.after))) {
    out.entry = join({out.places.begin(), out.places.end() - 1}, "") +
                (out.is_new ? " gains " : " loses ") + briefly.item_name(path.back());
  }
  return out;
}

}  // namespace

bool ShownChange::overlaps(const ShownChange& other) const {
  const auto [own, others] =
      std::mismatch(places.begin(), places.end(), other.places.begin(), other.places.end());
  return own == places.end() || others == other.places.end();
}

std::vector<ShownChange> shown_changes(ValueRef before, ValueRef after, size_t limit) {
  std::vector<ShownChange> out;
  for (const ValueDifference& found : diff_values(before, after, DiffGrain::edits))
    out.push_back(shown_change(found, limit));
  return out;
}

std::vector<FieldChange> whole_changes(const std::vector<ShownChange>& changes) {
  std::vector<FieldChange> out;
  out.reserve(changes.size());
  for (const ShownChange& change : changes) out.push_back(change.whole);
  return out;
}

// Shallow fields say more than deep ones, names more than counters, and those more than times
// and the long numbers, for which a protocol may have display names.
int score_of_value(ValueRef value, size_t bytes, size_t depth) {
  constexpr size_t kLongestCounter = 6;
  const int score = -2 * static_cast<int>(depth) - (bytes > kShortValue ? 1 : 0);
  if (value.is(ValueKind::number)) return score - (value.json().size() > kLongestCounter ? 5 : 1);
  return value.is(ValueFormat::time) || value.is(ValueFormat::unsigned_number) ? score - 5 : score;
}

}  // namespace ordain
