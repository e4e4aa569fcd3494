// The steps of procedures, one at a time, and the errors for their misuse.
#include <gtest/gtest.h>
#include <ordain/api.h>
#include <ordain/procedure.h>
#include <ordain/property.h>
#include <ordain/protocol.h>
#include <ordain/script.h>

#include "sim/core/wire.h"

namespace ordain::procedures_test {
namespace {

BOOST_DEFINE_ENUM_CLASS(PeerArea, log)
BOOST_DEFINE_ENUM_CLASS(PeerTimer, unused)

struct Number {
  uint64_t value = 0;
};
struct Count {  // returns how many of these its receiver has handled
  using Reply = Number;
};
struct Add {
  using Reply = Number;
  uint64_t value = 0;
};
struct Relay {  // its handler is a procedure, which asks n3 to count
  using Reply = Number;
};
struct Silent {
  using Reply = Number;
  bool sends = false;  // its handler sends the reply, and does not return it
};
struct Void {
  using Reply = Number;
};
struct Unlisted {
  using Reply = Number;
};
struct Note {
  enum class Reply : uint8_t { none };  // this makes it no request
};
struct Seen {
  uint64_t value = 0;
};
BOOST_DESCRIBE_STRUCT(Number, (), (value))
BOOST_DESCRIBE_STRUCT(Count, (), ())
BOOST_DESCRIBE_STRUCT(Add, (), (value))
BOOST_DESCRIBE_STRUCT(Relay, (), ())
BOOST_DESCRIBE_STRUCT(Silent, (), (sends))
BOOST_DESCRIBE_STRUCT(Void, (), ())
BOOST_DESCRIBE_STRUCT(Unlisted, (), ())
BOOST_DESCRIBE_STRUCT(Note, (), ())
BOOST_DESCRIBE_STRUCT(Seen, (), (value))

constexpr NodeId kN2(1), kN3(2);
constexpr Retry kRetry{milliseconds(100)};
using Results = std::vector<uint64_t>;

struct Peer;
using PeerFlow = Flow<Peer>;
void (*begin_n1)(Peer&) = nullptr;

struct Peer {
  using Ctx = Context<Peer>;
  struct Config {};
  using Messages = std::variant<Count, Add, Relay, Silent, Void, Note>;
  using Timer = PeerTimer;  // the procedures' timers follow it
  using Area = PeerArea;
  using Records = std::variant<Number>;

  uint64_t count = 0;
  Results results;
  Procedures procedures;
  BOOST_DESCRIBE_CLASS(Peer, (), (count, results, procedures), (), ())

  Peer(const Config& /*config*/, NodeId /*self*/) {}
  static Peer recover(const Config& config, NodeId self, const Durable& disk) {
    Peer peer(config, self);
    disk.read_log<Number>(Area::log, [&](const Payload& record) {
      peer.results.push_back(record.as<Number>().value);
    });
    return peer;
  }
  void on_start(Ctx& ctx) {
    if (ctx.self() == NodeId(0)) begin_n1(*this);
  }
  static void on_timer(Timer /*timer*/, Ctx& /*ctx*/) { FAIL(); }
  Number on(const Count& /*request*/, NodeId /*from*/, Ctx& /*ctx*/) { return {++count}; }
  static Number on(const Add& add, NodeId /*from*/, Ctx& ctx) {
    return {add.value + ctx.self().value};
  }
  static Procedure<Number> on(const Relay& /*request*/, NodeId /*from*/, PeerFlow& flow) {
    co_return co_await flow.ask(kN3, Count{}, kRetry);
  }
  static std::optional<Number> on(const Silent& request, NodeId from, Ctx& ctx) {
    if (request.sends) ctx.send(from, Number{});
    return std::nullopt;
  }
  static void on(const Void& /*request*/, NodeId /*from*/, Ctx& /*ctx*/) {}
  static void on(const Note& /*note*/, NodeId /*from*/, Ctx& /*ctx*/) {}
  void note(uint64_t result) { results.push_back(result); }
};

// No count is seen twice, unless a reply has answered the wrong request.
struct SeenOnce : Hears<SeenOnce, Seen> {
  static constexpr PropertyText kText{"seen_once", "no value is seen twice"};
  void on(const Seen& fact, const FactEvent& at, Report& report) {
    if (!values.insert(fact.value).second) report.violated(name(), "again", at);
  }
  std::set<uint64_t> values;
  BOOST_DESCRIBE_CLASS(SeenOnce, (), (values), (), ())
};

void register_peers(Registry& registry) {
  Protocol protocol = make_protocol<Peer>("peers", "They run one procedure.");
  add_property<SeenOnce>(protocol);
  add_fact<Seen>(protocol);
  registry.add(std::move(protocol));
}

constexpr const char* kPeers = R"({"name": "p", "protocol": "peers", "nodes": 3})";

template <auto kProcedure>
Script script_of() {
  begin_n1 = [](Peer& peer) { peer.procedures.start<kProcedure>(); };
  return Script(kPeers, register_peers);
}

const Results& results(const Script& script) { return script.state<Peer>("n1").results; }
std::string procedures(const Script& script, const char* node = "n1") {
  return to_json(script.state<Peer>(node).procedures);
}

Procedure<> count_twice(PeerFlow& flow) {
  for (uint64_t i = 1; i <= 2; ++i) {
    const Number number = co_await flow.ask(kN2, Count{}, kRetry);
    flow.append(PeerArea::log, i, number);
    flow.fact(Seen{i});
    flow.send(kN3, Note{});
    flow.call(&Peer::note, number.value);
  }
}

TEST(Procedure, TakesEachStepOnce) {
  Script script = script_of<count_twice>();
  script.settle({"n1", "n2"});
  EXPECT_EQ(results(script), (Results{1, 2}));
  EXPECT_EQ(script.in_flight<Note>("n1", "n3").size(), 2U);
  EXPECT_EQ(procedures(script), "[]");
  EXPECT_THROW(script.fire("n1", "procedure-retry"), ScriptError);
  script.crash("n1");
  script.restart("n1");
  EXPECT_EQ(results(script), (Results{1, 2}));  // from its log
  script.finish();
}

TEST(Procedure, RetriesAndIgnoresTheRepliesToEarlierRequests) {
  Script script = script_of<count_twice>();
  script.fire("n1", "procedure-retry");
  script.deliver<Count>("n1", "n2");
  script.deliver<Count>("n1", "n2");
  script.deliver<Number>("n2", "n1");
  script.deliver<Number>("n2", "n1");
  EXPECT_EQ(results(script), Results{1});
  script.settle();
  EXPECT_EQ(results(script), (Results{1, 3}));
  script.finish();
}

Procedure<> count_once(PeerFlow& flow) {
  const Number number = co_await flow.ask(kN2, Count{}, kRetry);
  flow.fact(Seen{number.value});
}

// Each incarnation sends an equal request, and the network may deliver the first reply to both.
TEST(Procedure, IgnoresTheRepliesFromBeforeACrash) {
  Script script = script_of<count_once>();
  script.deliver<Count>("n1", "n2");
  script.duplicate<Number>("n2", "n1");
  script.crash("n1");
  script.restart("n1");
  script.settle();
  script.finish();

  Registry registry;
  register_peers(registry);
  const auto load = [&](const std::string& more) {
    return api::load_text(registry, R"({"name": "p", "protocol": "peers", "nodes": 3, )" + more);
  };
  const Scenario one_crash =
      load(R"("explore": {"crashes": 1, "timeouts": 0, "duplications": 1}})");
  EXPECT_EQ(api::explore(registry, one_crash).status, api::Status::passed);
  // The property can fail: n2 forgets its count, and n1 asks again.
  EXPECT_EQ(api::explore(registry, load(R"("explore": {"crashes": 2, "timeouts": 0}})")).status,
            api::Status::failed);
}

Procedure<> ask_quorum(PeerFlow& flow) {
  const auto replies = co_await flow.quorum(flow.servers(), Add{10}, kRetry);
  for (const auto& [node, number] : replies) flow.call(&Peer::note, number.value);
  const auto all = co_await flow.quorum(flow.servers(), Add{20}, kRetry, 3);
  flow.call(&Peer::note, all.size());
}

TEST(Procedure, AwaitsAQuorumOfDistinctNodes) {
  Script script = script_of<ask_quorum>();
  EXPECT_EQ(procedures(script), R"([{"name":"ask_quorum","waits_in":"quorum Add",)"
                                R"("unanswered":[1,2],"step":1,"number":1}])");
  script.deliver<Add>("n1", "n3");
  script.deliver<Number>("n3", "n1");
  EXPECT_EQ(results(script), (Results{10, 12}));
  script.duplicate<Add>("n1", "n3");
  script.settle({"n1", "n3"});
  script.fire("n1", "procedure-retry");
  EXPECT_EQ(script.in_flight<Add>("n1", "n3").size(), 0U);
  EXPECT_EQ(results(script), (Results{10, 12}));
  script.settle();
  EXPECT_EQ(results(script), (Results{10, 12, 3}));
}

Procedure<> ask_all(PeerFlow& flow) {
  const std::vector<std::pair<NodeId, Add>> requests{{kN3, {10}}, {kN2, {20}}, {kN3, {30}}};
  const auto replies = co_await flow.all(requests, kRetry);
  for (const Number& number : replies) flow.call(&Peer::note, number.value);
  const auto none = co_await flow.all(std::vector<NodeId>(), Add{}, kRetry);
  flow.call(&Peer::note, none.size());
}

TEST(Procedure, GetsAllRepliesInTheOrderOfTheRequests) {
  Script script = script_of<ask_all>();
  script.deliver<Add>("n1", "n3", [](const Add& add) { return add.value == 30; });
  script.settle();
  EXPECT_EQ(results(script), (Results{12, 21, 32, 0}));
}

Procedure<uint64_t> time_out(PeerFlow& flow) {
  const LocalTime before = flow.monotonic();
  const auto reply = co_await flow.ask(kN2, Silent{}, Timeout{seconds(1), milliseconds(300)});
  co_await flow.sleep(seconds(2));
  co_return reply ? 0 : static_cast<uint64_t>((flow.monotonic() - before).ns / seconds(1).ns);
}
Procedure<> time_out_twice(PeerFlow& flow) {
  for (int i = 0; i < 2; ++i) flow.call(&Peer::note, co_await time_out(flow));
}

TEST(Procedure, TimesOutSleepsAndAwaitsAnInnerProcedure) {
  Script script = script_of<time_out_twice>();
  script.run_until([&] { return results(script).size() == 2; });
  EXPECT_EQ(results(script), (Results{3, 3}));
  EXPECT_EQ(procedures(script), "[]");
}

Procedure<> ask_relay(PeerFlow& flow, uint64_t tag) {
  const Number number = co_await flow.ask(kN2, Relay{}, kRetry);
  flow.call(&Peer::note, tag + number.value);
}
Procedure<> start_two(PeerFlow& flow) {
  flow.start<ask_relay>(10U);
  flow.start<ask_relay>(20U);
  co_await flow.sleep(seconds(1));
  flow.call([](Peer& peer) { peer.procedures.stop<ask_relay>(); });
}

TEST(Procedure, AHandlerRunsOnceForEachRequestUntilItEnds) {
  Script script = script_of<start_two>();
  script.duplicate<Relay>("n1", "n2");
  script.settle({"n1", "n2"});
  EXPECT_EQ(script.in_flight<Count>("n2", "n3").size(), 2U);
  script.settle();
  EXPECT_EQ(results(script), (Results{11, 22}));
  EXPECT_EQ(procedures(script, "n2"), "[]");
}

TEST(Procedure, EndsWhenItIsStopped) {
  Script script = script_of<start_two>();
  script.fire("n1", "procedure-sleep");
  EXPECT_EQ(procedures(script), "[]");
  EXPECT_THROW(script.fire("n1", "procedure-retry"), ScriptError);
  script.settle();
  EXPECT_EQ(results(script), Results{});
}

template <bool kCommits>
Procedure<> decide(PeerFlow& flow) {
  co_await flow.sleep(seconds(1));
  flow.call(&Peer::note, kCommits);
}

TEST(Procedure, TwoWithOneNameAreDifferentStates) {
  const auto hash = [](const Script& script) { return hash_of(script.state<Peer>("n1")); };
  const uint64_t commits = hash(script_of<decide<true>>());
  EXPECT_EQ(hash(script_of<decide<true>>()), commits);
  EXPECT_NE(hash(script_of<decide<false>>()), commits);
}

Procedure<> loops(PeerFlow& flow) {
  for (;;) {
    for (int i = 0; i < 100; ++i) flow.pick(2);
    co_await flow.sleep(milliseconds(1));
  }
}
Procedure<> starts_again(PeerFlow& flow) {
  for (int i = 0; i < 100; ++i) flow.pick(2);
  co_await flow.sleep(milliseconds(50));
  flow.start<starts_again>();
}

TEST(Procedure, AnEndlessLoopIsUndecidedUnlessItStartsItselfAgain) {
  Registry registry;
  register_peers(registry);
  const Scenario scenario =
      api::load_text(registry, R"({"protocol": "peers", "nodes": 1, "duration": "5s"})");
  begin_n1 = [](Peer& peer) { peer.procedures.start<loops>(); };
  EXPECT_EQ(api::run(registry, scenario).result.verdict, Verdict::undecided);
  begin_n1 = [](Peer& peer) { peer.procedures.start<starts_again>(); };
  EXPECT_EQ(api::run(registry, scenario).result.verdict, Verdict::pass);
}

struct Guard {
  PeerFlow& flow;
  ~Guard() { flow.call(&Peer::note, 7U); }
};
Procedure<> guarded(PeerFlow& flow) {
  const Guard guard{flow};
  co_await flow.ask(kN2, Count{}, kRetry);
}

TEST(Procedure, AWaitDoesNotEndAScope) {
  Script script = script_of<guarded>();
  EXPECT_EQ(results(script), Results{});
  script.settle();
  EXPECT_EQ(results(script), Results{7});
}

TEST(Procedure, ACallKeepsItsNumberOnTheWireAndInALie) {
  Catalogue catalogue;
  catalogue.add_node<Peer>();
  Payload reply = Payload::make(Number{3});
  reply.set_call(9);
  EXPECT_NE(reply, Payload::make(Number{3}));
  EXPECT_EQ(catalogue.read(catalogue.write(reply).value()).value(), reply);
  EXPECT_EQ(reply.corrupted(1).call(), 9U);
}

uint64_t global = 0;  // it changes after the first step
Procedure<> other_arguments(PeerFlow& flow) { co_await flow.ask(kN2, Add{global}, kRetry); }
Procedure<> other_step(PeerFlow& flow) {
  if (global > 0) flow.send(kN2, Note{});
  co_await flow.sleep(seconds(1));
}
Procedure<> ends_early(PeerFlow& flow) {
  if (global == 0) co_await flow.sleep(seconds(1));
}
Procedure<> hides_the_error(PeerFlow& flow) {
  try {
    flow.send(kN2, Add{global});
  } catch (const std::exception&) {
    flow.log("caught");
  }
  co_await flow.sleep(seconds(1));
}
Procedure<> catches(PeerFlow& flow) {
  try {
    flow.call([](Peer& /*peer*/) { throw std::runtime_error("refused"); });
  } catch (const std::runtime_error&) {
    co_return;
  }
}
Procedure<> lacks_await(PeerFlow& flow) {
  static_cast<void>(flow.sleep(seconds(1)));
  co_return;
}
Procedure<> lacks_inner_await(PeerFlow& flow) {
  static_cast<void>(count_once(flow));
  co_await flow.sleep(seconds(1));
}
Procedure<> awaits_a_stranger(PeerFlow& /*flow*/) { co_await std::suspend_always(); }
Procedure<> needs_too_many(PeerFlow& flow) {
  co_await flow.quorum(flow.servers(), Count{}, kRetry, 4);
}
Procedure<> retries_at_once(PeerFlow& flow) { co_await flow.ask(kN2, Count{}, Retry{}); }
Procedure<> asks_void(PeerFlow& flow) { co_await flow.ask(kN2, Void{}, kRetry); }
Procedure<> asks_sender(PeerFlow& flow) { co_await flow.ask(kN2, Silent{true}, kRetry); }
Procedure<> asks_unlisted(PeerFlow& flow) { co_await flow.ask(kN2, Unlisted{}, kRetry); }
Procedure<> overwrites(PeerFlow& flow) {
  flow.call([](Peer& peer) { peer.procedures = {}; });
  co_return;
}
Procedure<> throws_inside(PeerFlow& flow) {
  co_await flow.sleep(seconds(1));
  throw std::runtime_error("its own error");
}
Procedure<> throws(PeerFlow& flow) { co_await throws_inside(flow); }
struct Stranger {
  struct Config {};
};
Procedure<> of_a_stranger(Flow<Stranger>& /*flow*/) { co_return; }

template <auto kProcedure>
void expect_error(const std::string& text) {
  global = 0;
  begin_n1 = [](Peer& peer) { peer.procedures.start<kProcedure>(); };
  std::string error;
  try {
    Script script(kPeers, register_peers);
    global = 1;
    script.run_until([] { return false; });
  } catch (const ScriptError& thrown) {
    error = thrown.what();
  }
  EXPECT_NE(error.find(text), std::string::npos) << error;
  EXPECT_NE(error.find("no_exception"), std::string::npos) << error;
}

TEST(Procedure, ADifferentRepetitionIsAnErrorThatNamesTheStep) {
  expect_error<other_arguments>("step 1 was ask Add, and now has other arguments");
  expect_error<other_step>("step 1 was sleep, and is now send Note");
  expect_error<ends_early>("ends_early differs when it is repeated: it now ends before step 1");
  expect_error<hides_the_error>("step 1 was send Add, and now has other arguments");
}

TEST(Procedure, AMistakeIsAnErrorThatNamesIt) {
  expect_error<catches>("catches an exception from step 1 (call)");
  expect_error<lacks_await>("without co_await after step 1 (sleep)");
  expect_error<lacks_inner_await>("without co_await after step 1 (ask Count)");
  expect_error<awaits_a_stranger>("neither a step nor a procedure");
  expect_error<needs_too_many>("needs 4 replies from 3 nodes");
  expect_error<retries_at_once>("no time between its retries");
  expect_error<asks_void>("reply to Void, but Peer's handler returns nothing");
  expect_error<asks_sender>("Peer's handler sends it with send()");
  expect_error<asks_unlisted>("reply to Unlisted, but Peer does not list it");
  expect_error<overwrites>("has overwritten `procedures`");
  expect_error<throws>("its own error");
  expect_error<of_a_stranger>("takes a Flow<Stranger>, but a Peer has started it");
  EXPECT_THROW(Procedures().start<count_once>(), AssertionError);
}

}  // namespace
}  // namespace ordain::procedures_test
