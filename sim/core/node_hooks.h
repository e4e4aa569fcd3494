// The optional hooks of a node (node_table.h), and errors about members that look like a hook
// but are never called: a wrong signature, a private or misspelled hook, an unlisted message.
#pragma once

#include <type_traits>
#include <variant>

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

struct MessageUnlisted {
  template <class N, class Message>
  static constexpr void refuse() {
    static_assert(kIsCorrect<N, Message>,
                  "the handler on(const Message&, NodeId, Ctx&) is never called: add this message "
                  "type to the node's Messages, or rename the function if the node calls it");
  }
};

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
// data member, type or enumerator is no hook.
#define ORDAIN_DECLARES(name)                                                     \
  (requires { requires !std::is_member_object_pointer_v<decltype(&N::name)>; } || \
   (                                                                              \
       !requires { &N::name; } && !requires { &WithHookNames<N>::name; } &&       \
       !requires { typename N::name; } &&                                         \
       !requires { requires std::is_enum_v<decltype(N::name)>; }))

template <class N>
constexpr void check_start_hooks() {
  if constexpr (!HasOnStart<N>) {
    constexpr bool kIsIgnored = ORDAIN_DECLARES(on_start);
    static_assert(!kIsIgnored,
                  "on_start is never called: make it a public void on_start(Ctx&), or rename it");
    constexpr bool kIsMisspelled = ORDAIN_DECLARES(onStart) || ORDAIN_DECLARES(OnStart) ||
                                   ORDAIN_DECLARES(onstart) || ORDAIN_DECLARES(on_startup) ||
                                   ORDAIN_DECLARES(on_init);
    static_assert(!kIsMisspelled,
                  "a member looks like a misspelled hook, and is never called as one: make it void "
                  "on_start(Ctx&), or rename it");
  }
  if constexpr (!HasRecover<N>) {
    constexpr bool kIsIgnored = ORDAIN_DECLARES(recover);
    static_assert(!kIsIgnored,
                  "recover is never called: make it a public static Node recover(const Config&, "
                  "NodeId self, const Durable&), or rename it");
    constexpr bool kIsMisspelled = ORDAIN_DECLARES(Recover) || ORDAIN_DECLARES(on_recover) ||
                                   ORDAIN_DECLARES(onRecover) || ORDAIN_DECLARES(OnRecover) ||
                                   ORDAIN_DECLARES(on_restart) || ORDAIN_DECLARES(onRestart) ||
                                   ORDAIN_DECLARES(OnRestart);
    static_assert(!kIsMisspelled,
                  "a member looks like a misspelled hook, and is never called as one: make it "
                  "static Node recover(const Config&, NodeId self, const Durable&), or rename it");
  }
}

template <class N>
constexpr void check_event_hooks() {
  if constexpr (!HasTimer<N>) {
    constexpr bool kIsIgnored = ORDAIN_DECLARES(on_timer);
    static_assert(
        !kIsIgnored,
        "on_timer is never called: give the node a public enum Timer, or rename the function");
    constexpr bool kIsMisspelled = ORDAIN_DECLARES(onTimer) || ORDAIN_DECLARES(OnTimer) ||
                                   ORDAIN_DECLARES(ontimer) || ORDAIN_DECLARES(on_timeout) ||
                                   ORDAIN_DECLARES(onTimeout) || ORDAIN_DECLARES(OnTimeout);
    static_assert(!kIsMisspelled,
                  "a member looks like a misspelled hook, and is never called as one: make it void "
                  "on_timer(Timer, Ctx&), or rename it");
  }
  if constexpr (!HasOnLivenessPhase<N>) {
    constexpr bool kIsIgnored = ORDAIN_DECLARES(on_liveness_phase);
    static_assert(!kIsIgnored,
                  "on_liveness_phase is never called: make it a public void "
                  "on_liveness_phase(Ctx&), or rename it");
    constexpr bool kIsMisspelled = ORDAIN_DECLARES(onLivenessPhase) ||
                                   ORDAIN_DECLARES(OnLivenessPhase) || ORDAIN_DECLARES(on_liveness);
    static_assert(!kIsMisspelled,
                  "a member looks like a misspelled hook, and is never called as one: make it void "
                  "on_liveness_phase(Ctx&), or rename it");
  }
}

#undef ORDAIN_DECLARES

// Checks the node N, which lists the messages M.
template <class N, class... M>
constexpr void check_hooks(std::variant<M...>* /*messages*/) {
  check_start_hooks<N>();
  check_event_hooks<N>();
  if constexpr (sizeof...(M) > 0) check_handlers<MessageUnlisted, N, NodeId, Context<N>&, M...>();
}

}  // namespace ordain::detail
