// The simulated cluster: nodes, messages under way, timers, disks, clocks and faults, and the one
// virtual clock that orders them. A value: copying a world forks its future.
//
// Two drivers use the same world. The timed driver takes the earliest (time, order) with step();
// exploration lists enabled() events and applies any of them.
#pragma once

#include <array>
#include <exception>
#include <functional>
#include <map>
#include <memory>
#include <set>
#include <string>
#include <vector>

#include "sim/clock/clock.h"
#include "sim/clock/clock_config.h"
#include "sim/core/context.h"
#include "sim/core/event_queue.h"
#include "sim/core/trace.h"
#include "sim/disk/barrier.h"
#include "sim/disk/power_loss.h"
#include "sim/fault/crash_points.h"
#include "sim/fault/declared_facts.h"
#include "sim/fault/fault_engine.h"
#include "sim/fault/layers.h"
#include "sim/fault/leader_claims.h"
#include "sim/fault/struck_fault.h"
#include "sim/machine/machine_config.h"
#include "sim/machine/processors.h"
#include "sim/net/network.h"
#include "sim/world/handler_step.h"
#include "sim/world/observations.h"  // IWYU pragma: export
#include "sim/world/parts/active_faults.h"
#include "sim/world/parts/clocks.h"
#include "sim/world/parts/disks.h"
#include "sim/world/parts/down_limit.h"
#include "sim/world/parts/leaders.h"
#include "sim/world/parts/program_machines.h"
#include "sim/world/parts/slow_nodes.h"
#include "sim/world/parts/step_triggers.h"
#include "sim/world/parts/transport.h"  // IWYU pragma: export
#include "sim/world/pending.h"
#include "sim/world/population.h"
#include "sim/world/timers.h"

namespace ordain {

struct Deviation;
struct MessageChange;    // message_in_flight.h
struct MessageInFlight;  // message_in_flight.h
struct NodeCondition;    // sim/fault/node_condition.h
struct NodeRoles;        // sim/fault/node_condition.h
struct StoryProgress;
class WorldObserver;  // world_observer.h

namespace detail {
struct Links;
struct MessageEvent;
class MessageFaults;
class MessageTriggers;
}  // namespace detail

struct WorldSpec {
  Groups groups;
  NetworkConfig network;
  DiskConfig disk;
  MachinesConfig machines;
  ClockConfig clocks;
  std::vector<FaultRule> faults;
  std::shared_ptr<const Overrides> overrides;
  MaxDown max_down{};
  EngineRules rules{};
  std::vector<LeaderFact> leader_facts{};  // by group; missing: not declared
  std::vector<bool> program_groups{};      // by group: its nodes use a ProgramMachine; missing: no
  std::shared_ptr<const StorySpec> story{};
};

class World {
 public:
  World(std::vector<std::unique_ptr<NodeTable>> tables, WorldSpec spec, uint64_t seed);

  // Starts every node and the faults known beforehand. Call once, before the first step.
  void start();

  // --- the timed driver
  // Handles the earliest event not later than `end`; false, with the clock at `end`, if there is
  // none.
  bool step(Time end = Time::max());

  // --- exploration
  struct Enabled {
    uint64_t id = 0;
    PendingKind kind = PendingKind::none;
    NodeId node, from;
    Time time;
    const Payload* message = nullptr;  // of kind message
    uint8_t timer = 0;                 // of kind timer
    uint16_t channel = 0;
    uint64_t number = 0;        // message: n on its link; timer: its key
    bool is_postponed = false;  // see kPostponed
  };
  // Everything that may happen next, in the order in which it was caused.
  std::vector<Enabled> enabled() const;
  // The messages among those that travel between two nodes of one group, in the same order.
  void find_group_messages(std::vector<const Pending*>& out) const;
  // Lets it happen now, whatever else was due before; false if it is not enabled (any more).
  bool apply(uint64_t id);
  // Everything that decides what can happen next, for state hashes: nodes, disks, cuts, and what is
  // under way. Not the trace, nor what exploration decides itself: moments, and the numbers by
  // which choices are named.
  void encode_state(Encoder& out) const;

  // --- faults from outside (an explorer's hand, the liveness phase)
  // Injects the rule's fault now, whatever its trigger is, and schedules its end. `id` names its
  // random choices. Returns false if it has no target. A fault that waits for a system call or a
  // message enters struck() only then, and always obeys max_down. If the world has a rule with that
  // id, it gets this action and crash point, and keeps its own name and duration.
  bool inject(const FaultRule& rule, StrikeId id, NodeId reporter = kNoNode,
              bool obeys_max_down = true);
  // These take an index in struck(). A fault ends only once.
  bool is_in_force(uint32_t index) const;
  void end_fault(uint32_t index);
  // A crash or pause lasts until restart() or resume(), which also end those of fault rules.
  void crash(NodeId node);
  void restart(NodeId node);
  void pause(NodeId node);
  void resume(NodeId node);
  // Repairs `core` for good and cuts everybody else off for good; no fault strikes any more.
  void heal(const std::vector<NodeId>& core);
  // Delivers a message to a node at this instant, without a link.
  void notify(NodeId node, Payload message);
  // The action as it would strike now: everything that was left to the moment is named.
  Action drawn(const Action& action, StrikeId id, NodeId reporter = kNoNode) const;
  // The reference is valid until the next call.
  const ClusterView& view(uint16_t group, NodeId reporter = kNoNode) const;

  // --- the operations of an observer
  WorldObserver& observer();  // requires a story
  // Adds a rule with an unused id that waits for no match. It is off until it is armed.
  void add_rule(FaultRule rule);
  const FaultRule& rule(uint32_t id) const { return faults_.rule({id, 0}); }
  void arm_rule(uint32_t id);
  void set_alarm(Time at);
  // After heal(), lets the rules fire that are armed from now on.
  void resume_faults();
  // Calls the on_action of a node that is up. Null cancels the action in progress.
  void act(NodeId node, const ActionCall* call);
  void expire_timer(NodeId node, uint32_t place);  // in timers(node)
  void change_message(const MessageChange& change);
  void restore_link(NodeId from, NodeId to);
  void restore_speed(NodeId node);
  void exempt_from_disk_budget(NodeId node) { disks_.exempt_from_budget(node); }
  // Returns those of the nodes that max_down allows to stop; see limited_rules().
  std::vector<NodeId> within_max_down(const std::vector<NodeId>& nodes, StrikeId id);
  NodeRoles roles(NodeId node) const;
  NodeCondition condition(NodeId node) const;
  uint32_t incarnation(NodeId node) const { return population_.status(node).incarnation; }
  const LeaderFact& leader_fact(uint16_t group) const { return leaders_.fact(group); }
  bool awaits_first_election() const { return leaders_.awaits_first_election(); }
  std::vector<MessageInFlight> messages_in_flight() const;
  EngineRules rules() const { return env_.rules; }

  // --- what there is to see
  Time now() const { return env_.now(); }
  uint32_t size() const { return population_.size(); }
  const Groups& groups() const { return *env_.groups; }
  std::shared_ptr<const Groups> shared_groups() const { return env_.groups; }
  bool is_up(NodeId node) const { return population_.status(node).up; }
  bool is_paused(NodeId node) const { return population_.status(node).paused; }
  bool is_faulty(NodeId node) const { return population_.is_faulty(node); }  // Byzantine
  uint16_t group(NodeId node) const { return population_.group(node); }
  // A server whose disk has lost what it had acknowledged, or that failed its checksums.
  bool is_damaged(NodeId node) const { return disks_.is_damaged(node); }
  // Whether a server counts against WorldSpec::max_down: it is down or recovering.
  bool is_unavailable(NodeId node) const;
  // A client without a disk would number its requests from the beginning again, so a crash without
  // an end is its death: healing does not restart it.
  bool can_die(NodeId node) const;
  bool is_dead(NodeId node) const;
  uint32_t running_clients(uint16_t group) const;
  // How many more servers of the group max_down allows to stop.
  uint32_t room_to_stop(uint16_t group) const;
  // The ids of the rules whose crashes spared a target because of max_down.
  const std::set<uint32_t>& limited_rules() const { return down_limit_.limited_rules(); }
  // The settings of a node's disk, with the disk faults in force.
  DiskConfig disk_config(NodeId node) const;
  const NodeTable& table(NodeId node) const { return population_.table(node); }
  uint32_t slot(NodeId node) const { return population_.slot(node); }
  const Durable* disk_contents(NodeId node) const;
  const Barrier* barrier(NodeId node) const { return disks_.of(node); }  // null without a disk
  const NodeTimers& timers(NodeId node) const { return timers_.of(node); }
  LocalTime local_time(NodeId node) const;
  const Network& network() const { return transport_.network(); }
  const Trace& trace() const { return env_.trace; }
  Trace& trace() { return env_.trace; }
  Choices& choices() { return env_.choices; }
  const Choices& choices() const { return env_.choices; }
  const MessageCounts& messages() const { return transport_.counts(); }
  const UnhandledMessages& unhandled() const { return transport_.unhandled(); }
  const std::map<std::string, uint64_t>& fault_counts() const { return env_.fault_counts; }
  const std::map<std::string, uint64_t>& damage_counts() const {
    return programs_.losses().damage_counts;
  }
  const std::vector<PowerLoss>& power_losses() const { return programs_.losses().power_losses; }
  std::optional<Time> last_data_loss() const { return programs_.losses().latest; }  // of programs
  const std::vector<StruckFault>& struck() const { return active_.all(); }
  // Null without a story.
  const StoryProgress* story() const { return observer_ ? observed_story() : nullptr; }
  const std::map<std::string, Bytes>& outputs() const { return outputs_; }
  // How many events have waited at once so far, at most; and the messages under way, by name.
  uint64_t most_waiting() const { return env_.queue.slots(); }
  std::map<std::string_view, uint64_t> messages_waiting() const;
  bool copyable() const { return population_.copyable(); }
  // From now on the nodes do as those of `other` would, which has the same ones configured
  // otherwise: the same cluster without a planted bug.
  void configure_like(const World& other) { population_.configure_like(other.population_); }

  Observations& observations() { return observations_; }
  // Appends each write that a handler requests to `log`, with its node as `to`.
  void log_writes(std::vector<Effect>& log) { write_log_ = &log; }
  void observe_steps(StepObserver* observer);  // not owned; may be null
  // Requires a rule that waits for a step, has an unused id, and selects no messages.
  void add_step_rule(FaultRule rule);
  // Replaces a pending rule as FaultEngine::replace() does, as if the run had begun with the new
  // one. Requires that its time is in the future, and that it has no crash point.
  void replace_timed_rule(const FaultRule& rule);
  bool has_healed() const { return faults_.stopped(); }
  // How often the node has made this pick, or has passed this BUGGIFY point while it could fire.
  uint32_t picks_made(NodeId node, uint8_t pick) { return population_.means(node).picks[pick]; }

  // The digest of the trace followed by every node's final state and disk.
  Digest128 final_digest() const;

 private:
  friend class Run;  // asks which servers are still recovering
  using NodeDisk = detail::NodeDisk;

  // world_step.cc
  void dispatch(uint32_t slot);
  void prefetch();
  bool keep_back(uint32_t slot);
  void deliver(uint32_t slot);
  void fire_timer(uint32_t slot);
  bool defer(Pending& pending, uint32_t slot);
  CtxSource window(NodeId node, uint16_t heard);
  template <class Handle>
  void handle(NodeId node, Handle&& handler);

  // world_exploration.cc
  std::vector<Enabled> waiting() const;  // what is under way, of paused nodes too, in no order

  // world_effects.cc
  void apply_effects(NodeId node);
  void log_requested_writes(NodeId node);
  void apply_without_disk(NodeId node);
  void apply_behind_disk(NodeId node, NodeDisk& unit);
  void apply_through_disk(NodeId node, NodeDisk& unit);
  void release(NodeId node, Effect& effect, const EffectList& list);
  void carry_out(NodeId node, Effect& effect, const EffectList& list);
  void send(NodeId node, Effect& effect);
  void report(NodeId node, uint16_t channel, const Fact& fact);
  void record(NodeId node, uint16_t channel, const OpEvent& op);

  // world_messages.cc
  void send_to_self(Effect& effect);
  void send_unusual(NodeId node, Effect& effect);
  detail::Links links();
  void intercept(uint32_t slot);
  void release_held();

  // world_triggers.cc
  const StoryProgress* observed_story() const;
  void install_rules(std::vector<FaultRule> rules);
  void watch_messages();
  void start_rules();
  void schedule_strike(const Strike& due);
  void strike(uint32_t slot);
  std::optional<Strike> count_match(uint32_t place, NodeId reporter);
  void match_fact(const FactEvent& fact, bool led_before);
  void match_message(const detail::MessageEvent& message);
  uint8_t note_send(NodeId from, const Effect& effect, uint32_t number);
  bool note_delivery(uint32_t slot);
  void note_step(NodeId node, HandlerStep::Cause cause, const Payload* message = nullptr,
                 uint8_t timer = 0);
  void note_other_call();

  // world_injection.cc
  bool await_crash_point(const FaultRule& rule, StrikeId id, const std::vector<NodeId>& targets);
  void reach_crash_point(NodeId node, const CrashPoint& point);
  void end_wait(StrikeId id);
  bool inject_sampled(StrikeId id, Action& fault, std::shared_ptr<const ReachedCall> call,
                      bool obeys_max_down);

  // world_faults.cc and byzantine_faults.cc
  struct Striking;
  void begin_fault(uint32_t index, const Action& action);
  void undo(uint32_t slot);
  void set_slowness(NodeId node, Duration service_time, Ratio speed);
  void make_byzantine(uint32_t index, const faults::Byzantine& fault);

  // world_work.cc
  void connect_machines(MachinesConfig machines);
  Ratio pace(NodeId node) const;
  void change_pace(NodeId node) { timers_.set_pace(env_, node, pace(node)); }
  void read(NodeId node, const Effect& effect);
  void output(NodeId node, const Effect& effect);

  // world_disk.cc
  void configure_disk(NodeId node, const DiskConfig& config);  // requires that it has a disk
  void submit_write(NodeId node, NodeDisk& unit);
  void finish_write(NodeId node, NodeDisk& unit);
  void complete_write(NodeId node, NodeDisk& unit);

  // world_lifecycle.cc
  void boot(NodeId node);
  void fail(NodeId node, const std::exception& error);  // in a catch block
  uint32_t schedule_restart(NodeId node, Duration delay);
  void stop(NodeId node);
  void kill(NodeId node);
  void end_process(NodeId node);
  void report_survivors(NodeId node, uint64_t survived);
  void suspend(NodeId node);
  void wake(NodeId node);
  bool may_stop(NodeId node) const;

  // world_programs.cc and world_maintenance.cc
  bool hosts_program(NodeId node) const { return programs_.are_in(group(node)); }
  bool take_host_order(NodeId node, const Payload& order);  // false if it is none
  void answer_without_power(const Pending& message);
  void finish_exit(uint32_t slot);
  void request_stalls(StrikeId id, const faults::Stall& stall);
  void record_stall(NodeId node, const ThreadStall& stall);
  void queue_order(const Payload& order, Duration delay = {});
  void follow_order(uint32_t slot);
  void follow_stop_order(const Payload& payload);
  void announce_stop(NodeId node);

  detail::Environment env_;
  Population population_;
  detail::Transport transport_;
  detail::Clocks clocks_;
  detail::Timers timers_;
  detail::SlowNodes slow_nodes_;
  detail::Disks disks_;
  detail::ProgramMachines programs_;
  detail::Leaders leaders_;
  detail::DownLimit down_limit_;

  FaultEngine faults_;
  detail::ActiveFaults active_;
  CrashPoints crash_points_;
  detail::StepTriggers step_triggers_;
  // These three are null unless the run needs them; see detail::unshared().
  std::shared_ptr<detail::MessageTriggers> message_triggers_;
  std::shared_ptr<detail::MessageFaults> message_faults_;
  std::shared_ptr<WorldObserver> observer_;

  mutable ClusterView view_;  // each fault needs several, which reuse its memory
  EffectList effects_;        // of the handler at work
  Observations observations_;
  std::vector<Effect>* write_log_ = nullptr;
  std::map<std::string, Bytes> outputs_;
};

inline LocalTime World::local_time(NodeId node) const {
  const Clock* clock = clocks_.find(node);
  return clock == nullptr ? LocalTime{now().ns} : clock->read(now());
}

// What a node does is its own group's, whoever it heard from.
[[gnu::always_inline]] inline CtxSource World::window(NodeId node, uint16_t heard) {
  const Population::Means means = population_.means(node);
  CtxSource out{&effects_,           &env_.choices, means.picks, env_.groups.get(),
                LocalTime{now().ns}, node,          means.group, heard};
  out.program_machines = programs_.for_hosts();
  if (const Clock* clock = clocks_.find(node)) {
    out.now = clock->read(now());
    out.clock_offset = clock->steps(now());
  }
  return out;
}

// Lets a node's code run and carries out what it asks for. A node that throws stops.
template <class Handle>
void World::handle(NodeId node, Handle&& handler) {
  try {
    handler();
    if (!effects_.empty()) apply_effects(node);
  } catch (const std::bad_alloc&) {
    throw;  // no failure of the node: the run is undecided
  } catch (const std::exception& error) {
    fail(node, error);
  }
}

}  // namespace ordain
