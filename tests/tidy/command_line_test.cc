// tools/cli only parses options and prints. Whatever simulates, searches, checks or reads a
// scenario or a history goes through the library (tools/library/ordain).
#include <gtest/gtest.h>

#include <algorithm>
#include <cctype>
#include <set>

#include "tests/support/paths.h"
#include "tests/tidy/source_tree.h"

namespace ordain::tidy {
namespace {

// The engine's entry points, and the means to do its work by hand.
const std::set<std::string_view> kEngineNames{
    "Run",           "World",          "Search",       "WhySearch",     "Timeline",
    "prepare_run",   "make_run_spec",  "run_campaign", "run_one",       "merge_shards",
    "replay_lost",   "planted_steps",  "timed_repro",  "with_protocol", "load_scenario",
    "judge_as_read", "import_history", "play_tape",    "make_repro",    "make_campaign_repro",
    "fopen",         "ifstream",       "ofstream",     "fork",          "thread"};
// Functions of the engine whose names also have other uses. Only calls count.
const std::set<std::string_view> kLibraryNames{"shrink", "explore", "verify",
                                               "drive",  "judge",   "repeat"};

std::vector<Finding> check_command_line(const SourceFile& file) {
  std::vector<Finding> out;
  const std::string code = code_only(file.text);
  const auto in_name = [](unsigned char c) { return std::isalnum(c) != 0 || c == '_'; };
  int number = 0;
  for (const std::string_view line : lines_of(code)) {
    ++number;
    for (size_t at = 0, end = 0; at < line.size() && line[0] != '#'; at = end + 1) {
      end = std::find_if_not(line.begin() + at, line.end(), in_name) - line.begin();
      const std::string_view name = line.substr(at, end - at);
      const bool is_declaration = line.substr(0, at).find("Reported<") != line.npos;
      const bool engine_call = kLibraryNames.contains(name) && line.substr(end).starts_with('(') &&
                               !line.substr(0, at).ends_with("api::") && !is_declaration;
      if (engine_call || kEngineNames.contains(name)) {
        out.push_back({file.path, number, std::string(name) + " belongs below tools/cli"});
      }
    }
  }
  return out;
}

TEST(CommandLine, CallsOfTheEngineAreFound) {
  const auto found = [](const std::string& text) {
    return check_command_line({"tools/cli/x.cc", text}).size();
  };
  EXPECT_EQ(found("Run run(spec, seed);\nordain::shrink(failing);\nstd::ifstream in(path);"), 3U);
  EXPECT_EQ(found("api::shrink(registry, failing);  // Run\nif (verify) print(\"judge\");"), 0U);
}

TEST(CommandLine, OnlyParsesOptionsAndPrints) {
  const std::vector<SourceFile> files = read_folder(test::source_dir(), "tools/cli");
  ASSERT_GT(files.size(), 20U);
  for (const SourceFile& file : files) EXPECT_EQ(report(check_command_line(file)), "");
}

}  // namespace
}  // namespace ordain::tidy
