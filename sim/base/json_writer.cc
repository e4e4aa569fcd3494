#include "sim/base/json_writer.h"

#include <utility>

#include "sim/base/text.h"
#include "sim/base/utf8.h"
#include "sim/base/value_tree.h"

namespace ordain {
namespace {

constexpr size_t kDigitsOfDouble = 15;

}  // namespace

void JsonWriter::separate() {
  if (comma_) out_ += ',';
  comma_ = true;
  is_at_key_ = false;
}

void JsonWriter::leaf(ValueKind kind, std::string_view json) {
  separate();
  out_ += json;
  has_long_number_ |= json.size() > kDigitsOfDouble;
  if (tree_ != nullptr) tree_->add(kind, out_.size() - json.size(), out_.size());
}

void JsonWriter::set_format(ValueFormat format) {
  if (tree_ != nullptr) tree_->nodes_.back().format = format;
}

void JsonWriter::open(char bracket) {
  separate();
  out_ += bracket;
  comma_ = false;
  if (bracket == '{') ++numbers_.depth;
  if (tree_ != nullptr)
    tree_->add(bracket == '{' ? ValueKind::record : ValueKind::list, out_.size() - 1, out_.size());
}

void JsonWriter::close(char bracket) {
  out_ += bracket;
  comma_ = true;
  if (bracket == '}') --numbers_.depth;
  if (tree_ != nullptr) tree_->close(out_.size());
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
  is_at_key_ = name == "key";
  if (tree_ != nullptr) tree_->nodes_.back().is_key = true;
}

// Writes the word, or else the name of a generated value. Returns false if there is neither.
bool JsonWriter::story_word(const std::string* word, int64_t value) {
  if (word == nullptr) return is_for_reports() && label(names_->generated_name(value));
  string(*word);
  return true;
}

void JsonWriter::integer(int64_t value) {
  if (names_ != nullptr && story_word(names_->value_word(value), value)) return;
  leaf(ValueKind::number, std::to_string(value));
  set_format(ValueFormat::signed_number);
}

void JsonWriter::number(std::string_view digits) {
  separate();
  out_ += digits;
  has_long_number_ |= digits.size() > kDigitsOfDouble;
  if (tree_ != nullptr) tree_->parse_from(out_.size() - digits.size());  // it may be any JSON
}

void JsonWriter::unsigned_integer(uint64_t value) {
  const ValueFormat format = is_at_key_ ? ValueFormat::key : ValueFormat::unsigned_number;
  const bool may_have_name =
      use_ != JsonUse::data && numbers_.name != nullptr && numbers_.depth == 1;
  if (may_have_name && label(numbers_.name(numbers_.field, value))) return set_format(format);
  if (names_ != nullptr) {
    const auto number = static_cast<int64_t>(value);
    const bool is_key = use_ != JsonUse::data && is_at_key_;
    if (story_word(is_key ? names_->key_word(value) : names_->value_word(number), number)) return;
  }
  leaf(ValueKind::number, std::to_string(value));
  set_format(format);
}

void JsonWriter::boolean(bool value) { leaf(ValueKind::boolean, value ? "true" : "false"); }

void JsonWriter::null() { leaf(ValueKind::null, "null"); }

void JsonWriter::node(NodeId node) {
  if (!node.valid()) return null();
  names_ == nullptr ? unsigned_integer(node.value) : string(names_->name(node));
  set_format(ValueFormat::node);
}

std::string duration_label(int64_t ns) {
  int64_t unit = 1;  // of the fourth significant digit
  while (ns / unit / 10'000 != 0) unit *= 10;
  return ns == INT64_MIN || ns == INT64_MAX ? "never" : format_duration({ns / unit * unit});
}

void JsonWriter::duration(int64_t ns) {
  if (use_ == JsonUse::data || ns == 0) {
    integer(ns);
  } else {
    label(duration_label(ns));
  }
  if (ns != INT64_MIN && ns != INT64_MAX) set_format(ValueFormat::time);  // "never" is a name
}

void JsonWriter::moment(int64_t ns) {
  if (use_ == JsonUse::data || ns <= 0 || ns == INT64_MAX) return duration(ns);
  label(format_seconds(ns));
  set_format(ValueFormat::time);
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
  const size_t begin = out_.size();
  const ValueKind kind = text.starts_with(kLabelMark) ? ValueKind::label : ValueKind::text;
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
  if (tree_ != nullptr) tree_->add(kind, begin, out_.size());
}

void JsonWriter::counts(std::string_view name, std::initializer_list<Count> members) {
  key(name);
  begin_object();
  for (const auto& [member, value] : members) field(member, value);
  end_object();
}

}  // namespace ordain
