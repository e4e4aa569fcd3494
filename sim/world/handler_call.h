// Calls a node's handlers for timed runs, stepped replays and the model checker.
//
// Whatever a protocol's handler throws leaves it as a std::exception, and a crash as a NodeError
// for `no_crash` or `no_hang`. A crash may leave the node's state half written, so it is
// replaced by a placeholder.
#pragma once

#include <exception>
#include <functional>
#include <string_view>

#include "sim/base/rule_versions.h"
#include "sim/core/node_table.h"
#include "sim/platform/run_ahead.h"
#include "sim/world/observations.h"

namespace ordain {

struct HandlerCall {
  using Handler = std::function<void(const CtxSource&)>;

  NodeTable& table;
  uint32_t slot;
  const CtxSource& source;

  // Makes the node and starts it. `disk` is null at its first start.
  void boot(const Durable* disk) const;
  // These two are the hot paths, and compute no name unless the handler fails.
  bool deliver(const Payload& message, NodeId from) const {
    if (platform::are_handlers_watched()) return deliver_watched(*this, message, from);
    bool handled = false;
    const auto work = [&handled](auto* nodes, auto place, auto* payload, auto sender, auto* ctx) {
      handled = nodes->deliver(place, *payload, sender, *ctx);
    };
    try {
      if (platform::returns(work, &table, slot, &message, from, &source)) return handled;
    } catch (...) {
      rethrow(*this, "on", message.name());
    }
    throw_crash(*this, "on", message.name());
  }
  void timer(uint8_t name, uint64_t key) const {
    if (platform::are_handlers_watched()) return timer_watched(*this, name, key);
    const auto work = [name, key](auto* nodes, auto place, auto* ctx) {
      nodes->timer(place, name, key, *ctx);
    };
    try {
      if (platform::returns(work, &table, slot, &source)) return;
    } catch (...) {
      rethrow(*this, "on_timer", table.timer_name(name));
    }
    throw_crash(*this, "on_timer", table.timer_name(name));
  }
  bool kill() const;
  void act(const ActionCall* call) const;
  void begin_liveness_phase() const;

  // Returns false if the handler throws or crashes. It may be called within another call, and
  // `source` may be empty.
  bool survives(const Handler& handler) const;

 private:
  void invoke(std::string_view function, std::string_view argument, const Handler& handler) const;
  // They take a copy, so that the hot paths can keep the call in registers.
  [[gnu::cold]] static bool deliver_watched(HandlerCall call, const Payload& message, NodeId from);
  [[gnu::cold]] static void timer_watched(HandlerCall call, uint8_t name, uint64_t key);
  [[noreturn, gnu::cold]] static void rethrow(HandlerCall call, std::string_view function,
                                              std::string_view argument);
  [[noreturn, gnu::cold]] static void throw_crash(HandlerCall call, std::string_view function,
                                                  std::string_view argument);
};

// Whether the rules treat the exception as a crash, which discards the state and all effects.
bool counts_as_abort(const std::exception& error, EngineRules rules);

// Describes an exception from the node's handler or disk.
NodeFailure failure_of(const std::exception& error, NodeId node, const NodeTable& table,
                       const Groups& groups, Time time, uint64_t event, EngineRules rules = {});

}  // namespace ordain
