#include "sim/scenario/settings.h"

#include "sim/base/error.h"
#include "sim/base/text.h"
#include "sim/base/typed_number.h"
#include "sim/scenario/json_reader.h"
#include "sim/scenario/request/setting.h"

namespace ordain {
namespace {

void place_all(Value& value, Place place) {
  value.place = place;
  for (Key& key : value.keys) key.place = place;
  for (Value& item : value.items) place_all(item, place);
}

// What opens like JSON must be JSON; anything else that is not JSON is a bare string.
Value parse_value(const std::string& text, const std::string& option) {
  const size_t first = text.find_first_not_of(' ');
  if (first != text.npos && std::string_view("{[\"").find(text[first]) != text.npos) {
    return read_setting_json(text, option);
  }
  if (text.find_first_of("/#") != text.npos) return Value::string(text);  // "7#2" has no comment
  try {
    return read_json(text, option);
  } catch (const InputError&) {
    return Value::string(text);
  }
}

// JSON has no "010" and no "+5". Unquoted, they are numbers unless they replace a text.
void respell_count(Value& value, std::string_view written, const Value& replaced) {
  if (!value.is(Value::Kind::string) || replaced.is(Value::Kind::string)) return;
  const std::optional<uint64_t> count = parse_count(written);
  if (!count || written.find_first_of("xX") != written.npos) return;
  value.kind = Value::Kind::number;
  value.text = std::to_string(*count);
}

// The place in a list that a step names; its size means: append.
size_t list_place(const Value& list, const std::string& step, const std::string& option) {
  const size_t count = list.items.size();
  if (step == "-") return count;
  const std::optional<uint64_t> index = parse_u64(step);
  if (index && *index <= count) return static_cast<size_t>(*index);
  throw InputError(option, Problem{"", "the list has no index \"" + step + "\"",
                                   "0 to " + std::to_string(count) + ", or - to append", ""});
}

Value& step_into(Value& at, const std::string& step, Place place, const std::string& option) {
  if (at.is(Value::Kind::null)) {
    at = step == "-" ? Value::array() : Value::object();
    at.place = place;
  }
  if (at.is(Value::Kind::array)) {
    const size_t index = list_place(at, step, option);
    return index < at.items.size() ? at.items[index] : at.items.emplace_back();
  }
  if (!at.is(Value::Kind::object)) {
    throw InputError(option, Problem{"", "cannot set a key inside " + describe(at), "", ""});
  }
  if (Value* member = at.find(step)) return *member;
  Value& made = at.set(step, {});
  at.keys.back().place = place;
  return made;
}

// "swarm": "default" is short for {"base": "default"}, which has room for further settings.
void use_long_swarm_form(Value& tree) {
  Value* swarm = tree.find("swarm");
  if (swarm == nullptr || !swarm->is(Value::Kind::string)) return;
  const Place place = swarm->place;
  *swarm = Value::object().with("base", *swarm);
  place_all(*swarm, place);
}

void apply(Value& tree, const TreeSetting& setting, Place place) {
  const std::string option = setting.option + " " + setting.text().substr(0, 80);
  const std::vector<std::string> steps = pointer_steps(setting.pointer);
  if (!setting.value || steps.empty()) {
    throw InputError(option, Problem{"", "expected /json/pointer=VALUE",
                                     "such as /nodes=3 or /network/loss=5%", ""});
  }
  if (steps.size() > kMaxNesting) {
    throw InputError(option, Problem{"", "the pointer is too long", "", ""});
  }
  Value value = parse_value(*setting.value, option);
  place_all(value, place);
  Value* at = &tree;
  if (steps.size() > 1 && steps[0] == "swarm") use_long_swarm_form(tree);
  for (const std::string& step : steps) at = &step_into(*at, step, place, option);
  if (steps.back() != "-") respell_count(value, *setting.value, *at);
  *at = std::move(value);
}

}  // namespace

bool TreeSetting::is_within(std::string_view key) const {
  const std::vector<std::string> steps = pointer_steps(pointer);
  return !steps.empty() && steps.front() == key;
}

SettingList parse_settings(const std::vector<std::string>& texts, const std::string& option) {
  SettingList out;
  out.reserve(texts.size());
  for (const std::string& text : texts) {
    NameAndValue parts(text);
    out.push_back({std::move(parts.name), std::move(parts.value), option});
  }
  return out;
}

Reading reading_with(const SettingList& settings) {
  std::vector<std::string> texts, options;
  for (const TreeSetting& setting : settings) {
    texts.push_back(setting.text());
    options.push_back(setting.option);
  }
  return {std::move(texts), std::move(options)};
}

void apply_settings(Value& tree, const std::vector<std::string>& settings) {
  apply_setting_list(tree, parse_settings(settings));
}

void apply_setting_list(Value& tree, const SettingList& settings) {
  std::vector<Problem> problems;
  for (size_t i = 0; i < settings.size(); ++i) {
    try {
      apply(tree, settings[i], {0, static_cast<uint32_t>(i + 1)});
    } catch (const InputError& error) {
      for (Problem problem : error.problems()) {
        problem.place = error.source();
        problem.option = settings[i].option;
        problems.push_back(std::move(problem));
      }
    }
  }
  if (!problems.empty()) throw InputError("", std::move(problems));
}

}  // namespace ordain
