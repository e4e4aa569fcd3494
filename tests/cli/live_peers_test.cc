// A node of `ordain live`, as a process, and peers that mean it ill. It is started as its parent
// would start it, so that the test knows the secret of its run.
//
// ORDAIN_FRAMES=1000000 sends as many frames (tests/acceptance/live.sh).
#include <arpa/inet.h>
#include <gtest/gtest.h>
#include <poll.h>
#include <signal.h>
#include <sys/socket.h>
#include <sys/wait.h>
#include <unistd.h>

#include <cstdio>
#include <cstdlib>
#include <fstream>

#include "protocols/builtin.h"
#include "protocols/raft/messages.h"
#include "sim/base/hash.h"
#include "sim/run/run.h"
#include "sim/scenario/payloads.h"
#include "tests/support/paths.h"
#include "tests/support/process.h"
#include "tests/support/scenarios.h"
#include "tools/live/frame.h"
#include "tools/live/greeting.h"
#include "tools/live/messages.h"
#include "tools/live/process.h"
#include "tools/live/turn.h"

namespace ordain::live {
namespace {

constexpr Secret kSecret{17, 4};
const NodeId kNode(0), kPeer(1);
constexpr uint64_t kMostKilobytes = 150'000;  // of a node, with the sanitizers' share

uint64_t frames_to_send() {
  const char* asked = std::getenv("ORDAIN_FRAMES");
  return asked == nullptr ? 3000 : std::strtoull(asked, nullptr, 10);
}

// To a port of this machine; it says hello if it is to be known.
class Caller {
 public:
  Caller(uint16_t port, const Secret& secret) : socket_(::socket(AF_INET, SOCK_STREAM, 0)) {
    sockaddr_in to{};
    to.sin_family = AF_INET;
    to.sin_port = htons(port);
    to.sin_addr.s_addr = htonl(INADDR_LOOPBACK);
    connected_ = ::connect(socket_, reinterpret_cast<sockaddr*>(&to), sizeof to) == 0;
    Challenge challenge{};
    if (::recv(socket_, challenge.data(), sizeof challenge, MSG_WAITALL) != sizeof challenge)
      return;
    const Greeting greeting = greet(secret, challenge, kPeer, kNode);
    say({reinterpret_cast<const char*>(&greeting), sizeof greeting});
  }
  ~Caller() { ::close(socket_); }
  Caller(const Caller&) = delete;
  Caller& operator=(const Caller&) = delete;

  bool connected() const { return connected_; }
  void say(std::string_view bytes) {
    (void)::send(socket_, bytes.data(), bytes.size(), MSG_NOSIGNAL);
  }
  void finish() { ::shutdown(socket_, SHUT_WR); }
  // Until the node hangs up, which says nothing after its question.
  void wait_for_end() {
    char byte;
    while (::recv(socket_, &byte, 1, 0) > 0) {
    }
  }

 private:
  int socket_;
  bool connected_ = false;
};

class LivePeers : public testing::Test {
 protected:
  LivePeers() : catalogue_(payloads_of(make_cast(make_run_spec(scenario_, builtin_registry())))) {
    int ends[2];
    SIM_ASSERT(::socketpair(AF_UNIX, SOCK_STREAM, 0, ends) == 0);
    orders_ = ends[0];
    const std::string program = test::ordain_program();
    id_ = ::fork();
    if (id_ == 0) {
      ::dup2(ends[1], kOrders);
      // Of what is freed the sanitizer would keep 256 MB, and hide whether the node itself grows.
      ::setenv("ASAN_OPTIONS", "quarantine_size_mb=32", 1);
      ::execl(program.c_str(), "ordain", "live", "--as", "n1", path_.c_str(), nullptr);
      ::_exit(127);
    }
    ::close(ends[1]);
    Begin begin;
    begin.node = kNode;
    begin.scenario = hash_of(write_scenario(scenario_.tree));
    begin.secret = kSecret;
    begin.folder = folder_.path("");
    order(begin);
    while (port_ == 0) hear();
    order(Go{steady_now()});
  }
  ~LivePeers() override {
    ::kill(id_, SIGKILL);
    ::waitpid(id_, nullptr, 0);
    ::close(orders_);
  }

  void order(const Order& order) {
    std::string frame;
    append_frame(frame, bytes_of(order));
    ASSERT_EQ(::send(orders_, frame.data(), frame.size(), MSG_NOSIGNAL), frame.size());
  }
  // Waits for something that the node reports.
  void hear() {
    char piece[4096];
    const ssize_t size = ::recv(orders_, piece, sizeof piece, 0);
    ASSERT_GT(size, 0) << "the node has ended";
    frames_.take({piece, static_cast<size_t>(size)});
    for (std::string_view frame; frames_.next(frame) == Framing::whole;) {
      const std::optional<News> news = read_as<News>(frame, catalogue_);
      ASSERT_TRUE(news);
      if (const auto* listens = std::get_if<Listens>(&*news)) port_ = listens->port;
      if (const auto* reached = std::get_if<Reached>(&*news)) delivered_ = reached->delivered;
      if (const auto* broke = std::get_if<Broke>(&*news)) broke_ = broke->what;
    }
    if (!may_break_) {
      ASSERT_EQ(broke_, "");
    }
  }
  void hear_all() {
    for (pollfd more{orders_, POLLIN, 0}; ::poll(&more, 1, 0) > 0 && !HasFatalFailure();) hear();
  }
  // Whoever knows the secret is still heard, and the node is no larger than it should be.
  void expect_unharmed() {
    hear_all();
    const uint64_t before = delivered_;
    Caller friendly(port_, kSecret);
    std::string frame;
    append_frame(frame, letters().front());
    friendly.say(frame);
    while (delivered_ == before && !HasFatalFailure()) hear();
    std::ifstream status("/proc/" + std::to_string(id_) + "/statm");
    uint64_t all = 0, resident = 0;
    status >> all >> resident;
    EXPECT_LT(resident * 4, kMostKilobytes);
    std::printf("the node takes %s kB\n", std::to_string(resident * 4).c_str());
  }
  // What the others say to the node in a simulated run.
  const std::vector<std::string>& letters() {
    if (!letters_.empty()) return letters_;
    RunOptions options;
    options.record_trace = true;
    const RunResult run = ordain::run(make_run_spec(scenario_, builtin_registry()), 1, options);
    for (const TraceEvent& event : run.trace) {
      if (event.kind == EventKind::deliver && event.node == kNode)
        letters_.push_back(bytes_of(Letter{1, event.channel, event.payload}, catalogue_));
    }
    return letters_;
  }

  const std::string path_ = test::scenario_path("raft/happy_path");
  const Scenario scenario_ = test::load(path_);
  const Catalogue catalogue_;
  test::TemporaryFolder folder_;
  int orders_ = -1;
  pid_t id_ = -1;
  FrameReader frames_;
  uint16_t port_ = 0;
  uint64_t delivered_ = 0;
  bool may_break_ = false;
  std::string broke_;
  std::vector<std::string> letters_;
};

// Bytes changed, words that are as large as can be, parts that are missing or there twice.
std::string mutated(std::string bytes, uint64_t seed) {
  uint64_t drawn = 0;
  const auto pick = [&](uint64_t bound) { return below(draw(seed, ++drawn), bound); };
  for (uint64_t changes = 1 + pick(3); changes > 0; --changes) {
    const size_t at = pick(bytes.size());
    switch (pick(5)) {
      case 0:
        bytes[at] = static_cast<char>(pick(256));
        break;
      case 1:
        bytes.replace(at / 8 * 8, 8, 8, '\xFF');
        break;
      case 2:
        bytes.resize(at + 1);
        break;
      case 3:
        bytes += bytes.substr(at);
        break;
      default:
        bytes.insert(at, 8, static_cast<char>(pick(3)));
    }
  }
  return bytes;
}

TEST_F(LivePeers, WhoKnowTheSecretCannotHarmANodeWithMalformedFrames) {
  uint64_t sent = 0;
  for (uint64_t seed = 0; sent < frames_to_send() && !HasFatalFailure(); ++seed) {
    const std::string& letter = letters()[seed % letters().size()];
    std::string frame;
    if (seed % 4 == 0) {  // a frame that is none
      append_frame(frame, letter);
      frame = mutated(frame, seed);
    } else {  // one that holds no letter
      const std::string changed = mutated(letter, seed);
      if (read_as<Letter>(changed, catalogue_)) continue;
      append_frame(frame, changed);
    }
    Caller caller(port_, kSecret);
    ASSERT_TRUE(caller.connected());
    caller.say(frame);
    caller.finish();
    caller.wait_for_end();
    ++sent;
    hear_all();
  }
  expect_unharmed();
}

// A message of the right form, in which a vote stands where an entry should.
TEST_F(LivePeers, AreNamedWhereANodeFindsAnErrorInWhatTheySay) {
  raft::AppendEntries strange;
  strange.term = 1000;
  strange.entries.push_back(Payload::make(raft::RequestVote()));
  std::string frame;
  append_frame(frame, bytes_of(Letter{1, 0, Payload::make(strange)}, catalogue_));
  may_break_ = true;
  Caller caller(port_, kSecret);
  caller.say(frame);
  while (broke_.empty() && !HasFatalFailure()) hear();
  EXPECT_NE(broke_.find("holds RequestVote"), std::string::npos) << broke_;
  EXPECT_NE(broke_.find("at AppendEntries from n2"), std::string::npos) << broke_;
}

TEST_F(LivePeers, WhoDoNotAreNotHeardAtAll) {
  std::string letter;
  append_frame(letter, letters().front());
  hear_all();
  const uint64_t before = delivered_;
  std::vector<std::unique_ptr<Caller>> half_open;
  for (uint64_t i = 0; i < frames_to_send() / 10; ++i) {
    Caller stranger(port_, Secret{i, 4});
    ASSERT_TRUE(stranger.connected());
    stranger.say(i % 2 == 0 ? letter : std::string(10'000, static_cast<char>(i)));
    if (i < 200) half_open.push_back(std::make_unique<Caller>(port_, Secret{i, 5}));
    hear_all();
  }
  EXPECT_EQ(delivered_, before);
  expect_unharmed();
}

}  // namespace
}  // namespace ordain::live
