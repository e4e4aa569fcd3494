// Outcomes are values: no code decides anything by the wording of Ordain's own sentences, so that
// every message can be reworded. The rule finds searches for phrases, and searches in the fields
// that hold sentences. A search for one character, such as a line break, is layout and is allowed.
#include <gtest/gtest.h>

#include <algorithm>
#include <cctype>
#include <map>

#include "tests/support/paths.h"
#include "tests/tidy/source_tree.h"

namespace ordain::tidy {
namespace {

// The texts that code may search for.
const std::vector<std::string> kAllowedPhrases{
    "many open files",  // EMFILE in the log of a tested program
    // The syntax of users' files and commands.
    "repeat ", ":key \\\"", " of ", "grand total", "```json ", "```json lesson", "```json run",
    "\\n```json lesson", "ordain-fact ", "ordain ", "./dev ", "--set ", "bearer ", " -p", " as ",
    "ordain-state ", "export ", "cd ", "{:index ", ", :client \\\"", "any response",
    // The output of other programs and libraries.
    "No such file", "Cannot find module", "Chart.js v3.", "Chart.js v4.", " (deleted)", " in ",
    "  0x", "Thread ", "Assertion output will be sent to: ", "  what():", " const", "operator ",
    "  File \\\"", "cannot open shared object file", " from ", " Goroutine ",
    "Traceback (most recent call last):", "Error: ", ": runtime error: ", " (pid=", "Sanitizer: ",
    "testing: warning: no tests to run\\n", " ms)", ": Failure", " stdout ----", " on", "goos: ",
    // Released files hold these: as a mark, in a fingerprint or as their only copy of the reason.
    "assertion failed: ", " at ", " is violated: ", "ordain campaign ", "ordain shard ",
    "ordain shard 1", "ordain shard 2", " ppm",
    // The manual page is typeset from the help, and a trace's text drops an article.
    "xit status: ", "a "};

// The files that search a sentence for one computed text, and why.
const std::map<std::string, std::string> kAllowedSearches{
    {"sim/program/host.cc", "the reason quotes the output of a tested program"}};

std::string_view name_at(std::string_view code, size_t at) {
  size_t end = at;
  while (end < code.size() && (std::isalnum(code[end] & 0xFF) != 0 || code[end] == '_')) ++end;
  return code.substr(at, end - at);
}

// Returns the string literal at this position, or that of the file's constant which is named there.
std::string literal_at(const std::string& text, const std::string& code, size_t at) {
  if (at < code.size() && code[at] == 'k' && code[at + name_at(code, at).size()] != '.') {
    const std::string definition = std::string(name_at(code, at)) + " =";
    at = code.find(definition);
    if (at != code.npos) at = code.find_first_not_of(" \n", at + definition.size());
  }
  if (at >= code.size() || code[at] != '"') return "";
  return text.substr(at + 1, code.find('"', at + 1) - at - 1);
}

bool is_phrase(const std::string& literal) {
  return literal.find(' ') != literal.npos &&
         std::any_of(literal.begin(), literal.end(), [](char c) { return c >= 'a' && c <= 'z'; });
}

bool ends_with_sentence_field(std::string_view code) {
  for (const char* field :
       {"reason.", "undecided.", ".message.", ">message.", "explanation.", "words.", "what())."}) {
    if (code.ends_with(field)) return true;
  }
  return false;
}

// `argument` is the code after the parenthesis. A variable named `words` is a container.
bool searches_computed_text(std::string_view before, std::string_view argument) {
  if (before.ends_with("words.") && !before.ends_with(".words.")) return false;
  const bool is_character =
      argument.starts_with('\'') && argument.find_first_of(",)") == argument.find('\'', 1) + 1;
  return ends_with_sentence_field(before) && !is_character;
}

std::vector<Finding> check_outcomes(const SourceFile& file) {
  std::vector<Finding> out;
  const std::string code = code_only(file.text);
  for (const std::string_view search :
       {"starts_with(", "ends_with(", "find(", "contains(", "== ", "!= "}) {
    for (size_t at = 0; (at = code.find(search, at)) != code.npos; at += search.size()) {
      const size_t argument = code.find_first_not_of(" \n", at + search.size());
      if (argument == code.npos) continue;
      const std::string literal = literal_at(file.text, code, argument);
      std::string_view before = std::string_view(code).substr(0, at);
      if (before.ends_with(".r")) before.remove_suffix(1);
      const bool reads_wording =
          literal.empty() ? searches_computed_text(before, std::string_view(code).substr(argument))
                          : is_phrase(literal) || ends_with_sentence_field(before);
      if (!reads_wording || std::count(kAllowedPhrases.begin(), kAllowedPhrases.end(), literal) > 0)
        continue;
      const std::string wording = literal.empty() ? "of a sentence" : '"' + literal + '"';
      out.push_back({file.path,
                     1 + static_cast<int>(std::count(before.begin(), before.end(), '\n')),
                     "the code depends on the wording " + wording + "; add a field instead"});
    }
  }
  return out;
}

TEST(Outcomes, SearchesInSentencesAreFound) {
  const auto found = [](const std::string& text) {
    return check_outcomes({"sim/x.cc", text}).size();
  };
  EXPECT_EQ(found("why.ends_with(\n\"limit of events\") || text == \"no more memory\""), 2U);
  EXPECT_EQ(found("auto kGivenUp = \"given up\";\nwhy.starts_with(kGivenUp);"), 1U);
  EXPECT_EQ(found("violation.reason.rfind(\"pending\");"), 1U);
  EXPECT_EQ(found("problem.message.find('<' + word); reason.starts_with(prefix);"), 2U);
  EXPECT_EQ(found("words.contains(word); reason.find(',', at);"), 0U);
  EXPECT_EQ(found("tree.find(\"faults\"); reason.find('\\n');  // find(\"a b\")"), 0U);
}

TEST(Outcomes, NoCodeReadsOrdainsOwnSentences) {
  const std::vector<SourceFile> files = read_cpp(test::source_dir());
  ASSERT_GT(files.size(), 100U);
  auto unused = kAllowedSearches;
  for (const SourceFile& file : files) {
    // That file reads only the closing lines of other test frameworks.
    if (file.path.starts_with("tests/") || file.path == "protocols/cluster/jobs/test_count.cc")
      continue;
    const std::vector<Finding> found = check_outcomes(file);
    if (found.size() == 1 && unused.erase(file.path) == 1) continue;
    EXPECT_EQ(report(found), "");
  }
  for (const auto& [path, why] : unused) ADD_FAILURE() << path << " needs no exception: " << why;
}

}  // namespace
}  // namespace ordain::tidy
