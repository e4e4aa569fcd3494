#include "sim/check/verdict/unwritten_value.h"

#include <algorithm>
#include <map>
#include <set>

#include "sim/base/text.h"
#include "sim/check/model/model.h"
#include "sim/check/model/responses.h"

namespace ordain::check::verdict {
namespace {

using check::History;
using check::Operation;
using check::Outcome;
using Seen = check::Value;
using check::Verb;

// A text that spells a number, and what contains one, with the number in its place.
Seen number_in(const Seen& value) {
  if (value.kind() == Seen::Kind::String) {
    const bool negative = value.text().starts_with('-');
    const auto number = parse_u64(value.text().substr(negative ? 1 : 0));
    if (!number || *number > INT64_MAX) return value;
    const auto n = static_cast<int64_t>(*number);
    return std::to_string(negative ? -n : n) == value.text() ? Seen(negative ? -n : n) : value;
  }
  if (value.items().empty()) return value;
  std::vector<Seen> items;
  for (const Seen& item : value.items()) items.push_back(number_in(item));
  if (value.is_map()) return Seen::map(std::move(items));
  if (value.kind() == Seen::Kind::Set) return Seen::set(std::move(items));
  return Seen::vector(std::move(items));
}

class Accesses {
 public:
  // A value that a failed write had tried to write did not come from nowhere.
  void add(const Operation& op) {
    const bool ok = op.outcome == Outcome::Ok;
    current_ = &op;
    switch (check::verb_of(op.f)) {
      case Verb::Read:
        if (ok && !op.result_unknown) found(op.key, op.result);
        break;
      case Verb::Write:
        wrote(op.key, op.argument);
        break;
      case Verb::Cas:
        if (op.argument.items().size() != 2 || op.result.is_false()) break;
        if (ok) found(op.key, op.argument.items()[0]);
        wrote(op.key, op.argument.items()[1]);
        break;
      default:
        break;
    }
    for (const Seen& part : op.argument.items()) add_part(part, false);
    if (ok)
      for (const Seen& part : op.result.items()) add_part(part, true);
  }

  Unwritten summary() const {
    std::set<Seen> values, early;
    bool alike = true, only_late = true;
    for (const auto& [access, completed] : found_) {
      const auto& [key, value] = access;
      const auto write = written_.find(access);
      if (write == written_.end() || write->second > completed) early.insert(value);
      if (write != written_.end()) continue;
      values.insert(value);
      const auto overwritten = overwritten_.find(key);
      only_late &= overwritten != overwritten_.end() && overwritten->second < sought_.at(access);
      alike &= is_written_otherwise(key, value);
    }
    Unwritten out;
    if (values.size() == 1) out.value = *values.begin();
    if (early.size() == 1) out.early = *early.begin();
    out.only_late = only_late;
    out.spelt_alike = alike && !values.empty();
    return out;
  }

 private:
  void found(const Seen& key, const Seen& value) {
    if (value.is_nil()) return;
    uint32_t& first = found_.try_emplace({key, value}, current_->complete).first->second;
    first = std::min(first, current_->complete);
    sought_.try_emplace({key, value}, current_->invoke);
  }

  void wrote(const Seen& key, const Seen& value) {
    written_.try_emplace({key, value}, current_->invoke);
    if (current_->outcome != Outcome::Ok) return;
    uint32_t& first = overwritten_.try_emplace(key, current_->complete).first->second;
    first = std::min(first, current_->complete);
  }

  // [:r key value] and its like, in a transaction's argument or result.
  void add_part(const Seen& part, bool completed) {
    if (part.kind() != Seen::Kind::Vector || part.items().size() != 3) return;
    const std::string_view f = part.items()[0].text();
    if (f == "w" || f == "write") wrote(part.items()[1], part.items()[2]);
    if (completed && (f == "r" || f == "read")) found(part.items()[1], part.items()[2]);
  }

  bool is_written_otherwise(const Seen& key, const Seen& value) const {
    if (value.is_int()) return written_.count({key, Seen(std::to_string(value.number()))}) != 0;
    return written_.count({key, number_in(value)}) != 0;
  }

  const Operation* current_ = nullptr;
  std::map<std::pair<Seen, Seen>, uint32_t> written_;  // with the first invocation's position
  std::map<std::pair<Seen, Seen>, uint32_t> found_;    // with the first completion's position
  std::map<std::pair<Seen, Seen>, uint32_t> sought_;  // what was found, with the first invocation's
  std::map<Seen, uint32_t> overwritten_;              // by key: the first completion of a write
};

bool is_part(const Seen& part, std::string_view f) {
  return part.items().size() == 3 && part.items()[0].text() == f;
}

// For list-append transactions, the unwritten value is the run of never-appended elements with
// which every read begins. Returns nullopt for any other history.
std::optional<Unwritten> unwritten_beginning(const History& history) {
  std::set<std::pair<Seen, Seen>> appended;
  for (const Operation& op : history.operations)
    for (const Seen& part : op.argument.items())
      if (is_part(part, "append")) appended.insert({part.items()[1], part.items()[2]});
  if (appended.empty()) return std::nullopt;
  std::set<Seen> beginnings;
  for (const Operation& op : history.operations) {
    for (const Seen& part : op.result.items()) {
      if (!is_part(part, "r")) continue;
      const std::vector<Seen>& list = part.items()[2].items();
      const auto end = std::find_if(list.begin(), list.end(), [&](const Seen& element) {
        return appended.count({part.items()[1], element}) != 0;
      });
      beginnings.insert(Seen::vector(std::vector<Seen>(list.begin(), end)));
    }
  }
  Unwritten out;
  if (beginnings.size() == 1 && !beginnings.begin()->items().empty())
    out.value = *beginnings.begin();
  return out;
}

}  // namespace

Unwritten unwritten_value(const History& history) {
  if (const std::optional<Unwritten> of_lists = unwritten_beginning(history)) return *of_lists;
  Accesses accesses;
  for (const Operation& op : history.operations) accesses.add(op);
  return accesses.summary();
}

History with_numbers(History history) {
  for (Operation& op : history.operations) {
    op.argument = number_in(op.argument);
    op.result = number_in(op.result);
  }
  return history;
}

std::map<Seen, std::vector<Seen>> remove_unadded_elements(History& history) {
  std::set<std::pair<Seen, Seen>> added, listed;
  for (const Operation& op : history.operations) {
    const Verb verb = check::verb_of(op.f);
    if (check::needs_argument(verb) && verb != Verb::Remove) added.insert({op.key, op.argument});
  }
  std::map<Seen, std::vector<Seen>> out;
  for (Operation& op : history.operations) {
    if (op.outcome != Outcome::Ok || op.result.is_nil() || history.given_initial(op.key)) continue;
    const auto is_unadded = [&](const Seen& element) {
      if (added.count({op.key, element}) != 0) return false;
      if (listed.insert({op.key, element}).second) out[op.key].push_back(element);
      return true;
    };
    const Verb verb = check::verb_of(op.f);
    const bool takes = verb == Verb::Dequeue || verb == Verb::Pop;
    const bool finds = (verb == Verb::Contains || verb == Verb::Remove) && op.result.is_true();
    if ((takes && is_unadded(op.result)) || (finds && is_unadded(op.argument))) {
      op.outcome = Outcome::Failed;
      op.result = Seen();
    } else if ((verb == Verb::Read || verb == Verb::Drain) && op.result.is_sequence()) {
      std::vector<Seen> kept;
      for (const Seen& element : op.result.items())
        if (!is_unadded(element)) kept.push_back(element);
      op.result = Seen::vector(std::move(kept));
    }
  }
  return out;
}

}  // namespace ordain::check::verdict
