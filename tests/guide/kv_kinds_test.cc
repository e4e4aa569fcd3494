// The bundled key-value clients in a protocol with two kinds of server.
#include <gtest/gtest.h>
#include <ordain/api.h>
#include <ordain/kv.h>

namespace ordain::kv_kinds_test {
namespace {

struct Settings {};

struct Spare {
  using Config = Settings;
  using Messages = std::variant<>;
  BOOST_DESCRIBE_CLASS(Spare, (), (), (), ())

  Spare(const Config& /*config*/, NodeId /*self*/) {}
};

struct Front {
  using Config = Settings;
  using Messages = std::variant<kv::Request>;
  kv::Store store;
  BOOST_DESCRIBE_CLASS(Front, (), (store), (), ())

  Front(const Config& /*config*/, NodeId /*self*/) {}
  void on(const kv::Request& request, NodeId from, Context<Front>& ctx) {
    ctx.send(from, kv::Reply{request.command.sequence, store.apply(request.command), kNoNode});
  }
};

TEST(KvKinds, TheClientsSendOnlyToTheKindThatTakesRequests) {
  Protocol protocol = make_protocol("store", "One server has the data.");
  add_servers<Spare>(protocol, "spare");
  add_servers<Front>(protocol, "front", 1);
  kv::add_clients(protocol, kv::Workloads::registers, kv::Responders::every_server);
  Registry registry;
  registry.add(std::move(protocol));
  const Scenario scenario = api::load_text(registry, R"({"protocol": "store", "nodes": 4, "seed": 1,
      "clients": {"count": 3, "operations": 30}, "network": {"loss": "20%"}})");

  const api::RunOutcome outcome = api::run(registry, scenario, {.keep_trace = true});
  EXPECT_EQ(outcome.result.verdict, Verdict::pass);
  std::set<std::string> receivers;
  for (const TraceEvent& event : outcome.result.trace) {
    if (event.kind == EventKind::deliver && event.payload.is<kv::Request>())
      receivers.insert(outcome.names.node(event.node));
  }
  EXPECT_EQ(receivers, std::set<std::string>{"n4"});
}

}  // namespace
}  // namespace ordain::kv_kinds_test
