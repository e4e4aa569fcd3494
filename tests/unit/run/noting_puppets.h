// Nodes that report numbers, and a property that watches them.
#pragma once

#include <algorithm>

#include "sim/run/run_spec.h"
#include "tests/support/lab.h"

namespace ordain::test {

// A property made of lambdas, kept in the specification.
struct Watch : PropertyOf<Watch> {
  PropertyKind what = PropertyKind::always;
  uint64_t bad = ~uint64_t{0};     // noting this is a violation
  uint64_t unsure = ~uint64_t{0};  // from here on it cannot tell
  uint64_t goal = 0;               // of kind eventually: how many notes after healing
  uint64_t noted = 0;
  std::vector<NodeId> core;
  NodeId needed;  // no core suffices without it

  bool core_suffices(const std::vector<NodeId>& drawn) const override {
    return !needed.valid() || std::count(drawn.begin(), drawn.end(), needed) > 0;
  }
  std::string_view name() const override { return "watch"; }
  PropertyKind kind() const override { return what; }
  std::vector<const FactType*> facts() const override { return {&kFactType<Noted>}; }
  void on_fact(const FactEvent& event, Report& report) override {
    ++noted;
    const uint64_t number = event.fact.as<Noted>().number;
    if (number == bad) report.violated(name(), "noted " + std::to_string(number), event);
    if (number == unsure) report.undecided(name(), "too much was noted");
    if (what == PropertyKind::sometimes && number == 3) report.probe(name());
  }
  void on_heal(const std::vector<NodeId>& healed) override {
    core = healed;
    noted = 0;
  }
  std::string pending() const override {
    return noted >= goal ? "" : std::to_string(goal - noted) + " notes";
  }
};

inline std::function<std::unique_ptr<Property>()> make(Watch watch) {
  return [watch] { return std::make_unique<Watch>(watch); };
}

inline RunSpec puppets(uint32_t servers, Puppet::Config script, uint32_t clients = 0) {
  RunSpec out;
  out.group().servers = servers;
  out.group().clients = clients;
  out.group().quorum = servers / 2 + 1;
  const auto shared = std::make_shared<const Puppet::Config>(std::move(script));
  out.group().build = [nodes = servers + clients, shared] {
    std::vector<std::unique_ptr<NodeTable>> tables;
    tables.push_back(std::make_unique<TypedNodes<Puppet>>(shared, nodes));
    return tables;
  };
  out.network.all.delay = Distribution::constant(milliseconds(1));
  out.duration = seconds(1);
  out.liveness.bound = seconds(1);
  return out;
}

// Notes 1, 2, 3, ... every 100 ms at each node.
inline Puppet::Config noting() {
  Puppet::Config script;
  script.start = [](Puppet&, Ctx& ctx) { ctx.set_timer(Puppet::Timer::first, milliseconds(100)); };
  script.timer = [](Puppet& self, Puppet::Timer, uint64_t, Ctx& ctx) {
    ctx.fact(Noted{++self.number});
    ctx.send(NodeId((ctx.self().value + 1) % ctx.servers()), Poke{self.number});
    ctx.set_timer(Puppet::Timer::first, milliseconds(100));
  };
  return script;
}

}  // namespace ordain::test
