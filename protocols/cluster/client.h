// A node that runs a client program and records the operations that it prints.
#pragma once

#include <string>
#include <variant>

#include "protocols/cluster/final_phase.h"
#include "protocols/cluster/host.h"
#include "protocols/cluster/operation_reader.h"
#include "protocols/cluster/story_requests.h"
#include "sim/core/node_table.h"

namespace ordain::cluster {

class Client {
 public:
  using Config = HostConfig;
  using Ctx = Context<Client>;
  using Messages = std::variant<Frame, StartClient, ExtendRecovery, HoldFinalReads, OfferRounds,
                                NextRound, EndPolling>;
  using Timer = HostTimer;
  using Pick = HostPick;

  Client(const Config& /*config*/, NodeId /*self*/) {}
  // A client that has crashed stays away, since a new process would repeat its values.
  static Client recover(const Config& config, NodeId self, const Durable& disk);

  void on_start(Ctx& ctx);
  void on(const Frame& frame, NodeId from, Ctx& ctx);
  void on(const StartClient& start, NodeId from, Ctx& ctx);
  void on(const ExtendRecovery& request, NodeId /*from*/, Ctx& ctx) { final_.on(request, ctx); }
  void on(const HoldFinalReads& notice, NodeId /*from*/, Ctx& ctx) {
    final_.on(notice, ctx.config(), ctx);
  }
  void on(const OfferRounds& /*offer*/, NodeId /*from*/, Ctx& /*ctx*/) { final_.offer_rounds(); }
  void on(const NextRound& round, NodeId from, Ctx& ctx);
  void on(const EndPolling& notice, NodeId from, Ctx& ctx);
  void on_timer(Timer timer, Ctx& ctx);
  void on_liveness_phase(Ctx& ctx);
  void on_action(const ActionCall& call, Ctx& ctx) { requests_.begin(call, ctx); }
  void on_action_timeout(Ctx& ctx) { requests_.give_up(ctx); }

  void encode(Encoder& out) const { host_.encode(out); }
  std::shared_ptr<const SocketUse> sockets_used() const { return host_.sockets_used(); }
  void write_json(JsonWriter& out) const { host_.write_json(out, started_); }

 private:
  void carry_out(const ProgramOutput& output, Ctx& ctx);
  void record(const std::string& text, Ctx& ctx);

  Host host_;
  OperationReader operations_;
  std::string partial_line_;
  bool started_ = false;
  FinalPhase final_;
  StoryRequests requests_;
};

}  // namespace ordain::cluster
