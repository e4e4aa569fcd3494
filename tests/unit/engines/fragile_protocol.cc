#include "tests/unit/engines/fragile_protocol.h"

#undef NDEBUG
#include <cassert>
#include <csignal>
#include <cstdlib>
#include <cstring>

#include "sim/scenario/add_nodes.h"
#include "sim/scenario/scenario.h"

namespace ordain::test {
namespace {

BOOST_DEFINE_ENUM_CLASS(Mistake, null, abort, divide, recurse, assertion, scribble, overrun, wear,
                        gap, overwrite, wrong_type, wrong_receiver)
BOOST_DEFINE_ENUM_CLASS(Handler, message, timer, start, recover, liveness, own_message)
BOOST_DEFINE_ENUM_CLASS(FragileTimer, tick)
BOOST_DEFINE_ENUM_CLASS(FragileArea, journal)

struct FragileConfig {
  Mistake does = Mistake::null;
  Handler in = Handler::message;
  bool disk = true;
};
struct Knock {
  uint64_t number = 0;
};
BOOST_DESCRIBE_STRUCT(Knock, (), (number))

volatile int opaque_zero = 0;
volatile int* volatile opaque_null = nullptr;

// NOLINTNEXTLINE(misc-no-recursion)
int recurse_for_ever(const volatile int* outer) {
  std::array<volatile int, 1000> frame{*outer};
  return *outer != 0 ? 0 : recurse_for_ever(frame.data()) + frame[1];
}

template <class Node>
struct Fragile {
  using Config = FragileConfig;
  using Messages = std::variant<Knock>;
  using Timer = FragileTimer;

  std::vector<uint64_t> knocks;
  uint64_t ticks = 0;

  Fragile(const Config&, NodeId) {}
  static Node recover(const Config& config, NodeId self, const Durable&) {
    Node out(config, self);
    if (config.in == Handler::recover && self == NodeId(1)) out.crash(config.does);
    return out;
  }
  void on_start(Context<Node>& ctx) {
    ctx.set_timer(Timer::tick, milliseconds(10));
    reach(Handler::start, ctx);
  }
  void on_timer(Timer, Context<Node>& ctx) {
    ctx.broadcast(Knock{++ticks});
    ctx.set_timer(Timer::tick, milliseconds(10));
    if (ctx.config().in == Handler::own_message) ctx.send(ctx.self(), Knock{});
    if (ticks == 2) reach(Handler::timer, ctx);
  }
  void on(const Knock& knock, NodeId from, Context<Node>& ctx) {
    if (from == ctx.self()) reach(Handler::own_message, ctx);
    knocks.push_back(knock.number);
    if (knocks.size() == 2) reach(Handler::message, ctx);
  }
  void on_liveness_phase(Context<Node>& ctx) { reach(Handler::liveness, ctx); }

  void reach(Handler handler, Context<Node>& ctx) {
    if (handler != ctx.config().in || ctx.self() != NodeId(1)) return;
    const Mistake mistake = ctx.config().does;
    crash(mistake);
    if (mistake == Mistake::wrong_type) ticks = Payload().as<Knock>().number;
    if (mistake == Mistake::wrong_receiver) return ctx.send(NodeId(77), Knock{});
    for (const uint64_t index : {1, mistake == Mistake::gap ? 5 : 1, 9})
      ctx.append(FragileArea::journal, index, Knock{});
  }

  void crash(Mistake mistake) {
    assert(mistake != Mistake::assertion);
    if (mistake == Mistake::abort) std::abort();
    if (mistake == Mistake::recurse) opaque_zero = recurse_for_ever(&opaque_zero);
    if (mistake == Mistake::divide) {
      opaque_zero = 7 / opaque_zero;
      std::raise(SIGFPE);  // ARM does not trap
    }
    if (mistake == Mistake::overrun) {
      for (volatile uint64_t* word = knocks.data();; ++word) *word = ~uint64_t{0};
    }
    if (mistake == Mistake::scribble) {
      std::memset(static_cast<void*>(&knocks), 0x5A, sizeof(void*));
      std::raise(SIGSEGV);
    }
    if (mistake == Mistake::wear) {  // like a damaged heap, which survives a worker's two runs
      static int crashes = 0;
      if (++crashes > 2) std::signal(SIGSEGV, SIG_DFL);
      std::raise(SIGSEGV);
    }
    if (mistake == Mistake::null) *opaque_null = 1;
  }
};

struct Door : Fragile<Door> {
  using Area = FragileArea;
  using Records = std::variant<Knock>;
  using Fragile::Fragile;
};
BOOST_DESCRIBE_STRUCT(Door, (), (knocks, ticks))
struct Diskless : Fragile<Diskless> {
  using Fragile::Fragile;
};
BOOST_DESCRIBE_STRUCT(Diskless, (), (knocks, ticks))

}  // namespace

void register_fragile(Registry& registry) {
  Protocol fragile;
  fragile.name = "fragile";
  fragile.about = "Makes a mistake in one handler.";
  fragile.config = Table<FragileConfig>("fragile")
                       .field("does", &FragileConfig::does, "the mistake")
                       .field("in", &FragileConfig::in, "the handler")
                       .field("disk", &FragileConfig::disk, "whether the nodes have disks")
                       .share();
  fragile.build = [](const ClusterPlan& plan) {
    const auto config = std::static_pointer_cast<const FragileConfig>(plan.config);
    std::vector<std::unique_ptr<NodeTable>> out;
    add_nodes<Door>(config, config->disk ? plan.servers : 0, out);
    add_nodes<Diskless>(config, config->disk ? 0 : plan.servers, out);
    return out;
  };
  registry.add(std::move(fragile));
}

}  // namespace ordain::test
