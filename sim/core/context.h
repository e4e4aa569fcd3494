// The node's window on the world, handed to each handler: its own clock, its configuration, its
// named random picks, and the recorder of its effects. There is no other way out of a handler.
//
// Everything here is in the numbers of the node's own group (group.h). A node N says
// `using Ctx = Context<N>;` and then knows its configuration, too.
#pragma once

#include <concepts>
#include <cstdint>

#include "sim/core/choice.h"
#include "sim/core/effect.h"
#include "sim/core/group.h"
#include "sim/core/output.h"

namespace ordain {

struct CrashPoint;
struct ProgramExit;
struct ProgramMachine;
template <class T>
class Signed;  // signed.h

// What stands behind a context: for whoever lets nodes run, be it the world, exploration or a test.
struct CtxSource {
  EffectList* effects = nullptr;
  const Choices* choices = nullptr;
  uint32_t* picks = nullptr;  // how often the node has made each of its named picks
  const Groups* groups = nullptr;
  LocalTime now;            // on the node's clock
  NodeId node;              // in the world
  uint16_t group = 0;       // for which it acts: that it belongs to, or one that it takes part in
  uint16_t heard = 0;       // the group in which the message at hand was sent
  Duration clock_offset{};  // what skew, jumps and freezes have added to `now`
  const ProgramMachine* program_machines = nullptr;      // by node in the world; may be null
  const std::vector<NodeId>* healthy_servers = nullptr;  // only in on_liveness_phase
  uint32_t incarnation = 0;  // only at a start; each start of a node has a higher one
};

class Ctx {
 public:
  explicit Ctx(const CtxSource& source)
      : source_(source),
        group_(&(*source.groups)[source.group]),
        self_(group_->inside(source.node)) {}

  const CtxSource& source() const { return source_; }
  NodeId self() const { return self_; }
  LocalTime now() const { return source_.now; }  // on this node's clock, which may be wrong
  // Like a kernel's monotonic clock and the node's timers, it drifts but never jumps or freezes.
  LocalTime monotonic() const { return {source_.now.ns - source_.clock_offset.ns}; }
  // Of the node's group: nodes 0 .. servers-1; clients come after them.
  uint32_t servers() const { return group_->servers; }
  // Returns the servers of the type N in increasing order, whether they are up or not.
  template <class N>
  const std::vector<NodeId>& servers() const {
    return servers_of_type(group_->naming.kinds, kNodeType<N>);
  }
  // The group in which the message at hand was sent: the own one, or one that was asked something.
  uint16_t heard() const { return source_.heard; }
  // Returns the group's servers that are healed and undamaged; none outside on_liveness_phase.
  std::vector<NodeId> healthy_servers() const {
    return source_.healthy_servers != nullptr ? *source_.healthy_servers : std::vector<NodeId>{};
  }

  // --- messages: a send to oneself is delivered at once, unless the node crashes first
  template <class M>
  void send(NodeId to, M message) {
    send_payload(to, Payload::make(std::move(message)));
  }
  void send_payload(NodeId to, Payload payload) {
    if (to.value < group_->parties) return send_to_party(to, payload);
    if (to.value >= group_->size) [[unlikely]]
      check_outside_receiver(to, payload);
    record(EffectKind::send, group_->outside(to)).payload = std::move(payload);
  }

  // To every server, oneself included; all share one payload.
  template <class M>
  void send_to_all(M message) {
    const Payload payload = Payload::make(std::move(message));
    for (uint32_t i = 0; i < servers(); ++i) send_payload(NodeId(i), payload);
  }
  // But not to oneself.
  template <class M>
  void broadcast(M message) {
    const Payload payload = Payload::make(std::move(message));
    for (uint32_t i = 0; i < servers(); ++i) {
      if (NodeId(i) != self_) send_payload(NodeId(i), payload);
    }
  }

  // A send that does not depend on anything unwritten and so overtakes pending writes: a leader may
  // replicate an entry while its own disk still writes it (Raft thesis, 10.2.1).
  template <class M>
  void send_urgent(NodeId to, M message) {
    send_payload_urgent(to, Payload::make(std::move(message)));
  }
  void send_payload_urgent(NodeId to, Payload payload) {
    Effect& effect = record(EffectKind::send, group_->outside(to));
    effect.payload = std::move(payload);
    effect.urgent = true;
  }

  // To a node of another group, by its number there. Its answer is heard in that group.
  template <class M>
  void send_to(uint16_t group, NodeId to, M message) {
    Effect& effect = record(EffectKind::send, (*source_.groups)[group].outside(to));
    effect.payload = Payload::make(std::move(message));
    effect.channel = group;
  }

  template <class T>
  Signed<T> sign(T value) const {
    return Signed<T>(std::move(value), self_, source_.group);
  }

  // --- timers: setting re-arms, cancelling forgets; (name, key) is one timer
  template <class Timer>
  void set_timer(Timer timer, Duration after, uint64_t key = 0) {
    wait_for(EffectKind::set_timer, timer, after, key);
  }
  template <class Timer>
  void cancel_timer(Timer timer, uint64_t key = 0) {
    Effect& effect = record(EffectKind::cancel_timer, source_.node);
    effect.name = detail::enumerator_byte(timer);
    effect.number = key;
  }

  // --- work and reading take time; then on_timer(done, key) is called, and (done, key) is a timer
  // like others: cancelling it gives the work up, and a crash forgets it. Real code runs there.
  //
  // Keeps one of the machine's processors busy for `cost`, the time that it takes at full speed.
  template <class Timer>
  void work(Timer done, Duration cost, uint64_t key = 0) {
    wait_for(EffectKind::work, done, cost, key);
  }
  // Reads so much from the node's disk.
  template <class Timer>
  void read(Timer done, uint64_t bytes, uint64_t key = 0) {
    wait_for(EffectKind::read, done, Duration{static_cast<int64_t>(bytes)}, key);
  }

  // --- the disk: each is a barrier (effect.h); neighbours join into one disk write
  template <class Area, class M>
  void put(Area area, M record_value) {
    put_payload(area, Payload::make(std::move(record_value)));
  }
  template <class Area>
  void put_payload(Area area, Payload value) {
    write(EffectKind::put, detail::enumerator_byte(area), 0).payload = std::move(value);
  }
  template <class Area, class M>
  void append(Area area, uint64_t index, M record_value) {
    append_payload(area, index, Payload::make(std::move(record_value)));
  }
  template <class Area>
  void append_payload(Area area, uint64_t index, Payload value) {
    write(EffectKind::append, detail::enumerator_byte(area), index).payload = std::move(value);
  }
  // A record that nothing waits for (a write that is not forced): it goes to the disk with the next
  // one that something waits for, and a crash before that loses it.
  template <class Area, class M>
  void append_unforced(Area area, uint64_t index, M record_value) {
    Effect& effect = write(EffectKind::append, detail::enumerator_byte(area), index);
    effect.payload = Payload::make(std::move(record_value));
    effect.urgent = true;
  }
  template <class Area>
  void truncate_from(Area area, uint64_t index) {
    write(EffectKind::truncate_from, detail::enumerator_byte(area), index);
  }
  template <class Area>
  void truncate_before(Area area, uint64_t index) {
    write(EffectKind::truncate_before, detail::enumerator_byte(area), index);
  }
  void flush() { write(EffectKind::flush, 0, 0); }
  // Fires the timer when all writes so far are durable.
  template <class Timer>
  void set_timer_after_writes(Timer timer, uint64_t key) {
    set_timer(timer, Duration{}, key);
    source_.effects->effects.back().after_writes = true;
  }

  // --- what observers see
  template <class F>
  void fact(const F& fact) {
    record(EffectKind::fact, source_.node).number = source_.effects->facts.size();
    source_.effects->facts.push_back(Fact::of(fact));
  }
  // One about this very moment, which no pending write has to bear out: it does not wait for them.
  template <class F>
  void fact_urgent(const F& fact) {
    this->fact(fact);
    source_.effects->effects.back().urgent = true;
  }
  void operation(const OpEvent& op) {
    record(EffectKind::operation, source_.node).number = source_.effects->operations.size();
    source_.effects->operations.push_back(op);
  }

  // A file that the run leaves behind (`run --output`); a later one of its name replaces it.
  void output(std::string name, Bytes contents) {
    record(EffectKind::output, source_.node).payload =
        Payload::make(Output{std::move(name), std::move(contents)});
  }

  // Adds a line to the node's log, which timelines show. It does not wait for pending writes.
  void log(std::string line);
  // For the hosts of programs: logs a line of Ordain's own, and offers a call to waiting faults.
  void remark(Remark kind, const std::string& text);
  void crash_point(const CrashPoint& point);
  // For the same hosts: gives the world an order about a machine, without waiting for writes.
  void order(Payload what);
  void program_exit(const ProgramExit& exit);
  const ProgramMachine& program_machine() const;

  // --- named random choices: the n-th pick of this name by this node, in [0, bound)
  template <class Pick>
  uint64_t pick(Pick name, uint64_t bound) {
    const auto aspect = detail::enumerator_byte(name);
    return source_.choices->pick(
        {Stream::node, aspect, source_.node.value, 0, source_.picks[aspect]++}, bound);
  }
  // In [low, high]; the benign value 0 is `low`.
  template <class Pick>
  Duration pick(Pick name, Duration low, Duration high) {
    if (high < low) [[unlikely]] {
      if constexpr (DescribedEnum<Pick>) refuse_reversed_bounds(enum_name(name));
    }
    const auto span = static_cast<uint64_t>((high - low).ns) + 1;
    return low + Duration{static_cast<int64_t>(pick(name, span))};
  }

  // Returns whether to take a legal but unusual path, as FoundationDB's BUGGIFY does. `point` is an
  // enumerator of the node's Pick. The result is false after healing, and unless the scenario or
  // its swarm sets "buggify".
  template <class Pick>
  bool buggify(Pick point) {
    return source_.choices != nullptr && source_.choices->may_buggify() &&
           fires(detail::enumerator_byte(point), enum_name(point));
  }

  // One that was recorded through another window, into `from`: by a node inside of this one
  // (protocols/replicated).
  void relay(const Effect& effect, const EffectList& from) {
    EffectList& to = *source_.effects;
    to.effects.push_back(effect);
    if (effect.kind == EffectKind::fact) {
      to.effects.back().number = to.facts.size();
      to.facts.push_back(from.facts[effect.number]);
    } else if (effect.kind == EffectKind::operation) {
      to.effects.back().number = to.operations.size();
      to.operations.push_back(from.operations[effect.number]);
    }
  }

 private:
  bool fires(uint8_t point, std::string_view name);
  void refuse_reversed_bounds(std::string_view pick) const;
  void check_outside_receiver(NodeId to, const Payload& message) const;
  void send_to_party(NodeId party, const Payload& payload) {
    const Group& members = (*source_.groups)[static_cast<uint16_t>(party.value)];
    for (uint32_t i = 0; i < members.servers; ++i) {
      record(EffectKind::send, NodeId(members.first + i)).payload = payload;
    }
  }

  Effect& record(EffectKind kind, NodeId to) {
    std::vector<Effect>& recorded = source_.effects->effects;
    if (recorded.size() == recorded.capacity()) return make_room_and_record(kind, to);
    Effect& effect = recorded.emplace_back();
    effect.kind = kind;
    effect.channel = source_.group;
    effect.to = to;
    return effect;
  }
  // Apart, and the last thing done, so that record() has nothing to save for a call.
  [[gnu::noinline]] Effect& make_room_and_record(EffectKind kind, NodeId to) {
    std::vector<Effect>& recorded = source_.effects->effects;
    recorded.reserve(2 * recorded.size() + 8);
    return record(kind, to);
  }
  template <class Timer>
  void wait_for(EffectKind kind, Timer timer, Duration how_long, uint64_t key) {
    Effect& effect = record(kind, source_.node);
    effect.name = detail::enumerator_byte(timer);
    effect.number = key;
    effect.delay = how_long;
  }
  Effect& write(EffectKind kind, uint8_t area, uint64_t number) {
    Effect& effect = record(kind, source_.node);
    effect.name = area;
    effect.number = number;
    return effect;
  }

  CtxSource source_;
  const Group* group_;
  NodeId self_;  // in its group
};

// That of a node of kind N.
template <class N>
class Context : public Ctx {
 public:
  Context(const Ctx& ctx, const typename N::Config& config) : Ctx(ctx), config_(&config) {}
  Context(const CtxSource& source, const typename N::Config& config)
      : Ctx(source), config_(&config) {}
  // That of a part of the node: its configuration is a part of the node's.
  template <class Whole>
  requires std::derived_from<typename Whole::Config, typename N::Config> Context(
      const Context<Whole>& ctx)
      : Context(ctx, ctx.config()) {}
  const typename N::Config& config() const { return *config_; }  // shared by all of its kind

 private:
  const typename N::Config* config_;
};

}  // namespace ordain
