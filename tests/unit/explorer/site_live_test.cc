// Runs for real that the explorer's server starts: followed, struck by hand, and gone with it.
#include <gtest/gtest.h>
#include <sys/wait.h>
#include <unistd.h>

#include <chrono>
#include <filesystem>
#include <nlohmann/json.hpp>
#include <thread>

#include "protocols/builtin.h"
#include "tests/support/paths.h"
#include "tests/support/process.h"
#include "tools/explorer/server/site.h"

namespace ordain::explorer {
namespace {

using nlohmann::json;
namespace fs = std::filesystem;

constexpr auto kPatience = std::chrono::seconds(60);  // on a machine that has other things to do

template <class Holds>
bool in_time(const Holds& holds) {
  const auto end = std::chrono::steady_clock::now() + kPatience;
  while (!holds()) {
    if (std::chrono::steady_clock::now() > end) return false;
    std::this_thread::sleep_for(std::chrono::milliseconds(50));
  }
  return true;
}

class SiteLive : public testing::Test {
 protected:
  SiteLive() {
    fs::create_directory(folder_.path("page"));
    site_.emplace(Site::Options{folder_.path("page"), test::source_dir() + "/scenarios",
                                test::ordain_program(), "desk"},
                  builtin_registry());
  }

  Reply ask(const std::string& method, const std::string& target, const std::string& body = "",
            const std::string& origin = "", bool from_this_user = true) {
    Request out;
    out.method = method;
    out.target = target;
    out.host = "127.0.0.1:8090";
    out.origin = origin;
    out.body = body;
    out.from_this_user = from_this_user;
    return site_->answer(out);
  }
  Reply begin() {
    const std::string scenario = ask("GET", "/scenarios/raft/for_real.json").body;
    return ask("POST", "/tasks", json{{"do", "live"}, {"scenario", scenario}}.dump());
  }
  // All that has been told, line by line.
  std::vector<json> told() {
    std::vector<json> out;
    std::istringstream lines(ask("GET", "/tasks/1/told/0").body);
    for (std::string line; std::getline(lines, line);) out.push_back(json::parse(line));
    return out;
  }
  bool has_told(const std::string& words) {
    for (const json& line : told()) {
      for (const json& moment : line["moments"])
        if (moment["text"].get<std::string>().find(words) != std::string::npos) return true;
    }
    return false;
  }

  test::TemporaryFolder folder_;
  std::optional<Site> site_;
};

TEST_F(SiteLive, TheLeaderIsKilledByHandAndAnotherOneTakesOver) {
  ASSERT_EQ(begin().status, 201);
  ASSERT_TRUE(in_time([&] { return has_told("is elected leader"); }));
  ASSERT_EQ(ask("POST", "/tasks/1", R"({"crash": "leader"})").status, 204);
  ASSERT_TRUE(in_time([&] { return has_told(" crashes"); }));
  const auto elections = [&] {
    size_t out = 0;
    for (const json& line : told())
      for (const json& event : line["events"]) out += event.value("fact", "") == "elected" ? 1 : 0;
    return out;
  };
  EXPECT_TRUE(in_time([&] { return elections() > 1; }));
  const auto leads = [&] {
    bool out = false;
    for (const json& line : told())
      for (const json& state : line["states"]) out |= state["state"].value("role", "") == "leader";
    return out;
  };
  EXPECT_TRUE(in_time(leads)) << "states are told now and then";

  EXPECT_EQ(ask("DELETE", "/tasks/1").status, 204);
  json end;
  ASSERT_TRUE(in_time([&] {
    end = json::parse(ask("GET", "/tasks/1").body);
    return end["state"] != "running";
  }));
  EXPECT_TRUE(end["result"]["violations"].empty()) << end;
  EXPECT_NE(end["result"]["by_hand"][0].get<std::string>().find("leader"), std::string::npos);
}

TEST_F(SiteLive, WhatCannotBeDoneIsRefused) {
  EXPECT_EQ(ask("POST", "/tasks/1", R"({"crash": "leader"})").status, 404);
  ASSERT_EQ(begin().status, 201);
  EXPECT_EQ(ask("POST", "/tasks/1", R"({"crash": "n9"})").status, 422);
  EXPECT_EQ(ask("POST", "/tasks/1", R"({"crash": "n1", "every": "1s"})").status, 422);
  EXPECT_EQ(ask("POST", "/tasks/1", "crash leader").status, 422);
  EXPECT_EQ(ask("POST", "/tasks/1", "[]").status, 422);
  EXPECT_EQ(ask("GET", "/tasks/1/told/-1").status, 404);
  EXPECT_EQ(ask("GET", "/tasks/2/told/0").status, 404);
  const std::string crash = R"({"crash": "n1"})";
  EXPECT_EQ(ask("POST", "/tasks/1", crash, "http://elsewhere.example").status, 403);
  EXPECT_EQ(ask("POST", "/tasks/1", crash, "", false).status, 403) << "another machine's";
}

// Processes that have this word in their environment.
size_t processes_with(const std::string& word) {
  size_t out = 0;
  for (const auto& process : fs::directory_iterator("/proc")) {
    if (process.path().filename().string().find_first_not_of("0123456789") != std::string::npos)
      continue;
    out += test::read_text(process.path().string() + "/environ").find(word) != std::string::npos;
  }
  return out;
}

TEST_F(SiteLive, AServerThatIsKilledLeavesNoProcessBehind) {
  const std::string mark = "ORDAIN_SERVED_BY=" + std::to_string(getpid());
  const pid_t server = fork();
  if (server == 0) {
    putenv(const_cast<char*>(mark.c_str()));
    const bool begun = begin().status == 201 && in_time([&] { return !told().empty(); });
    _exit(begun ? 0 : 1);  // at once, as if it was killed
  }
  int status = 0;
  ASSERT_EQ(waitpid(server, &status, 0), server);
  ASSERT_EQ(status, 0);
  EXPECT_TRUE(in_time([&] { return processes_with(mark) == 0; }));
}

}  // namespace
}  // namespace ordain::explorer
