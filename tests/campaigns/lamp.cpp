// A user's program for whole_test.py. n1 sends a Flash every second, and the others save it. The
// words in the variable LAMP break its features, and choose its declarations.
#include <ordain/main.h>
#include <ordain/protocol.h>

#include <cstdlib>
#include <utility>

namespace lamp {

bool has(const char* word) {
  const char* words = std::getenv("LAMP");
  return words != nullptr && std::string_view(words).find(word) != std::string_view::npos;
}

// A slow lamp takes longer than an action waits by default.
ordain::Duration period() { return ordain::seconds(has("slow") ? 20 : 1); }

BOOST_DEFINE_ENUM_CLASS(Timer, tick, dim)
BOOST_DEFINE_ENUM_CLASS(Area, latest)

struct Config {
  uint32_t watts = 40;
};
struct Flash {};
struct Colour {};  // it is never written, but carried
struct Seen {
  ordain::Payload colour;
};
struct Dimmed {};
struct Healed {};
BOOST_DESCRIBE_STRUCT(Flash, (), ())
BOOST_DESCRIBE_STRUCT(Colour, (), ())
BOOST_DESCRIBE_STRUCT(Seen, (), (colour))
BOOST_DESCRIBE_STRUCT(Dimmed, (), ())
BOOST_DESCRIBE_STRUCT(Healed, (), ())

struct Server {
  using Ctx = ordain::Context<Server>;
  using Config = lamp::Config;
  using Messages = std::variant<Flash, Seen>;
  using Timer = lamp::Timer;
  using Area = lamp::Area;
  using Records = std::variant<Flash, Colour>;

  Server(const Config& /*config*/, ordain::NodeId /*self*/) {}
  static Server recover(const Config& config, ordain::NodeId self,
                        const ordain::Durable& /*disk*/) {
    return {config, self};
  }
  static void on_start(Ctx& ctx) {
    if (ctx.self() == ordain::NodeId(0)) ctx.set_timer(Timer::tick, period());
  }
  void on_timer(Timer timer, Ctx& ctx) {
    if (timer == Timer::dim) return ctx.fact(Dimmed{});
    ctx.broadcast(Flash{});
    ctx.set_timer(Timer::tick, period());
    finish_waiting(ctx);
  }
  void on_action(const ordain::ActionCall& /*call*/, Ctx& /*ctx*/) { is_waiting = !has("forgets"); }
  void finish_waiting(Ctx& ctx) {
    if (std::exchange(is_waiting, false)) ordain::finish_action(ctx);
  }
  void on(const Flash& flash, ordain::NodeId from, Ctx& ctx) {
    finish_waiting(ctx);
    if (ctx.config().watts == 0 && has("crashes")) std::abort();
    if (!has("volatile")) ctx.put(Area::latest, flash);
    if (!has("mute")) ctx.send(from, Seen{ordain::Payload::make(Colour{})});
    if (ctx.config().watts > 100 && !has("bright"))
      ctx.set_timer(Timer::dim, ordain::milliseconds(10));
  }
  static void on(const Seen& /*seen*/, ordain::NodeId /*from*/, Ctx& /*ctx*/) {}
  static void on_liveness_phase(Ctx& ctx) { ctx.fact(Healed{}); }

  bool is_waiting = false;  // for the next flash
  BOOST_DESCRIBE_CLASS(Server, (), (is_waiting), (), ())
};

struct Dims : ordain::Hears<Dims, Dimmed> {
  static constexpr ordain::PropertyText kText{"dims", "it hears of each dimming"};
  static void on(const Dimmed& /*fact*/, const ordain::FactEvent& /*at*/,
                 ordain::Report& /*report*/) {}
};

void register_protocol(ordain::Registry& registry) {
  ordain::Protocol protocol = ordain::make_protocol<Server>(
      "lamp", "It flashes.",
      ordain::Table<Config>("lamp").field("watts", &Config::watts, "above 100, it must dim"));
  ordain::add_fact<Dimmed>(protocol);
  ordain::add_fact<Healed>(protocol);
  ordain::add_probe<Dimmed>(protocol, "cooled", "a lamp was dimmed");
  ordain::add_eventual_invariant(protocol, {"shines", "it always holds"},
                                 [](const ordain::NodeStates& /*nodes*/) { return true; });
  protocol.uses_project_scenarios = !has("no_folder");
  if (has("lenient")) protocol.strict_campaigns = false;
  if (has("excepts")) {
    protocol.coverage_exceptions = {
        .timers = {"dim"}, .facts = {"dimmed"}, .probes = {"cooled"}, .records = {"Colour"}};
  }
  if (has("listens")) ordain::add_property<Dims>(protocol);
  if (has("waits")) {
    const auto read = [](ordain::ActionReader& in) {
      in.subject(in.argument());
      return std::any();
    };
    ordain::add_action(protocol.actions, {.name = "watch",
                                          .about = "waits for a flash",
                                          .example = R"({"watch": "n2"})",
                                          .read = read,
                                          .performer = ordain::Performer::subject});
  }
  if (has("checks_config"))
    protocol.check_config = [](const ordain::ClusterPlan&) {
      return std::vector<ordain::Problem>();
    };
  registry.add(std::move(protocol));
}

}  // namespace lamp

int main(int argc, char** argv) { return ordain::program(argc, argv, lamp::register_protocol); }
