#include "tools/programs/clusters/codecs.h"

#include <algorithm>

#include "tools/programs/runner/runner.h"

namespace ordain {

using clusters::CommandTemplate;
using clusters::Template;

void Codec<Template>::read(const At& at, Template& out, const Limits& /*limits*/,
                           Reading& reading) {
  out = clusters::read_template(at, reading);
}

void Codec<CommandTemplate>::read(const At& at, CommandTemplate& out, const Limits& /*limits*/,
                                  Reading& reading) {
  if (!at.value.is(Value::Kind::array) || at.value.items.empty()) {
    return reading.problem(
        at, "expected a command, got " + describe(at.value),
        R"(a list of the program and its arguments, such as ["mydb", "--port", "7000"])",
        R"(for a shell, write ["sh", "-c", "..."])");
  }
  for (size_t i = 0; i < at.value.items.size(); ++i)
    out.push_back(clusters::read_template(at.element(i), reading));
}

Value Codec<CommandTemplate>::write(const CommandTemplate& value) {
  Value out = Value::array();
  for (const Template& word : value) out.items.push_back(Value::string(word.text));
  return out;
}

}  // namespace ordain

namespace ordain::clusters {

void for_each_element(const Raw& field, Reading& reading,
                      const std::function<void(const At&)>& read) {
  if (field.value == nullptr) return;
  const At at = field.at();
  if (!codec::is_list(at, reading)) return;
  for (size_t i = 0; i < at.value.items.size(); ++i) read(at.element(i));
}

void for_each_member(const Raw& field, Reading& reading,
                     const std::function<void(const std::string&, const At&)>& read) {
  if (field.value == nullptr) return;
  const At at = field.at();
  if (!at.value.is(Value::Kind::object)) return reading.expected(at, "an object");
  for (size_t i = 0; i < at.value.items.size(); ++i) read(at.value.keys[i].name, at.key(i));
}

std::string read_one_of(const Raw& field, const std::vector<std::string>& names, Reading& reading) {
  if (field.value == nullptr) return "";
  const std::optional<size_t> found = codec::read_choice(field.at(), names, reading);
  return found ? names[*found] : "";
}

int read_signal(const Raw& field, const std::vector<int>& allowed, Reading& reading) {
  std::map<std::string, int> numbers;
  for (const int signal : allowed) numbers[runner::signal_name(signal)] = signal;
  const std::string name = read_one_of(field, keys_of(numbers), reading);
  return name.empty() ? 0 : numbers.at(name);
}

std::vector<uint32_t> read_exit_statuses(const Raw& field, Reading& reading) {
  std::vector<uint32_t> out;
  for_each_element(field, reading, [&](const At& status) {
    Codec<uint32_t>::read(status, out.emplace_back(), {0, 255}, reading);
  });
  return out;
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

Environment read_environment(const Raw& field, Reading& reading) {
  Environment out;
  for_each_member(field, reading, [&](const std::string& name, const At& value) {
    if (name.empty() || name.find_first_of(std::string_view("=\0", 2)) != std::string::npos) {
      reading.problem(value, to_json(name) + " cannot name a variable", "a name without =");
    }
    out[name] = read_template(value, reading);
  });
  return out;
}

Invocation read_invocation(const At& at, Reading& reading) {
  struct Fields {
    CommandTemplate command;
    Raw env;
  } fields;
  if (at.value.is(Value::Kind::object)) {
    Table<Fields>("command")
        .field("command", &Fields::command, "a list of the program and its arguments")
        .required()
        .field("env", &Fields::env, "environment variables by name")
        .read(at, &fields, reading);
  } else {
    Codec<CommandTemplate>::read(at, fields.command, {}, reading);
  }
  return {fields.command, read_environment(fields.env, reading)};
}

bool is_word(std::string_view text, std::string_view others) {
  const auto is_plain = [](char c) { return (c >= 'a' && c <= 'z') || (c >= '0' && c <= '9'); };
  return !text.empty() && is_plain(text.front()) &&
         std::all_of(text.begin(), text.end(),
                     [&](char c) { return is_plain(c) || others.find(c) != others.npos; });
}

}  // namespace ordain::clusters
