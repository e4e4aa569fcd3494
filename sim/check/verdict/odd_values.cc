#include "sim/check/verdict/odd_values.h"

#include <algorithm>
#include <set>

#include "sim/base/text.h"
#include "sim/check/packed_list.h"
#include "sim/check/verdict/check_judgement.h"

namespace ordain::check::verdict {
namespace {

bool is_integer_value(const Value& value) { return value.is_int(); }

bool spells_integer(const Value& value) {
  const std::string_view text = value.text();
  return value.kind() == Value::Kind::String &&
         parse_u64(text.substr(text.starts_with('-') ? 1 : 0));
}

bool has_part(const Value& value, bool (*fits)(const Value&)) {
  return fits(value) || std::any_of(value.items().begin(), value.items().end(),
                                    [&](const Value& item) { return has_part(item, fits); });
}

}  // namespace

bool mixes_numbers_and_strings(const History& history) {
  const std::vector<Operation>& all = history.operations;
  const auto has = [&](bool (*fits)(const Value&)) {
    return std::any_of(all.begin(), all.end(), [&](const Operation& op) {
      return has_part(op.argument, fits) || has_part(op.result, fits);
    });
  };
  if (!has(spells_integer) || !has(is_integer_value)) return false;
  std::set<std::string, std::less<>> numbers;
  for (const Operation& op : all) {
    if (op.argument.is_int()) numbers.insert(op.argument.edn());
  }
  return std::none_of(all.begin(), all.end(),
                      [&](const Operation& op) { return numbers.contains(op.argument.text()); });
}

std::optional<Value> repeated_element(const Value& list) {
  if (list.is_map()) return std::nullopt;
  std::vector<Value> items = unpacked_list(list).items();
  if (!std::is_sorted(items.begin(), items.end())) std::sort(items.begin(), items.end());
  const auto found = std::adjacent_find(items.begin(), items.end());
  return found == items.end() ? std::nullopt : std::optional(*found);
}

void check_repeated_elements(Judgement& out) {
  if (out.answer != Answer::Holds || out.state_model != Model::Set) return;
  for (uint32_t i = 0; i < out.history.operations.size(); ++i) {
    const Operation& op = out.history.operations[i];
    if (verb_of(op.f) != Verb::Read) continue;
    const std::optional<Value> element = repeated_element(op.result);
    if (!element) continue;
    const std::string finding = shortened(out.history.describe(i), 200) +
                                (op.line == 0 ? "" : " (line " + std::to_string(op.line) + ")") +
                                " contains " + shortened(element->edn(), 60) + " twice";
    if (out.property == "workload") {
      out.history.notes.push_back(finding + "; the workload " + out.model +
                                  " tolerates this duplicate");
    } else {
      out.answer = Answer::Violated;
      out.verdict = "not_" + out.verdict;
      out.anomalies = {{"duplicate", {i}, finding + ", which a set cannot", *element}};
    }
    return;
  }
}

}  // namespace ordain::check::verdict
