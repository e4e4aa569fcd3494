// The nodes of a run with their timers, disks, clocks and links, where nothing happens until the
// caller says so. It follows the rules of sim/world, but has no event queue and no trace, and it is
// reset instead of rebuilt: a short list of steps replays in microseconds.
#pragma once

#include <map>
#include <optional>
#include <utility>
#include <vector>

#include "sim/explore/steps/synchrony.h"
#include "sim/explore/steps/timetable.h"
#include "sim/run/inspect_node.h"
#include "sim/run/run_spec.h"
#include "sim/world/world.h"

namespace ordain::stepwise {

class SteppedCluster : private Strategy {
 public:
  struct Timer {
    uint64_t key = 0;
    uint64_t nth = 0;  // among the node's timers or its free work, or among all exact timers
    Time deadline;
    uint16_t channel = 0;
    uint8_t name = 0;
    bool exact = false;  // it ends work or a read, which cannot be postponed
    bool works = false;
    Time latest = Time::max();               // no other step may happen from then on
    ClockAspect aspect = ClockAspect::late;  // of the override that postpones it
    Time asked{};                            // the deadline before any change of the clock's drift
    int32_t drift_ppm = 0;                   // of the clock when it was set
    uint32_t drifts = 0;                     // how many of the node's `drifts` there were by then
  };
  struct Message {
    Payload payload;
    Time earliest;  // of its arrival
    uint32_t number = 0;
    uint32_t cause = 0;
    uint32_t life = 0;  // how often the receiver had started when it was sent
    uint16_t channel = 0;
    bool copy = false;
    bool missed = false;  // with synchrony: it may have arrived while the receiver was down
    uint64_t event = 0;   // of its sending

    bool is_optional() const { return copy || missed; }
  };
  struct Link {
    Duration shortest;
    Duration slack;  // with synchrony: a message is less late than this
    uint32_t sent = 0;
    std::vector<Message> in_flight;  // oldest first
  };
  struct Node {
    bool up = false;
    bool damaged = false;
    bool punctual = false;  // its timers cannot be delayed
    uint32_t starts = 0;
    uint64_t timers_set = 0, work_begun = 0;
    std::vector<Timer> timers;
    Clock clock;
    std::vector<std::pair<Time, Clock>> drifts;  // the clock after each change of its drift
    std::optional<Barrier> barrier;              // none: it has no disk
    uint64_t write = 0;                          // the number of the write in progress
    uint32_t writer = 0;                         // the step that began that write
    Time write_began;
    uint32_t sender = 0;  // the latest step in which it sent a message
    Time stopped;
    uint32_t action = 0;  // the step that began its action in progress; 0: it is idle

    bool writing() const { return barrier && barrier->disk.writing(); }
  };
  // A message that must arrive, or else a write that must become durable, before `latest`.
  struct Deadline {
    Time latest = Time::max();
    NodeId node{}, from{};
    const Message* message = nullptr;
  };

  // Requires a spec whose clocks have no ranges, and whose machines are the default.
  explicit SteppedCluster(const RunSpec& spec);
  SteppedCluster(const SteppedCluster&) = delete;
  SteppedCluster& operator=(const SteppedCluster&) = delete;

  // Takes effect at the next start. The list has a flag for each node; empty: none is punctual.
  void set_punctual(const std::vector<bool>& nodes);
  // Lets work and reads end at any moment, as in the model checker.
  void free_work(bool free) { frees_work_ = free; }
  // Starts all nodes at time 0. From then on `timetable`, if not null, notes what happens.
  void start(const Step& first, Timetable* timetable);
  // Each of these takes one step, which must be possible, at `at`. `place` is the index of the
  // message in its link, or of the timer in its node.
  void deliver(const Step& step, Time at, size_t place);
  void fire(const Step& step, Time at, size_t place);
  void finish_write(const Step& step, Time at);
  void act(const Step& step, Time at);
  void inject(const Step& fault, Time at);
  // Loses the link's oldest messages, after the first `kept`.
  void lose(NodeId from, NodeId to, size_t count, size_t kept = 0);
  // Completes the timetable, for a run that ends at `end`.
  void close_timetable(Time end);

  // These serve replays with synchrony. The caller must take no step after the first deadline.
  void set_synchrony(std::optional<Synchrony> synchrony) { synchrony_ = synchrony; }
  void limit_delay(NodeId from, NodeId to, Duration longest);
  Deadline first_deadline() const;
  void forget_expired();
  // Requires that `from` has just crashed, and that `to` is up. Loses the last messages between
  // them.
  void interrupt_sends(NodeId from, NodeId to);

  uint32_t size() const { return population_.size(); }
  const Groups& groups() const { return groups_; }
  Time now() const { return now_; }
  const Node& node(NodeId id) const { return nodes_[id.value]; }
  const Link& link(NodeId from, NodeId to) const { return links_[from.value * size() + to.value]; }
  // Returns the oldest of the node's messages to itself that wait for a step of their own, or null.
  const Message* waiting_message(NodeId id) const {
    return link(id, id).in_flight.empty() ? nullptr : &link(id, id).in_flight.front();
  }
  bool has_waiting_message() const;
  bool has_exact_timers() const { return exact_timers_set_ > 0; }
  const Clock& faultless_clock(NodeId id) const { return first_clocks_[id.value]; }
  bool may_damage(NodeId id) const;
  // Returns the exact or punctual timer that is due first, and its node; or null.
  std::pair<const Timer*, NodeId> first_urgent_timer() const;
  InspectedNode view(NodeId id) const;
  std::vector<InspectedNode> views() const;
  uint64_t events() const { return events_; }
  Observations& observations() { return seen_; }
  // Estimates what the handlers have cost since the start, in steps of a usual protocol.
  uint64_t cost() const {
    return events_ / 4 + bytes_sent_ / 256 + uint64_t{exact_timers_set_} * 16;
  }

 private:
  struct OwnMessage {
    NodeId node;
    uint16_t channel = 0;
    Payload payload;
  };

  SteppedCluster(const RunSpec& spec, Cast cast);
  bool answer(const Site& site, uint64_t bound, uint64_t& value) override;
  void begin(const Step& step, Time at);
  template <class Handler>
  void handle(NodeId id, uint16_t heard, Handler&& handler);
  void receive(NodeId id, NodeId from, uint16_t channel, const Payload& payload);
  bool own_message_waits(NodeId id);
  void handle_own_messages();
  void forget_own_messages(NodeId id);
  void corrupt_servers();
  void tell_lies(const Step& delivery, Message& message);
  void boot(NodeId id);
  void stop(NodeId id);
  void restart(NodeId id);
  void release(NodeId id, Effect& effect, const EffectList& list);
  void send(NodeId id, Effect& effect);
  void set_timer(NodeId id, const Effect& effect);
  void cancel_timer(NodeId id, const Effect& effect);
  void follow_drift(Node& node);
  Duration lateness(NodeId id, const Timer& timer) const;
  Processors& processors_of(NodeId id);
  void follow_plan(const Processors& processors);
  void abandon_timer(NodeId id, const Timer& timer);
  void abandon_pending(NodeId id);
  void miss_messages(NodeId id);
  void keep_in_flight(NodeId from, NodeId to, const Message& message);
  void submit_write(NodeId id);
  void complete_write(NodeId id);

  Groups groups_;
  Population population_;
  EngineRules rules_;
  std::shared_ptr<const StorySpec> story_;
  std::vector<FaultRule> byzantine_rules_;
  DiskConfig disk_;
  std::vector<Clock> first_clocks_;
  Choices choices_;
  std::optional<Synchrony> synchrony_;
  bool frees_work_ = false;

  Time now_;
  std::vector<Node> nodes_;
  std::vector<Link> links_;                  // by sender, then receiver
  std::map<NodeId, Processors> processors_;  // by the first node of each machine that has worked
  uint32_t exact_timers_set_ = 0;
  uint64_t events_ = 0, bytes_sent_ = 0;
  Observations seen_;
  Timetable* timetable_ = nullptr;

  const Step* step_ = nullptr;  // in progress
  StepPicks asked_;             // in that step
  StepPicks sorted_picks_;      // of that step, if it has many
  EffectList effects_;
  std::vector<OwnMessage> own_messages_;
};

}  // namespace ordain::stepwise
