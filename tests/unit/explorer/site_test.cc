// What the explorer's server answers, without sockets: nothing outside its folder, nobody else's
// pages, no change lost.
#include "tools/explorer/server/site.h"

#include <gtest/gtest.h>
#include <unistd.h>

#include <filesystem>
#include <nlohmann/json.hpp>

#include "protocols/builtin.h"
#include "sim/base/error.h"
#include "tests/support/paths.h"
#include "tests/support/process.h"
#include "tools/explorer/server/publish.h"

namespace ordain::explorer {
namespace {

using nlohmann::json;
namespace fs = std::filesystem;

constexpr const char* kPing = R"({"name": "a", "about": "b", "protocol": "ping", "nodes": 3})";
constexpr const char* kHost = "127.0.0.1:8090";

class SiteTest : public testing::Test {
 protected:
  SiteTest() {
    for (const char* folder : {"page", "scenarios", "scenarios/ping", "scenarios/.git"}) {
      fs::create_directory(folder_.path(folder));
    }
    folder_.file("secret.json", kPing);
    folder_.file("page/index.html", "<!doctype html>");
    folder_.file("page/ordain_core.bin", "the core");
    folder_.file("scenarios/ping/a.json", kPing);
    folder_.file("scenarios/notes.json", "[1, 2");
    folder_.file("scenarios/.git/config.json", kPing);
    fs::create_symlink(folder_.path("secret.json"), folder_.path("scenarios/link.json"));
    site_ = std::make_unique<Site>(Site::Options{folder_.path("page"),
                                                 folder_.path("scenarios"),
                                                 test::ordain_program(),
                                                 "Desk",
                                                 false,
                                                 folder_.path("findings"),
                                                 {},
                                                 Access{.token = "t0ken"}},
                                   builtin_registry());
  }

  static Request request(const std::string& method, const std::string& target) {
    Request out;
    out.method = method;
    out.target = target;
    out.host = kHost;
    out.from_this_user = true;
    return out;
  }
  // A failure as a campaign saves it, so many seconds ago.
  void find(const std::string& file, const std::string& repro, int seconds_ago) {
    const std::string path = "findings/" + file;
    folder_.file(path, R"({"name": "a", "protocol": "ping", "nodes": 3, "repro": )" + repro + "}");
    fs::last_write_time(folder_.path(path),
                        fs::file_time_type::clock::now() - std::chrono::seconds(seconds_ago));
  }
  Reply get(const std::string& target) { return site_->answer(request("GET", target)); }
  Reply put(const std::string& target, const std::string& text, const std::string& version) {
    Request asked = request("PUT", target);
    asked.body = text;
    (version == "*" ? asked.if_none_match : asked.if_match) = version;
    return site_->answer(asked);
  }

  test::TemporaryFolder folder_;
  std::unique_ptr<Site> site_;
};

TEST_F(SiteTest, ServesScenariosAsUtf8AndNamesOtherEncodings) {
  std::string wide = "\xFF\xFE";
  for (const char c : std::string(kPing) + "\r\n") wide += {c, '\0'};
  folder_.file("scenarios/wide.json", wide);
  const Reply served = get("/scenarios/wide.json");
  EXPECT_EQ(served.body, std::string(kPing) + "\n");
  EXPECT_NE(get("/scenarios/index.json").body.find("wide.json"), std::string::npos);
  const Reply saved = put("/scenarios/wide.json", std::string(kPing) + " // a\r\n", served.version);
  EXPECT_EQ(saved.status, 204);
  EXPECT_EQ(saved.version, get("/scenarios/wide.json").version);
  folder_.file("scenarios/latin.json", "{\"name\": \"caf\xE9\"}");
  EXPECT_EQ(get("/scenarios/latin.json").status, 422);
}

TEST_F(SiteTest, TheCourseHasAnEarlierVersionOfALessonButDoesNotListIt) {
  const std::string lesson = test::read_text(test::source_dir() + "/scenarios/lessons/message.md");
  fs::create_directory(folder_.path("scenarios/until_0_13"));
  folder_.file("scenarios/until_0_13/a.md", lesson);
  folder_.file("scenarios/b.md", lesson);
  folder_.file("page/run.html", "<head></head>");
  const std::string course = get("/course.html").body;
  EXPECT_NE(course.find("\"until_0_13/a.md\""), std::string::npos);
  EXPECT_EQ(course.find("](../until_0_13/a.md): "), std::string::npos);
  EXPECT_NE(course.find("](../b.md): "), std::string::npos);
}

TEST_F(SiteTest, ListsTheLessonsOfAFolderWithoutAList) {
  EXPECT_EQ(get("/scenarios/lessons/README.md").status, 404);
  folder_.file("scenarios/b.md",
               test::read_text(test::source_dir() + "/scenarios/lessons/message.md"));
  EXPECT_NE(get("/scenarios/lessons/README.md").body.find("](../b.md): "), std::string::npos);
}

TEST_F(SiteTest, ServesTheCourseThatWritePublishes) {
  EXPECT_EQ(get("/course.html").status, 404) << "the one-file page is not built";
  folder_.file("page/run.html", "<head></head>");
  publish(folder_.path("page"), folder_.path("scenarios"), folder_.path("course.html"),
          ignore_warning);
  const Reply served = get("/course.html");
  EXPECT_EQ(served.body, test::read_text(folder_.path("course.html")));
  EXPECT_NE(served.body.find("ping/a.json"), std::string::npos);
  EXPECT_EQ(served.body.find("link.json"), std::string::npos) << "it leads out of the folder";
}

TEST_F(SiteTest, ListsWhatCampaignsFoundTheNewestFirst) {
  EXPECT_EQ(get("/findings/index.json").body, "[]\n") << "nothing was ever found";
  fs::create_directory(folder_.path("findings"));
  find("old.json", R"({"property": "x", "fingerprint": "1"})", 60);
  find("new.json", R"({"property": "y", "shrunk": {"events": 9, "faults": 1, "operations": 2},
                       "story": ["0.1s  n1 asks", "0.2s  y is violated: n1 is late"]})",
       10);
  folder_.file("findings/other.json", kPing);
  json found = json::parse(get("/findings/index.json").body);
  ASSERT_EQ(found.size(), 2u);
  EXPECT_GT(found[0]["saved_ms"], found[1]["saved_ms"]);
  for (json& one : found) one.erase("saved_ms");
  EXPECT_EQ(found, json::parse(R"([
    {"file": "new.json", "name": "a", "protocol": "ping", "property": "y",
     "reason": "n1 is late", "faults": 1, "operations": 2},
    {"file": "old.json", "name": "a", "protocol": "ping", "property": "x"}])"));
  EXPECT_TRUE(json::parse(get("/findings/new.json").body).contains("repro"));
}

TEST_F(SiteTest, ListsAnOriginalOnlyWhereItsShrunkReproIsGone) {
  fs::create_directory(folder_.path("findings"));
  find("a.json", R"({"property": "x"})", 10);
  find("a.original.json", R"({"property": "x"})", 20);
  find("b.original.json", R"({"property": "x"})", 30);
  const json found = json::parse(get("/findings/index.json").body);
  ASSERT_EQ(found.size(), 2u);
  EXPECT_EQ(found[0]["file"], "a.json");
  EXPECT_EQ(found[1]["file"], "b.original.json");
  EXPECT_EQ(get("/findings/a.original.json").status, 200);
}

TEST_F(SiteTest, ShowsFindingsToItsOwnMachineAlone) {
  fs::create_directory(folder_.path("findings"));
  find("a.json", R"({"property": "x"})", 0);
  fs::create_symlink(folder_.path("secret.json"), folder_.path("findings/link.json"));
  EXPECT_EQ(get("/findings/link.json").status, 404);
  Request other = request("GET", "/findings/a.json");
  other.from_this_user = false;
  EXPECT_EQ(site_->answer(other).status, 403);
}

TEST_F(SiteTest, GivesThePageAndTheScenariosThatThereAreNow) {
  EXPECT_EQ(get("/").body, "<!doctype html>");
  EXPECT_EQ(get("/?theme=dark").type, "text/html; charset=utf-8");
  EXPECT_EQ(get("/ordain_core.bin").type, "application/octet-stream");
  const Reply index = get("/scenarios/index.json");
  EXPECT_EQ(
      json::parse(index.body),
      json::parse(R"([{"file": "ping/a.json", "name": "a", "about": "b", "protocol": "ping"}])"));
  Request again = request("GET", "/scenarios/index.json");
  again.if_none_match = index.version;
  EXPECT_EQ(site_->answer(again).status, 304);
  folder_.file("scenarios/ping/b.json",
               R"({"name": "c", "protocol": "ping", "nodes": 3, "expect": {"violates": "x"}})");
  const Reply changed = site_->answer(again);
  ASSERT_EQ(changed.status, 200);
  EXPECT_EQ(json::parse(changed.body)[1]["expects"], "violation");
}

TEST_F(SiteTest, NothingOutsideItsFoldersIsRead) {
  for (const char* target :
       {"/../secret.json", "/%2e%2e/secret.json", "/scenarios/../../secret.json",
        "/scenarios/ping/..%2f..%2f..%2fsecret.json", "/scenarios/link.json", "//secret.json",
        "/scenarios/.git/config.json", "/scenarios/", "/scenarios/ping", "/%00", "/%", "/%zz",
        "secret", "", "/scenarios/ping/a.json/", "http://127.0.0.1/secret.json"}) {
    EXPECT_EQ(get(target).status, 404) << target;
  }
}

TEST_F(SiteTest, AnEditIsSavedUnlessTheFileHasChangedMeanwhile) {
  const std::string first = get("/scenarios/ping/a.json").version;
  const std::string text = R"({"protocol": "ping", "nodes": 5})";
  const Reply saved = put("/scenarios/ping/a.json", text, first);
  EXPECT_EQ(saved.status, 204);
  EXPECT_EQ(get("/scenarios/ping/a.json").body, text);
  EXPECT_EQ(get("/scenarios/ping/a.json").version, saved.version);
  EXPECT_EQ(put("/scenarios/ping/a.json", kPing, first).status, 412);
  EXPECT_EQ(put("/scenarios/ping/a.json", kPing, "*").status, 412);
  EXPECT_EQ(get("/scenarios/ping/a.json").body, text);
  EXPECT_EQ(put("/scenarios/ping/new.json", kPing, "*").status, 204);
}

TEST_F(SiteTest, OnlyScenariosAreSavedAndOnlyInTheFolder) {
  const Reply broken = put("/scenarios/new.json", "{\n\"nodes\": }", "*");
  EXPECT_EQ(broken.status, 422);
  EXPECT_EQ(json::parse(broken.body)["place"], "2:10") << broken.body;
  for (const char* target :
       {"/scenarios/../new.json", "/scenarios/%2e%2e/new.json", "/scenarios/no/new.json",
        "/scenarios/link.json", "/scenarios/new.html", "/scenarios/.new.json", "/index.html",
        "/scenarios/index.json", "/scenarios/scenario.schema.json", "/scenarios/ping"}) {
    const int status = put(target, kPing, "*").status;
    EXPECT_TRUE(status >= 403 && status <= 405) << target << ": " << status;
  }
  EXPECT_EQ(test::read_text(folder_.path("secret.json")), kPing);
  EXPECT_FALSE(fs::exists(folder_.path("new.json")));
}

TEST_F(SiteTest, PagesOfOthersAreNotAnswered) {
  const auto status = [&](const std::string& host, const std::string& origin) {
    Request asked = request("GET", "/");
    asked.host = host;
    asked.origin = origin;
    return site_->answer(asked).status;
  };
  EXPECT_EQ(status(kHost, "http://127.0.0.1:8090"), 200);
  EXPECT_EQ(status("localhost:8090", ""), 200);
  EXPECT_EQ(status("[::1]:8090", ""), 200);
  EXPECT_EQ(status("desk:8090", "http://desk:8090"), 200);
  EXPECT_EQ(status("desk.local", ""), 200);
  EXPECT_EQ(status("evil.example:8090", ""), 421);
  EXPECT_EQ(status("127.0.0.1.evil.example", ""), 421);
  EXPECT_EQ(status("", ""), 421);
  EXPECT_EQ(status(kHost, "http://evil.example"), 403);
  EXPECT_EQ(status(kHost, "http://127.0.0.1:9999"), 403);
  EXPECT_EQ(status(kHost, "null"), 403);
}

TEST_F(SiteTest, OthersOnTheNetworkOnlyRead) {
  for (const auto& [method, target] : {std::pair{"PUT", "/scenarios/x.json"}, {"POST", "/tasks"}}) {
    Request asked = request(method, target);
    asked.from_this_user = false;
    asked.if_none_match = "*";
    asked.body = kPing;
    EXPECT_EQ(site_->answer(asked).status, 403);
  }
  Request asked = request("GET", "/scenarios/ping/a.json");
  EXPECT_TRUE(site_->answer(asked).serves);
  asked.from_this_user = false;
  EXPECT_EQ(site_->answer(asked).status, 200);
  EXPECT_FALSE(site_->answer(asked).serves);
}

TEST_F(SiteTest, TheTokenMakesARemoteUserTheOwner) {
  Request asked = request("PUT", "/scenarios/x.json");
  asked.from_this_user = false;
  asked.if_none_match = "*";
  asked.body = kPing;
  asked.cookies = "ordain-8090=t0ken";
  EXPECT_EQ(site_->answer(asked).status, 204);
}

TEST_F(SiteTest, PublishesOnlyScenariosLessonsAndTheirDocuments) {
  fs::create_directory(folder_.path("scenarios/lessons"));
  const std::map<std::string, std::string> shown{
      {"broken.json", R"({"protocol": "ping", "nodes": )"},
      {"mine.md", "# Mine\n```json lesson\n{}\n```\n[terms](two%20words.md#a) [up](../secret.md)"},
      {"two words.md", "[back](mine.md)"},
      {"lessons/README.md", "[more](../MORE.md) [key](../key.json)"},
      {"MORE.md", ""}};
  const std::map<std::string, std::string> hidden{
      {"key.json", R"({"private_key": "k"})"},
      {"database.json", R"({"name": "d", "protocol": "https", "password": "p"})"},
      {"grades.md", "[see](lessons/exam.md)"},
      {"lessons/exam.md", "# Exam"}};
  for (const auto* files : {&shown, &hidden}) {
    for (const auto& [file, text] : *files) folder_.file("scenarios/" + file, text);
  }
  publish(folder_.path("page"), folder_.path("scenarios"), folder_.path("out"), ignore_warning);
  for (const auto* files : {&shown, &hidden}) {
    for (const auto& [file, text] : *files) {
      EXPECT_EQ(get("/scenarios/" + file).status, files == &shown ? 200 : 404) << file;
      EXPECT_EQ(fs::exists(folder_.path("out/scenarios/" + file)), files == &shown) << file;
    }
  }
  EXPECT_EQ(get("/scenarios/index.json").body.find("database"), std::string::npos);
  EXPECT_EQ(put("/scenarios/draft.json", "{}", "*").status, 204);
  EXPECT_EQ(get("/scenarios/draft.json").body, "{}");
}

TEST_F(SiteTest, SavingKeepsTheMode) {
  const std::string path = folder_.path("scenarios/ping/a.json");
  for (const auto mode : {fs::perms{0600}, fs::perms{0664}}) {
    fs::permissions(path, mode);
    const std::string version = get("/scenarios/ping/a.json").version;
    EXPECT_EQ(put("/scenarios/ping/a.json", kPing, version).status, 204);
    EXPECT_EQ(fs::status(path).permissions(), mode);
  }
}

// Work is done by the program itself; asked for until it has ended.
class SiteWork : public SiteTest {
 protected:
  Reply post(const json& question) {
    Request asked = request("POST", "/tasks");
    asked.body = question.dump();
    return site_->answer(asked);
  }
  json ended(const std::string& number) {
    for (;;) {
      const json now = json::parse(get("/tasks/" + number).body);
      if (now["state"] != "running") return now;
      usleep(10'000);
    }
  }
  static json question(const std::string& what, const std::string& file) {
    return {
        {"do", what}, {"seconds", 60}, {"scenario", test::read_text(test::source_dir() + file)}};
  }
};

TEST_F(SiteWork, ACampaignFindsAFailingSeedAndSavesItAsAScenario) {
  json asked = question("fuzz", "/scenarios/ping/corrupted.json");
  asked["runs"] = 50;
  asked["seed"] = "1";
  asked["settings"] = {"/nodes=4"};
  const Reply begun = post(asked);
  ASSERT_EQ(begun.status, 201) << begun.body;
  const json end = ended(json::parse(begun.body)["work"]);
  ASSERT_EQ(end["state"], "done") << end;
  EXPECT_EQ(end["result"]["failures"][0]["property"], "answers_are_prompted");
  ASSERT_EQ(end["found"].size(), 1u);
  const json& failure = end["result"]["failures"][0];
  EXPECT_EQ(failure["original"]["nodes"], 4);
  EXPECT_EQ(json::parse(end["found"][0]["text"].get<std::string>())["nodes"],
            failure["shrunk"]["nodes"]);
}

TEST_F(SiteWork, ShrinkingAndExploringAreWorkToo) {
  const Reply shrunk = post(question("shrink", "/scenarios/ping/corrupted.json"));
  json asked = question("explore", "/scenarios/ping/happy.json");
  asked["settings"] = {"/nodes=2"};
  const Reply explored = post(asked);
  ASSERT_EQ(shrunk.status, 201) << shrunk.body;
  ASSERT_EQ(explored.status, 201) << explored.body;
  EXPECT_EQ(ended("1")["found"].size(), 1u);
  EXPECT_EQ(ended("2")["result"]["complete"], true);
}

TEST_F(SiteWork, HasLimitsAndCanBeStopped) {
  json endless = question("fuzz", "/scenarios/ping/happy.json");
  endless["runs"] = 100'000'000;
  ASSERT_EQ(post(endless).status, 201);
  ASSERT_EQ(post(endless).status, 201);
  EXPECT_EQ(post(endless).status, 429);
  EXPECT_EQ(site_->answer(request("DELETE", "/tasks/1")).status, 204);
  EXPECT_EQ(ended("1")["state"], "stopped");
  EXPECT_EQ(site_->answer(request("DELETE", "/tasks/1")).status, 204);
  EXPECT_EQ(get("/tasks/1").status, 404);
}  // the second one goes with the server

TEST_F(SiteWork, BadQuestionsAreToldWhere) {
  EXPECT_EQ(json::parse(post(question("fuzzz", "/scenarios/ping/happy.json")).body)["place"],
            "/do");
  json asked = question("fuzz", "/scenarios/ping/happy.json");
  asked["settings"] = {"/nodes=@/etc/passwd"};
  EXPECT_EQ(post(asked).status, 422);
  asked["settings"] = json::array();
  asked["seconds"] = 1e9;
  EXPECT_EQ(json::parse(post(asked).body)["place"], "/seconds");
  EXPECT_EQ(post("no object").status, 422);
  EXPECT_EQ(get("/tasks/7").status, 404);
}

TEST_F(SiteTest, CanBeWrittenAsFilesWithTheSameAddresses) {
  EXPECT_EQ(
      publish(folder_.path("page"), folder_.path("scenarios"), folder_.path("out"), ignore_warning),
      1u);
  for (const char* file :
       {"index.html", "ordain_core.bin", "scenarios/ping/a.json", "scenarios/index.json"}) {
    EXPECT_EQ(test::read_text(folder_.path("out/" + std::string(file))),
              get("/" + std::string(file)).body);
  }
  EXPECT_FALSE(fs::exists(folder_.path("out/scenarios/.git")));
  folder_.file("out/index.html", "mine");
  publish(folder_.path("page"), folder_.path("scenarios"), folder_.path("out"),
          ignore_warning);  // again
  EXPECT_EQ(test::read_text(folder_.path("out/index.html.~1~")), "mine");
  EXPECT_THROW(publish(folder_.path("page"), folder_.path("scenarios"), folder_.path("scenarios"),
                       ignore_warning),
               InputError);
}

}  // namespace
}  // namespace ordain::explorer
