#include <gtest/gtest.h>

#include "sim/core/crash_point.h"
#include "sim/program/stderr_tail.h"
#include "tools/programs/node_logs.h"

namespace ordain::programs {
namespace {

std::string signature_after(const std::string& log, bool is_deliberate = true) {
  hosting::StderrTail tail("log");
  tail.take(log, true);
  return tail.crash("", "", is_deliberate).signature();
}

TEST(CrashSignatures, DifferentCausesDiffer) {
  const std::pair<std::string, std::string> around[] = {
      {"[ERROR] ", "\nshutting down"},
      {"    2024-01-01T00:00:01Z [ERROR] agent: ", "\nbye"},
      {"FATAL:  ", "\nERROR: a child has ended"},
      {"\x1b[31mERROR\x1b[0m ", "\nbye"},
      {"level=error msg=\"", "\"\nlevel=info msg=bye"},
      {R"({"level":"fatal","id":")" + std::string(300, '7') + R"(","msg":")", "\"}"},
      {"fatal: ", "\nlog.(*Logger).Fatal(0x1)\n\t/src/panic.go:7"},
      {"2024/01/01 00:00:01 ", "\n-----"},
      {"thread 'main' panicked at src/main.rs:1:2:\n", "\nnote: run with a backtrace"},
      {"terminate called after throwing an instance of 'E'\n  what():  ", ""}};
  for (const auto& [before, after] : around) {
    const std::string first = before + "bad checksum 17" + after;
    const std::string second = before + "no manifest" + after;
    EXPECT_NE(signature_after(first), signature_after(second)) << first;
    EXPECT_EQ(signature_after(first), signature_after("up\n" + before + "bad checksum 2" + after));
  }
}

TEST(CrashSignatures, UnrelatedLinesDoNotSplitOneCause) {
  EXPECT_EQ(signature_after("got a read", false), signature_after("error: a timeout", false));
  EXPECT_EQ(signature_after("txn: read, write"), signature_after("txn: write, read, read"));
  hosting::StderrTail tail;
  tail.set_time(0);
  tail.take("[ERROR] a timeout\n", false);
  tail.set_time(1'000'000'000);
  EXPECT_EQ(tail.crash("", "").signature(), signature_after(""));
}

TEST(CrashAdvice, AMissingLibraryIsNoWrongPath) {
  hosting::StderrTail tail;
  tail.take("libdb.so.1: cannot open shared object file: No such file or directory", true);
  EXPECT_TRUE(std::string(tail.crash("", "").what()).ends_with("LD_LIBRARY_PATH"));
}

TEST(CrashPointPhrases, ALongPathKeepsItsFileName) {
  const std::string text(76, 'x');
  const std::pair<std::string, std::string> paths[] = {
      {text + "/wal", text + "/wal"},
      {text + "/more/wal", text + ".../wal"},
      {"dir/" + text + text, "dir/" + text + "..."}};
  for (const auto& [path, shown] : paths) {
    EXPECT_EQ((CrashPoint{CallKind::write, path}.phrase()), "after writing to " + shown);
  }
}

TEST(LogEnds, TheLongestLogLosesItsFirstLines) {
  LogEnds logs(12);
  logs.add("quiet", "a\n");
  for (char digit = '0'; digit <= '9'; ++digit) logs.add("loud", {digit, '\n'});
  EXPECT_EQ(logs.texts().at("quiet"), "a\n");
  EXPECT_TRUE(logs.texts().at("loud").starts_with("ordain: 5 earlier lines omitted"));
  EXPECT_TRUE(logs.texts().at("loud").ends_with("line\n5\n6\n7\n8\n9\n"));
}

}  // namespace
}  // namespace ordain::programs
