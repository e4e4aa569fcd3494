// Programs whose packets cross a link with seeded delay, loss and duplication.
#pragma once

#include <algorithm>
#include <map>
#include <memory>
#include <string>
#include <vector>

#include "tools/programs/runner/limits.h"
#include "tools/programs/runner/os.h"
#include "tools/programs/runner/runner.h"

namespace ordain::runner {

// The node `index` has the address 10.0.0.(index + 1) and the name n(index + 1).
class Wired {
 public:
  static constexpr uint32_t kFirstAddress = 0x0A00'0001;

  struct Node {
    std::unique_ptr<Program> program{};
    int64_t started_at = 0, wake_at = ProgramOutput::kNever;
    bool is_cut_off = false;
    std::string out{}, log{}, why_ended{};
    std::vector<std::string> refused{};
    uint64_t calls = 0;
  };

  explicit Wired(size_t count, uint64_t seed = 1) : nodes(count), random_(seed) {}

  ProgramStart start_of(size_t index) const {
    ProgramNetwork network;
    for (uint32_t i = 0; i < nodes.size(); ++i) {
      network.hosts.push_back({"n" + std::to_string(i + 1), kFirstAddress + i});
    }
    network.self = network.hosts[index];
    return {
        .seed = index, .wall_offset = now, .network = std::make_shared<ProgramNetwork>(network)};
  }

  void start(size_t index, std::unique_ptr<Program> program) {
    nodes[index].program = std::move(program);
    nodes[index].started_at = nodes[index].wake_at = now;
  }

  void kill(size_t index) { step(index, {.kill = true}); }

  void run_for(int64_t duration) {
    for (const int64_t until = now + duration;;) {
      const auto next = std::min_element(nodes.begin(), nodes.end(),
                                         [](auto& a, auto& b) { return a.wake_at < b.wake_at; });
      const int64_t arrival = in_flight_.empty() ? INT64_MAX : in_flight_.begin()->first;
      now = std::min({next->wake_at, arrival, until});
      if (now == until) return;
      now == arrival ? deliver(in_flight_.extract(in_flight_.begin()).mapped())
                     : step(next - nodes.begin(), {});
    }
  }

  std::vector<Node> nodes;
  int64_t now = 0;
  uint64_t percent_lost = 0, percent_repeated = 0;
  std::vector<Packet> sent;
  size_t steps = 0;

 private:
  void step(size_t index, ProgramInput input) {
    Node& node = nodes[index];
    input.now = now - node.started_at;
    input.wall_offset = node.started_at;
    input.schedule = random_.next();
    const ProgramOutput output = node.program->step(input);
    ++steps;
    for (const ProgramOutput::Piece& piece : output.pieces) {
      node.out += piece.text;
      for (const Packet& packet : piece.packets) send(packet);
    }
    node.log += output.log;
    node.refused.insert(node.refused.end(), output.refused.begin(), output.refused.end());
    node.calls = output.calls;
    node.why_ended = output.why_ended;
    node.wake_at = output.wake_at + (output.wake_at == INT64_MAX ? 0 : node.started_at);
    if (output.end != ProgramEnd::running) node.program.reset();
  }

  void send(const Packet& packet) {
    sent.push_back(packet);
    if (random_.next() % 100 < percent_lost) return;
    do {
      in_flight_.emplace(now + kMillisecond + random_.next() % kMillisecond, packet);
    } while (random_.next() % 100 < percent_repeated);
  }

  void deliver(const Packet& packet) {
    const size_t index = packet.to - kFirstAddress;
    if (nodes.at(index).is_cut_off || nodes.at(packet.from - kFirstAddress).is_cut_off) return;
    if (nodes[index].program) return step(index, {.packets = {packet}});
    if (const std::optional<Packet> refusal = refusal_of(packet)) send(*refusal);
  }

  SplitMix random_;
  std::multimap<int64_t, Packet> in_flight_;
};

}  // namespace ordain::runner
