// A project's own program simulates for the page, whose core does not know its protocols.
#include "tools/explorer/server/cores.h"

#include <gtest/gtest.h>

#include <nlohmann/json.hpp>

#include "protocols/builtin.h"
#include "tests/support/paths.h"
#include "tests/support/process.h"
#include "tools/explorer/server/site.h"

namespace ordain::explorer {
namespace {

using nlohmann::json;

constexpr uint64_t kBytes = 8 + 4 + 1 + 2 + 2 + 2 + 4;  // of an event's columns

class CoresTest : public testing::Test {
 protected:
  CoresTest() {
    folder_.file("index.html", "<head><title>Ordain</title></head>");
    folder_.file("core.js", "</head>");
  }
  Site site(bool own_protocols) {
    return {{folder_.path("."), folder_.path("."), test::ordain_program(), "desk", own_protocols},
            builtin_registry()};
  }
  static Request request(const std::string& method, const std::string& target,
                         const std::string& body = "") {
    Request out;
    out.method = method;
    out.target = target;
    out.host = "127.0.0.1:8090";
    out.from_this_user = true;
    out.body = body;
    return out;
  }
  static std::string open(uint64_t seed) {
    const std::string ping = R"({"name": "a", "protocol": "ping", "nodes": 3, "duration": "1s"})";
    return json{{"do", "open"}, {"scenario", ping}, {"seed", std::to_string(seed)}}.dump();
  }

  test::TemporaryFolder folder_;
};

TEST_F(CoresTest, ThePageIsToldAndAsksTheServer) {
  Site own = site(true);
  EXPECT_EQ(own.answer(request("GET", "/")).body,
            "<head><title>Ordain</title><meta name=\"ordain-core\" content=\"served\">\n</head>");
  EXPECT_EQ(own.answer(request("GET", "/core.js")).body, "</head>");
  const json one = json::parse(own.answer(request("POST", "/cores/1", open(1))).body);
  const json two = json::parse(own.answer(request("POST", "/cores/2", open(2))).body);
  EXPECT_EQ(one["verdict"], "pass");
  EXPECT_NE(one["digest"], two["digest"]);
  const Reply columns = own.answer(request("GET", "/cores/1/columns/10-19"));
  EXPECT_EQ(columns.body.size(), 10 * kBytes);
  const std::string beyond = "/cores/1/columns/0-" + std::to_string(one["events"].get<int>());
  for (const std::string& none :
       {beyond, std::string("/cores/1/columns/5-4"), std::string("/cores/1/columns/-"),
        std::string("/cores/9/columns/0-0")})
    EXPECT_EQ(own.answer(request("GET", none)).status, 404) << none;
  EXPECT_EQ(own.answer(request("DELETE", "/cores/1")).status, 204);
  EXPECT_EQ(own.answer(request("GET", "/cores/1/columns/0-0")).status, 404);
}

TEST_F(CoresTest, TheCoreThatWasAskedLeastLatelyMakesRoom) {
  Site own = site(true);
  own.answer(request("POST", "/cores/first", open(1)));
  own.answer(request("POST", "/cores/second", open(1)));
  own.answer(request("GET", "/cores/first/columns/0-0"));
  for (size_t i = 1; i < Cores::kMost; ++i)
    own.answer(request("POST", "/cores/" + std::to_string(i), open(1)));
  EXPECT_EQ(own.answer(request("GET", "/cores/first/columns/0-0")).status, 200);
  EXPECT_EQ(own.answer(request("GET", "/cores/second/columns/0-0")).status, 404);
}

TEST_F(CoresTest, OthersAreNotSimulatedForNorIsAPageThatCanDoItItself) {
  Site own = site(true);
  Request stranger = request("POST", "/cores/1", open(1));
  stranger.from_this_user = false;
  EXPECT_EQ(own.answer(stranger).status, 403);
  Site plain = site(false);
  EXPECT_EQ(plain.answer(request("POST", "/cores/1", open(1))).status, 405);
  EXPECT_EQ(plain.answer(request("GET", "/")).body.find("meta"), std::string::npos);
}

}  // namespace
}  // namespace ordain::explorer
