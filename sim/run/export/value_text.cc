#include "sim/run/export/value_text.h"

#include <algorithm>
#include <map>
#include <utility>

#include "sim/base/text.h"
#include "sim/core/liveness_keys.h"

namespace ordain {
namespace {

bool needs_no_quotes(ValueRef value) {
  const auto is_letter = [](char c) { return (c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z'); };
  const std::string_view text = value.escaped();
  return value.is(ValueKind::text) && !text.empty() && is_letter(text[0]) &&
         std::all_of(text.begin(), text.end(), [&](char c) {
           return is_letter(c) || (c >= '0' && c <= '9') || c == '_' || c == '.' || c == '-';
         });
}

class ValuePrinter {
 public:
  static std::string print(ValueRef value, bool is_alone, size_t limit, Digits digits) {
    ValuePrinter printer(limit, digits);
    printer.add(value, is_alone);
    if (printer.is_ambiguous_ && digits == Digits::abbreviated)
      return print(value, is_alone, limit, Digits::readable);
    return shortened(std::move(printer.out_), limit);
  }

 private:
  ValuePrinter(size_t limit, Digits digits) : limit_(limit), digits_(digits) {}

  void add(ValueRef value, bool is_alone) {
    if (value.is(ValueKind::record) && is_alone) {
      add_items(value, false);
    } else if (value.is_nested()) {
      const bool has_braces = value.is(ValueKind::record) || is_set_of_words(value);
      out_ += has_braces ? '{' : '[';
      add_items(value, value.is(ValueKind::record));
      out_ += has_braces ? '}' : ']';
    } else if (value.is(ValueKind::label)) {
      add_label(value.escaped(), is_alone);
    } else if (value.is(ValueKind::number) && digits_ != Digits::exact) {
      out_ += short_number(value);
    } else {
      out_ += needs_no_quotes(value) ? value.escaped() : value.json();
    }
  }

  void add_items(ValueRef value, bool omits_blanks) {
    const char* separator = "";
    for (const ValueRef item : value.items()) {
      if (out_.size() > limit_) return;
      if (omits_blanks && says_nothing(item)) continue;
      out_ += std::exchange(separator, " ");
      if (item.key()) out_.append(item.name()) += '=';
      add(item, false);
    }
  }

  // Parentheses keep the words of a label together, unless it has brackets of its own. Control
  // characters stay escaped.
  void add_label(std::string_view label, bool is_alone) {
    const bool is_one =
        is_alone || label.find(' ') == std::string_view::npos || label.find_first_of("([{<") == 0;
    if (!is_one) out_ += '(';
    for (size_t at = 0; at < label.size(); ++at) {
      if (label.substr(at, 2) == "\\\"" || label.substr(at, 2) == "\\\\") ++at;
      out_ += label[at];
    }
    if (!is_one) out_ += ')';
  }

  std::string short_number(ValueRef number) {
    constexpr size_t kShownDigits = 4, kLongestHash = 8;
    const std::string_view whole = number.json();
    if (whole == "-9223372036854775808" || whole == "9223372036854775807") return "never";
    if (number.is(ValueFormat::key)) {
      std::string name = liveness_key_name(parse_u64(whole).value_or(0));
      if (!name.empty()) return name;
    }
    const bool is_cut = number.is(ValueFormat::hash)
                            ? whole.size() > kLongestHash
                            : digits_ == Digits::abbreviated && is_long_number(number);
    if (!is_cut) return std::string(whole);
    const std::string_view shown = whole.substr(0, kShownDigits);
    is_ambiguous_ = is_ambiguous_ || meanings_.try_emplace(shown, whole).first->second != whole;
    return "#" + std::string(shown);
  }

  size_t limit_;
  Digits digits_;
  std::string out_;
  std::map<std::string_view, std::string_view> meanings_;  // of the abbreviations
  bool is_ambiguous_ = false;
};

}  // namespace

std::string print_value(ValueRef value, size_t limit, Digits digits) {
  return ValuePrinter::print(value, false, limit, digits);
}

std::string print_fields(ValueRef value, size_t limit, Digits digits) {
  return ValuePrinter::print(value, true, limit, digits);
}

std::string shortened_values(std::string text, size_t most) {
  constexpr std::string_view kOpeners = "{[(", kClosers = "}])";
  if (text.size() <= most) return text;
  std::string open, closing;
  size_t end = 0;
  bool is_quoted = false;
  for (size_t at = 0; at + open.size() < most; ++at) {
    if (text[at] == '"' && (at == 0 || text[at - 1] != '\\')) is_quoted = !is_quoted;
    if (is_quoted) continue;
    const size_t bracket = kOpeners.find(text[at]);
    if (bracket != kOpeners.npos) open.insert(0, 1, kClosers[bracket]);
    if (open.starts_with(text[at])) open.erase(0, 1);
    if ((text[at] != ' ' && bracket == kOpeners.npos) || at + open.size() >= most) continue;
    end = at + 1;
    closing = open;
  }
  if (end == 0 || (closing.empty() && end <= most / 2)) return shortened(std::move(text), most);
  return text.substr(0, end) + "..." + closing;
}

bool says_nothing(ValueRef value) {
  if (!value.is(ValueKind::record)) return value.is_blank() && !value.is(ValueFormat::key);
  const std::vector<ValueRef> members = value.items();
  return std::all_of(members.begin(), members.end(),
                     [](ValueRef member) { return member.is_blank() || says_nothing(member); });
}

bool is_set_of_words(ValueRef value) {
  if (!value.is(ValueKind::list) || value.is_blank()) return false;
  const std::vector<ValueRef> elements = value.items();
  return std::all_of(elements.begin(), elements.end(), needs_no_quotes);
}

bool is_long_number(ValueRef value) {
  constexpr size_t kFewestDigits = 16;
  const std::string_view digits = value.json().substr(value.json().starts_with('-') ? 1 : 0);
  return value.is(ValueKind::number) && digits.size() >= kFewestDigits && parse_u64(digits);
}

}  // namespace ordain
