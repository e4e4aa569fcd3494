#include "tests/tidy/globals.h"

#include <algorithm>
#include <cctype>
#include <set>
#include <span>

namespace ordain::tidy {
namespace {

using TokenSpan = std::span<const Token>;

bool is_among(std::string_view word, std::initializer_list<std::string_view> words) {
  return std::find(words.begin(), words.end(), word) != words.end();
}

std::string_view text_at(TokenSpan tokens, size_t at) {
  return at < tokens.size() ? tokens[at].text : ";";
}

// Returns the position of the bracket that closes the one at `at`.
size_t closing_bracket(TokenSpan tokens, size_t at) {
  const char open = tokens[at].text[0];
  const char close = open == '(' ? ')' : open == '[' ? ']' : open == '{' ? '}' : '>';
  for (int depth = 0; at < tokens.size(); ++at) {
    if (tokens[at].text[0] == open) ++depth;
    if (tokens[at].text[0] == close && --depth == 0) break;
  }
  return at;
}

// A declaration up to its first name, without template arguments and attributes.
struct DeclarationHead {
  std::vector<Token> names;  // the type's, and then the declared one
  size_t end = 0;
  bool is_static = false;
  bool is_constant = true;
  bool has_class_key = false;
  bool may_be_variable = true;
};

DeclarationHead head_of(TokenSpan tokens) {
  DeclarationHead head;
  bool has_const = false;  // since the last star
  size_t& at = head.end;
  for (; at < tokens.size(); ++at) {
    const std::string_view text = tokens[at].text, next = text_at(tokens, at + 1);
    if (text == "<" || (text == "[" && next == "[")) {
      at = closing_bracket(tokens, at);
    } else if (next == "(" &&
               is_among(text, {"alignas", "decltype", "requires", "__attribute__"})) {
      if (text == "decltype") head.names.push_back(tokens[at]);
      at = closing_bracket(tokens, at + 1);
    } else if (text == "const" || (text == "(" && next == "*")) {  // a function is constant
      has_const = true;
    } else if (is_among(text, {"=", "{", "(", ")", "[", ","}) ||
               (text == ":" && head.has_class_key)) {
      break;
    } else if (text == "*") {
      head.is_constant &= has_const;
      has_const = false;
    } else if (is_among(text, {"static", "thread_local"})) {
      head.is_static = true;
    } else if (is_among(text, {"struct", "class", "union", "enum"})) {
      head.has_class_key = true;
    } else if (is_among(text, {"constexpr", "extern", "using", "typedef", "namespace", "concept",
                               "operator", "requires"})) {
      head.may_be_variable = false;
    } else if (tokens[at].is_word() && !is_among(text, {"template", "final"})) {
      head.names.push_back(tokens[at]);
    }
  }
  head.is_constant &= has_const;
  return head;
}

bool is_function_type(TokenSpan alias) {
  const auto open = std::find_if(alias.begin(), alias.end(),
                                 [](const Token& token) { return token.text == "("; });
  return alias.back().text == ")" && open[-1].text != "decltype" && open[1].text != "*";
}

class GlobalFinder {
 public:
  GlobalFinder(std::string path, TokenSpan tokens) : path_(std::move(path)), tokens_(tokens) {}

  std::vector<Finding> run() {
    read_scope(Scope::name_space);
    return found_;
  }

 private:
  enum class Scope { name_space, type, block };

  void read_scope(Scope scope) {
    bool has_storage_word = false;
    for (size_t start = at_; at_ < tokens_.size() && tokens_[at_].text[0] != '}'; ++at_) {
      if (at_ == start && is_macro_call(at_)) {  // it needs no semicolon
        at_ = closing_bracket(tokens_, at_ + 1);
        start = at_ + 1;
        continue;
      }
      const char first = tokens_[at_].text[0];
      if (first == 's' || first == 't') {
        has_storage_word |= is_among(tokens_[at_].text, {"static", "thread_local"});
      }
      if (first != ';' && first != '{') continue;
      const TokenSpan statement = tokens_.subspan(start, at_ - start);
      if (first == '{') {
        ++at_;
        read_scope(scope_after(statement));
        if (continues_statement(at_ + 1)) continue;
      } else if (has_storage_word || scope == Scope::name_space) {
        read_declaration(statement, scope);
      }
      start = at_ + 1;
      has_storage_word = false;
    }
  }

  bool is_macro_call(size_t at) const {
    return std::isupper(tokens_[at].text.back() & 0xFF) != 0 && text_at(tokens_, at + 1) == "(";
  }

  static Scope scope_after(TokenSpan tokens) {
    if (text_at(tokens, 0) == "namespace" || text_at(tokens, 1) == "namespace" ||
        (text_at(tokens, 0) == "extern" && tokens.back().text == "\"")) {
      return Scope::name_space;
    }
    const DeclarationHead head = head_of(tokens);
    return head.has_class_key && text_at(tokens, head.end) != "(" ? Scope::type : Scope::block;
  }

  // An initialiser's brace is followed by punctuation, and a body's by the next statement.
  bool continues_statement(size_t at) const {
    return at < tokens_.size() && !tokens_[at].is_word() &&
           !is_among(tokens_[at].text, {"{", "}", "[", "~"});
  }

  void read_declaration(TokenSpan tokens, Scope scope) {
    if (text_at(tokens, 0) == "using" && is_function_type(tokens)) {
      function_types_.insert(tokens[1].text);
    }
    const DeclarationHead head = head_of(tokens);
    if (!head.may_be_variable || head.is_constant || head.names.size() < 2) return;
    if (function_types_.contains(tokens[0].text) && tokens[1].is_word()) return;
    if (scope != Scope::name_space && !head.is_static) return;
    // A qualified name defines a member, which is counted in its class.
    if (head.names.back().text.find(':') != std::string_view::npos) return;
    // Outside a function, only a literal tells an initialiser from a list of parameters.
    const char argument = text_at(tokens, head.end + 1)[0];
    if (text_at(tokens, head.end) == "(" && scope != Scope::block && argument != '"' &&
        std::isdigit(argument & 0xFF) == 0) {
      return;
    }
    add(head.names.back());
    for (size_t at = head.end; at < tokens.size(); ++at) {
      if (is_among(tokens[at].text, {"(", "[", "{", "<"})) {
        at = closing_bracket(tokens, at);
      } else if (tokens[at].text == ",") {
        const auto name = std::find_if(tokens.begin() + at, tokens.end(),
                                       [](const Token& token) { return token.is_word(); });
        if (name != tokens.end()) add(*name);
      }
    }
  }

  void add(const Token& name) { found_.push_back({path_, name.line, std::string(name.text)}); }

  std::string path_;
  TokenSpan tokens_;
  size_t at_ = 0;
  std::set<std::string_view> function_types_;  // as in `using Rule = bool(int); Rule a, b;`
  std::vector<Finding> found_;
};

}  // namespace

std::vector<Finding> mutable_globals(const std::string& path, const std::vector<Token>& tokens) {
  return GlobalFinder(path, tokens).run();
}

}  // namespace ordain::tidy
