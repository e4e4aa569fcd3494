// A program whose protocol declares a log and roles for the explorer. The first server appends an
// entry every 10 ms, and commits it once all others have it. It tolerates no faults.
#include <ordain/main.h>
#include <ordain/protocol.h>

namespace ledger {
using namespace ordain;
namespace {

struct Copy {
  uint64_t length = 0;
  uint64_t committed = 0;
};
struct Copied {
  uint64_t length = 0;
};
BOOST_DESCRIBE_STRUCT(Copy, (), (length, committed))
BOOST_DESCRIBE_STRUCT(Copied, (), (length))
BOOST_DEFINE_ENUM_CLASS(Role, clerk, copyist, witness)
BOOST_DEFINE_ENUM_CLASS(Timer, append)

struct Server {
  using Ctx = Context<Server>;
  struct Config {};
  using Messages = std::variant<Copy, Copied>;
  using Timer = ledger::Timer;

  Server(const Config& /*config*/, NodeId self)
      : role(static_cast<Role>(std::min(self.value, 2U))) {}

  void on_start(Ctx& ctx) const {
    if (role == Role::clerk) ctx.set_timer(Timer::append, milliseconds(10));
  }
  void on_timer(Timer /*timer*/, Ctx& ctx) {
    ++length;
    copies = 1;
    ctx.broadcast(Copy{length, committed});
    on_start(ctx);
  }
  void on(const Copy& copy, NodeId from, Ctx& ctx) {
    length = std::max(length, copy.length);
    committed = std::max(committed, copy.committed);
    ctx.send(from, Copied{length});
  }
  void on(const Copied& copied, NodeId /*from*/, Ctx& ctx) {
    if (copied.length == length && ++copies == ctx.servers()) committed = length;
  }

  Role role;
  uint32_t copies = 0;  // of the clerk's last entry
  uint64_t length = 0;
  uint64_t committed = 0;
  BOOST_DESCRIBE_CLASS(Server, (), (role, copies, length, committed), (), ())
};

std::vector<LogSlot> slots_of(const Server& server, const ClusterPlan& plan) {
  std::vector<LogSlot> slots;
  for (uint64_t index = 1; index <= server.length; ++index) {
    const bool is_final = index <= server.committed;
    const bool counts = server.role == Role::clerk && !is_final && index == server.length;
    slots.push_back({.index = index,
                     .label = "page " + std::to_string(index),
                     .phase = is_final ? "sealed" : "copied",
                     .committed = is_final,
                     .votes = server.copies,
                     .quorum = counts ? plan.servers : 0});
  }
  return slots;
}

void register_protocol(Registry& registry) {
  Protocol protocol = make_protocol<Server>("ledger", "A clerk copies its log to all servers.");
  protocol.leading_roles = {"clerk"};
  declare_log<Server>(protocol, slots_of);
  registry.add(std::move(protocol));
}

}  // namespace
}  // namespace ledger

int main(int argc, char** argv) { return ordain::program(argc, argv, ledger::register_protocol); }
