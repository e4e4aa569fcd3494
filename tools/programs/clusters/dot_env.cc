#include "tools/programs/clusters/dot_env.h"

#include <algorithm>
#include <optional>

#include "sim/base/strings.h"
#include "sim/base/text.h"

namespace ordain::clusters {
namespace {

// Takes the text after a "$".
bool starts_reference(std::string_view text) {
  if (text.starts_with('{')) text.remove_prefix(1);
  const char c = text.empty() ? ' ' : text.front();
  return (c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z') || c == '_';
}

// Takes a value as it is written, with its escapes.
bool has_reference(std::string_view text) {
  for (size_t at = 0; at < text.size(); at += text[at] == '\\' ? 2 : 1) {
    if (text[at] == '$' && starts_reference(text.substr(at + 1))) return true;
  }
  return false;
}

// Reads the assignment at the start of a text that ends with a line feed.
class AssignmentReader {
 public:
  explicit AssignmentReader(std::string_view text) : rest_(text) {}

  // Returns why the line is neither an assignment nor a comment, or "".
  std::string read_into(DotEnv& file, uint32_t number) {
    if (is_at_end_of_line()) return "";
    std::string name = take_name();
    if (name == "export" && rest_.front() != '=') name = take_name();
    if (name.empty() || take() != '=') return "it is not NAME=VALUE";
    const char first = rest_[rest_.find_first_not_of(" \t")];
    std::string_view written = rest_;
    const auto value = first == '"' || first == '\'' ? take_quoted() : take_plain();
    if (!value) return "its quotation has no end";
    if (!is_at_end_of_line()) return "text follows its closing quote";
    if (value->find('\0') != std::string::npos) return "it has a zero byte";
    file.variables[name] = *value;
    written.remove_suffix(rest_.size());
    if (first != '\'' && has_reference(written)) file.references.push_back({number, name});
    return "";
  }

  size_t bytes_left() const { return rest_.size(); }

 private:
  char take() {
    const char out = rest_.front();
    rest_.remove_prefix(1);
    return out;
  }

  void skip_blanks() { rest_.remove_prefix(rest_.find_first_not_of(" \t")); }

  bool is_at_end_of_line() {
    skip_blanks();
    return rest_.front() == '\n' || rest_.front() == '#';
  }

  std::string take_name() {
    const auto is_part = [](char c) {
      return (c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z') || (c >= '0' && c <= '9') ||
             c == '_' || c == '.';
    };
    std::string out;
    while (is_part(rest_.front())) out += take();
    skip_blanks();
    return out;
  }

  std::optional<std::string> take_plain() {
    std::string_view line = rest_.substr(0, rest_.find('\n'));
    line = line.substr(0, std::min(line.find(" #"), line.find("\t#")));
    rest_.remove_prefix(line.size());
    return std::string(without_blanks(line, " \t"));
  }

  std::optional<std::string> take_quoted() {
    skip_blanks();
    const char quote = take();
    for (std::string out; !rest_.empty();) {
      const char c = take();
      if (c == quote) return out;
      out += c == '\\' && quote == '"' ? meaning_of_escape(take()) : std::string(1, c);
    }
    return std::nullopt;
  }

  static std::string meaning_of_escape(char c) {
    if (c == '\n') return "";
    if (c == 'n') return "\n";
    if (c == 'r') return "\r";
    if (c == 't') return "\t";
    if (c == '"' || c == '\\' || c == '$' || c == '`') return {c};
    return {'\\', c};
  }

  std::string_view rest_;
};

}  // namespace

DotEnv parse_dot_env(std::string_view text) {
  if (text.starts_with("\xEF\xBB\xBF")) text.remove_prefix(3);
  const std::string lines = replace_all(std::string(text) + '\n', "\r\n", "\n");
  DotEnv out;
  uint32_t number = 1;
  for (std::string_view rest = lines; !rest.empty();) {
    AssignmentReader reader(rest);
    const std::string reason = reader.read_into(out, number);
    if (!reason.empty()) out.ignored.push_back({number, reason});
    const size_t used = reason.empty() ? rest.size() - reader.bytes_left() : 0;
    const std::string_view done = rest.substr(0, rest.find('\n', used) + 1);
    number += static_cast<uint32_t>(std::count(done.begin(), done.end(), '\n'));
    rest.remove_prefix(done.size());
  }
  return out;
}

}  // namespace ordain::clusters
