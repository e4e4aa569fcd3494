// Deaths of handlers that are compiled with AddressSanitizer and UndefinedBehaviorSanitizer. The
// library is not, as in a user's project.
#include <cstdlib>
#include <set>

#include "tests/unit/engines/user_program.h"

namespace ordain {
namespace {

TEST_F(UserProgram, EachDeathUnderASanitizerIsNamedGroupedAndShrunk) {
  std::set<std::string> fingerprints;
  for (const auto& [does, text] : std::map<std::string, std::string>{
           {"null", "n2 crashed with SIGSEGV in Door::on(Knock)"},
           {"abort", "n2 crashed with SIGABRT in Door::on(Knock)"},
           {"recurse", "n2 overflowed its stack in Door::on(Knock)"},
           {"small_overrun", "(AddressSanitizer: heap-buffer-overflow) in Door::on(Knock)"},
           {"double_free", "(AddressSanitizer: attempting double-free) in Door::on(Knock)"},
           {"overflow", "(UndefinedBehaviorSanitizer: signed-integer-overflow) at fragile_"}}) {
    write(R"("locks": true, "does": ")" + does + '"');
    expect_every_command_says(text);
    const Value repro = saved("small.json");
    EXPECT_LT(steps_in("small.json", "shrunk"), steps_in("small.json", "original")) << does;
    EXPECT_TRUE(fingerprints.insert(repro.find("fingerprint")->text).second) << does;
  }
}

TEST_F(UserProgram, ACampaignPrintsTheSanitizersReportOnce) {
  write(R"("does": "small_overrun")");
  const std::string text = output("fuzz s.json --runs 3 --seed 1", 1);
  const std::string summary = "SUMMARY: AddressSanitizer: heap-buffer-overflow";
  EXPECT_NE(text.find(summary), text.npos);
  EXPECT_EQ(text.find(summary), text.rfind(summary));
}

TEST_F(UserProgram, OtherCommandsPrintTheSanitizersReportOnce) {
  write(R"("does": "small_overrun")");
  const std::string summary = "SUMMARY: AddressSanitizer: heap-buffer-overflow";
  for (const char* command : {"run s.json --why", "explore s.json"}) {
    const std::string text = output(command, 1);
    EXPECT_NE(text.find(summary), text.npos) << command;
    EXPECT_EQ(text.find(summary), text.rfind(summary)) << command;
  }
}

TEST_F(UserProgram, ALeakIsReportedAndKeepsTheStatus) {
  write(R"("does": "leak")");
  exit_as_main_does();
  expect_says("run s.json", 4, "LeakSanitizer: detected memory leaks");
}

TEST_F(UserProgram, AFailureBeforeTheLeakCheckKeepsItsOwnStatus) {
  write(R"("does": "leak")");
  before_each_command([] { std::atexit([] { _exit(9); }); });
  exit_as_main_does();
  output("run s.json", 9);
}

TEST_F(UserProgram, TheUsersOwnSanitizerOptionsWin) {
  write(R"("does": "overflow")");
  before_each_command([] { setenv("UBSAN_OPTIONS", "halt_on_error=0", 1); });
  expect_says("run s.json", 4, "runtime error: signed integer overflow");
}

}  // namespace
}  // namespace ordain
