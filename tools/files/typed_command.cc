#include "tools/files/typed_command.h"

#include <string_view>

#include "sim/base/strings.h"
#include "sim/base/utf8.h"
#include "tools/files/command_line.h"

namespace ordain {
namespace {

std::string& program_name() {
  static std::string name = "ordain";
  return name;
}

std::map<std::string, std::string>& public_variables() {
  static std::map<std::string, std::string> values;
  return values;
}

// Returns `text` as a format of printf(1), or "" if it has only printable characters.
std::string printf_format(std::string_view text) {
  std::string out;
  bool needed = false;
  while (!text.empty()) {
    const Utf8Character next = first_character(text);
    const bool printable =
        next.valid && next.code >= 0x20 && (next.code < 0x7f || next.code > 0x9f);
    needed |= !printable;
    const bool plain = printable && std::string_view("'\\%-!").find(text[0]) == text.npos;
    for (const char c : text.substr(0, next.size)) {
      const auto digit = [&](int shift) {
        return static_cast<char>('0' + (static_cast<unsigned char>(c) >> shift & 7));
      };
      out += plain ? std::string{c} : std::string{'\\', digit(6), digit(3), digit(0)};
    }
    text.remove_prefix(next.size);
  }
  return needed ? out : "";
}

}  // namespace

void set_program_name(const std::string& name) { program_name() = shell_word(name); }

void set_public_variables(const std::map<std::string, std::string>& values) {
  public_variables() = values;
}

std::string command_of(const std::string& verb) {
  return program_name() + " " + (verb.empty() ? "" : verb + " ");
}

std::string variable_option(const std::string& option, const std::string& variable) {
  const auto [name, value] = NameAndValue(variable);
  const auto known = public_variables().find(name);
  const bool is_public =
      option == "--var" && known != public_variables().end() && known->second == value;
  return option + " " + shell_quoted(is_public ? variable : name);
}

std::string shell_word(const std::string& text) { return shell_quoted(as_path(text)); }

std::string shell_quoted(const std::string& text) {
  // A command substitution drops final line breaks.
  if (text.ends_with('\n')) return shell_quoted(text.substr(0, text.size() - 1)) + "'\n'";
  if (const std::string format = printf_format(text); !format.empty()) {
    return "\"$(printf '" + format + "')\"";
  }
  constexpr std::string_view kPlain =
      "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789_-./=:,%+@";
  if (!text.empty() && text.find_first_not_of(kPlain) == text.npos) return text;
  std::string out = "'";
  for (char c : text) {
    if (c == '\'') {
      out += "'\\''";
    } else {
      out += c;
    }
  }
  return out + "'";
}

}  // namespace ordain
