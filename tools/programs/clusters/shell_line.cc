#include "tools/programs/clusters/shell_line.h"

#include <algorithm>

#include "sim/base/strings.h"
#include "tools/files/variables.h"

namespace ordain::clusters {
namespace {

bool is_shell_keyword(const std::string& word) {
  return is_listed(word, {"if", "while", "until", "for", "case", "{", "!"});
}

bool is_shell_builtin(const std::string& word) {
  return is_listed(word, {".", ":", "cd", "command", "eval", "exec", "exit", "export", "read",
                          "set", "source", "trap", "ulimit", "umask", "unset", "wait"});
}

class ShellScanner {
 public:
  ShellScanner(std::string_view text, std::string port) : text_(text), port_(std::move(port)) {}

  std::optional<ShellLine> scan() {
    while (!is_complex_ && (at_ = text_.find_first_not_of(" \t", at_)) != text_.npos) {
      if (text_[at_] == '#' || is_final_ampersand()) {
        text_ = text_.substr(0, at_);
      } else if (is_operator(text_[at_])) {
        read_operator();
      } else if (!read_word()) {
        return std::nullopt;
      }
    }
    line_.script = without_blanks(text_, " \t");
    if (!is_complex_ && program_at_) line_.script.insert(*program_at_, "exec ");
    if (is_complex_ || needs_shell_)
      return {{.script = line_.script, .hides_go_test = is_go_test()}};
    return line_;
  }

 private:
  static bool is_operator(char c) {
    return std::string_view(";&|()<>").find(c) != std::string::npos;
  }

  bool skip(std::string_view start) {
    const bool is_there = text_.substr(at_).starts_with(start);
    at_ += is_there ? start.size() : 0;
    return is_there;
  }

  // A README starts its servers in the background, so that they can share a terminal.
  bool is_final_ampersand() const {
    const size_t next = text_.find_first_not_of(" \t", at_ + 1);
    return text_[at_] == '&' && (next == text_.npos || text_[next] == '#');
  }

  void read_operator() {
    needs_shell_ = true;
    if (skip("&&") || skip("||") || skip(";")) {
      line_.words.clear();
      program_at_.reset();
    } else if (!(skip(">&") || skip("<&") || skip(">") || skip("<")) || line_.words.empty()) {
      is_complex_ = true;
    }
  }

  bool is_go_test() const {
    return line_.words.size() >= 2 && line_.words[0] == "go" && line_.words[1] == "test";
  }

  // The shell leaves such a "$" alone, and the patterns of `go test` often end with one.
  bool ends_go_pattern(char quote) const {
    const std::string_view ends = quote == 0 ? " \t/" : "\"/|)";
    return is_go_test() && text_[at_] == '$' &&
           (at_ + 1 == text_.size() || ends.find(text_[at_ + 1]) != ends.npos);
  }

  void read_expansion(std::string& word) {
    if (skip("${PORT}") ||
        (size_of_variable_name(text_.substr(at_ + 1)) == sizeof "PORT" - 1 && skip("$PORT"))) {
      word += port_;
      return;
    }
    needs_shell_ = true;
    // Only ${NAME} is known to hide no quotes, blanks or operators.
    if (skip("${")) {
      at_ += size_of_variable_name(text_.substr(at_));
      is_complex_ = !skip("}");
    } else {
      is_complex_ = !skip("$") || skip("(");
    }
  }

  // Returns false if a quotation has no end.
  bool read_word() {
    const size_t begin = at_;
    std::string word;
    char quote = 0;
    while (at_ < text_.size() && !is_complex_) {
      const char c = text_[at_];
      if (quote == 0 && (c == ' ' || c == '\t' || is_operator(c))) break;
      if (quote != '\'' && (c == '$' || c == '`') && !ends_go_pattern(quote)) {
        read_expansion(word);
        continue;
      }
      ++at_;
      if (c == quote || (quote == 0 && (c == '"' || c == '\''))) {
        quote = c == quote ? '\0' : c;
      } else if (c == '\\' && quote != '\'' && at_ < text_.size()) {
        if (quote != 0 && std::string_view("$`\"\\").find(text_[at_]) == text_.npos) word += c;
        word += text_[at_++];
      } else {
        if (quote == 0 && std::string_view("*?[~").find(c) != text_.npos) needs_shell_ = true;
        word += c;
      }
    }
    add_word(std::move(word), begin);
    return quote == 0 || is_complex_;
  }

  void add_word(std::string word, size_t begin) {
    const size_t name = size_of_variable_name(text_.substr(begin));
    if (line_.words.empty() && name > 0 && text_.substr(begin + name, 1) == "=") {
      needs_shell_ = needs_shell_ || word.starts_with("PATH=");
      line_.variables.emplace_back(word.substr(0, name), word.substr(name + 1));
      return;
    }
    if (line_.words.empty()) {
      is_complex_ = is_complex_ || is_shell_keyword(word);
      needs_shell_ = needs_shell_ || is_shell_builtin(word);
      if (!is_shell_builtin(word)) program_at_ = begin;
    }
    line_.words.push_back(std::move(word));
  }

  std::string_view text_;
  std::string port_;
  size_t at_ = 0;
  ShellLine line_;
  std::optional<size_t> program_at_;  // of the current command
  bool needs_shell_ = false;
  bool is_complex_ = false;  // the scanner stops, and leaves the text as it is
};

}  // namespace

std::optional<ShellLine> read_shell_line(std::string_view text, const std::string& port) {
  return ShellScanner(without_blanks(text, " \t"), port).scan();
}

}  // namespace ordain::clusters
