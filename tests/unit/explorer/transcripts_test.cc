// What a page asks and is told, byte for byte (tests/unit/explorer/transcripts).
#include <gtest/gtest.h>

#include <fstream>
#include <sstream>

#include "protocols/builtin.h"
#include "sim/base/json_writer.h"
#include "tests/support/paths.h"
#include "tests/support/process.h"
#include "tools/explorer/session.h"

namespace ordain::explorer {
namespace {

std::string quoted(const std::string& text) {
  std::string out;
  JsonWriter(out).string(text);
  return out;
}

// "@scenarios/ping/happy.json" stands for the text of that file.
std::string with_files(std::string question) {
  for (size_t at; (at = question.find('@')) != question.npos;) {
    const size_t end = question.find_first_of(",}", at);
    const std::string path = question.substr(at + 1, end - at - 1);
    question.replace(at, end - at, quoted(test::read_text(test::source_dir() + "/" + path)));
  }
  return question;
}

// Each object of a list on a line of its own.
std::string broken(std::string json) {
  for (size_t at = 0; (at = json.find("},{", at)) != json.npos;) json.insert(at += 2, "\n");
  return json;
}

class Transcript : public testing::TestWithParam<std::string> {};

TEST_P(Transcript, IsWhatTheSessionAnswers) {
  const std::string path =
      test::source_dir() + "/tests/unit/explorer/transcripts/" + GetParam() + ".txt";
  const std::string golden = test::read_text(path);
  Session session(builtin_registry());
  std::string now;
  std::istringstream lines(golden);
  for (std::string line; std::getline(lines, line);) {
    if (!line.starts_with("? ")) continue;
    now += line + "\n" + broken(session.answer(with_files(line.substr(2)))) + "\n";
  }
  if (test::rewrite_golden_files()) {
    std::ofstream(path, std::ios::binary) << now;
  } else {
    EXPECT_EQ(now, golden) << "ORDAIN_REWRITE=1 writes " << path << " anew";
  }
}

INSTANTIATE_TEST_SUITE_P(Explorer, Transcript,
                         testing::Values("ping", "leader_crash", "partition", "not_linearizable",
                                         "groups", "mistakes", "shrunk"),
                         [](const auto& row) { return row.param; });

}  // namespace
}  // namespace ordain::explorer
