// The part of a client that does not depend on the protocol. It numbers the operations, draws its
// share of the workload, records the history, takes a story's requests, and issues the fresh
// operations after healing (fresh.h). A DriverCtx connects it to the part that performs one
// operation: the requests of client.h, or an author's procedure (<ordain/client.h>).
//
// It keeps `outstanding` lanes; each lane has one operation under way at most, and draws a time to
// think before the next. In the history, the operation after an indeterminate one belongs to a
// fresh logical process (Jepsen's rule: a process with an unknown outcome never acts again).
//
// A client that crashes forgets what it waited for; those operations stay open in its history. It
// counts its incarnations on its disk, so that a sequence number is never used twice.
#pragma once

#include <vector>

#include "protocols/kv/client_config.h"
#include "protocols/kv/command.h"
#include "protocols/kv/fresh.h"
#include "sim/base/small_map.h"
#include "sim/core/context.h"
#include "sim/core/durable.h"

namespace ordain {
struct ActionCall;
}  // namespace ordain

namespace ordain::kv {

BOOST_DEFINE_FIXED_ENUM_CLASS(ClientTimer, uint8_t, think, retry,
                              keep_alive)  // the key is the lane
BOOST_DEFINE_FIXED_ENUM_CLASS(ClientPick, uint8_t, think_time, function, cas, key, incarnation,
                              transaction, parts, part, patience)
BOOST_DEFINE_FIXED_ENUM_CLASS(ClientArea, uint8_t, incarnation)

struct Incarnation {
  uint64_t number = 0;
  BOOST_DESCRIBE_CLASS(Incarnation, (), (number), (), ())
};

// A lock that a lane holds, as far as it knows.
struct Hold {
  uint64_t token = 0;  // 0: none
  uint64_t lock = 0;
  uint32_t writes = 0;  // that it still wants to make
  BOOST_DESCRIBE_CLASS(Hold, (), (token, lock, writes), (), ())
};

// The progress of the liveness check through the servers, if each must answer.
struct ServerChecks {
  std::vector<NodeId> remaining{};
  NodeId current{};
  bool redirected = false;  // `current` has answered this operation with a redirect
  BOOST_DESCRIBE_CLASS(ServerChecks, (), (remaining, current, redirected), (), ())

  bool empty() const { return remaining.empty() && !current.valid(); }
  bool awaits_current() const { return current.valid() && !redirected; }
};

struct Lane {
  Command command;        // under way while sequence > 0
  NodeId server;          // asked in this try, of its own accord: a stale hint must not keep it
                          // from going through all of them
  uint32_t attempts = 0;  // tries so far
  bool followed = false;  // a hint, in this try
  bool sent = false;      // to anybody
  Hold hold;
  bool resent = false;  // to a restarted site, which may have executed it before its crash
  Fresh fresh = Fresh::none;
  ServerChecks checks{};
  Function action = Function::none;  // that a story asked for; the story decides when to give up
  NodeId addressee{};                // at which each try of that action begins, if any
  BOOST_DESCRIBE_CLASS(Lane, (),
                       (command, server, attempts, followed, sent, hold, resent, fresh, checks,
                        action, addressee),
                       (), ())

  // Adds the last five only if they are set, so that they change no other digest.
  void encode(Encoder& out) const;
};

class DriverCtx;

struct Driver {
  using Config = ClientConfig;

  NodeId self;
  uint64_t incarnation = 0;
  bool count_lost = false;  // the disk rotted
  uint64_t issued = 0;      // operations of this incarnation
  std::vector<Lane> lanes;
  SmallMap<uint64_t, int64_t> seen;  // the last value seen of a key: what a cas expects
  BOOST_DESCRIBE_CLASS(Driver, (), (self, incarnation, count_lost, issued, lanes, seen), (), ())

  Driver(const Config& config, NodeId id) : self(id), lanes(config.outstanding) {}
  void read_incarnation(const Durable& disk);

  void start(DriverCtx& ctx);
  // Issues the lane's next operation. The client calls it when the timer `think` fires.
  void invoke(uint64_t lane, DriverCtx& ctx);
  // Ends the lane's operation, and goes on. A story shows `server` as the one that answered.
  void complete(uint64_t lane, OpPhase phase, const Result& result, NodeId server, DriverCtx& ctx);

  // Issues a story's request in the first lane: `own`, or else the call's StoryOperation.
  void act(const ActionCall& call, DriverCtx& ctx, Payload own = {});
  bool is_acting() const { return lanes.front().action != Function::none; }

  void begin_checks(DriverCtx& ctx);  // after healing
  bool checks_liveness() const;
  static Duration timeout_of_check(const Lane& lane, const Config& config);

  int64_t unique_value(uint64_t sequence, const Config& config) const;

 private:
  void think(uint64_t lane, DriverCtx& ctx, Duration first = {});  // and wait before that
  void announce(uint64_t lane, DriverCtx& ctx) const;
  void interrupt(DriverCtx& ctx);

  // driver_workload.cc: what it asks for, and what it learns from the answers
  Command draw_command(const Lane& lane, DriverCtx& ctx);
  void draw_on_registers(Fresh fresh, Command& command, DriverCtx& ctx);
  void draw_transaction(Fresh fresh, Command& command, DriverCtx& ctx);
  void draw_on_locks(Fresh fresh, const Hold& hold, Command& command, DriverCtx& ctx);
  void draw_on_queues(Fresh fresh, Command& command, DriverCtx& ctx);
  void draw_on_accounts(Fresh fresh, Command& command, DriverCtx& ctx);
  void learn(const OpEvent& event, Hold& hold, DriverCtx& ctx);

  // driver_story.cc
  static void report_action(Function action, const OpEvent& event, NodeId server, Ctx& ctx);

  // driver_liveness.cc
  bool has_stage(Fresh stage, const Hold& hold, const Config& config) const;
  Fresh advance_check(Fresh ended, Lane& lane, const Config& config) const;
  void begin_fresh(uint64_t lane, Fresh stage, DriverCtx& ctx);
  void continue_fresh(uint64_t lane, const Lane& ended, const OpEvent& event, DriverCtx& ctx);
  static bool satisfies_check(const Lane& lane, OpPhase phase, Status status, const Config& config);
};

// The driver's context during one handler, with the client's part of the work.
class DriverCtx : public Context<Driver> {
 public:
  DriverCtx(const Ctx& ctx, const ClientConfig& config) : Context(ctx, config) {}
  virtual ~DriverCtx() = default;

  // Precedes the first operation after a start, and the first one after healing.
  virtual void prepare() {}
  // Returns an operation of the client's own type, or nothing for one of the bundled workloads.
  virtual Payload draw_own() { return {}; }
  // Begins the lane's operation, in place of any that the lane had. A later handler completes it.
  virtual void perform(uint64_t lane) = 0;
  // Stops the work on the lane's operation, which is over.
  virtual void release(uint64_t lane) = 0;
};

// Sequence numbers of different incarnations never meet. Those for a session's sake are above the
// operations' of their incarnation.
inline constexpr uint64_t kPerIncarnation = uint64_t{1} << 24;
inline constexpr uint64_t kForSessions = uint64_t{1} << 23;

// A client that cannot read its count draws one from far above, as a client with a random session
// id would.
inline constexpr uint64_t kCounted = uint64_t{1} << 16;
inline constexpr uint64_t kUncounted = uint64_t{1} << 22;

}  // namespace ordain::kv
