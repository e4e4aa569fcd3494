// A client that trusts no single server. It signs the requests of an ordinary client, and passes on
// a reply once f + 1 servers agree on its result, because one of them is honest.
#pragma once

#include "protocols/kv/client.h"
#include "protocols/kv/signed_request.h"

namespace ordain::kv {

// The servers that agree on the result of a story's latest request, for the explorer. It changes
// neither the client's behaviour nor its hash.
struct MatchingReplies {
  std::vector<NodeId> servers;
  uint32_t needed = 0;  // f + 1; 0 before the first such request
  void encode(Encoder& /*out*/) const {}
};
BOOST_DESCRIBE_STRUCT(MatchingReplies, (), (servers, needed))

struct VotingClient {
  struct Config : ClientConfig {
    uint32_t faulty = 0;
    FirstAttempt first = FirstAttempt::every_server;
  };
  using Ctx = Context<VotingClient>;
  using Messages = Client::Messages;
  using Timer = Client::Timer;
  using Pick = Client::Pick;
  using Area = Client::Area;
  using Records = Client::Records;

  Client client;
  NodeId leader{0};
  // Each server's latest result, by the sequence numbers that have been sent and not completed.
  std::map<uint64_t, std::map<NodeId, Result>> replies;
  MatchingReplies matching;
  BOOST_DESCRIBE_CLASS(VotingClient, (), (client, leader, replies, matching), (), ())

  VotingClient(const Config& config, NodeId id) : client(config, id) {}
  static VotingClient recover(const Config& config, NodeId id, const Durable& disk);

  void on_start(Ctx& ctx);
  void on(const Reply& reply, NodeId from, Ctx& ctx);
  void on_timer(Timer timer, uint64_t lane, Ctx& ctx);
  void on_liveness_phase(Ctx& ctx);
  void on_action(const ActionCall& call, Ctx& ctx);
  void on_action_timeout(Ctx& ctx);

 private:
  template <class Handler>
  void run_client(Ctx& ctx, const Handler& handler);
  void carry_out(const EffectList& asked, Ctx& ctx);
  void send(const Request& request, Ctx& ctx);
  const Lane* lane_of(uint64_t sequence) const;
};

}  // namespace ordain::kv
