// The server over loopback, asked by those who mean no good and by many at once.
#include "tools/explorer/server/http.h"

#include <arpa/inet.h>
#include <gtest/gtest.h>
#include <netinet/in.h>
#include <poll.h>
#include <sys/socket.h>
#include <unistd.h>

#include <thread>

#include "sim/base/error.h"

namespace ordain::explorer {
namespace {

// A client that says exactly what it is told to.
class Client {
 public:
  explicit Client(uint16_t port) : socket_(socket(AF_INET, SOCK_STREAM, 0)) {
    sockaddr_in to{};
    to.sin_family = AF_INET;
    to.sin_port = htons(port);
    inet_pton(AF_INET, "127.0.0.1", &to.sin_addr);
    EXPECT_EQ(connect(socket_, reinterpret_cast<sockaddr*>(&to), sizeof to), 0);
  }
  Client(Client&& other) noexcept : socket_(std::exchange(other.socket_, -1)) {}
  ~Client() {
    if (socket_ >= 0) close(socket_);
  }

  void say(const std::string& text) {
    for (size_t sent = 0; sent < text.size();) {
      const ssize_t more = send(socket_, text.data() + sent, text.size() - sent, MSG_NOSIGNAL);
      if (more <= 0) return;  // the server has heard enough
      sent += static_cast<size_t>(more);
    }
  }
  // All that comes until the server closes, or until `enough` has come.
  std::string hear(const std::string& enough = "") {
    std::string out;
    char piece[4096];
    while (enough.empty() || out.find(enough) == out.npos) {
      const ssize_t more = recv(socket_, piece, sizeof piece, 0);
      if (more <= 0) break;
      out.append(piece, static_cast<size_t>(more));
    }
    return out;
  }

 private:
  int socket_;
};

std::string get(const std::string& target, const std::string& more = "") {
  return "GET " + target + " HTTP/1.1\r\nHost: 127.0.0.1\r\n" + more + "\r\n";
}

// Answers with what it was asked.
class Http : public testing::Test {
 protected:
  static constexpr HttpLimits kLimits{1'000, 10'000, 1, 300};

  Http()
      : server_(
            "127.0.0.1", 0,
            [](const Request& request) {
              if (request.target == "/trouble") throw std::runtime_error("a trouble");
              return Reply{200, "text/plain", request.method + " " + request.body, "\"7\"",
                           request.from_this_user};
            },
            kLimits),
        thread_([this] { server_.run(); }) {}
  ~Http() override {
    server_.stop();
    thread_.join();
  }

  Client client() { return Client(server_.port()); }
  std::string ask(const std::string& text) {
    Client client(server_.port());
    client.say(text);
    return client.hear();
  }

  HttpServer server_;
  std::thread thread_;
};

TEST_F(Http, AnswersWithAStrictPolicyAndKeepsTheConnection) {
  Client one = client();
  for (int i = 0; i < 3; ++i) {
    one.say(get("/"));
    const std::string reply = one.hear("GET ");
    EXPECT_TRUE(reply.starts_with("HTTP/1.1 200 OK\r\n")) << reply;
    for (const char* line : {"default-src 'none'", "X-Content-Type-Options: nosniff", "ETag: \"7\"",
                             "Ordain-Serves: save work", "Content-Length: 4\r\n"}) {
      EXPECT_NE(reply.find(line), reply.npos) << line;
    }
  }
  const std::string head = ask("HEAD / HTTP/1.1\r\nHost: x\r\nConnection: close\r\n\r\n");
  EXPECT_NE(head.find("Content-Length: 5\r\n"), head.npos);
  EXPECT_TRUE(head.ends_with("\r\n\r\n")) << head;
}

TEST_F(Http, WhatIsNoRequestIsToldSo) {
  for (const char* text : {"hello\r\n\r\n", "GET /\r\n\r\n", "GET / HTTP/9.9\r\n\r\n",
                           "\x16\x03\x01\x02\x01\x01\xfc\x03\x03\r\n\r\n",
                           "POST / HTTP/1.1\r\nContent-Length: many\r\n\r\n",
                           "POST / HTTP/1.1\r\nTransfer-Encoding: chunked\r\n\r\nzz\r\n"}) {
    EXPECT_TRUE(ask(text).starts_with("HTTP/1.1 400 ")) << text;
  }
  EXPECT_TRUE(ask(get("/trouble", "Connection: close\r\n")).starts_with("HTTP/1.1 500 "));
  EXPECT_TRUE(ask(get("/", "Connection: close\r\n")).starts_with("HTTP/1.1 200 "));
}

TEST_F(Http, HugeHeadersAndBodiesAreRefused) {
  const std::string much(1'000'000, 'x');
  EXPECT_TRUE(ask(get("/" + much)).starts_with("HTTP/1.1 431 "));
  EXPECT_TRUE(
      ask("PUT / HTTP/1.1\r\nContent-Length: 1000000\r\n\r\n" + much).starts_with("HTTP/1.1 413 "));
  std::string chunks = "PUT / HTTP/1.1\r\nTransfer-Encoding: chunked\r\n\r\n";
  for (int i = 0; i < 100; ++i) chunks += "3e8\r\n" + much.substr(0, 1'000) + "\r\n";
  EXPECT_TRUE(ask(chunks).starts_with("HTTP/1.1 413 "));
}

// One that never finishes what it says is left after a second, and keeps nobody waiting.
TEST_F(Http, SlowClientsKeepNobodyWaiting) {
  std::vector<Client> slow;
  for (int i = 0; i < 50; ++i) {
    slow.push_back(client());
    slow.back().say("GET / HT");
  }
  EXPECT_TRUE(ask(get("/", "Connection: close\r\n")).starts_with("HTTP/1.1 200 "));
  for (Client& one : slow) EXPECT_EQ(one.hear(), "");
}

TEST_F(Http, TwoHundredClientsAtOnceAreAllAnswered) {
  std::vector<Client> all;
  for (int i = 0; i < 200; ++i) all.push_back(client());
  for (int i = 0; i < 200; ++i) {
    const std::string body = std::to_string(i);
    all[i].say("PUT / HTTP/1.1\r\nHost: x\r\nContent-Length: " + std::to_string(body.size()) +
               "\r\n\r\n" + body);
  }
  for (int i = 0; i < 200; ++i) {
    const std::string wanted = "PUT " + std::to_string(i);
    EXPECT_TRUE(all[i].hear(wanted).ends_with(wanted));
  }
}

TEST_F(Http, BeyondItsLimitNobodyIsHeard) {
  std::vector<Client> all;
  for (int i = 0; i < 300; ++i) all.push_back(client());
  EXPECT_EQ(ask(get("/")), "");
}

TEST_F(Http, AnAddressThatIsTakenOrNoneIsBadInput) {
  const auto answer = [](const Request&) { return Reply{}; };
  EXPECT_THROW(HttpServer("127.0.0.1", server_.port(), answer), InputError);
  EXPECT_THROW(HttpServer("here", 0, answer), InputError);
}

}  // namespace
}  // namespace ordain::explorer
