// A client of any workload. It has one operation open at a time, and keeps to one server except
// for the actions of a story and the final reads.
#pragma once

#include <map>
#include <optional>
#include <string>
#include <variant>

#include "protocols/maelstrom/generator.h"
#include "sim/core/action_call.h"
#include "sim/core/fact_meaning.h"

namespace ordain::maelstrom {

// The faults have ended, and the client has nothing left to do.
struct ClientFinished {
  uint64_t operations = 0;
  static constexpr FactMeaning kMeaning{.sentence = "has finished (operations: {operations})",
                                        .kind = FactKind::bookkeeping};
};
BOOST_DESCRIBE_STRUCT(ClientFinished, (), (operations))

// A trigger for faults. The first client reports it once: in half of the runs just before the first
// operation, and otherwise before a random round.
struct FaultCue {
  bool at_start = false;
  static constexpr FactMeaning kMeaning{
      .sentence = "reaches a point at which a fault may be injected",
      .kind = FactKind::bookkeeping};
};
BOOST_DESCRIBE_STRUCT(FaultCue, (), (at_start))

// What a client remembers for a story.
struct StoryMemory {
  int64_t first_attempt = 0;      // the msg_id of the current action's first request
  uint32_t finished_servers = 0;  // from its own server to the one that it reads
  std::set<Datum> logs{};         // to which its actions have sent
};

// An action of a lab's driver counts as an operation, but only the driver checks it.
bool is_driver_operation(const Roster& roster, const OpEvent& op);

class Client {
 public:
  using Config = Settings;
  using Ctx = Context<Client>;
  using Messages = std::variant<Message>;
  using Pick = SlotPick;
  enum class Timer : uint8_t { next_operation, request_timeout, final_read, closing_call, cue };
  BOOST_DESCRIBE_NESTED_ENUM(Timer, next_operation, request_timeout, final_read, closing_call, cue)

  static constexpr Duration kTimeToConverge = seconds(10);  // between healing and the final reads

  Client(const Config& /*config*/, NodeId /*self*/) {}

  void on_start(Ctx& ctx);
  void on(const Message& reply, NodeId from, Ctx& ctx);
  void on_timer(Timer timer, Ctx& ctx);
  void on_liveness_phase(Ctx& ctx);
  void on_action(const ActionCall& call, Ctx& ctx);
  void on_action_timeout(Ctx& ctx);

  void encode(Encoder& out) const;
  void write_json(JsonWriter& out) const;

 private:
  enum class Stage : uint8_t { generating, converging, final_reads, finished, closing };

  void invoke_closing(Ctx& ctx);
  void continue_closing(OpPhase phase, Ctx& ctx);
  void await_convergence(Ctx& ctx);
  void schedule_next(Ctx& ctx);
  void invoke_slot(Ctx& ctx);
  void invoke_final(Ctx& ctx);
  void invoke(check::NamedCall call, Ctx& ctx);
  void assign_locally(check::NamedCall call, Ctx& ctx);
  void request_call(Ctx& ctx);
  void request(Value body, Ctx& ctx);
  void take_result(const Datum& result, Ctx& ctx);
  void take_error(const Value& body, Ctx& ctx);
  void time_out(Ctx& ctx);
  void give_up(Datum error, Ctx& ctx);
  void complete(OpPhase phase, Ctx& ctx, const Datum& result = {});
  void record(OpPhase phase, Ctx& ctx);
  void continue_final_reads(OpPhase phase, Ctx& ctx);
  bool moves_to_next_server(Ctx& ctx);
  void finish_server(bool has_answered, Ctx& ctx);
  void finish(Ctx& ctx);

  // These are in client_story.cc.
  NodeId next_server(Ctx& ctx) const;
  void await_action_reply(Ctx& ctx);
  bool retries_after(int64_t error, Ctx& ctx);
  void take_driver_reply(const Message& reply, Ctx& ctx);
  void end_driver_action(OpPhase phase, ActionResult result, Ctx& ctx);
  void unassign_logs(Ctx& ctx);
  void report_action(OpPhase phase, const Datum& reply, Ctx& ctx);
  void end_action(ActionResult result, Ctx& ctx);

  Stage stage_ = Stage::generating;
  uint64_t rounds_ = 0;       // that have been drawn
  std::optional<Slot> slot_;  // the next operation
  uint64_t number_ = 0;       // of the last operation
  check::NamedCall call_;
  int64_t msg_id_ = 0;
  std::string awaited_;           // the type of the unanswered request; empty: none
  bool reply_lacked_id_ = false;  // a message looked like its reply, but had no in_reply_to
  uint32_t final_reads_ = 0;
  uint32_t fruitless_reads_ = 0;  // final ones in a row that failed or, in kafka, found nothing
  bool has_failed_ = false;       // some operation did not succeed
  ClosingStep closing_;
  Duration closing_ends_;

  // Of kafka: the offset to poll from for each assigned key, and the result of the open poll.
  std::map<std::string, int64_t> offsets_;
  Datum polled_;

  NodeId server_;                             // of the last request
  std::shared_ptr<const ActionCall> action_;  // null unless one is in progress
  StoryMemory story_;
};

}  // namespace ordain::maelstrom
