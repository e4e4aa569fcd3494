#include "sim/run/export/value_diff.h"

#include <algorithm>
#include <functional>
#include <map>
#include <optional>
#include <set>

namespace ordain {
namespace {

class ValueComparison {
 public:
  explicit ValueComparison(DiffGrain grain) : finds_edits_(grain == DiffGrain::edits) {}

  void compare(ValueRef before, ValueRef after) {
    constexpr size_t kDeepestEdit = 16;
    if (before == after) return;
    const bool are_small = finds_edits_ && is_small(before) && is_small(after);
    if (!before.is_nested() || before.kind() != after.kind() ||
        (are_small && before.is(ValueKind::list)) ||
        (finds_edits_ && path_.size() == kDeepestEdit)) {
      return found_.push_back({path_, before, after});
    }
    const std::optional<Entries> old = entries_of(before), now = entries_of(after);
    if (!old || !now) return compare_lists(before, after);
    const size_t known = found_.size();
    compare_entries(*old, *now);
    if (!are_small || path_.empty() || found_.size() < known + 2) return;
    found_.resize(known);  // a small record, such as a ballot, reads better as a whole
    found_.push_back({path_, before, after});
  }

  std::vector<ValueDifference> take() { return std::move(found_); }

 private:
  using Entries = std::vector<ValueStep>;

  static bool is_small(ValueRef value) {
    constexpr size_t kSmallValueBytes = 40;
    if (value.json().size() > kSmallValueBytes) return false;
    const std::vector<ValueRef> items = value.items();
    return std::none_of(items.begin(), items.end(), std::mem_fn(&ValueRef::is_nested));
  }

  // A map is a list of pairs with distinct keys.
  std::optional<Entries> entries_of(ValueRef value) const {
    Entries out;
    std::set<std::string_view> keys;
    for (const ValueRef item : value.items()) {
      if (value.is(ValueKind::record)) {
        out.push_back({ValueStep::Into::member, item.key(), item});
        continue;
      }
      if (!finds_edits_ || !item.is(ValueKind::list) || item.size() != 2) return std::nullopt;
      const std::vector<ValueRef> pair = item.items();
      if (!keys.insert(pair[0].json()).second) return std::nullopt;
      out.push_back({ValueStep::Into::entry, pair[0], pair[1]});
    }
    return out;
  }

  void compare_at(const ValueStep& step, ValueRef before, ValueRef after) {
    path_.push_back(step);
    compare(before, after);
    path_.pop_back();
  }

  void compare_entries(const Entries& before, const Entries& after) {
    std::map<std::string_view, ValueRef> old;
    for (const ValueStep& entry : before) old.emplace(entry.key.json(), entry.value);
    for (const ValueStep& entry : after) {
      const auto same = old.extract(entry.key.json());
      compare_at(entry, same ? same.mapped() : ValueRef(), entry.value);
    }
    for (const ValueStep& entry : before) {
      if (old.contains(entry.key.json())) compare_at(entry, entry.value, {});
    }
  }

  // Skips the equal elements at the ends, so that a queue that loses its head is one difference.
  void compare_lists(ValueRef before, ValueRef after) {
    std::vector<ValueRef> old = before.items(), now = after.items();
    const auto common = [&] { return std::min(old.size(), now.size()); };
    size_t first = 0;
    while (finds_edits_ && first < common() && old[first] == now[first]) ++first;
    while (first < common() && old.back() == now.back()) {
      old.pop_back();
      now.pop_back();
    }
    if (finds_edits_ && old.size() != now.size()) {
      const auto kept = static_cast<ptrdiff_t>(first);
      if (old.size() > first)
        found_.push_back({path_, before, {}, {old.begin() + kept, old.end()}});
      if (now.size() > first) found_.push_back({path_, {}, after, {now.begin() + kept, now.end()}});
      return;
    }
    old.resize(std::max(old.size(), now.size()));
    now.resize(old.size());
    for (size_t i = first; i < now.size(); ++i)
      compare_at({.into = ValueStep::Into::element, .index = i}, old[i], now[i]);
  }

  bool finds_edits_;
  std::vector<ValueStep> path_;
  std::vector<ValueDifference> found_;
};

}  // namespace

std::vector<ValueDifference> diff_values(ValueRef before, ValueRef after, DiffGrain grain) {
  ValueComparison comparison(grain);
  comparison.compare(before, after);
  return comparison.take();
}

}  // namespace ordain
