// The submitter: an extra client, after the operator, that sends the writes in "requests" of Raft's
// configuration. It exists only if there are some. The explorer's "Client request" adds one.
//
// A request goes to the server that it names, and follows one redirect (section 8). It is never
// retried, so that a reader sees the fate of exactly one command. Faults cannot name the submitter,
// so it never restarts.
#pragma once

#include <variant>
#include <vector>

#include "protocols/kv/command.h"
#include "protocols/raft/config.h"
#include "sim/base/small_map.h"
#include "sim/core/context.h"

namespace ordain::raft {

// The key of either timer is the request's number, counted from 1.
BOOST_DEFINE_FIXED_ENUM_CLASS(SubmitterTimer, uint8_t, submit, give_up)

struct SubmitterConfig {
  std::vector<ScriptedRequest> requests;
  Function write = Function::put;  // the workload's name for a write
};

struct Submitter {
  using Ctx = Context<Submitter>;
  using Config = SubmitterConfig;
  using Messages = std::variant<kv::Reply>;
  using Timer = SubmitterTimer;

  NodeId self;
  SmallMap<uint64_t, uint32_t> pending;  // how often each open request was sent, by its number
  BOOST_DESCRIBE_CLASS(Submitter, (), (self, pending), (), ())

  Submitter(const Config& /*config*/, NodeId id) : self(id) {}

  void on_start(Ctx& ctx);
  void on(const kv::Reply& reply, NodeId from, Ctx& ctx);
  void on_timer(Timer timer, uint64_t number, Ctx& ctx);

 private:
  void send(uint64_t number, NodeId to, Ctx& ctx);
  void complete(uint64_t number, OpPhase phase, Ctx& ctx);
};

}  // namespace ordain::raft
