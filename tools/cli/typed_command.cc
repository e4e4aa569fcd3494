#include "tools/cli/typed_command.h"

#include <string_view>

namespace ordain::cli {
namespace {

std::string& program_name() {
  static std::string name = "ordain";
  return name;
}

}  // namespace

void set_program_name(const std::string& name) { program_name() = shell_word(name); }

std::string command_of(const std::string& verb) {
  return program_name() + " " + (verb.empty() ? "" : verb + " ");
}

std::string shell_word(const std::string& text) {
  if (text.size() > 1 && text.front() == '-') return shell_word("./" + text);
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

}  // namespace ordain::cli
