#include "tools/cli/unwritten_value.h"

#include <set>

#include "sim/base/text.h"
#include "sim/check/model/model.h"

namespace ordain::cli {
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
  if (value.kind() != Seen::Kind::Vector) return value;
  std::vector<Seen> items;
  for (const Seen& item : value.items()) items.push_back(number_in(item));
  return Seen::vector(std::move(items));
}

class Accesses {
 public:
  // A value that a failed write had tried to write did not come from nowhere.
  void add(const Operation& op) {
    const bool ok = op.outcome == Outcome::Ok;
    switch (check::verb_of(op.f)) {
      case Verb::Read:
        if (ok && !op.result_unknown) found(op.key, op.result);
        break;
      case Verb::Write:
        written_.insert({op.key, op.argument});
        break;
      case Verb::Cas:
        if (op.argument.items().size() != 2 || op.result.is_false()) break;
        if (ok) found(op.key, op.argument.items()[0]);
        written_.insert({op.key, op.argument.items()[1]});
        break;
      default:
        break;
    }
    for (const Seen& part : op.argument.items()) add_part(part, false);
    if (ok)
      for (const Seen& part : op.result.items()) add_part(part, true);
  }

  Unwritten summary() const {
    std::set<Seen> values;
    bool alike = true;
    for (const auto& [key, value] : found_) {
      if (written_.count({key, value}) != 0) continue;
      values.insert(appends_ ? unwritten_beginning(key, value) : value);
      alike &= is_written_otherwise(key, value);
    }
    Unwritten out;
    if (values.size() == 1 && *values.begin() != Seen::vector({})) out.value = *values.begin();
    out.spelt_alike = alike && !values.empty();
    return out;
  }

 private:
  void found(const Seen& key, const Seen& value) {
    if (!value.is_nil()) found_.insert({key, value});
  }

  // [:r key value] and its like, in a transaction's argument or result.
  void add_part(const Seen& part, bool completed) {
    if (part.kind() != Seen::Kind::Vector || part.items().size() != 3) return;
    const std::string_view f = part.items()[0].text();
    appends_ |= f == "append";
    if (f == "w" || f == "write" || f == "append")
      written_.insert({part.items()[1], part.items()[2]});
    if (completed && (f == "r" || f == "read")) found(part.items()[1], part.items()[2]);
  }

  // Returns the elements of a list that precede the first one that a transaction appended.
  Seen unwritten_beginning(const Seen& key, const Seen& list) const {
    std::vector<Seen> elements;
    for (const Seen& element : list.items()) {
      if (written_.count({key, element}) != 0) break;
      elements.push_back(element);
    }
    return Seen::vector(std::move(elements));
  }

  bool is_written_otherwise(const Seen& key, const Seen& value) const {
    if (value.is_int()) return written_.count({key, Seen(std::to_string(value.number()))}) != 0;
    return written_.count({key, number_in(value)}) != 0;
  }

  std::set<std::pair<Seen, Seen>> written_;
  std::set<std::pair<Seen, Seen>> found_;
  bool appends_ = false;  // the history consists of list-append transactions
};

}  // namespace

Unwritten unwritten_value(const History& history) {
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

}  // namespace ordain::cli
