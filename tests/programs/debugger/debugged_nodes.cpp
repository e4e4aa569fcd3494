// A user's program for debugger_test.py. n1 sends a Ping every 10 ms, and n2 fails at the fifth.
#undef NDEBUG
#include <ordain/main.h>
#include <ordain/protocol.h>

#include <cassert>

namespace pings {

BOOST_DEFINE_ENUM_CLASS(Mistake, miscount, crash, assertion, spin)
BOOST_DEFINE_ENUM_CLASS(Timer, tick)
BOOST_DEFINE_ENUM_CLASS(Area, latest)

struct Config {
  Mistake does = Mistake::miscount;
};
struct Ping {
  uint64_t number = 0;
};
BOOST_DESCRIBE_STRUCT(Ping, (), (number))
struct Counted {
  uint64_t number = 0;
};
BOOST_DESCRIBE_STRUCT(Counted, (), (number))

int* volatile nothing = nullptr;

struct Server {
  using Ctx = ordain::Context<Server>;
  using Config = pings::Config;
  using Messages = std::variant<Ping>;
  using Timer = pings::Timer;
  using Area = pings::Area;
  using Records = std::variant<Ping>;

  uint64_t name = 0, sent = 0, received = 0;
  BOOST_DESCRIBE_CLASS(Server, (), (name, sent, received), (), ())

  Server(const Config&, ordain::NodeId self) : name(self.value + 1) {}
  static Server recover(const Config& config, ordain::NodeId self, const ordain::Durable&) {
    return {config, self};
  }
  void on_start(Ctx& ctx) {
    if (name == 1) ctx.set_timer(Timer::tick, ordain::milliseconds(10));
  }
  void on_timer(Timer, Ctx& ctx) {
    ctx.broadcast(Ping{++sent});
    on_start(ctx);
  }
  void on(const Ping& ping, ordain::NodeId, Ctx& ctx) {
    const bool fails = ++received == 5 && name == 2;
    const Mistake mistake = fails ? ctx.config().does : Mistake::miscount;
    if (mistake == Mistake::crash) *nothing = 1;
    assert(mistake != Mistake::assertion);
    while (mistake == Mistake::spin && nothing == nullptr) continue;
    ctx.put(Area::latest, ping);
    ctx.fact(Counted{fails ? 0 : ping.number});
  }
};

void register_protocol(ordain::Registry& registry) {
  ordain::Protocol protocol = ordain::make_protocol<Server>(
      "pings", "It counts pings.",
      ordain::Table<Config>("pings").field("does", &Config::does, "the mistake of n2"));
  ordain::add_fact<Counted>(protocol);
  ordain::add_monotonic_check(protocol, {"counts_up", "no count falls"}, &Counted::number);
  registry.add(std::move(protocol));
}

}  // namespace pings

int main(int argc, char** argv) { return ordain::program(argc, argv, pings::register_protocol); }
