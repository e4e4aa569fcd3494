// A failure that needs an event between a node's step and its message to itself shrinks by steps.
#include <gtest/gtest.h>

#include <utility>

#include "sim/explore/shrink/shrink.h"
#include "sim/scenario/prepared_run.h"
#include "tools/library/ordain/property.h"
#include "tools/library/ordain/protocol.h"

namespace ordain::relay {

struct Settings {};
struct Request {};
struct Complete {};
struct Heartbeat {};
BOOST_DESCRIBE_STRUCT(Request, (), ())
BOOST_DESCRIBE_STRUCT(Complete, (), ())
BOOST_DESCRIBE_STRUCT(Heartbeat, (), ())
BOOST_DEFINE_ENUM_CLASS(Alarm, heartbeat, request)

// n1 begins a job for each request of n2 and n3, and completes it in a second handler.
struct Server {
  using Ctx = Context<Server>;
  using Config = Settings;
  using Messages = std::variant<Request, Complete, Heartbeat>;
  using Timer = Alarm;
  uint32_t jobs = 0;
  bool has_overlapped = false;
  BOOST_DESCRIBE_CLASS(Server, (), (jobs, has_overlapped), (), ())

  Server(const Config&, NodeId) {}
  void on_start(Ctx& ctx) {
    if (ctx.self() == NodeId(0)) return;
    ctx.set_timer(Timer::request, milliseconds(200 + 50 * ctx.self().value));
    ctx.set_timer(Timer::heartbeat, milliseconds(20));
  }
  void on_timer(Timer timer, Ctx& ctx) {
    if (timer == Timer::request) return ctx.send(NodeId(0), Request{});
    ctx.send(NodeId(3 - ctx.self().value), Heartbeat{});
    if (ctx.now() < LocalTime{} + milliseconds(200))
      ctx.set_timer(Timer::heartbeat, milliseconds(20));
  }
  void on(const Request&, NodeId, Ctx& ctx) {
    has_overlapped |= jobs++ > 0;
    ctx.send(ctx.self(), Complete{});
  }
  void on(const Complete&, NodeId, Ctx&) { --jobs; }
  void on(const Heartbeat&, NodeId, Ctx&) {}
};

namespace {

// The invariant also fails within every step that begins a job, where nothing may check it.
Registry relay_registry() {
  Protocol protocol = make_protocol<Server>("relay", "Jobs.", Table<Settings>("relay"));
  add_invariant(protocol, {"one_job", "jobs do not overlap"},
                [](const NodeStates& nodes) -> std::string {
                  for (const auto& [id, state] : nodes.running<Server>()) {
                    if (state.jobs > 0 || state.has_overlapped) return "jobs overlap";
                  }
                  return "";
                });
  Registry registry;
  registry.add(std::move(protocol));
  return registry;
}

Scenario relay_scenario(const std::string& members, const Registry& registry) {
  return load_scenario(
      R"({"protocol": "relay", "nodes": 3, "duration": "1s", "liveness": false, )" + members + "}",
      "relay", registry);
}

TEST(OwnMessages, OneThatWaitsBehindABacklogIsAStep) {
  const Registry registry = relay_registry();
  const Scenario paused = relay_scenario(
      R"("faults": [{"at": "200ms", "pause": "n1", "for": "500ms"},
                    {"at": "100ms", "pause": ["n2", "n3"], "for": "10ms"}])",
      registry);
  ShrinkOptions options;
  options.max_steps = 100'000;
  const ShrinkOutcome outcome = shrink(paused, registry, options);
  EXPECT_TRUE(outcome.by_steps);
  EXPECT_EQ(outcome.shrunk.steps, 6U);  // a timer, a request and a completion for each job
  EXPECT_NE(outcome.story.find("overtaken"), std::string::npos) << outcome.story;
}

TEST(OwnMessages, AnOverrideLetsOneWait) {
  const Registry registry = relay_registry();
  const auto violations = [&](const std::string& delay) {
    const std::string overrides = R"("overrides": {"n1>n1#1 delay": ")" + delay + "\"}";
    return prepare_run(relay_scenario(overrides, registry), registry).run().violations.size();
  };
  EXPECT_EQ(violations("1ms"), 0U);
  EXPECT_EQ(violations("100ms"), 1U);
}

TEST(OwnMessages, NoOtherOverrideActsOnOne) {
  const Registry registry = relay_registry();
  const auto unused = [&](const std::string& entry) {
    const Scenario scenario = relay_scenario(R"("overrides": {)" + entry + "}", registry);
    return prepare_run(scenario, registry).run().unsent_overrides.size();
  };
  EXPECT_EQ(unused(R"("n1>n1#1 delay": "1ms")"), 0U);
  EXPECT_EQ(unused(R"("n1>n1#1 drop": 1)"), 1U);
}

}  // namespace
}  // namespace ordain::relay
