// A user's program for networks_test.py. n1 calls n2 again and again, and ignores a reply that
// comes after its timeout. The variable CALLER adds a bug.
#include <ordain/main.h>
#include <ordain/protocol.h>

#include <cstdlib>

namespace caller {

bool has(std::string_view bug) {
  const char* word = std::getenv("CALLER");
  return word != nullptr && word == bug;
}

BOOST_DEFINE_ENUM_CLASS(Timer, first, second)

// The names must not tell which one is the timeout.
struct Config {
  ordain::Duration alpha = ordain::milliseconds(70), beta = ordain::milliseconds(90);
};
struct Call {
  uint64_t number = 0;
};
struct Reply {
  uint64_t number = 0;
};
BOOST_DESCRIBE_STRUCT(Call, (), (number))
BOOST_DESCRIBE_STRUCT(Reply, (), (number))

struct Server {
  using Ctx = ordain::Context<Server>;
  using Config = caller::Config;
  using Messages = std::variant<Call, Reply>;
  using Timer = caller::Timer;

  Server(const Config& /*config*/, ordain::NodeId /*self*/) {}
  static void on_start(Ctx& ctx) {
    if (ctx.config().beta > Config().beta && has("crashes")) std::abort();
    if (ctx.self() == ordain::NodeId(0)) ctx.set_timer(Timer::first, ctx.config().alpha);
  }
  void on_timer(Timer timer, Ctx& ctx) {
    if (timer == Timer::second) ++expired;
    ctx.send(ordain::NodeId(1), Call{++calls});
    ctx.set_timer(Timer::second, ctx.config().beta);
  }
  static void on(const Call& call, ordain::NodeId from, Ctx& ctx) {
    ctx.send(from, Reply{call.number});
  }
  void on(const Reply& reply, ordain::NodeId /*from*/, Ctx& ctx) {
    if (reply.number != calls) return;
    if (!has("forgets")) ++replies;
    ctx.cancel_timer(Timer::second);
    ctx.set_timer(Timer::first, ctx.config().alpha);
  }

  uint64_t calls = 0, replies = 0, expired = 0;
  BOOST_DESCRIBE_CLASS(Server, (), (calls, replies, expired), (), ())
};

uint64_t total(const ordain::NodeStates& nodes, uint64_t Server::*count) {
  uint64_t out = 0;
  for (const auto& [id, server] : nodes.running<Server>()) out += server.*count;
  return out;
}

void register_protocol(ordain::Registry& registry) {
  ordain::Protocol protocol =
      ordain::make_protocol<Server>("caller", "It calls.",
                                    ordain::Table<Config>("caller")
                                        .field("alpha", &Config::alpha, "one time")
                                        .field("beta", &Config::beta, "another time"));
  ordain::add_eventual_invariant(
      protocol, {"answered", "a call has got its reply"},
      [](const ordain::NodeStates& nodes) { return total(nodes, &Server::replies) > 0; });
  ordain::add_invariant(protocol, {"prompt", "no call expires"},
                        [](const ordain::NodeStates& nodes) {
                          return !has("unsafe") || total(nodes, &Server::expired) == 0;
                        });
  registry.add(std::move(protocol));
}

}  // namespace caller

int main(int argc, char** argv) { return ordain::program(argc, argv, caller::register_protocol); }
