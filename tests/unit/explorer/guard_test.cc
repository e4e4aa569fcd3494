// The names that the server accepts, and how it recognises its owner.
#include "tools/explorer/server/guard.h"

#include <gtest/gtest.h>

namespace ordain::explorer {
namespace {

Request local_request(const std::string& host, const std::string& origin = "") {
  Request out;
  out.method = "GET";
  out.target = "/";
  out.host = host;
  out.origin = origin;
  out.port = 8090;
  out.from_this_user = true;
  return out;
}

int status_from(const Guard& guard, const std::string& host, const std::string& origin = "") {
  return guard.intercept(local_request(host, origin)).value_or(Reply{}).status;
}

TEST(HostGuard, AcceptsTheMachinesOwnNamesInAnyCase) {
  const Guard guard({names_of_machine(
      "Lab-PC", "10.0.0.2 other.example\n127.0.1.1 lab-pc.cs.example Lab-PC # note\n",
      "nameserver 10.0.0.1\nsearch campus.example\n")});
  for (const char* host : {"lab-pc", "LAB-PC:8090", "Lab-PC.local", "lab-pc.cs.example:8090",
                           "lab-pc.campus.example.", "LocalHost"}) {
    EXPECT_EQ(status_from(guard, host), 200) << host;
  }
  for (const char* host : {"other.example", "lab-pc.evil.example", "note", "."}) {
    EXPECT_EQ(status_from(guard, host), 421) << host;
  }
  EXPECT_EQ(status_from(guard, "Lab-PC:8090", "http://lab-pc:8090"), 200);
  EXPECT_EQ(status_from(Guard({names_of_machine("pc.cs.example", "", "")}), "pc"), 200);
}

TEST(HostGuard, AcceptsTheNamesOfProxies) {
  const Guard guard({.allowed_hosts = {"Course.example", "https://lab.example:8443/ordain/"}});
  EXPECT_EQ(status_from(guard, "course.example", "https://course.example"), 200);
  EXPECT_EQ(status_from(guard, "127.0.0.1:8090", "https://course.example"), 200);
  EXPECT_EQ(status_from(guard, "lab.example", "https://lab.example:8443"), 200);
  EXPECT_EQ(status_from(guard, "course.example", "https://course.example:9"), 403);
  EXPECT_EQ(status_from(guard, "www.course.example"), 421);
  for (const char* host : {"", "*", "*.example", "a b", "a,b", "a:port"}) {
    EXPECT_THROW(Guard({.allowed_hosts = {host}}), InputError) << host;
  }
}

TEST(HostGuard, ALocalPeerIsTheOwnerOnlyWithoutSignsOfAProxy) {
  const Guard guard({.own_names = {"desk"}});
  EXPECT_TRUE(guard.is_owner(local_request("desk:8090")));
  EXPECT_TRUE(guard.is_owner(local_request("localhost:9000")));
  EXPECT_FALSE(guard.is_owner(local_request("desk")));
  Request request = local_request("127.0.0.1:8090");
  EXPECT_FALSE(Guard({.allowed_hosts = {"course.example"}}).is_owner(request));
  request.forwarded = true;
  request.cookies = "ordain-8090=";
  EXPECT_FALSE(guard.is_owner(request));
}

TEST(HostGuard, TheTokenBecomesACookieAndLeavesTheAddress) {
  const Guard guard({.token = "abc"});
  Request request = local_request("localhost:9000");
  request.from_this_user = false;
  request.target = "/?token=abd";
  EXPECT_EQ(guard.intercept(request).value_or(Reply{}).status, 403);
  request.target = "/?token=abc&theme=dark";
  const Reply reply = guard.intercept(request).value_or(Reply{});
  EXPECT_EQ(reply.location, "./?theme=dark");
  request.cookies = "other=1; ordain-9000=ab";
  EXPECT_FALSE(guard.is_owner(request));
  request.cookies = "other=1; " + reply.cookie.substr(0, reply.cookie.find(';'));
  EXPECT_TRUE(guard.is_owner(request));
  request.cookies = "";
  request.authorization = "Bearer abc";
  EXPECT_TRUE(guard.is_owner(request));
}

}  // namespace
}  // namespace ordain::explorer
