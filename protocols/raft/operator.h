// The operator: one more node, after the clients, that works off the scenario's schedule of
// administrative commands ("admin" in Raft's configuration). It also makes a story's requests.
//
// It asks the server that answered last, follows a redirect's hint at once, once a try, and asks
// the next server after a timeout. A command that is not done after so many tries is given up.
// Several are under way at once where a step does not wait for its end: then two servers that both
// believe to lead may each be asked for something else. It has no disk: after a crash it begins the
// schedule again.
//
// Healing ends the schedule. The operator then resumes its last unfinished request, and retries it
// without limit. It resumes only one, because two may contradict each other.
#pragma once

#include <variant>

#include "protocols/raft/admin.h"
#include "protocols/raft/config.h"
#include "sim/core/action_call.h"
#include "sim/core/context.h"

namespace ordain::raft {

BOOST_DEFINE_FIXED_ENUM_CLASS(OperatorTimer, uint8_t, wait, retry)
BOOST_DEFINE_FIXED_ENUM_CLASS(OperatorPick, uint8_t, wait_time, server)

struct OperatorConfig {
  uint32_t servers = 0;
  std::vector<AdminStep> steps;
  Duration timeout = milliseconds(300);  // of one try
  bool resumes = false;

  // Returns whether the operator goes on after healing. It does not if a membership change could
  // make a stopped server necessary for a quorum.
  bool resumes_with(const std::vector<NodeId>& healthy) const;
};

OperatorConfig operator_config(const Config& config, uint32_t servers, EngineRules rules);

// A command that is under way.
struct Asking {
  AdminRequest request;
  uint32_t attempts = 1;  // tries so far
  uint32_t most = 1;
  bool awaited = true;    // the schedule goes on when it has ended
  NodeId server;          // asked in this try, of its own accord
  bool followed = false;  // a hint, in this try
  BOOST_DESCRIBE_CLASS(Asking, (), (request, attempts, most, awaited, server, followed), (), ())
};

inline std::string display_number(const Asking* /*owner*/, std::string_view field,
                                  uint64_t number) {
  return field == "most" && number == UINT32_MAX ? "unlimited" : "";
}
inline std::string_view display_pattern(const Asking* /*owner*/, std::string_view field) {
  return field == "most" ? "#|0|unlimited" : "";
}

struct Operator {
  using Ctx = Context<Operator>;
  using Config = OperatorConfig;
  using Messages = std::variant<AdminReply>;
  using Timer = OperatorTimer;
  using Pick = OperatorPick;

  uint64_t step = 0;      // of the schedule
  uint64_t repeated = 0;  // how often it has been asked for
  uint64_t asked = 0;     // requests so far
  std::vector<Asking> asking;
  NodeId server;             // that answered last
  AdminRequest abandoned{};  // the last such request, if it may be resumed; number 0: none
  BOOST_DESCRIBE_CLASS(Operator, (), (step, repeated, asked, asking, server, abandoned), (), ())

  // Adds `abandoned` only if it is set, so that it changes no other digest.
  void encode(Encoder& out) const;

  Operator(const Config&, NodeId) : server(NodeId(0)) {}

  void on_start(Ctx& ctx) { wait(ctx); }
  void on(const AdminReply& reply, NodeId from, Ctx& ctx);
  void on_timer(Timer timer, Ctx& ctx);
  void on_liveness_phase(Ctx& ctx);
  void on_action(const ActionCall& call, Ctx& ctx);
  void on_action_timeout(Ctx& ctx);

 private:
  void wait(Ctx& ctx);
  void begin(Ctx& ctx);
  void submit(AdminRequest request, uint32_t attempts, bool awaited, Ctx& ctx);
  void go_on(Ctx& ctx);
  void try_again(Ctx& ctx);
  void end(size_t place, bool done, Ctx& ctx);
};

// Returns the reason for each step, or "" if it has acted.
//
// A step has acted even if the leader refuses it, since that may be what the scenario tests, or if
// the target of a transfer leads already, which is chance. Steps without servers make up a random
// schedule that may outlast the run, so one of each command is enough.
std::vector<std::string> why_steps_were_idle(const std::vector<AdminStep>& steps,
                                             const std::vector<FactEvent>& facts);

}  // namespace ordain::raft
