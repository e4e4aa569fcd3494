// A node that keeps on its disk what it must, made highly available without a change: its disk is a
// log that Raft replicates. Gray and Lamport ("Consensus on Transaction Commit", 2006, section 1)
// name the idea, Spanner (Corbett et al., OSDI 2012) builds on it.
//
// N runs on the server that leads its group, and takes part in a larger group, of which this one is
// a party (sim/core/group.h): everybody there sees one node that may crash and comes back.
//
//   its writes     of one step are one entry of the log (disk_image.h)
//   what it says   is held back until that entry is committed, as it would be until a disk has it.
//   A
//                  step that writes nothing waits until its server knows that it still leads: it
//                  may have read what another leader has changed since
//   its timers     are its own affair, and die with its leadership
//   another leader recovers N from what the log has written, as after a crash
#pragma once

#include <boost/mp11/algorithm.hpp>
#include <deque>
#include <optional>
#include <set>

#include "protocols/raft/server.h"
#include "protocols/replicated/disk_image.h"
#include "sim/core/node_table.h"

namespace ordain::replicated {

template <class NodeConfig>
struct ConfigOf {
  raft::Config log;
  NodeConfig node;
};

// What a step has asked for, until the log allows it.
struct HeldStep {
  uint64_t sequence = 0;  // of the command that it waits for
  bool settled = false;
  EffectList asked;
  void encode(Encoder& out) const;
  using JsonShape = uint64_t;
  void write_json(JsonWriter& out) const { ordain::write_json(out, sequence); }
};

template <class N>
struct Server {
  static_assert(
      !requires { typename N::Pick; }, "a replicated node must not make random choices");
  using Ctx = Context<Server>;
  using Config = ConfigOf<typename N::Config>;
  using Messages =
      boost::mp11::mp_unique<boost::mp11::mp_append<raft::Server::Messages, typename N::Messages,
                                                    std::variant<kv::Reply>>>;
  enum class Timer : uint8_t {};  // Raft's, then N's
  using Pick = raft::ServerPick;
  using Area = raft::ServerArea;
  using Records =
      boost::mp11::mp_unique<boost::mp11::mp_append<raft::Server::Records, typename N::Records,
                                                    std::variant<Writes, Written>>>;
  static constexpr uint8_t kLogTimers = detail::enumerator_count<raft::ServerTimer>();

  raft::Server log;
  uint64_t leads = 0;  // the term in which N runs here; 0: it does not
  std::optional<N> node;
  uint64_t asked = 0;  // commands of this term
  std::deque<HeldStep> held;
  std::set<std::pair<uint8_t, uint64_t>> timers;  // of N, that may be armed
  BOOST_DESCRIBE_CLASS(Server, (), (log, leads, node, asked, held, timers), (), ())

  Server(const Config& config, NodeId id) : log(config.log, id) {}
  static Server recover(const Config& config, NodeId id, const Durable& disk) {
    Server out(config, id);
    out.log = raft::Server::recover(config.log, id, disk);
    return out;
  }
  static std::string_view timer_name(uint8_t timer) {
    return timer < kLogTimers ? enum_name(static_cast<raft::ServerTimer>(timer))
                              : detail::timer_name_of<N>(static_cast<uint8_t>(timer - kLogTimers));
  }

  void on_start(Ctx& ctx) {
    in_log(ctx, [&](auto& inner) { log.on_start(inner); });
  }
  void on_timer(Timer timer, uint64_t key, Ctx& ctx) {
    const auto name = static_cast<uint8_t>(timer);
    if (name < kLogTimers) {
      in_log(ctx, [&](auto& inner) { log.on_timer(static_cast<raft::ServerTimer>(name), inner); });
    } else if (timers.erase({name, key}) > 0 && node) {
      const auto own = static_cast<uint8_t>(name - kLogTimers);
      step(ctx, [&](auto& inner) { detail::fire(*node, own, key, inner); });
    }
  }
  template <class M>
  void on(const M& message, NodeId from, Ctx& ctx) {
    if (ctx.heard() != ctx.source().group) {  // said to the party
      if constexpr (handles<typename N::Messages, M>) {
        if (node) step(ctx, [&](auto& inner) { node->on(message, from, inner); });
      }
    } else if constexpr (std::is_same_v<M, kv::Reply>) {
      release(message, ctx);
    } else if constexpr (handles<raft::Server::Messages, M>) {
      in_log(ctx, [&](auto& inner) { log.on(message, from, inner); });
    }
  }

 private:
  template <class Variant, class M>
  static constexpr bool handles = boost::mp11::mp_contains<Variant, M>::value;

  template <class Handle>
  void in_log(Ctx& ctx, Handle&& handle);
  template <class Handle>
  void step(Ctx& ctx, Handle&& handle);
  void take_over(Ctx& ctx);
  void retire(Ctx& ctx);
  void hold(EffectList&& asked_for, Ctx& ctx);
  void relay_timer(Effect effect, const EffectList& from, Ctx& ctx);
  void release(const kv::Reply& reply, Ctx& ctx);
};

// Raft takes a step; it may have made this server a leader that knows everything committed before,
// or have ended that.
template <class N>
template <class Handle>
void Server<N>::in_log(Ctx& ctx, Handle&& handle) {
  Context<raft::Server> inner(ctx, ctx.config().log);
  handle(inner);
  const bool serves = log.role == raft::Role::leader && log.commit_index > 0 &&
                      log.last_applied == log.commit_index &&
                      log.log.term_at(log.commit_index) == log.current_term;
  if (leads != 0 && (log.role != raft::Role::leader || leads != log.current_term)) retire(ctx);
  if (leads == 0 && serves) take_over(ctx);
}

template <class N>
void Server<N>::take_over(Ctx& ctx) {
  static_assert((detail::check_hooks<N>(static_cast<typename N::Messages*>(nullptr)), true));
  leads = log.current_term;
  step(ctx, [&](auto& inner) {
    const Durable& disk = log.machine.application.template as<DiskImage>().contents;
    node.emplace(N::recover(ctx.config().node, inner.self(), disk));
    node->on_start(inner);
  });
}

template <class N>
void Server<N>::retire(Ctx& ctx) {
  for (const auto& [name, key] : timers) ctx.cancel_timer(static_cast<Timer>(name), key);
  timers.clear();
  held.clear();
  node.reset();
  leads = asked = 0;
}

// N sees the larger group, whose last it is: there its name is the party's.
template <class N>
template <class Handle>
void Server<N>::step(Ctx& ctx, Handle&& handle) {
  EffectList asked_for;
  CtxSource window = ctx.source();
  window.effects = &asked_for;
  window.group = static_cast<uint16_t>(window.groups->size() - 1);
  Context<N> inner(ordain::Ctx(window), ctx.config().node);
  handle(inner);
  hold(std::move(asked_for), ctx);
}

// One command a step: what it writes or, if that is nothing, a read, which only a leader can serve.
template <class N>
void Server<N>::hold(EffectList&& asked_for, Ctx& ctx) {
  Writes writes;
  HeldStep step;
  for (Effect& effect : asked_for.effects) {
    if (is_timer(effect.kind)) {
      relay_timer(effect, asked_for, ctx);
    } else if (is_write(effect.kind)) {
      writes.writes.push_back({effect.kind, effect.name, effect.number, std::move(effect.payload)});
    } else {
      step.asked.effects.push_back(std::move(effect));
    }
  }
  if (writes.writes.empty() && step.asked.empty()) return;
  step.asked.facts = std::move(asked_for.facts);
  step.asked.operations = std::move(asked_for.operations);
  constexpr uint64_t kPerTerm = uint64_t{1} << 24;
  step.sequence = leads * kPerTerm + ++asked;
  kv::Command command;
  command.function = writes.writes.empty() ? Function::get : Function::call;
  command.client = ctx.self();
  command.sequence = step.sequence;
  held.push_back(std::move(step));
  command.floor = held.front().sequence;
  if (!writes.writes.empty()) command.body = Payload::make(std::move(writes));
  ctx.send(ctx.self(), kv::Request{std::move(command)});
}

template <class N>
void Server<N>::relay_timer(Effect effect, const EffectList& from, Ctx& ctx) {
  effect.name = static_cast<uint8_t>(effect.name + kLogTimers);
  effect.channel = ctx.source().group;
  const std::pair timer(effect.name, effect.number);
  effect.kind == EffectKind::cancel_timer ? (void)timers.erase(timer) : (void)timers.insert(timer);
  ctx.relay(effect, from);
}

// The log has the step, and this server still led when that was settled. Steps come out in their
// order: one that only read may be settled before an earlier one that wrote.
template <class N>
void Server<N>::release(const kv::Reply& reply, Ctx& ctx) {
  if (reply.result.status == kv::Status::redirect) return retire(ctx);  // it hands over
  for (HeldStep& step : held) {
    if (step.sequence == reply.sequence) step.settled = true;
  }
  while (!held.empty() && held.front().settled) {
    for (const Effect& effect : held.front().asked.effects) ctx.relay(effect, held.front().asked);
    held.pop_front();
  }
}

}  // namespace ordain::replicated
