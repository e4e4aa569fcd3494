// A request is a message that names its reply: `using Reply = Vote;`, or a variant of messages.
#pragma once

#include <boost/mp11/algorithm.hpp>
#include <optional>
#include <variant>

#include "sim/core/payload.h"

namespace ordain::detail {

// A call's number (Payload::call) has the asker's incarnation, so that no reply from before a crash
// answers a later request. The lowest bit marks the reply.
inline constexpr uint64_t kReplyBit = 1;
inline constexpr int kIncarnationShift = 40;

template <class M>
concept Request = requires {
  requires DescribedStruct<typename M::Reply> || EncodesItself<typename M::Reply> ||
      IsVariant<typename M::Reply>::value;
};

template <class M>
struct RepliesOf {
  using Type = std::variant<>;
};
template <Request M>
struct RepliesOf<M> {
  using Type = std::conditional_t<IsVariant<typename M::Reply>::value, typename M::Reply,
                                  std::variant<typename M::Reply>>;
};

// The messages of a list, and the replies to them.
template <class Messages>
struct WithReplies {
  using Type = Messages;
};
template <class... M>
requires(Request<M> || ...) struct WithReplies<std::variant<M...>> {
  using Type = boost::mp11::mp_unique<
      boost::mp11::mp_append<std::variant<M...>, typename RepliesOf<M>::Type...>>;
};

// Returns the message for what a handler of M has returned; it is empty for std::nullopt.
template <class M, class Returned>
Payload reply_payload(Returned returned) {
  if constexpr (IsOptional<Returned>::value) {
    return returned ? reply_payload<M>(std::move(*returned)) : Payload();
  } else if constexpr (IsVariant<Returned>::value) {
    return std::visit([](auto& reply) { return reply_payload<M>(std::move(reply)); }, returned);
  } else {
    static_assert(boost::mp11::mp_contains<typename RepliesOf<M>::Type, Returned>::value,
                  "a handler returns its request's Reply, or a std::optional of it: declare it in "
                  "the request, as in `using Reply = Vote;`");
    return Payload::make(std::move(returned));
  }
}

template <class Reply, size_t kIndex = 0>
Reply reply_from(const Payload& message) {
  if constexpr (!IsVariant<Reply>::value) {
    return message.as<Reply>();
  } else {
    using Alternative = std::variant_alternative_t<kIndex, Reply>;
    if constexpr (kIndex + 1 < std::variant_size_v<Reply>) {
      if (!message.is<Alternative>()) return reply_from<Reply, kIndex + 1>(message);
    }
    return message.as<Alternative>();
  }
}

}  // namespace ordain::detail
