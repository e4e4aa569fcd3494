// Every recorded history whose property is isolation has its verdict at each level listed for it.

#include <gtest/gtest.h>

#include <filesystem>
#include <fstream>
#include <nlohmann/json.hpp>
#include <sstream>
#include <string>

#include "sim/check/import/format.h"
#include "sim/check/isolation/check.h"
#include "sim/check/isolation/import.h"
#include "tests/support/paths.h"

namespace ordain::check::isolation {
namespace {

std::string contents(const std::string& path) {
  std::ifstream file(path, std::ios::binary);
  std::ostringstream out;
  out << file.rdbuf();
  return out.str();
}

Transactions load(const std::string& path) {
  const std::string text = contents(path);
  const Format format = detect_format(path, text);
  if (format == Format::PlumeText) return import_plume(text, path);
  return import_transactions(import_history(text, path, format));
}

std::string words(const Result& result) {
  std::string text;
  for (const Finding& f : result.anomalies) text += "  " + f.name() + ": " + f.explanation + "\n";
  return text;
}

// Returns the number of verdicts compared.
size_t expect_verdicts(const std::filesystem::path& list) {
  const nlohmann::json files = nlohmann::json::parse(contents(list)).at("files");
  size_t judged = 0;
  for (const auto& [path, entry] : files.items()) {
    if (entry.at("property") != "isolation") continue;
    const Result result = check_isolation(load(list.parent_path() / path));
    for (const auto& [name, expected] : entry.at("expected").items()) {
      const Level level = level_named(name).value();
      const Verdict wanted = expected == "ok" ? Verdict::Holds : Verdict::Violated;
      EXPECT_EQ(result[level], wanted) << path << " at " << name << "\n" << words(result);
      ++judged;
    }
  }
  return judged;
}

TEST(GivenHistories, HaveTheirVerdictAtEveryLevelListed) {
  for (const std::string& list : test::verdict_lists()) EXPECT_GT(expect_verdicts(list), 70U);
}

}  // namespace
}  // namespace ordain::check::isolation
