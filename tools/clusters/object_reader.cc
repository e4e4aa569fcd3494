#include "tools/clusters/object_reader.h"

#include <algorithm>

#include "sim/base/text.h"
#include "sim/scenario/codec.h"
#include "sim/scenario/scenario.h"

namespace ordain::clusters {

ObjectReader::ObjectReader(const At& at, Reading& reading) : at_(at), reading_(reading) {
  if (!at.value.is(Value::Kind::object)) reading.expected(at, "an object");
}

void ObjectReader::optional(const std::string& key, const ReadValue& read) {
  known_.push_back(key);
  if (const Value* value = at_.value.find(key)) read(At{*value, &at_, pointer_step(key)});
}

void ObjectReader::required(const std::string& key, const std::string& allowed,
                            const ReadValue& read) {
  optional(key, read);
  if (!at_.value.is(Value::Kind::object) || at_.value.find(key) != nullptr) return;
  reading_.problem(at_, "the key \"" + key + "\" is missing", allowed);
}

void ObjectReader::refuse_other_keys() const {
  for (const Key& key : at_.value.keys) {
    if (std::count(known_.begin(), known_.end(), key.name) > 0) continue;
    const bool is_arguments = key.name == "args" || key.name == "arguments";
    reading_.problem(key.place, at_.pointer() + pointer_step(key.name),
                     "unknown key " + to_json(shortened(key.name, 60)),
                     "one of: " + join(known_, ", "),
                     is_arguments ? "add the arguments to the list \"command\""
                                  : reading_.suggest(key.name, known_));
  }
}

void for_each_element(const At& at, Reading& reading, const ReadValue& read) {
  if (!codec::is_list(at, reading)) return;
  for (size_t i = 0; i < at.value.items.size(); ++i) read(at.element(i));
}

void for_each_member(const At& at, Reading& reading,
                     const std::function<void(const std::string&, const At&)>& read) {
  if (!at.value.is(Value::Kind::object)) return reading.expected(at, "an object");
  for (size_t i = 0; i < at.value.items.size(); ++i) read(at.value.keys[i].name, at.key(i));
}

std::string read_text(const At& at, Reading& reading) {
  if (!at.value.is(Value::Kind::string)) reading.expected(at, "a string");
  return at.value.text;
}

std::string read_one_of(const At& at, const std::vector<std::string>& names, Reading& reading) {
  const std::optional<size_t> found = codec::read_choice(at, names, reading);
  return found ? names[*found] : "";
}

uint32_t read_number(const At& at, uint32_t most, Reading& reading) {
  const uint64_t number =
      at.value.is(Value::Kind::number) ? parse_u64(at.value.text).value_or(0) : 0;
  if (number >= 1 && number <= most) return static_cast<uint32_t>(number);
  reading.expected(at, "a whole number from 1 to " + std::to_string(most));
  return 1;
}

void read_duration(const At& at, Duration least, Duration& out, Reading& reading) {
  codec::read_duration(at, {least.ns, (kMaxDuration / 2).ns}, out, reading);
}

Template read_template(const At& at, Reading& reading) {
  const Value& value = at.value;
  Template out{value.text, value.place, at.pointer()};
  if (value.is(Value::Kind::boolean)) {
    out.text = value.flag ? "true" : "false";
  } else if (!value.is(Value::Kind::string) && !value.is(Value::Kind::number)) {
    reading.expected(at, "a string");
  } else if (value.text.find('\0') != std::string::npos) {
    reading.problem(at, "the text contains a null character");
  }
  return out;
}

CommandTemplate read_command(const At& at, Reading& reading) {
  CommandTemplate out;
  if (!at.value.is(Value::Kind::array) || at.value.items.empty()) {
    reading.problem(
        at, "expected a command, got " + describe(at.value),
        R"(a list of the program and its arguments, such as ["mydb", "--port", "7000"])",
        R"(for a shell, write ["sh", "-c", "..."])");
    return out;
  }
  for_each_element(at, reading,
                   [&](const At& word) { out.push_back(read_template(word, reading)); });
  return out;
}

bool is_word(std::string_view text, std::string_view others) {
  const auto is_plain = [](char c) { return (c >= 'a' && c <= 'z') || (c >= '0' && c <= '9'); };
  return !text.empty() && is_plain(text.front()) &&
         std::all_of(text.begin(), text.end(),
                     [&](char c) { return is_plain(c) || others.find(c) != others.npos; });
}

}  // namespace ordain::clusters
