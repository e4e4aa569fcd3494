// A user's protocol gets the same reports as a bundled one, so general code compares no name with
// that of a bundled fact, or of a property of one of the simulated systems.
#include <gtest/gtest.h>

#include <algorithm>
#include <cctype>
#include <set>

#include "tests/support/paths.h"
#include "tests/tidy/source_tree.h"

namespace ordain::tidy {
namespace {

const std::vector<std::string> kGeneralCode{
    "sim/check/", "sim/explore/",          "sim/run/", "tools/explorer/", "tools/report/",
    "tools/cli/", "tools/programs/grader/"};
// The harnesses of programs and the clients are common to all systems, and so are their properties.
const std::vector<std::string> kHarnesses{"protocols/cluster/", "protocols/maelstrom/",
                                          "protocols/kv/"};

std::string fact_name_of(std::string_view type) {
  std::string out;
  for (const char c : type) {
    if (std::isupper(c) != 0 && !out.empty()) out += '_';
    out += static_cast<char>(std::tolower(c));
  }
  return out;
}

void add_bundled_names(const SourceFile& file, std::set<std::string>& out) {
  const std::string& text = file.text;
  for (size_t at = 0; (at = text.find("FactMeaning kMeaning", at)) != text.npos; ++at) {
    const size_t name = text.find(' ', text.rfind("\nstruct ", at)) + 1;
    out.insert(fact_name_of(text.substr(name, text.find(' ', name) - name)));
  }
  if (starts_with_any(file.path, kHarnesses)) return;
  for (size_t at = 0; (at = text.find("PropertyText kText{", at)) != text.npos; ++at) {
    const size_t name = text.find('"', at) + 1;
    out.insert(text.substr(name, text.find('"', name) - name));
  }
}

// Finds the names among the string literals after `==` or `!=`, and in a call of is_listed().
std::vector<Finding> check_bundled_names(const SourceFile& file,
                                         const std::set<std::string>& names) {
  std::vector<Finding> out;
  const std::string code = code_only(file.text);
  for (size_t at = 0, end = 0; (at = code.find('"', end)) != code.npos; ++end) {
    end = code.find('"', at + 1);
    if (end == code.npos) break;
    const std::string literal = file.text.substr(at + 1, end - at - 1);
    if (!names.contains(literal)) continue;
    const std::string_view before =
        std::string_view(code).substr(0, code.find_last_not_of(" \n", at - 1) + 1);
    const size_t list = before.rfind("is_listed(");
    const bool is_in_list = list != before.npos && before.find_first_of("};", list) == before.npos;
    if (!is_in_list && !before.ends_with("==") && !before.ends_with("!=")) continue;
    out.push_back({file.path, 1 + static_cast<int>(std::count(before.begin(), before.end(), '\n')),
                   "the code knows the bundled name \"" + literal + "\"; use a declaration"});
  }
  return out;
}

TEST(BundledNames, ComparisonsAreFound) {
  std::set<std::string> names;
  add_bundled_names({"protocols/x/facts.h",
                     "\nstruct InDoubt {\n static FactMeaning kMeaning{};};"
                     "PropertyText kText{\n\"ends\", \"about\"};"},
                    names);
  EXPECT_EQ(names, (std::set<std::string>{"ends", "in_doubt"}));
  const auto found = [&](const std::string& text) {
    return check_bundled_names({"sim/run/x.cc", text}, names).size();
  };
  EXPECT_EQ(found(R"(name == "in_doubt" || is_listed(rule, {"a", "ends"}))"), 2U);
  EXPECT_EQ(found(R"(is_listed(a, {"b"}); out.key("ends");  // name == "in_doubt")"), 0U);
}

TEST(BundledNames, GeneralCodeKnowsNone) {
  const std::vector<SourceFile> files = read_cpp(test::source_dir());
  std::set<std::string> names;
  for (const SourceFile& file : files) {
    if (file.path.starts_with("protocols/")) add_bundled_names(file, names);
  }
  names.erase("linearizable");  // it also names a general checker of histories
  ASSERT_TRUE(names.contains("elected") && names.contains("ac5_termination"));
  for (const SourceFile& file : files) {
    if (!starts_with_any(file.path, kGeneralCode)) continue;
    EXPECT_EQ(report(check_bundled_names(file, names)), "");
  }
}

}  // namespace
}  // namespace ordain::tidy
