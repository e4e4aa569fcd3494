// A user's program for omissions_test.py. Clients send numbers, and the first server echoes them.
// With the setting `renamed`, they report each echo as a fact that the property does not hear.
// With `sloppy`, they end each operation twice, and the third echo is wrong. The repro in
// tests/released/0.14/quirks/checks_on_request depends on every step of that run.
#include <ordain/main.h>
#include <ordain/property.h>
#include <ordain/protocol.h>

namespace echo {

BOOST_DEFINE_ENUM_CLASS(Timer, retry)

struct Config {
  bool renamed = false, sloppy = false;
};
struct Number {
  uint64_t value = 0;
};
struct Echoed {
  uint64_t sent = 0, got = 0;
};
struct Answered {
  uint64_t sent = 0, got = 0;
};
BOOST_DESCRIBE_STRUCT(Number, (), (value))
BOOST_DESCRIBE_STRUCT(Echoed, (), (sent, got))
BOOST_DESCRIBE_STRUCT(Answered, (), (sent, got))

struct Server {
  using Ctx = ordain::Context<Server>;
  using Config = echo::Config;
  using Messages = std::variant<Number>;

  Server(const Config& /*config*/, ordain::NodeId /*self*/) {}
  static void on(const Number& number, ordain::NodeId from, Ctx& ctx) {
    ctx.send(from, ctx.config().sloppy && number.value == 3 ? Number{4} : number);
  }
  BOOST_DESCRIBE_CLASS(Server, (), (), (), ())
};

struct Client {
  using Ctx = ordain::Context<Client>;
  using Config = echo::Config;
  using Messages = std::variant<Number>;
  using Timer = echo::Timer;

  Client(const Config& /*config*/, ordain::NodeId /*self*/) {}
  void on_start(Ctx& ctx) {
    if (is_waiting || number == last) return;
    is_waiting = true;
    ++number;
    report(ordain::OpPhase::invoke, ctx);
    on_timer(Timer::retry, ctx);
  }
  void on_timer(Timer timer, Ctx& ctx) const {
    if (!is_waiting) return;
    ctx.send(ordain::NodeId(0), Number{number});
    ctx.set_timer(timer, ordain::milliseconds(100));
  }
  void on_liveness_phase(Ctx& ctx) {
    last = number + 1;
    on_start(ctx);
  }
  void on(const Number& reply, ordain::NodeId /*from*/, Ctx& ctx) {
    if (!is_waiting || reply.value < number) return;
    is_waiting = false;
    if (ctx.config().renamed) {
      ctx.fact(Answered{number, reply.value});
    } else {
      ctx.fact(Echoed{number, reply.value});
    }
    report(ordain::OpPhase::ok, ctx);
    if (ctx.config().sloppy) report(ordain::OpPhase::ok, ctx);
    on_start(ctx);
  }
  void report(ordain::OpPhase phase, Ctx& ctx) const {
    ordain::OpEvent event;
    event.phase = phase;
    event.function = ordain::Function::call;
    event.number = number;
    ctx.operation(event);
  }

  uint64_t number = 0, last = 3;
  bool is_waiting = false;
  BOOST_DESCRIBE_CLASS(Client, (), (number, last, is_waiting), (), ())
};

struct Faithful : ordain::Hears<Faithful, Echoed> {
  static constexpr ordain::PropertyText kText{"faithful", "an echo equals its request"};
  void on(const Echoed& echoed, const ordain::FactEvent& at, ordain::Report& report) const {
    if (echoed.sent != echoed.got) report.violated(name(), "the echo differs", at);
  }
  BOOST_DESCRIBE_CLASS(Faithful, (), (), (), ())
};

void register_protocol(ordain::Registry& registry) {
  ordain::Protocol protocol =
      ordain::make_protocol<Server>("echo", "A server echoes numbers.",
                                    ordain::Table<Config>("echo")
                                        .field("renamed", &Config::renamed, "report another fact")
                                        .field("sloppy", &Config::sloppy, "make two mistakes"));
  ordain::add_clients<Client>(
      protocol, {"numbers", "", nullptr},
      [](const ordain::ClusterPlan& plan) { return plan.config_as<Config>(); });
  ordain::add_fact<Echoed>(protocol);
  ordain::add_fact<Answered>(protocol);
  ordain::add_property<Faithful>(protocol);
  registry.add(std::move(protocol));
}

}  // namespace echo

int main(int argc, char** argv) { return ordain::program(argc, argv, echo::register_protocol); }
