// The optional hooks of a node (node_table.h), and warnings about members that look like a hook
// but are never called: a wrong signature, a private or misspelled hook, an unlisted message.
#pragma once

#include <type_traits>
#include <variant>

#include "sim/base/compiler_warning.h"
#include "sim/core/context.h"
#include "sim/core/durable.h"
#include "sim/core/unlisted_handlers.h"

namespace ordain {
struct ActionCall;
}  // namespace ordain

namespace ordain::detail {

template <class N>
concept HasOnStart = requires(N& node, Context<N>& ctx) {
  node.on_start(ctx);
};
template <class N>
concept HasRecover = requires(const typename N::Config& config, NodeId self, const Durable& disk) {
  N::recover(config, self, disk);
};
template <class N>
concept HasOnLivenessPhase = requires(N& node, Context<N>& ctx) {
  node.on_liveness_phase(ctx);
};
template <class N>
concept HasOnKill = requires(N& node, Context<N>& ctx) {
  node.on_kill(ctx);
};
// A node's own template of that name is no hook, and must not be instantiated.
template <class N>
concept HasOnAction = requires(N& node, const ActionCall& call, Context<N>& ctx) {
  &N::on_action;
  node.on_action(call, ctx);
};
template <class N>
concept HasTimer = requires {
  typename N::Timer;
};

ORDAIN_DEFINE_WARNING(OnStartIgnored,
                      "on_start is never called; expected a public void on_start(Ctx&)");
ORDAIN_DEFINE_WARNING(RecoverIgnored,
                      "recover is never called; expected a public "
                      "static Node recover(const Config&, NodeId self, const Durable&)");
ORDAIN_DEFINE_WARNING(OnTimerIgnored,
                      "on_timer is never called; expected a public enum Timer in the node and "
                      "void on_timer(Timer, Ctx&)");
ORDAIN_DEFINE_WARNING(OnLivenessPhaseIgnored,
                      "on_liveness_phase is never called; expected a public "
                      "void on_liveness_phase(Ctx&)");
ORDAIN_DEFINE_WARNING(OnStartMisspelled,
                      "a member looks like a misspelled hook; expected void on_start(Ctx&)");
ORDAIN_DEFINE_WARNING(RecoverMisspelled,
                      "a member looks like a misspelled hook; expected "
                      "static Node recover(const Config&, NodeId self, const Durable&)");
ORDAIN_DEFINE_WARNING(OnTimerMisspelled,
                      "a member looks like a misspelled hook; expected void on_timer(Timer, Ctx&)");
ORDAIN_DEFINE_WARNING(OnLivenessPhaseMisspelled,
                      "a member looks like a misspelled hook; expected "
                      "void on_liveness_phase(Ctx&)");
ORDAIN_DEFINE_WARNING(MessageUnlisted,
                      "the handler on(const Message&, NodeId, Ctx&) is never called; add this "
                      "message type to the node's Messages");

// In a class derived from this one and a node, a name is ambiguous if the node declares it too,
// whatever its access and signature are.
// NOLINTBEGIN(readability-identifier-naming)
struct HookNames {
  int on_start, onStart, OnStart, onstart, on_startup, on_init;
  int recover, Recover, on_recover, onRecover, OnRecover, on_restart, onRestart, OnRestart;
  int on_timer, onTimer, OnTimer, ontimer, on_timeout, onTimeout, OnTimeout;
  int on_liveness_phase, onLivenessPhase, OnLivenessPhase, on_liveness;
};
// NOLINTEND(readability-identifier-naming)
template <class N>
struct WithHookNames : std::conditional_t<std::is_final_v<N>, std::monostate, N>, HookNames {};

// A final node cannot be a base, so only its public, non-overloaded members are found. A public
// data member is no hook.
#define ORDAIN_DECLARES(name)                                                     \
  (requires { requires !std::is_member_object_pointer_v<decltype(&N::name)>; } || \
   (                                                                              \
       !requires { &N::name; } && !requires { &WithHookNames<N>::name; }))

template <class N>
constexpr void check_start_hooks() {
  if constexpr (!HasOnStart<N>) {
    if constexpr (ORDAIN_DECLARES(on_start)) {
      warn<OnStartIgnored, N>();
    } else if constexpr (ORDAIN_DECLARES(onStart) || ORDAIN_DECLARES(OnStart) ||
                         ORDAIN_DECLARES(onstart) || ORDAIN_DECLARES(on_startup) ||
                         ORDAIN_DECLARES(on_init)) {
      warn<OnStartMisspelled, N>();
    }
  }
  if constexpr (!HasRecover<N>) {
    if constexpr (ORDAIN_DECLARES(recover)) {
      warn<RecoverIgnored, N>();
    } else if constexpr (ORDAIN_DECLARES(Recover) || ORDAIN_DECLARES(on_recover) ||
                         ORDAIN_DECLARES(onRecover) || ORDAIN_DECLARES(OnRecover) ||
                         ORDAIN_DECLARES(on_restart) || ORDAIN_DECLARES(onRestart) ||
                         ORDAIN_DECLARES(OnRestart)) {
      warn<RecoverMisspelled, N>();
    }
  }
}

template <class N>
constexpr void check_event_hooks() {
  if constexpr (!HasTimer<N>) {
    if constexpr (ORDAIN_DECLARES(on_timer)) {
      warn<OnTimerIgnored, N>();
    } else if constexpr (ORDAIN_DECLARES(onTimer) || ORDAIN_DECLARES(OnTimer) ||
                         ORDAIN_DECLARES(ontimer) || ORDAIN_DECLARES(on_timeout) ||
                         ORDAIN_DECLARES(onTimeout) || ORDAIN_DECLARES(OnTimeout)) {
      warn<OnTimerMisspelled, N>();
    }
  }
  if constexpr (!HasOnLivenessPhase<N>) {
    if constexpr (ORDAIN_DECLARES(on_liveness_phase)) {
      warn<OnLivenessPhaseIgnored, N>();
    } else if constexpr (ORDAIN_DECLARES(onLivenessPhase) || ORDAIN_DECLARES(OnLivenessPhase) ||
                         ORDAIN_DECLARES(on_liveness)) {
      warn<OnLivenessPhaseMisspelled, N>();
    }
  }
}

#undef ORDAIN_DECLARES

// Emits every warning that applies to the node N, which lists the messages M.
template <class N, class... M>
constexpr void check_hooks(std::variant<M...>* /*messages*/) {
  check_start_hooks<N>();
  check_event_hooks<N>();
  if constexpr (sizeof...(M) > 0) check_handlers<MessageUnlisted, N, NodeId, Context<N>&, M...>();
}

}  // namespace ordain::detail
