#include "tests/unit/engines/fragile_protocol.h"

#undef NDEBUG
#include <unistd.h>

#include <cassert>
#include <climits>
#include <csignal>
#include <cstdlib>
#include <cstring>
#include <mutex>

#include "sim/scenario/add_nodes.h"
#include "sim/scenario/scenario.h"

namespace ordain::test {
namespace {

BOOST_DEFINE_ENUM_CLASS(Mistake, null, abort, divide, recurse, assertion, scribble, overrun,
                        small_overrun, double_free, trap, exit, raw_exit, terminate, throw_error,
                        throw_text, throw_number, overflow, spin, poison, wear, second_run,
                        read_file, leak, smaller_cluster, gap, overwrite, wrong_type,
                        wrong_receiver)
BOOST_DEFINE_ENUM_CLASS(Handler, message, timer, start, recover, liveness, own_message, pick,
                        buggify)
BOOST_DEFINE_ENUM_CLASS(FragilePick, die, detour)
BOOST_DEFINE_ENUM_CLASS(FragileTimer, tick)
BOOST_DEFINE_ENUM_CLASS(FragileArea, journal)

struct FragileConfig {
  Mistake does = Mistake::null;
  Handler in = Handler::message;
  bool disk = true;
  bool locks = false;
};
struct Knock {
  uint64_t number = 0;
};
BOOST_DESCRIBE_STRUCT(Knock, (), (number))
struct Poison {
  bool is_set = false;
  ~Poison() {
    if (is_set) std::abort();
  }
};
BOOST_DESCRIBE_STRUCT(Poison, (), (is_set))

volatile int opaque_zero = 0;
volatile int* volatile opaque_null = nullptr;
std::mutex fragile_mutex;
int fragile_starts = 0;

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
  using Pick = FragilePick;

  std::vector<uint64_t> knocks;
  uint64_t ticks = 0;
  Poison poison;

  Fragile(const Config&, NodeId) {}
  static Node recover(const Config& config, NodeId self, const Durable&) {
    Node out(config, self);
    if (config.in == Handler::recover && self == NodeId(1)) out.crash(config.does);
    return out;
  }
  void on_start(Context<Node>& ctx) {
    ctx.set_timer(Timer::tick, milliseconds(10));
    reach(Handler::start, ctx);
    // Like a heap that a handler corrupts a little in each run.
    if (ctx.config().does == Mistake::wear && ++fragile_starts > 12) poison.is_set = true;
    if (ctx.config().does == Mistake::second_run && ++fragile_starts > 3) std::abort();
    if (ctx.config().does == Mistake::smaller_cluster && ctx.servers() < 3) _exit(0);
  }
  void on_timer(Timer, Context<Node>& ctx) {
    ctx.broadcast(Knock{++ticks});
    ctx.set_timer(Timer::tick, milliseconds(10));
    if (ctx.config().in == Handler::own_message) ctx.send(ctx.self(), Knock{});
    if (ticks == 2) reach(Handler::timer, ctx);
  }
  void on(const Knock& knock, NodeId from, Context<Node>& ctx) {
    std::unique_lock lock(fragile_mutex, std::defer_lock);
    if (ctx.config().locks) lock.lock();
    if (ctx.config().in == Handler::pick && ctx.pick(Pick::die, 3) == 2) reach(Handler::pick, ctx);
    if (ctx.config().in == Handler::buggify && ctx.buggify(Pick::detour))
      reach(Handler::buggify, ctx);
    if (from == ctx.self()) reach(Handler::own_message, ctx);
    knocks.push_back(knock.number);
    if (knocks.size() == 2) reach(Handler::message, ctx);
  }
  void on_liveness_phase(Context<Node>& ctx) { reach(Handler::liveness, ctx); }

  void reach(Handler handler, Context<Node>& ctx) {
    if (handler != ctx.config().in || ctx.self() != NodeId(1)) return;
    const Mistake mistake = ctx.config().does;
    crash(mistake);
    if (mistake < Mistake::gap) return;
    if (mistake == Mistake::wrong_type) ticks = Payload().as<Knock>().number;
    if (mistake == Mistake::wrong_receiver) return ctx.send(NodeId(77), Knock{});
    for (const uint64_t index : {1, mistake == Mistake::gap ? 5 : 1, 9})
      ctx.append(FragileArea::journal, index, Knock{});
  }

  void crash(Mistake mistake) {
    ++fragile_mistakes;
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
    if (mistake == Mistake::small_overrun) {
      volatile uint64_t* const words = knocks.data();
      for (int i = opaque_zero; i < 64; ++i) words[i] = ~uint64_t{0};
    }
    if (mistake == Mistake::double_free) {
      void* volatile block = std::malloc(4096);
      for (int i = opaque_zero; i < 2; ++i) std::free(block);  // NOLINT(*-unix.Malloc)
    }
    for (int i = 0; mistake == Mistake::leak && i < 9; ++i) opaque_zero = *new int(0);  // NOLINT
    if (mistake == Mistake::poison) poison.is_set = true;
    if (char byte = 0; mistake == Mistake::read_file) {
      if (::read(kFragileInput, &byte, 1) != 1 || ::write(kFragileLog, &byte, 1) != 1) std::abort();
    }
    if (mistake == Mistake::trap) std::raise(SIGTRAP);
    if (mistake == Mistake::exit) std::exit(0);
    if (mistake == Mistake::raw_exit) _exit(0);
    if (mistake == Mistake::terminate) std::terminate();
    if (mistake == Mistake::throw_error || mistake == Mistake::smaller_cluster)
      throw std::out_of_range("no such term");
    if (mistake == Mistake::throw_text) throw "bad term";
    if (mistake == Mistake::throw_number) throw 7;
    if (mistake == Mistake::overflow) {
      const volatile int most = INT_MAX;
      const volatile int sum = most + 1;
      ticks += sum == 0 ? 1 : 0;
    }
    while (mistake == Mistake::spin && opaque_zero == 0) {
    }
    if (mistake == Mistake::null || mistake == Mistake::wear) *opaque_null = 1;
  }
};

struct Door : Fragile<Door> {
  using Area = FragileArea;
  using Records = std::variant<Knock>;
  using Fragile::Fragile;
};
BOOST_DESCRIBE_STRUCT(Door, (), (knocks, ticks, poison))
struct Diskless : Fragile<Diskless> {
  using Fragile::Fragile;
};
BOOST_DESCRIBE_STRUCT(Diskless, (), (knocks, ticks, poison))

}  // namespace

void register_fragile(Registry& registry) {
  Protocol fragile;
  fragile.name = "fragile";
  fragile.about = "Makes a mistake in one handler.";
  fragile.config = Table<FragileConfig>("fragile")
                       .field("does", &FragileConfig::does, "the mistake")
                       .field("in", &FragileConfig::in, "the handler")
                       .field("disk", &FragileConfig::disk, "whether the nodes have disks")
                       .field("locks", &FragileConfig::locks, "whether messages take a global lock")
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
