#include "sim/base/json_writer.h"

#include <utility>

#include "sim/base/text.h"
#include "sim/base/utf8.h"

namespace ordain {

void JsonWriter::separate() {
  if (comma_) out_ += ',';
  comma_ = true;
}

void JsonWriter::open(char bracket) {
  separate();
  out_ += bracket;
  comma_ = false;
  if (bracket == '{') ++numbers_.depth;
}

void JsonWriter::close(char bracket) {
  out_ += bracket;
  comma_ = true;
  if (bracket == '}') --numbers_.depth;
}

size_t JsonWriter::begin_list(size_t items) {
  begin_array();
  if (items <= longest_) return 0;
  begin_object();
  field("left_out", items - longest_);
  end_object();
  return items - longest_;
}

void JsonWriter::key(std::string_view name) {
  if (numbers_.depth == 1) numbers_.field = name;
  string(name);
  out_ += ':';
  comma_ = false;
}

void JsonWriter::integer(int64_t value) {
  if (const std::string* word = names_ != nullptr ? names_->value_word(value) : nullptr) {
    return string(*word);
  }
  if (names_ != nullptr && is_for_reports() && label(names_->generated_name(value))) return;
  separate();
  out_ += std::to_string(value);
}

void JsonWriter::number(std::string_view digits) {
  separate();
  out_ += digits;
}

void JsonWriter::unsigned_integer(uint64_t value) {
  const bool may_have_name =
      use_ != JsonUse::data && numbers_.name != nullptr && numbers_.depth == 1;
  if (may_have_name && label(numbers_.name(numbers_.field, value))) return;
  if (names_ != nullptr) {
    const bool is_key = use_ != JsonUse::data && out_.ends_with("\"key\":");
    const std::string* word =
        is_key ? names_->key_word(value) : names_->value_word(static_cast<int64_t>(value));
    if (word != nullptr) return string(*word);
    if (is_for_reports() && label(names_->generated_name(static_cast<int64_t>(value)))) return;
  }
  separate();
  out_ += std::to_string(value);
}

void JsonWriter::boolean(bool value) {
  separate();
  out_ += value ? "true" : "false";
}

void JsonWriter::null() {
  separate();
  out_ += "null";
}

void JsonWriter::node(NodeId node) {
  if (!node.valid()) return null();
  names_ == nullptr ? unsigned_integer(node.value) : string(names_->name(node));
}

std::string duration_label(int64_t ns) {
  int64_t unit = 1;  // of the fourth significant digit
  while (ns / unit / 10'000 != 0) unit *= 10;
  return ns == INT64_MIN || ns == INT64_MAX ? "never" : format_duration({ns / unit * unit});
}

void JsonWriter::duration(int64_t ns) {
  if (use_ == JsonUse::data || ns == 0) return integer(ns);
  label(duration_label(ns));
}

void JsonWriter::moment(int64_t ns) {
  if (use_ == JsonUse::data || ns <= 0 || ns == INT64_MAX) return duration(ns);
  label(format_seconds(ns));
}

bool JsonWriter::label(const std::string& text) {
  if (text.empty()) return false;
  std::string named = text;
  if (names_ != nullptr)
    named = is_for_reports() ? names_->sentence(text) : names_->matched_sentence(text);
  string(std::string(kLabelMark) + named);
  return true;
}

JsonWriter::NumberNames JsonWriter::exchange_number_names(const NumberNames& names) {
  return std::exchange(numbers_, names);
}

void JsonWriter::string(std::string_view text) {
  separate();
  out_ += '"';
  while (!text.empty()) {
    const Utf8Character next = first_character(text);
    const char c = text.front();
    if (!next.valid) {
      out_ += "\xEF\xBF\xBD";
    } else if (c == '"' || c == '\\') {
      out_ += {'\\', c};
    } else if (c == '\n') {
      out_ += "\\n";
    } else if (c == '\t' && is_for_reports()) {
      out_ += "\\t";
    } else if (static_cast<unsigned char>(c) < 0x20) {
      out_ += "\\u00";
      out_ += "0123456789abcdef"[c >> 4];
      out_ += "0123456789abcdef"[c & 15];
    } else {
      out_ += text.substr(0, next.size);
    }
    text.remove_prefix(next.size);
  }
  out_ += '"';
}

void JsonWriter::counts(std::string_view name, std::initializer_list<Count> members) {
  key(name);
  begin_object();
  for (const auto& [member, value] : members) field(member, value);
  end_object();
}

}  // namespace ordain
