// A worker whose processes run on the machine of the job (sim/core/guest.h). This node stands for
// them: it takes their faults, has their log, and starts them again after they have failed.
#pragma once

#include <variant>

#include "protocols/cluster/jobs/job.h"
#include "sim/core/guest.h"
#include "sim/core/node_table.h"

namespace ordain::cluster {

BOOST_DEFINE_ENUM_CLASS(GuestPick, start_delay, sample)

class Guest {
 public:
  using Config = HostConfig;
  using Ctx = Context<Guest>;
  using Messages = std::variant<GuestFault, GuestReport, CheckReady, GetOutputs, StopProgram>;
  using IgnoredMessages = std::variant<Frame, Overdue, GetEvidence>;
  using Timer = HostTimer;
  using Pick = GuestPick;

  Guest(const Config& /*config*/, NodeId /*self*/) {}

  void on_start(Ctx& ctx);
  void on(const GuestFault& fault, NodeId from, Ctx& ctx);
  void on(const GuestReport& report, NodeId from, Ctx& ctx);
  void on(const CheckReady& check, NodeId from, Ctx& ctx);
  void on(const GetOutputs& request, NodeId from, Ctx& ctx);
  void on(const StopProgram& stop, NodeId from, Ctx& ctx);
  void on_timer(Timer timer, Ctx& ctx);
  void on_kill(Ctx& ctx);

  void encode(Encoder& out) const { out.word(exits_); }
  void write_json(JsonWriter& out) const;

 private:
  void handle_exit(const GuestReport& report, Ctx& ctx);

  hosting::StderrTail tail_{"log"};
  std::string end_;  // as in NodeOutputs
  uint32_t exits_ = 0;
  bool is_killed_ = false, has_failed_ = false;
};

}  // namespace ordain::cluster
