// All nodes of one kind, behind one interface, so that the world knows no protocol.
//
// A node is a plain described value with handlers (N stands for it):
//
//   struct N {
//     using Config = ...;                            // shared by all nodes of the kind
//     using Ctx = Context<N>;
//     using Messages = std::variant<A, B>;           // what it handles; `run` warns of others,
//     using IgnoredMessages = std::variant<E>;       //   except these (optional)
//     enum class Timer : uint8_t {...};              // described; optional, as are:
//     enum class Pick : uint8_t {...};               //   its named random picks,
//     enum class Area : uint8_t {...};               //   its disk's areas,
//     using Records = std::variant<C, D>;            //   what they hold, and messages carry inside
//     N(const Config&, NodeId self);                 // a fresh node
//     static N recover(const Config&, NodeId self, const Durable&);   // at each restart
//     void on_start(Ctx&);                           // at each start and restart
//     void on(const A&, NodeId from, Ctx&);          // one a message; for a request (request.h),
//                                                    //   it returns the reply
//     Procedures procedures;                         // optional (procedures.h)
//     void on_timer(Timer, Ctx&);  or  void on_timer(Timer, uint64_t key, Ctx&);
//     void on_kill(Ctx&);                            // its process was killed; until its restart
//                                                    //   it gets messages, to answer as its kernel
//     void on_liveness_phase(Ctx&);                  // for test clients only: faults have ended
//     void on_action(const ActionCall&, Ctx&);       // for stories (action_call.h)
//     BOOST_DESCRIBE_CLASS(N, (), (fields...), (), ())
//   };
//
// The hooks are public. A member that only resembles one does not compile (node_hooks.h).
#pragma once

#include <algorithm>
#include <memory>
#include <span>
#include <variant>
#include <vector>

#include "sim/base/make_as.h"
#include "sim/core/context.h"
#include "sim/core/durable.h"
#include "sim/core/message_shape.h"
#include "sim/core/mutant.h"
#include "sim/core/node_hooks.h"
#include "sim/core/procedures.h"
#include "sim/core/state_shape.h"

namespace ordain {

struct FileImage;
struct SocketUse;

class NodeTable {
 public:
  virtual ~NodeTable() = default;

  virtual std::string_view kind() const = 0;
  virtual uint32_t size() const = 0;
  virtual uint8_t pick_count() const = 0;
  virtual bool uses_disk() const = 0;

  // Where a node lies in memory, for prefetching only; null if it is nowhere.
  const void* address(uint32_t slot) const {
    return base_ == nullptr ? nullptr : base_ + static_cast<size_t>(slot) * stride_;
  }

  // Must be true for a table that is simulated: exploration, timelines and --why copy worlds.
  virtual bool copyable() const { return true; }
  virtual std::unique_ptr<NodeTable> clone() const = 0;  // requires copyable()
  // Node `to` becomes as node `from` is; to == size() adds a slot. Requires copyable().
  virtual void copy_slot(uint32_t from, uint32_t to) = 0;
  // Its nodes go on with the configuration of `other`, a table of the same kind: with a planted
  // bug, say, or without it.
  virtual void configure_like(const NodeTable& other) = 0;
  // Bugs in how its nodes use their disks (slip.h).
  void plant(std::vector<Slip> slips) { slips_ = std::move(slips); }
  // Enables mutants in the Config of a new table; add_nodes() sets it if the Config has any.
  void (*enable_mutants)(NodeTable&, const std::string& protocol,
                         const std::vector<std::string>& enabled) = nullptr;

  // `slot` is the node's place in this table.
  virtual void boot(uint32_t slot, NodeId self, const Durable* disk) = 0;  // null: never started
  virtual void start(uint32_t slot, const CtxSource& window) = 0;
  // Returns false if the node neither handles the message's type nor lists it as ignored.
  virtual bool deliver(uint32_t slot, const Payload& message, NodeId from,
                       const CtxSource& window) = 0;
  virtual void timer(uint32_t slot, uint8_t timer, uint64_t key, const CtxSource& window) = 0;
  // Notifies a node of the healed quorum that the liveness phase has begun.
  virtual void begin_liveness_phase(uint32_t /*slot*/, const CtxSource& /*window*/) {}
  // Returns false if the node has no on_kill().
  virtual bool kill(uint32_t /*slot*/, const CtxSource& /*window*/) { return false; }
  virtual bool takes_actions() const { return false; }
  // Calls on_action(), or on_action_timeout() if `call` is null.
  virtual void act(uint32_t /*slot*/, const ActionCall* /*call*/, const CtxSource& /*window*/) {}

  virtual void encode(uint32_t slot, Encoder& out) const = 0;
  virtual void write_json(uint32_t slot, JsonWriter& out) const = 0;
  // Only the fields of these names, where the state is no more than its fields.
  virtual void write_fields(uint32_t slot, const std::vector<std::string>& names,
                            JsonWriter& out) const = 0;
  virtual std::string_view timer_name(uint8_t timer) const = 0;
  virtual std::string_view pick_name(uint8_t pick) const = 0;
  // Returns the types that its nodes handle. A shape without a name stands for unknown types.
  virtual std::span<const MessageShape> message_shapes() const { return kMessageShapes<void>; }
  // Returns the table that holds the node, if this one only forwards to others.
  virtual const NodeTable& inner_table(NodeId /*self*/) const { return *this; }
  // Returns the files that the node's program sees, or last saw. Null if it has no folder.
  virtual std::shared_ptr<const FileImage> program_folder(uint32_t /*slot*/) const { return {}; }
  // Returns how the node's latest program has used its sockets. Null if there is none.
  virtual std::shared_ptr<const SocketUse> sockets_used(uint32_t /*slot*/) const { return {}; }
  // Describes what write_json() writes. Ask the inner_table().
  virtual NodeShape shape() const { return {}; }
  virtual std::string area_name(uint8_t area) const { return std::to_string(area); }
  // Returns the names of the types in its nodes' Records. Ask the inner_table().
  virtual std::vector<std::string_view> record_names() const { return {}; }
  // Leaks the state of a node whose handler has crashed, and puts a placeholder there.
  virtual void abandon(uint32_t /*slot*/) {}

 protected:
  // At the end of each handler.
  void befall(const CtxSource& window) const {
    for (const Slip slip : slips_) slip(*window.effects, window.node);
  }

  const char* base_ = nullptr;
  size_t stride_ = 0;
  std::vector<Slip> slips_;
};

inline bool runs_procedures(const NodeTable& table) {
  return table.pick_count() > 0 &&
         table.pick_name(table.pick_count() - 1) == detail::kProcedurePick;
}

namespace detail {

template <class E>
void reject_undescribed_enum() {
  static_assert(DescribedEnum<E>,
                "a node's Timer and Pick enums need a description: define them with "
                "BOOST_DEFINE_ENUM_CLASS(Name, its, enumerators), or add "
                "BOOST_DESCRIBE_NESTED_ENUM(Name, its, enumerators) inside the node");
}

template <class E>
std::string_view name_of([[maybe_unused]] uint8_t value) {
  if constexpr (DescribedEnum<E>) {
    return enum_name(static_cast<E>(value));
  } else {
    reject_undescribed_enum<E>();
    return "?";
  }
}

template <class N>
std::string_view timer_name_of(uint8_t timer) {
  if constexpr (requires { N::timer_name(timer); }) {  // those of a node inside of it, too
    return N::timer_name(timer);
  } else if constexpr (requires { typename N::Timer; }) {
    return name_of<typename N::Timer>(timer);
  } else {
    return "?";
  }
}

template <class E>
constexpr uint8_t enumerator_count() {
  if constexpr (DescribedEnum<E>) {
    return static_cast<uint8_t>(
        boost::mp11::mp_size<boost::describe::describe_enumerators<E>>::value);
  } else {
    reject_undescribed_enum<E>();
    return 0;
  }
}

template <class N>
constexpr uint8_t own_timers() {
  if constexpr (HasTimer<N>) return enumerator_count<typename N::Timer>();
  return 0;
}
template <class N>
constexpr uint8_t own_picks() {
  if constexpr (requires { typename N::Pick; }) return enumerator_count<typename N::Pick>();
  return 0;
}

template <class... M>
bool is_one_of([[maybe_unused]] const Payload& message, std::variant<M...>* /*types*/) {
  return (message.is<M>() || ...);
}

template <class Messages>
bool has_sent(NodeId to, const Ctx& ctx) {
  const CtxSource& source = ctx.source();
  const std::vector<Effect>& effects = source.effects->effects;
  return std::any_of(effects.begin(), effects.end(), [&](const Effect& effect) {
    return effect.kind == EffectKind::send &&
           effect.to == (*source.groups)[source.group].outside(to) &&
           is_one_of(effect.payload, static_cast<Messages*>(nullptr));
  });
}

template <class M, class N>
void start_handler(N& node, const Payload& message, NodeId from) {
  static_assert(
      requires(flows::Flow<N> & flow) { N::on(message.as<M>(), from, flow); },
      "a procedure is a static or free function, because it is repeated: it reaches its node "
      "through flow.call()");
  constexpr bool kHasMember = RunsProcedures<N>;
  static_assert(kHasMember, "a node with procedures has a member `Procedures procedures;`");
  if constexpr (kHasMember) node.procedures.handle(Handling<N, M>::kType, message, from);
}

// Calls node.on(message, ...) if the payload is an M.
template <class M, class N>
bool deliver_as(N& node, const Payload& message, NodeId from, Context<N>& ctx) {
  if (!message.is<M>()) return false;
  if constexpr (requires { node.on(message.as<M>(), from, ctx); }) {
    if constexpr (!Request<M>) {
      node.on(message.as<M>(), from, ctx);
    } else if constexpr (std::is_void_v<decltype(node.on(message.as<M>(), from, ctx))>) {
      if (message.call() != 0)
        refuse_request(message, kNodeType<N>,
                       "'s handler returns nothing: return the reply from it");
      node.on(message.as<M>(), from, ctx);
    } else {
      Payload reply = reply_payload<M>(node.on(message.as<M>(), from, ctx));
      if (!reply && message.call() != 0 && has_sent<typename RepliesOf<M>::Type>(from, ctx))
        refuse_request(message, kNodeType<N>, "'s handler sends it with send(): return it instead");
      send_reply(message, from, std::move(reply), ctx);
    }
  } else if constexpr (requires(flows::Flow<N> & flow) { node.on(message.as<M>(), from, flow); }) {
    start_handler<M>(node, message, from);
  } else {
    static_assert(
        sizeof(N) == 0,
        "a node handles each of its Messages: void on(const Message&, NodeId from, Ctx&)");
  }
  return true;
}

template <class N, class... M>
bool dispatch(N& node, const Payload& message, [[maybe_unused]] NodeId from, Context<N>& ctx,
              std::variant<M...>*) {
  return (deliver_as<M>(node, message, from, ctx) || ...);
}

// A type with message_name() has no one name under which its writes are counted.
template <class... R>
std::vector<std::string_view> names_of_records(std::variant<R...>* /*types*/) {
  std::vector<std::string_view> out;
  ((body_namer<R>() == nullptr ? out.push_back(type_name<R>()) : void()), ...);
  return out;
}

template <class N>
void fire(N& node, uint8_t timer, uint64_t key, Context<N>& ctx) {
  if constexpr (requires { typename N::Timer; }) {
    const auto name = static_cast<typename N::Timer>(timer);
    if constexpr (requires { node.on_timer(name, key, ctx); }) {
      node.on_timer(name, key, ctx);
    } else if constexpr (requires { node.on_timer(name, ctx); }) {
      node.on_timer(name, ctx);
    } else {
      static_assert(sizeof(N) == 0,
                    "a node with a Timer needs a public void on_timer(Timer, Ctx&) or "
                    "void on_timer(Timer, uint64_t key, Ctx&)");
    }
  }
}

}  // namespace detail

template <class N>
class TypedNodes final : public NodeTable {
 public:
  using Config = typename N::Config;

  TypedNodes(std::shared_ptr<const Config> config, uint32_t count) : config_(std::move(config)) {
    nodes_.reserve(count);
    static_assert(kHasConstructor,
                  "a node needs a public constructor Node(const Config&, NodeId self), even if it "
                  "ignores both arguments");
    if constexpr (kHasConstructor) {
      for (uint32_t i = 0; i < count; ++i) nodes_.emplace_back(*config_, kNoNode);
    }
    locate();
  }
  TypedNodes(const TypedNodes& other)
      : NodeTable(other), config_(other.config_), nodes_(other.nodes_) {
    locate();
  }

  std::string_view kind() const override { return type_name<N>(); }
  uint32_t size() const override { return static_cast<uint32_t>(nodes_.size()); }
  bool uses_disk() const override {
    return requires { typename N::Area; };
  }
  uint8_t pick_count() const override { return detail::own_picks<N>() + (kRunsProcedures ? 1 : 0); }
  std::unique_ptr<NodeTable> clone() const override {
    return detail::make_as<NodeTable, TypedNodes>(*this);
  }
  void copy_slot(uint32_t from, uint32_t to) override {
    if (to < nodes_.size()) {
      nodes_[to] = nodes_[from];
    } else {
      nodes_.push_back(N(nodes_[from]));
      locate();
    }
  }

  void configure_like(const NodeTable& other) override {
    SIM_ASSERT(other.kind() == kind());
    config_ = static_cast<const TypedNodes&>(other).config_;
    slips_ = static_cast<const TypedNodes&>(other).slips_;
  }

  void boot(uint32_t slot, NodeId self, const Durable* disk) override {
    static_assert((detail::check_hooks<N>(static_cast<typename N::Messages*>(nullptr)), true));
    if constexpr (detail::HasRecover<N>) {
      static_assert(std::is_assignable_v<N&, decltype(N::recover(*config_, self, *disk))>,
                    "recover returns the recovered node: "
                    "static Node recover(const Config&, NodeId self, const Durable&)");
      if (disk != nullptr) {
        nodes_[slot] = N::recover(*config_, self, *disk);
        return;
      }
    }
    if constexpr (kHasConstructor) nodes_[slot] = N(*config_, self);
  }
  void start(uint32_t slot, const CtxSource& window) override {
    Context<N> ctx(window, *config_);
    if constexpr (kRunsProcedures) nodes_[slot].procedures.boot(window.incarnation);
    if constexpr (detail::HasOnStart<N>) nodes_[slot].on_start(ctx);
    end_step(slot, ctx);
  }
  bool deliver(uint32_t slot, const Payload& message, NodeId from,
               const CtxSource& window) override {
    Context<N> ctx(window, *config_);
    if constexpr (kRunsProcedures) {
      if ((message.call() & detail::kReplyBit) != 0) {
        nodes_[slot].procedures.take_reply(message, from, host(slot, ctx));
        end_step(slot, ctx);
        return true;
      }
    }
    const bool handled = detail::dispatch(nodes_[slot], message, from, ctx,
                                          static_cast<typename N::Messages*>(nullptr));
    end_step(slot, ctx);
    if (handled) return true;
    if constexpr (requires { typename N::IgnoredMessages; }) {
      if (detail::is_one_of(message, static_cast<typename N::IgnoredMessages*>(nullptr)))
        return true;
    }
    if (message.call() != 0 && (message.call() & detail::kReplyBit) == 0)
      detail::refuse_request(message, kind(), " does not list it in its Messages");
    return false;
  }
  void timer(uint32_t slot, uint8_t timer, uint64_t key, const CtxSource& window) override {
    Context<N> ctx(window, *config_);
    if constexpr (kRunsProcedures) {
      if (timer >= detail::own_timers<N>()) {
        const auto which = static_cast<detail::ProcedureTimer>(timer - detail::own_timers<N>());
        nodes_[slot].procedures.fire(which, key, host(slot, ctx));
        return end_step(slot, ctx);
      }
    }
    detail::fire(nodes_[slot], timer, key, ctx);
    end_step(slot, ctx);
  }
  void begin_liveness_phase(uint32_t slot, const CtxSource& window) override {
    if constexpr (detail::HasOnLivenessPhase<N>) {
      Context<N> ctx(window, *config_);
      nodes_[slot].on_liveness_phase(ctx);
      end_step(slot, ctx);
    }
  }
  bool kill([[maybe_unused]] uint32_t slot, [[maybe_unused]] const CtxSource& window) override {
    if constexpr (detail::HasOnKill<N>) {
      Context<N> ctx(window, *config_);
      nodes_[slot].on_kill(ctx);
      if constexpr (kRunsProcedures) nodes_[slot].procedures.advance(host(slot, ctx));
    }
    return detail::HasOnKill<N>;
  }
  bool takes_actions() const override { return detail::HasOnAction<N>; }
  void act([[maybe_unused]] uint32_t slot, [[maybe_unused]] const ActionCall* call,
           [[maybe_unused]] const CtxSource& window) override {
    if constexpr (detail::HasOnAction<N>) {
      Context<N> ctx(window, *config_);
      if (call != nullptr) {
        nodes_[slot].on_action(*call, ctx);
      } else if constexpr (requires { nodes_[slot].on_action_timeout(ctx); }) {
        nodes_[slot].on_action_timeout(ctx);
      }
      end_step(slot, ctx);
    }
  }

  void encode(uint32_t slot, Encoder& out) const override { ordain::encode(out, nodes_[slot]); }
  void write_json(uint32_t slot, JsonWriter& out) const override {
    ordain::write_json(out, nodes_[slot]);
  }
  void write_fields(uint32_t slot, const std::vector<std::string>& names,
                    JsonWriter& out) const override {
    if constexpr (WritesJson<N> || !DescribedStruct<N>) {
      write_json(slot, out);
    } else {
      out.begin_object();
      for_each_field(nodes_[slot], [&](std::string_view name, const auto& field) {
        if (std::find(names.begin(), names.end(), name) != names.end()) out.field(name, field);
      });
      out.end_object();
    }
  }
  std::string_view timer_name(uint8_t timer) const override {
    if constexpr (kRunsProcedures) {
      const auto index = static_cast<size_t>(timer - detail::own_timers<N>());
      if (index < detail::kProcedureTimers.size()) return detail::kProcedureTimers[index];
    }
    return detail::timer_name_of<N>(timer);
  }
  std::string_view pick_name(uint8_t pick) const override {
    if (kRunsProcedures && pick == detail::own_picks<N>()) return detail::kProcedurePick;
    if constexpr (requires { typename N::Pick; }) {
      return detail::name_of<typename N::Pick>(pick);
    } else {
      return "?";
    }
  }
  std::span<const MessageShape> message_shapes() const override {
    return kMessageShapes<typename detail::WithReplies<typename N::Messages>::Type>;
  }
  NodeShape shape() const override { return node_shape<N>(); }
  std::string area_name(uint8_t area) const override {
    if constexpr (requires { requires DescribedEnum<typename N::Area>; }) {
      const std::string_view name = detail::name_of<typename N::Area>(area);
      if (name != "?") return std::string(name);
    }
    return NodeTable::area_name(area);
  }
  std::vector<std::string_view> record_names() const override {
    if constexpr (requires {
                    typename N::Area;
                    typename N::Records;
                  })
      return detail::names_of_records(static_cast<typename N::Records*>(nullptr));
    return {};
  }
  void abandon(uint32_t slot) override {
    if constexpr (kHasConstructor) std::construct_at(nodes_.data() + slot, *config_, kNoNode);
  }
  std::shared_ptr<const FileImage> program_folder([[maybe_unused]] uint32_t slot) const override {
    if constexpr (requires { nodes_[slot].program_folder(); }) return nodes_[slot].program_folder();
    return {};
  }
  std::shared_ptr<const SocketUse> sockets_used([[maybe_unused]] uint32_t slot) const override {
    if constexpr (requires { nodes_[slot].sockets_used(); }) return nodes_[slot].sockets_used();
    return {};
  }

  // For tests and goals that look at a node directly.
  const N& node(uint32_t slot) const { return nodes_[slot]; }
  N& node(uint32_t slot) { return nodes_[slot]; }
  const Config& shared_config() const { return *config_; }

 private:
  static constexpr bool kHasConstructor = std::is_constructible_v<N, const Config&, const NodeId&>;
  static constexpr bool kRunsProcedures = detail::RunsProcedures<N>;

  detail::ProcedureHost host(uint32_t slot, Ctx& ctx) {
    return {ctx,           &nodes_[slot],           config_.get(),
            &kNodeType<N>, detail::own_timers<N>(), detail::own_picks<N>()};
  }
  void end_step([[maybe_unused]] uint32_t slot, Ctx& ctx) {
    if constexpr (kRunsProcedures) nodes_[slot].procedures.advance(host(slot, ctx));
    befall(ctx.source());
  }
  void locate() {
    base_ = reinterpret_cast<const char*>(nodes_.data());
    stride_ = sizeof(N);
  }
  std::shared_ptr<const Config> config_;
  std::vector<N> nodes_;
};

}  // namespace ordain
