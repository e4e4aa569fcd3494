// The TCP stack as a value, between two machines.
#include <gtest/gtest.h>
#include <poll.h>
#include <sys/socket.h>

#include <algorithm>
#include <cerrno>
#include <functional>
#include <set>

#include "tools/programs/runner/transport/stack.h"

namespace ordain::runner::transport {
namespace {

constexpr uint32_t kClientAddress = 0x0A00'0001;
constexpr Endpoint kServerEndpoint{0x0A00'0002, 80};

// The seed 0 leaves writes whole.
struct TwoStacks {
  explicit TwoStacks(uint64_t seed = 0, const SocketOptions& options = {})
      : client(kClientAddress, seed), server(kServerEndpoint.address, seed), random(seed) {
    if (seed != 0) client.vary_segments(), server.vary_segments();
    listener = server.open(Protocol::tcp);
    server.set_options(listener, options);
    server.bind(listener, kServerEndpoint);
    server.listen(listener, 1);
    near = client.open(Protocol::tcp);
    client.set_options(near, options);
    client.connect(near, kServerEndpoint);
  }

  // Calls `act` after every event, until it returns true. Returns the time that has passed.
  int64_t run(
      int64_t duration, const std::function<bool()>& act = [] { return false; }) {
    const int64_t start = now;
    for (;;) {
      if (const long accepted = server.accept(listener); accepted > 0) far = accepted;
      const bool is_done = act();
      for (Stack* stack : {&client, &server}) {
        for (const Packet& packet : stack->take_packets(Flush::all)) send(packet);
        stack->check_invariants();
      }
      if (is_done || now == start + duration) return now - start;
      const int64_t arrival = in_flight.empty() ? kNoTimer : in_flight.begin()->first;
      now = std::min({arrival, client.deadline(), server.deadline(), start + duration});
      std::vector<Packet> packets;
      if (now == arrival) packets.push_back(in_flight.extract(in_flight.begin()).mapped());
      for (Stack* stack : {&client, &server}) stack->advance(now, now, packets);
    }
  }

  void send(const Packet& packet) {
    sent.push_back(packet);
    if (random.next() % 100 < percent_lost) return;
    do {
      in_flight.emplace(now + kMillisecond + random.next() % jitter, packet);
    } while (random.next() % 100 < percent_repeated);
  }

  int64_t seconds_until_error() {
    const auto has_error = [&] { return (client.socket(near).events & POLLERR) != 0; };
    return run(10'000 * kSecond, has_error) / kSecond;
  }

  Stack client, server;
  SplitMix random;
  SocketId listener = 0, near = 0, far = 0;
  int64_t now = 0, jitter = 1;
  uint64_t percent_lost = 0, percent_repeated = 0;
  std::multimap<int64_t, Packet> in_flight;
  std::vector<Packet> sent;
};

// Writes a text and then a FIN, and reads until the peer's FIN.
struct Talker {
  bool talk(Stack& stack, SocketId id, SplitMix& random) {
    while (id != 0 && written < text.size() && stack.room(id) > 0) {
      const size_t size = std::min<size_t>(stack.room(id), 1 + random.next() % 9'000);
      stack.write(id, std::string_view(text).substr(written, size));
      if ((written += size) >= text.size()) stack.shutdown(id, SHUT_WR);
    }
    for (; id != 0 && stack.available(id) > 0; stack.consume(id, stack.available(id))) {
      heard += stack.socket(id).connection.unread();
    }
    return id != 0 && stack.available(id) == 0;
  }

  std::string text, heard{};
  size_t written = 0;
};

TEST(Transport, StreamsSurviveLossDuplicationAndReordering) {
  for (uint64_t seed = 0; seed < 200; ++seed) {
    const size_t buffer = seed % 2 == 0 ? 5'000 : 150'000;
    TwoStacks net(seed, {.send_buffer = buffer, .receive_buffer = buffer, .syn_retries = 20});
    net.percent_lost = seed % 3 * 10;
    net.percent_repeated = seed % 5 * 10;
    net.jitter = 1 + seed % 7 * 50 * kMillisecond;
    Talker first{net.random.bytes(4 * buffer)}, second{net.random.bytes(1 + seed * 100)};
    net.run(900 * kSecond, [&] {
      const bool has_ended = first.talk(net.client, net.near, net.random);
      return second.talk(net.server, net.far, net.random) && has_ended;
    });
    ASSERT_TRUE(first.heard == second.text && second.heard == first.text) << seed;
    net.client.close(net.near);
    net.server.close(net.far);
    net.run(900 * kSecond);
    ASSERT_EQ(net.client.socket_count() + net.server.socket_count(), 1U) << seed;
  }
}

TEST(Transport, ARequestAndItsReplyTakeTwoPackets) {
  TwoStacks net;
  net.run(10 * kMillisecond);
  EXPECT_EQ(std::exchange(net.sent, {}).size(), 3U);
  for (int round = 0; round < 10; ++round) {
    net.client.write(net.near, "re");
    net.client.write(net.near, "quest");
    net.run(10 * kMillisecond);
    net.server.write(net.far, "reply");
    net.run(10 * kMillisecond);
  }
  net.run(10 * kSecond);
  EXPECT_EQ(net.sent.size(), 21U);
  EXPECT_EQ(net.client.deadline(), kNoTimer);
}

using ReadSizes = std::set<std::vector<long>>;

// Returns the sequences of sizes that an eager reader gets under 200 seeds.
ReadSizes reads_of(const std::vector<size_t>& writes, int64_t pause = 0,
                   const SocketOptions& options = {}) {
  ReadSizes all;
  for (uint64_t seed = 1; seed <= 200; ++seed) {
    TwoStacks net(seed, options);
    net.run(kSecond);
    std::vector<long> sizes;
    const auto read = [&] {
      if (const long size = net.server.available(net.far); size > 0) {
        net.server.consume(net.far, sizes.emplace_back(size));
      }
      return false;
    };
    for (const size_t size : writes) {
      net.client.write(net.near, std::string(size, 'x'));
      if (pause != 0) net.run(pause, read);
    }
    net.run(50 * kMillisecond, read);
    all.insert(sizes);
  }
  return all;
}

TEST(Transport, SplitsOnlyWritesAboveTheSmallestSegment) {
  EXPECT_EQ(reads_of({48}), (ReadSizes{{48}}));
  EXPECT_EQ(reads_of({49}), (ReadSizes{{49}, {48, 1}}));
  EXPECT_GT(reads_of({20'000}).size(), 20U);
}

TEST(Transport, ConsecutiveWritesArriveJoinedOrApart) {
  EXPECT_EQ(reads_of({1, 2, 4}), (ReadSizes{{7}, {1, 6}, {3, 4}}));
  const std::vector<size_t> writes{8, 1, 2, 4};  // the first is acknowledged at once
  EXPECT_EQ(reads_of(writes, 5 * kMillisecond), (ReadSizes{{8, 1, 2, 4}, {8, 1, 6}}));
  EXPECT_EQ(reads_of(writes, 5 * kMillisecond, {.has_no_delay = true}), (ReadSizes{{8, 1, 2, 4}}));
}

TEST(Transport, TheSendBufferGrowsWhenItIsFilled) {
  TwoStacks net(1);
  net.run(kSecond);
  ASSERT_EQ(net.client.room(net.near), 46'080);
  net.client.write(net.near, std::string(46'080, 'x'));
  EXPECT_EQ(net.client.socket(net.near).events & POLLOUT, 0);
  net.run(kSecond);
  EXPECT_EQ(net.client.room(net.near), 92'160);
  net.client.set_options(net.near, {.send_buffer = 300'000, .has_fixed_send_buffer = true});
  EXPECT_EQ(net.client.room(net.near), 300'000);
}

TEST(Transport, APortInTimeWaitOutlivesTwoProcesses) {
  const auto bind_at = [](int64_t now, bool reused, bool reuses, bool client_closes = false) {
    TwoStacks net(0, {.reuses_address = reused});
    net.run(kSecond);
    if (client_closes) net.client.close(net.near);
    net.run(kSecond);
    net.server.close(net.far);
    net.server.close(net.listener);
    Stack second(kServerEndpoint.address, 0), third = second;
    second.inherit(net.server.lingering_ports());
    third.inherit(second.lingering_ports());
    third.advance(now, now, {});
    const SocketId id = third.open(Protocol::tcp);
    third.set_options(id, {.reuses_address = reuses});
    const int error = third.bind(id, kServerEndpoint);
    return error != 0 ? error : third.listen(id, 1);
  };
  EXPECT_EQ(bind_at(61 * kSecond, false, false), -EADDRINUSE);
  EXPECT_EQ(bind_at(62 * kSecond, false, false), 0);
  EXPECT_EQ(bind_at(3 * kSecond, false, true), -EADDRINUSE);
  EXPECT_EQ(bind_at(3 * kSecond, true, true), 0);
  EXPECT_EQ(bind_at(3 * kSecond, false, false, true), 0);
}

TEST(Transport, TimeoutsAreThoseOfLinux) {
  const auto seconds = [](const SocketOptions& options, bool connects, std::string_view text) {
    TwoStacks net(0, options);
    if (connects) net.run(10 * kMillisecond);
    net.percent_lost = 100;
    net.client.write(net.near, text);
    const int64_t waited = net.seconds_until_error();
    EXPECT_EQ(net.client.take_error(net.near), ETIMEDOUT);
    return waited;
  };
  EXPECT_EQ(seconds({}, false, ""), 127);
  EXPECT_EQ(seconds({}, true, "x"), 924);
  EXPECT_EQ(seconds({.user_timeout = 5 * kSecond}, true, "x"), 5);
  EXPECT_EQ(seconds({.keeps_alive = true}, true, ""), 7'874);
}

TEST(Transport, RecoversAfterAPartitionWithinItsLength) {
  TwoStacks net;
  net.run(kSecond);
  net.percent_lost = 100;
  net.client.write(net.near, std::string(300'000, 'x'));
  net.run(5 * kSecond);
  net.percent_lost = 0;
  const auto has_all = [&] { return net.server.available(net.far) == 300'000; };
  EXPECT_LT(net.run(60 * kSecond, has_all), 1'500 * kMillisecond);
}

TEST(Transport, AClosedWindowIsProbedForAsLongAsThePeerAnswers) {
  TwoStacks net(0, {.receive_buffer = 1'000});
  net.run(kSecond);
  net.client.write(net.near, std::string(1'500, 'x'));
  net.run(2'000 * kSecond);
  ASSERT_EQ(net.server.available(net.far), 1'000);
  net.percent_lost = 100;  // for the news that the window has opened
  net.server.consume(net.far, 1'000);
  net.run(kMillisecond);
  net.percent_lost = 0;
  net.run(121 * kSecond);
  EXPECT_EQ(net.server.available(net.far), 500);
}

TEST(Transport, ARestartedPeerResetsAndOldPacketsAreIgnored) {
  TwoStacks net;
  net.run(kSecond);
  net.client.write(net.near, "old");
  net.run(kSecond);
  const Endpoint local = net.client.socket(net.near).local;
  const SocketId old = net.far;
  const std::vector<Packet> stale = net.sent;
  net.client = Stack(kClientAddress, 0);
  net.client.advance(net.now, net.now, {});
  net.near = net.client.open(Protocol::tcp);
  net.client.bind(net.near, local);
  net.client.connect(net.near, kServerEndpoint);
  net.run(2 * kSecond);
  EXPECT_EQ(net.server.take_error(old), ECONNRESET);
  for (const Packet& packet : stale) {
    net.send(packet);
    if (const std::optional<Packet> refusal = refusal_of(packet)) net.send(*refusal);
  }
  net.run(kSecond);
  net.client.write(net.near, "new");
  net.run(kSecond);
  EXPECT_EQ(net.server.socket(net.far).connection.unread(), "new");
}

TEST(Transport, DamagedPacketsNeitherStallItNorFillItsMemory) {
  for (uint64_t seed = 0; seed < 100; ++seed) {
    TwoStacks net(seed, {.send_buffer = 5'000, .receive_buffer = 5'000});
    Talker first{net.random.bytes(50'000)}, second{net.random.bytes(50'000)};
    int left = 300;
    net.run(kSecond, [&] {
      first.talk(net.client, net.near, net.random);
      second.talk(net.server, net.far, net.random);
      if (net.sent.empty() || --left < 0) return false;
      const auto nudge = [&] { return net.random.next() >> net.random.next() % 64; };
      Packet packet = net.sent[net.random.next() % net.sent.size()];
      packet.kind = static_cast<PacketKind>(net.random.next() % (seed % 2 == 0 ? 5 : 8));
      (left % 2 == 0 ? packet.sequence : packet.acknowledged) += nudge() - 1;
      packet.window = static_cast<uint32_t>(nudge());
      packet.missing = static_cast<uint32_t>(nudge());
      packet.data.resize(nudge() % 7'000);
      net.send(packet);
      return false;
    });
    net.run(2'000 * kSecond);
    ASSERT_LT(net.client.buffered() + net.server.buffered(), 50'000U) << seed;
    ASSERT_LT(net.sent.size(), 3'000U) << seed;
  }
}

}  // namespace
}  // namespace ordain::runner::transport
