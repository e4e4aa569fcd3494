#include "tools/api/catalogue.h"

#include <gtest/gtest.h>

#include <filesystem>
#include <fstream>
#include <iterator>
#include <set>

#include "protocols/builtin.h"
#include "tests/support/paths.h"
#include "tools/cli/scenario_files.h"

namespace ordain::cli {
namespace {

TEST(Catalogue, EveryEntryOfEveryListHasANameAndAText) {
  for (const std::string& what : api::catalogue_names()) {
    for (const Value& row : api::catalogue(builtin_registry(), what).items) {
      EXPECT_FALSE(row.find("name")->text.empty()) << what;
      EXPECT_FALSE(row.find("about")->text.empty()) << what << ' ' << row.find("name")->text;
    }
  }
  EXPECT_FALSE(api::catalogue(builtin_registry(), "protocols").items.empty());
  EXPECT_FALSE(api::catalogue(builtin_registry(), "properties").items.empty());
  EXPECT_FALSE(api::catalogue(builtin_registry(), "faults").items.empty());
  EXPECT_FALSE(api::catalogue(builtin_registry(), "strategies").items.empty());
}

TEST(Catalogue, EveryScenarioLoadsAndTellsItsLesson) {
  const Value rows = api::catalogue(builtin_registry(), "scenarios");
  EXPECT_GE(rows.items.size(), 5u);
  std::set<std::string> paths;
  for (const Value& row : rows.items) {
    const std::string& path = row.find("path")->text;
    EXPECT_TRUE(row.find("expect")->is(Value::Kind::object))
        << path << ": " << row.find("about")->text;
    EXPECT_NE(path.find('/' + row.find("name")->text + ".json"), std::string::npos)
        << path << " is called " << row.find("name")->text;
    EXPECT_TRUE(paths.insert(path).second);
  }
}

TEST(Catalogue, AScenarioIsFoundByItsNameAlone) {
  EXPECT_NE(scenario_called("one_way").find("scenarios/ping/one_way.json"), std::string::npos);
  EXPECT_EQ(scenario_called("no_such_scenario"), "");
  EXPECT_NE(scenario_called("raft/leader_crash").find("/raft/leader_crash.json"),
            std::string::npos);
}

// The order in which to read them is worth little when some are missing.
TEST(Catalogue, RaftsReadmeHasEachOfItsScenariosOnce) {
  std::ifstream file(test::source_dir() + "/tools/docs/systems/raft.md");
  const std::string readme{std::istreambuf_iterator<char>(file), {}};
  size_t scenarios = 0;
  for (const std::string& path : scenario_files()) {
    const std::filesystem::path file_path(path);
    if (file_path.parent_path().filename() != "raft" ||
        file_path.parent_path().parent_path().filename() != "scenarios") {
      continue;
    }
    ++scenarios;
    const std::string row = "`" + file_path.stem().string() + "`";
    const size_t found = readme.find(row, readme.find("## Next"));
    EXPECT_NE(found, readme.npos) << row;
    EXPECT_EQ(readme.find(row, found + 1), readme.npos) << row;
  }
  EXPECT_GE(scenarios, 47u);
}

}  // namespace
}  // namespace ordain::cli
