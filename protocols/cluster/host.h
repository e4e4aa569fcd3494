// The part that servers, clients and the set-up host have in common: a machine that runs one
// program, keeps its log, and routes its packets.
#pragma once

#include <string>
#include <vector>

#include "protocols/cluster/config.h"
#include "protocols/cluster/host_resources.h"
#include "protocols/cluster/messages.h"
#include "protocols/maelstrom/stderr_tail.h"
#include "protocols/maelstrom/stepped_program.h"

namespace ordain::cluster {

class Host {
 public:
  // Returns how a program starts here by default. Call it once, before start().
  ProgramStart prepare(const HostConfig& config, Ctx& ctx);
  // These two set the timer `wake`. They throw OverBudget if the run would keep too much.
  ProgramOutput start(ProgramStart how, const HostConfig& config, Ctx& ctx);
  ProgramOutput step(ProgramInput input, const HostConfig& config, Ctx& ctx);

  // Logs standard error, and standard output too if it is part of the log. Returns the lines.
  enum class Stdout : uint8_t { logged, kept };
  std::vector<std::string> log(const ProgramOutput& output, Stdout use, Ctx& ctx);
  static void send(const Packet& packet, const HostConfig& config, Ctx& ctx);
  // Returns whether the frame is for the program. Without one, the kernel refuses the packet.
  bool accepts(const Frame& frame, const HostConfig& config, Ctx& ctx) const;

  bool is_running() const { return running_; }
  static bool has_succeeded(const ProgramOutput& output) {
    return output.end == ProgramEnd::exited && output.why_ended.ends_with(" status 0");
  }
  // Returns the refused system calls and the end of the log, each after a line break.
  std::string evidence() const;
  NodeError crash(const std::string& name, const ProgramOutput& output) const;

  void encode(Encoder& out) const { out.word(program_.input_hash()); }
  void write_json(JsonWriter& out, bool initialized) const;

 private:
  ProgramOutput finish_step(ProgramOutput output, const HostConfig& config, Ctx& ctx);
  std::string refusals() const;

  maelstrom::SteppedProgram program_;
  maelstrom::StderrTail tail_{"log"};
  std::vector<std::string> refused_;  // the last few
  bool running_ = false;
  uint64_t kept_bytes_ = 0;  // about what Replayed keeps
};

}  // namespace ordain::cluster
