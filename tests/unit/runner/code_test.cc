// The sites and source lines that the runner finds in compiled programs.
#include <sys/stat.h>

#include <map>

#include "tests/unit/runner/driver.h"
#include "tools/programs/runner/code/sites.h"
#include "tools/programs/runner/os.h"

namespace ordain::runner {
namespace {

class Code : public RunnerTest {
 protected:
  void SetUp() override {
    if (!why_no_code_sites().empty()) GTEST_SKIP() << why_no_code_sites();
  }

  std::string compile(const std::string& flags) { return built("cc -pthread " + flags, "sites.c"); }

  static std::string synchronising_places(const std::string& path, const std::string& symbol) {
    std::string text;
    for (const CodeSite& site : *code_sites(path)) {
      const CodePlace place = code_place(path, site.offset);
      if (place.symbol != symbol || !site.synchronises) continue;
      EXPECT_EQ(code_symbol(path, symbol), site.offset - place.symbol_offset);
      text += place.text() + "\n";
    }
    return text;
  }
};

TEST_F(Code, AStrippedFileHasSitesInItsInstructionsButNotInItsData) {
  for (const char* flags : {"-O0", "-O2 -fno-plt", "-O2 -fno-pie -static",
                            "-O2 -fPIC -shared -fcf-protection -Wl,-z,ibtplt"}) {
    const std::string path = compile(flags), stripped = path + ".stripped";
    ASSERT_EQ(test::run_process({find_program("strip"), path, "-o", stripped}).status, 0);
    const std::string bytes = test::read_text(stripped);
    std::map<std::string, std::pair<int, int>> counts;
    for (const CodeSite& site : *code_sites(stripped)) {
      EXPECT_EQ(site.first_byte, uint8_t(bytes.at(site.offset)));
      auto& [synchronising, all] = counts[code_place(path, site.offset).function];
      synchronising += site.synchronises ? 1 : 0;
      ++all;
    }
    std::erase_if(counts, [](const auto& entry) {
      const std::string& name = entry.first;
      return name.size() < 4 || name.end()[-2] != '_' || name.end()[-4] != '_';
    });
    const decltype(counts) expected{{"wrapper_0_1", {0, 1}},
                                    {"locks_3_4", {3, 4}},
                                    {"cases_0_5", {0, 5}},
                                    {"skipped_0_1", {0, 1}},
                                    {"after_return_0_1", {0, 1}}};
    EXPECT_EQ(counts, expected) << flags;
  }
}

TEST_F(Code, DebugInformationGivesLines) {
  const std::string path = compile("-O2 -g -gz");
  EXPECT_EQ(synchronising_places(path, "locks_3_4"),
            "locks_3_4 (sites.c:13)\nlocks_3_4 (sites.c:15)\nlocks_3_4 (sites.c:16)\n");
  EXPECT_EQ(code_symbol(path, "absent"), std::nullopt);
  EXPECT_EQ(code_place(path, UINT64_MAX).text(), "");
}

TEST_F(Code, TheMutexesOfPythonAreNotTheLocksOfItsScripts) {
  const std::string path = compile("-O2 -g -Dwork=PyEval_SaveThread");
  EXPECT_EQ(synchronising_places(path, "locks_3_4"), "locks_3_4 (sites.c:16)\n");
}

TEST_F(Code, AStrippedGoProgramHasLinesAndNoSiteInItsRuntime) {
  if (find_program("go").empty()) GTEST_SKIP() << "go is not installed";
  const std::string path = built("go build -ldflags='-s -w'", "monitor.go");
  EXPECT_EQ(synchronising_places(path, "main.(*table).flush"),
            "table.flush (monitor.go:18)\ntable.flush (monitor.go:19)\n");
  for (const CodeSite& site : *code_sites(path)) {
    EXPECT_EQ(code_place(path, site.offset).symbol.substr(0, 5), "main.");
  }
}

TEST_F(Code, TheSitesOfADamagedFileStillMatchItsBytes) {
  const std::string whole = test::read_text(compile("-O2 -g -Wl,-z,noseparate-code"));
  SplitMix random(1);
  size_t sites = 0;
  for (int round = 0; round < 300; ++round) {
    std::string bytes = whole;
    for (int i = 0; i < 20; ++i) bytes[random.next() % bytes.size()] = char(random.next());
    if (round % 20 == 0) bytes.resize(random.next() % bytes.size());
    const std::string path = outside.file("damaged" + std::to_string(round), bytes);
    for (const CodeSite& site : *code_sites(path)) {
      ASSERT_EQ(site.first_byte, uint8_t(bytes.at(site.offset))) << round;
      code_place(path, site.offset);
      ++sites;
    }
  }
  EXPECT_GT(sites, 300U);
}

TEST_F(Code, OtherFilesHaveNoSites) {
  ASSERT_EQ(mkfifo(outside.path("fifo").c_str(), 0600), 0);
  outside.file("empty", "");
  outside.file("script", "#!/bin/sh\n");
  for (const char* name : {"fifo", "empty", "script", "absent", "."}) {
    EXPECT_TRUE(code_sites(outside.path(name))->empty()) << name;
    EXPECT_EQ(code_place(outside.path(name), 0).text(), "") << name;
  }
}

}  // namespace
}  // namespace ordain::runner
