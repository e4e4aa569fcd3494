#include "tools/programs/clusters/builds/snapshot.h"

#include <gtest/gtest.h>

#include <array>
#include <fstream>
#include <random>
#include <set>
#include <sstream>
#include <vector>

#include "tests/support/process.h"

namespace ordain::clusters {
namespace {

namespace fs = std::filesystem;

// The names differ in characters that sort before and after the slash.
void create_random_tree(const fs::path& folder, int depth, std::mt19937& random) {
  fs::create_directory(folder);
  for (const char* name : std::array{"a", "a b", "a-", "a-.c", "a.c", "a0", "a\xc3\xa9"}) {
    const auto choice = random() % 3;
    if (choice == 0) std::ofstream(folder / name) << random();
    if (choice == 1 && depth > 0) create_random_tree(folder / name, depth - 1, random);
  }
}

std::vector<std::string> sorted_paths_in(const fs::path& folder) {
  std::set<std::string> paths;
  for (const auto& each : fs::recursive_directory_iterator(folder)) paths.insert(each.path());
  return {paths.begin(), paths.end()};
}

TEST(Snapshot, HasEveryPathInSortedOrder) {
  const test::TemporaryFolder scratch;
  for (unsigned seed = 1; seed <= 20; ++seed) {
    SCOPED_TRACE(seed);
    const fs::path root = scratch.path(std::to_string(seed));
    std::mt19937 random(seed);
    create_random_tree(root, 3, random);
    const Snapshot taken = take_snapshot(root, {});
    std::vector<std::string> listed;
    for (const auto& [name, state] : taken) {
      listed.push_back(root / name);
      EXPECT_EQ(state_in(taken, name), state);
      EXPECT_EQ(has_entry(taken, name + '-'), fs::exists(root / (name + '-')));
    }
    EXPECT_EQ(listed, sorted_paths_in(root));
  }
}

TEST(Snapshot, UnsortedNamesFailTheStream) {
  for (const std::string second : {"a", "b", "c"}) {
    std::stringstream stream;
    stream << Snapshot{{"b", {}}, {second, {}}};
    Snapshot read;
    EXPECT_EQ(bool(stream >> read), second == "c") << second;
  }
}

TEST(Snapshot, ADamagedCountFailsTheStream) {
  std::istringstream in("999999999999999999\n");
  Snapshot read;
  EXPECT_FALSE(in >> read);
}

}  // namespace
}  // namespace ordain::clusters
