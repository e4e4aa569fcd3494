// The user's program: waits until the job is done, and reads its output from the workers that keep
// it (section 3.1, step 7). What it sees is what a run is judged by.
#pragma once

#include <map>
#include <variant>

#include "protocols/mapreduce/config.h"
#include "protocols/mapreduce/files/requests.h"
#include "protocols/mapreduce/messages.h"
#include "sim/core/action_call.h"
#include "sim/core/context.h"

namespace ordain::mapreduce {

BOOST_DEFINE_FIXED_ENUM_CLASS(UserTimer, uint8_t, repeat)

// Whether a story has submitted the job. The timer and `done` imply it, so digests leave it out.
struct JobRequest {
  bool is_sent = false;

  void encode(Encoder& /*out*/) const {}
  void write_json(JsonWriter& out) const { ordain::write_json(out, is_sent); }
};

struct UserProgram {
  using Ctx = Context<UserProgram>;
  using Config = mapreduce::Config;
  using Messages = std::variant<OutputFiles, BlockText>;
  using Timer = UserTimer;

  bool done = false;  // the master has said where the output is
  std::vector<File> files;
  std::map<BlockId, Bytes> texts;
  Requests<BlockId> reading;
  JobRequest submitted;
  BOOST_DESCRIBE_CLASS(UserProgram, (), (done, files, texts, reading, submitted), (), ())

  UserProgram(const Config&, NodeId) {}

  void on_start(Ctx& ctx);
  void on_action(const ActionCall&, Ctx& ctx);
  void on_liveness_phase(Ctx& ctx);
  void on(const OutputFiles& output, NodeId from, Ctx& ctx);
  void on(const BlockText& text, NodeId from, Ctx& ctx);
  void on_timer(Timer, Ctx& ctx);

 private:
  void read(const Block& block, uint32_t asked, Ctx& ctx);
  void show(Ctx& ctx) const;
};

}  // namespace ordain::mapreduce
