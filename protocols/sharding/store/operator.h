// The operator: one more node, after the clients, that works off the scenario's schedule of changes
// ("changes" in the store's configuration). It also makes a story's changes.
//
// It names the state that it wants ("key 4 lies at group 2"), and asks again and again until the
// controller says that it is so, or for so long that it gives up. It has no disk: after a crash it
// begins the schedule again.
#pragma once

#include <variant>

#include "protocols/sharding/store/messages.h"
#include "sim/core/action_call.h"
#include "sim/core/context.h"

namespace ordain::sharded_store {

BOOST_DEFINE_FIXED_ENUM_CLASS(OperatorTimer, uint8_t, wait, again)
BOOST_DEFINE_FIXED_ENUM_CLASS(OperatorPick, uint8_t, wait_time, change, key, group)

struct Operator {
  using Ctx = Context<Operator>;
  using Config = sharded_store::Config;
  using Messages = std::variant<ChangeDone>;
  using Timer = OperatorTimer;
  using Pick = OperatorPick;

  uint64_t step = 0;      // of the schedule
  uint64_t repeated = 0;  // how often it has been asked for
  ChangeRequest request;  // under way
  uint32_t tries = 0;     // of it; 0: none is under way
  BOOST_DESCRIBE_CLASS(Operator, (), (step, repeated, request, tries), (), ())

  Operator(const Config&, NodeId) {}

  void on_start(Ctx& ctx) { wait(ctx); }
  void on_timer(Timer timer, Ctx& ctx) { timer == Timer::wait ? begin(ctx) : ask(ctx); }
  void on(const ChangeDone& done, NodeId, Ctx& ctx) {
    if (tries == 0 || done.number != request.number) return;
    finish_action(ctx);
    go_on(ctx);
  }
  void on_action(const ActionCall& call, Ctx& ctx);
  void on_action_timeout(Ctx& ctx) { go_on(ctx); }

 private:
  void wait(Ctx& ctx);
  void begin(Ctx& ctx);
  void ask(Ctx& ctx);
  void go_on(Ctx& ctx);
};

}  // namespace ordain::sharded_store
