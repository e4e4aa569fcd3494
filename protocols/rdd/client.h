// The client that submits a story's jobs. It repeats each request until it has the reply, even
// after the story has stopped waiting, so a crash of the driver loses no job.
#pragma once

#include <set>
#include <variant>

#include "protocols/rdd/config.h"
#include "protocols/rdd/messages.h"
#include "sim/core/action_call.h"

namespace ordain::rdd {

BOOST_DEFINE_FIXED_ENUM_CLASS(ClientTimer, uint8_t, retry)

struct Client {
  using Ctx = Context<Client>;
  using Config = rdd::Config;
  using Messages = std::variant<JobReply>;
  using Timer = ClientTimer;

  std::set<uint32_t> pending;  // the jobs without a reply
  uint32_t latest = 0;         // the only job whose reply may end the story's action
  BOOST_DESCRIBE_CLASS(Client, (), (pending, latest), (), ())

  Client(const Config& /*config*/, NodeId /*self*/) {}

  void on_action(const ActionCall& call, Ctx& ctx);
  void on(const JobReply& reply, NodeId from, Ctx& ctx);
  void on_timer(Timer timer, Ctx& ctx);
};

// The jobs of one entry. There are none if it only defines datasets.
struct JobRange {
  uint32_t first = 0, end = 0;
};
JobRange jobs_of(const ActionCall& call, const Config& config);

ActionResult action_result(const JobReply& reply, const Program& program);

}  // namespace ordain::rdd
