// Code asks for a difference between engines by its name in sim/base/quirks.h. A comparison of
// versions would change its meaning when the next version is added.
#include <gtest/gtest.h>

#include "tests/support/paths.h"
#include "tests/tidy/source_tree.h"

namespace ordain::tidy {
namespace {

struct VersionSpelling {
  std::string text;
  std::vector<std::string> allowed_in{};
};

constexpr const char* kTokenReader = "sim/explore/campaign/seed_token.cc";

const std::vector<VersionSpelling> kVersionSpellings{
    {"FaultSemantics::"},
    {"before_0_"},
    {"ended_by("},
    {"semantics =="},
    {"semantics !="},
    {"engine == \""},
    {"engine != \""},
    {"rules() ==", {kTokenReader}},
    {"rules() !="},
    {"is_earlier_engine(", {"sim/run/engine_version.h"}},
    // The readers of files, saved runs and tokens, and the reports.
    {"::of_engine(",
     {"sim/scenario/", kTokenReader, "sim/explore/campaign/campaign_header.h",
      "sim/explore/campaign/tally.cc", "tools/programs/grader/lab.cc",
      "tools/programs/grader/check_lab_tests.cc"}},
    {".are_old()",
     {"sim/scenario/", kTokenReader, "tools/programs/grader/check_lab_tests.cc", "tools/cli/"}}};

bool declares_released_field(std::string_view line) {
  return line.ends_with("semantics = FaultSemantics::current;") ||
         line.starts_with("  bool before_0_8 = false;") ||
         line.ends_with("{ return stored_rules.with_flag(before_0_8); }");
}

std::vector<Finding> check_versions(const SourceFile& file) {
  std::vector<Finding> out;
  const std::string code = code_only(file.text);
  int number = 0;
  for (const std::string_view line : lines_of(code)) {
    ++number;
    for (const auto& [text, allowed_in] : kVersionSpellings) {
      if (line.find(text) == line.npos || declares_released_field(line)) continue;
      if (starts_with_any(file.path, allowed_in)) continue;
      out.push_back({file.path, number, text + " tests a version; use rules.has(quirk::NAME)"});
    }
  }
  return out;
}

TEST(Versions, ComparisonsAreFound) {
  for (const char* text : {"x = stored != FaultSemantics::current;", "if (plan.before_0_8) f();",
                           "lab.engine == \"0.7\"", "if (spec.rules().are_old()) f();"}) {
    EXPECT_EQ(check_versions({"sim/run/x.cc", text}).size(), 1U) << text;
  }
  EXPECT_EQ(report(check_versions({"sim/run/x.cc", "rules.has(quirk::a);  // before_0_8"})), "");
}

TEST(Versions, CodeUsesEveryQuirkAndComparesNoVersions) {
  std::string product, tables;
  for (const SourceFile& file : read_cpp(test::source_dir())) {
    if (file.path.starts_with("sim/base/quirks/")) tables += file.text;
    if (starts_with_any(file.path, {"tests/", "sim/base/engine_rules.h", "sim/base/rule_versions.h",
                                    "sim/base/quirks"}))
      continue;
    EXPECT_EQ(report(check_versions(file)), "");
    product += file.text;
  }
  constexpr std::string_view kRow = "inline constexpr Quirk ";
  ASSERT_NE(tables.find(kRow), std::string::npos);
  for (std::string_view line : lines_of(tables)) {
    if (!line.starts_with(kRow)) continue;
    line.remove_prefix(kRow.size());
    const std::string use = "has(quirk::" + std::string(line.substr(0, line.find(' '))) + ")";
    EXPECT_NE(product.find(use), std::string::npos) << "no code calls " << use;
  }
}

}  // namespace
}  // namespace ordain::tidy
