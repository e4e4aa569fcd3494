// A timed run of a generated protocol is a path of the model checker, with the same states.
//
// The model checker handles a node's messages to itself within the sending step, so a node is
// compared only while it has none pending. For the same reason, a comparison ends if another event
// of the node overtakes such a message, and their handlers write only to a disk that takes time.
#include <gtest/gtest.h>

#include <set>

#include "sim/base/rng.h"
#include "sim/explore/exhaustive/global_model.h"
#include "sim/explore/steps/cluster.h"
#include "sim/run/run.h"
#include "sim/scenario/add_nodes.h"
#include "tests/support/paths.h"

namespace ordain {
namespace {

constexpr uint32_t kNodes = 3;

struct Token {
  uint64_t value = 0;
};
BOOST_DESCRIBE_STRUCT(Token, (), (value))
BOOST_DEFINE_ENUM_CLASS(Alarm, ring)

// Its state is a hash of all its inputs, and decides its effects.
struct Generated {
  using Ctx = Context<Generated>;
  using Messages = std::variant<Token>;
  using Records = std::variant<Token>;
  using Timer = Alarm;
  enum class Area : uint8_t { only };
  struct Config {
    uint64_t seed = 0;
    bool has_slow_disk = false;
    bool skips_indexes = false;
  };

  uint64_t hash = 0, last_index = 0;
  BOOST_DESCRIBE_CLASS(Generated, (), (hash, last_index), (), ())

  Generated(const Config& config, NodeId self) : hash(derive_key(config.seed, self.value)) {}
  static Generated recover(const Config& config, NodeId self, const Durable& disk) {
    Generated out(config, self);
    const auto take = [&](const Payload& record) {
      out.hash = derive_key(out.hash, record.hash());
    };
    out.last_index = disk.read_log(Area::only, take).last;
    return out;
  }
  void on_start(Ctx& ctx) { react(0, true, ctx); }
  void on_timer(Timer, uint64_t key, Ctx& ctx) { react(key, true, ctx); }
  void on(const Token& token, NodeId from, Ctx& ctx) {
    react(token.value, from != ctx.self() || ctx.config().has_slow_disk, ctx);
  }

  void react(uint64_t input, bool may_write, Ctx& ctx) {
    for (int i = 0; i < 4; ++i) {
      hash = derive_key(hash, input);
      const uint64_t kind = draw(hash, 0) % 12, key = draw(hash, 1) % 2;
      const NodeId to(draw(hash, 2) % kNodes);
      const Duration time = milliseconds(static_cast<int64_t>(draw(hash, 3) % 4));
      if (kind < 3) ctx.send(to, Token{hash});
      if (kind == 3) ctx.send_urgent(to, Token{hash});
      if (kind == 4) ctx.set_timer(Alarm::ring, time, key);
      if (kind == 5) ctx.work(Alarm::ring, time, key);
      if (kind == 6) ctx.cancel_timer(Alarm::ring, key);
      if (!may_write) continue;
      if (kind == 7) ctx.put(Area::only, Token{hash});
      if (kind == 8) ctx.append(Area::only, ++last_index, Token{hash});
      if (kind == 9) ctx.append_unforced(Area::only, ++last_index, Token{hash});
      if (kind == 11 && ctx.config().skips_indexes) ++last_index;
      if (kind == 10) ctx.flush();
    }
  }
};

RunSpec generated_spec(uint64_t seed, bool skips_indexes = false) {
  const Generated::Config config{seed, seed % 2 == 0, skips_indexes};
  const Distribution varying = Distribution::uniform(nanoseconds(1), milliseconds(3));
  const std::array delays{Distribution::constant({}), Distribution::constant(milliseconds(1)),
                          varying};
  RunSpec out;
  out.group().servers = kNodes;
  out.group().build = [config] {
    std::vector<std::unique_ptr<NodeTable>> tables;
    add_nodes<Generated>(config, kNodes, tables);
    return tables;
  };
  out.network.all.delay = delays.at(seed % 3);
  out.network.all.fifo = seed % 5 == 0;
  if (config.has_slow_disk) out.disk.latency = varying;
  return out;
}

uint64_t hash_of(const InspectedNode& node, const Barrier& barrier) {
  Encoder out;
  out.word(node.up ? 1 : 0);
  if (node.up) node.table->encode(node.slot, out);
  barrier.encode(out);
  return hash_bytes(out.data(), out.size());
}

// Keeps the model's states that match a timed run so far.
class Follower {
 public:
  explicit Follower(const RunSpec& spec)
      : model_(spec, unbounded()), is_fifo_(spec.network.all.fifo) {
    for (const InitialState& first : model_.initial()) states_.insert(first.words);
  }

  void take(StepKind kind, const TraceEvent& event) {
    for (const State& state : std::exchange(states_, {})) {
      if (kind == StepKind::deliver && !is_fifo_ && lose_if_idle(state, event)) continue;
      add_successors(state, [&](const ExploreStep& step) {
        if (step.kind != kind || step.node != event.node) return false;
        const LocalEvent local = model_.graph().event_of(state[step.node.value], step.event);
        if (kind == StepKind::timer) return local.timer.key == event.a;
        return kind != StepKind::deliver ||
               (local.from == event.peer && local.message == event.payload);
      });
    }
  }

  // On a FIFO link, the messages that a crashed node never sent must not block its later ones.
  void lose_unsent(const World& world, NodeId sender) {
    std::multiset<uint64_t> sent;
    for (const World::Enabled& event : world.enabled()) {
      if (event.message != nullptr && event.from == sender) sent.insert(event.message->hash());
    }
    for (size_t known = 0; std::exchange(known, states_.size()) != states_.size();) {
      for (const State& state : std::set(states_)) {
        add_successors(state, [&](const ExploreStep& step) {
          if (step.kind != StepKind::drop) return false;
          const MessageKind& message = model_.graph().message(step.event);
          const auto first = state.begin() + model_.first_message();
          return message.from == sender &&
                 std::cmp_greater(std::count(first, state.end(), step.event),
                                  sent.count(message.payload.hash()));
        });
      }
    }
  }

  void compare(const World& world, NodeId node) {
    const uint64_t timed =
        hash_of({&world.table(node), world.slot(node), world.is_up(node)}, *world.barrier(node));
    std::erase_if(states_, [&](const State& state) {
      const LocalState& local = model_.graph().state(state[node.value]);
      return timed !=
             hash_of({&model_.graph().steps().table(node), local.place, local.up}, *local.disk);
    });
  }

  bool has_path() const { return !states_.empty(); }

 private:
  using State = std::vector<uint32_t>;

  static ExploreSpec unbounded() {
    ExploreSpec out;
    out.crashes = out.timeouts = {Bound::kAny};
    return out;
  }

  // The model skips a delivery that changes nothing. Its message would only lengthen the state.
  bool lose_if_idle(State state, const TraceEvent& event) {
    Moves moves;
    model_.expand(state, moves);
    const StepGraph& graph = model_.graph();
    const uint32_t local = state[event.node.value];
    const auto idle =
        std::find_if(state.begin() + model_.first_message(), state.end(), [&](uint32_t number) {
          const MessageKind& message = graph.message(number);
          return message.from == event.peer && message.to == event.node &&
                 message.payload == event.payload &&
                 (!graph.state(local).up || graph.find(local, number)->is_idle);
        });
    if (idle == state.end()) return false;
    state.erase(idle);
    states_.insert(std::move(state));
    return true;
  }

  void add_successors(const State& state, const std::function<bool(const ExploreStep&)>& matches) {
    Moves moves;
    model_.expand(state, moves);
    for (const Move& move : moves) {
      if (!matches(model_.step_of(state, move))) continue;
      State next;
      model_.apply(state, move, next);
      states_.insert(std::move(next));
    }
  }

  GlobalModel model_;
  bool is_fifo_;
  std::set<State> states_;
};

std::optional<StepKind> step_of(const TraceEvent& event) {
  if (event.kind == EventKind::timer) return StepKind::timer;
  if (event.kind == EventKind::durable) return StepKind::disk;
  if (event.kind == EventKind::crash) return StepKind::crash;
  if (event.kind == EventKind::start && event.a > 0) return StepKind::restart;
  const bool arrives = event.kind == EventKind::deliver || event.kind == EventKind::drop;
  if (arrives && event.peer != event.node) return StepKind::deliver;
  return std::nullopt;
}

struct Coverage {
  uint64_t steps = 0, crashes_before_own_message = 0;
};

// A crash can follow any event, and half of the downtimes are zero.
void advance(World& world, uint64_t random, NodeId& crashed) {
  const NodeId node(draw(random, 0) % kNodes), last = std::exchange(crashed, kNoNode);
  if (last.valid() && draw(random, 1) % 2 == 0) return world.restart(last);
  if (!world.is_up(node)) return world.restart(node);
  if (draw(random, 2) % 8 == 0 || !world.step()) world.crash(crashed = node);
}

bool is_model_path(const RunSpec& spec, uint64_t seed, Coverage& coverage) {
  ordain::Run run(spec, seed, {.record_trace = true});
  World& world = run.world();
  Follower model(spec);
  std::array<uint32_t, kNodes> own_messages{};
  NodeId crashed;
  for (uint64_t i = 0; i < 60 && model.has_path(); ++i) {
    for (const TraceEvent& event : world.trace().events()) {
      uint32_t& pending = own_messages.at(event.node.value);
      if (const std::optional<StepKind> step = step_of(event)) {
        if (pending > 0 && step != StepKind::crash) return true;
        model.take(*step, event);
        ++coverage.steps;
        if (std::exchange(pending, 0) == 0) continue;
        model.lose_unsent(world, event.node);
        ++coverage.crashes_before_own_message;
      } else if (event.peer == event.node) {
        if (event.kind == EventKind::send) ++pending;
        if (event.kind == EventKind::deliver && pending > 0) --pending;
      }
    }
    for (NodeId node(0); node.value < kNodes; ++node.value) {
      if (own_messages.at(node.value) == 0) model.compare(world, node);
    }
    world.trace().forget_events();
    advance(world, draw(seed, i), crashed);
  }
  return model.has_path();
}

TEST(Engines, ATimedRunIsAPathOfTheModelChecker) {
  const uint64_t runs = test::is_thorough() ? 6000 : 300;
  Coverage coverage;
  for (uint64_t seed = 1; seed <= runs; ++seed)
    ASSERT_TRUE(is_model_path(generated_spec(seed), seed, coverage)) << "seed " << seed;
  EXPECT_GT(coverage.steps, 10 * runs);
  EXPECT_GT(coverage.crashes_before_own_message, runs / 10);
  RecordProperty("steps", std::to_string(coverage.steps));
  RecordProperty("crashes_before_own_message", std::to_string(coverage.crashes_before_own_message));
}

TEST(Engines, DisagreeIfOwnMessagesSurviveACrash) {
  Coverage coverage;
  for (uint64_t seed = 1; seed <= 300; ++seed) {
    RunSpec spec = generated_spec(seed);
    spec.stored_rules = EngineRules::of_engine("0.11");
    if (!is_model_path(spec, seed, coverage)) return;
  }
  FAIL() << "the comparison does not notice the old behaviour";
}

// A run whose choices are recorded does not take the fast path for instant writes.
TEST(Engines, AWrongAppendHasOneDigestOnBothPathsToTheDisk) {
  size_t failures = 0;
  for (uint64_t seed = 1; seed < 400; seed += 2) {
    RunSpec spec = generated_spec(seed, true);
    spec.limits.events = 500;
    std::vector<ChoiceRecord> choices;
    const RunResult fast = run(spec, seed);
    ASSERT_EQ(fast.digest, run(spec, seed, {.choices = &choices}).digest) << "seed " << seed;
    failures += fast.violations.size();
  }
  EXPECT_GT(failures, 100U);
}

// Scripts and the shrinker use this engine.
TEST(Engines, AnInstantRestartGivesTheSameStateInASteppedCluster) {
  using stepwise::Step;
  const NodeId node(0);
  for (uint64_t seed = 1; seed < 200; seed += 2) {  // those with instant writes
    const RunSpec spec = generated_spec(seed);
    stepwise::SteppedCluster stepped(spec);
    stepped.start({}, nullptr);
    for (const Step::Kind kind : {Step::Kind::crash, Step::Kind::restart}) {
      Step fault;
      fault.kind = kind;
      fault.node = node;
      stepped.inject(fault, {});
    }
    ordain::Run run(spec, seed);
    World& world = run.world();
    world.crash(node);
    world.restart(node);
    for (bool more = true; std::exchange(more, false);) {
      for (const World::Enabled& event : world.enabled())
        more |= event.node == node && event.from == node && world.apply(event.id);
    }
    EXPECT_EQ(hash_of({&world.table(node), world.slot(node), true}, *world.barrier(node)),
              hash_of(stepped.view(node), stepped.node(node).barrier.value_or(Barrier{})))
        << "seed " << seed;
  }
}

}  // namespace
}  // namespace ordain
