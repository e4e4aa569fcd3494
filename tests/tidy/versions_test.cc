// Code asks for a difference between engines by its name in sim/base/quirks.h. A comparison of
// versions would change its meaning when the next version is added.
#include <gtest/gtest.h>

#include <filesystem>
#include <set>

#include "sim/base/rule_versions.h"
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
    {"before_0_"},
    {"ended_by(", {"sim/scenario/migration.cc"}},
    {"semantics =="},
    {"semantics !="},
    {"engine == \""},
    {"engine != \""},
    {"rules() ==", {kTokenReader, "tools/api/saved_scenarios.cc"}},
    {"rules() !="},
    // These ask what the format of a saved file could hold.
    {"is_earlier_engine(",
     {"sim/run/engine_version.h", "sim/scenario/loader.cc", "sim/explore/campaign/run_summary.cc",
      "tools/api/replay_search.cc", "tools/api/with_seed.cc"}},
    // The readers of files, saved runs and tokens, and the reports.
    {"::of_engine(",
     {"sim/scenario/", kTokenReader, "sim/explore/campaign/campaign_header.h",
      "sim/explore/campaign/run_one.cc", "sim/explore/campaign/shard_report.cc",
      "sim/explore/campaign/system_campaign.cc", "tools/api/with_seed.cc",
      "tools/api/loading/saved_tables.cc", "tools/files/saved_program.cc",
      "tools/programs/grader/lab/lab.cc", "tools/programs/grader/lab/check_lab_tests.cc"}},
    {".are_old()",
     {"sim/scenario/", kTokenReader, "tools/programs/grader/lab/check_lab_tests.cc", "tools/cli/",
      "sim/explore/campaign/shard_report.cc", "tools/api/saved_scenarios.cc",
      "tools/api/system_scenarios.cc", "tools/api/fuzz.cc", "tools/files/saved_program.h",
      "tools/programs/harness_flags.cc", "tools/programs/nemesis.cc"}}};

std::vector<Finding> check_versions(const SourceFile& file) {
  std::vector<Finding> out;
  const std::string code = code_only(file.text);
  int number = 0;
  for (const std::string_view line : lines_of(code)) {
    ++number;
    for (const auto& [text, allowed_in] : kVersionSpellings) {
      if (line.find(text) == line.npos) continue;
      if (starts_with_any(file.path, allowed_in)) continue;
      out.push_back({file.path, number, text + " tests a version; use rules.has(quirk::NAME)"});
    }
  }
  return out;
}

TEST(Versions, ComparisonsAreFound) {
  for (const char* text : {"x = spec.rules() != EngineRules();", "if (plan.before_0_8) f();",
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

// Returns the names in a release's folder of quirks, each up to its first dot.
std::set<std::string> saved_quirks(const std::string& folder) {
  std::set<std::string> out;
  std::error_code missing;
  for (const auto& entry :
       std::filesystem::directory_iterator(test::source_dir() + "/" + folder, missing)) {
    const std::string name = entry.path().filename();
    out.insert(name.substr(0, name.find('.')));
  }
  return out;
}

std::set<std::string> quirks_ended_by(std::string_view version, const std::string& tables) {
  constexpr std::string_view kRow = "constexpr Quirk ";
  const std::string end = "ended_by(\"" + std::string(version) + "\")";
  std::set<std::string> out;
  for (size_t at = tables.find(end); at != tables.npos; at = tables.find(end, at + 1)) {
    const size_t name = tables.rfind(kRow, at) + kRow.size();
    out.insert(tables.substr(name, tables.find(' ', name) - name));
  }
  return out;
}

TEST(Versions, EachNewQuirkHasASavedFile) {
  std::string tables;
  for (const SourceFile& file : read_cpp(test::source_dir())) {
    if (file.path.starts_with("sim/base/quirks/")) tables += file.text;
  }
  for (size_t i = 1; i < kRuleVersions.size(); ++i) {
    if (is_earlier_engine(kRuleVersions.at(i), "0.12")) continue;
    const std::string folder = "tests/released/" + std::string(kRuleVersions.at(i - 1)) + "/quirks";
    for (const std::string& quirk : quirks_ended_by(kRuleVersions.at(i), tables)) {
      EXPECT_TRUE(saved_quirks(folder).contains(quirk))
          << quirk << " needs a file of its name in " << folder << ", saved by that release";
    }
  }
}

}  // namespace
}  // namespace ordain::tidy
