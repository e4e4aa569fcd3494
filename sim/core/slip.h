// Bugs of one idea, planted in any protocol where its effects pass, without a line in its code: a
// row of its table of mutants (mutant.h) names one of these.
//
//   hasty<Vote, Entry>    the node does not wait for its disk: messages of these kinds leave before
//                         what was written ahead of them is durable; records of these kinds go to
//                         the disk only with the next one that something waits for
//   unwritten<Round>      the record never gets to the disk
//   forgotten<&HardState::voted_for>    it does, without this field
//   never_sent<Ack>       the node omits these messages
#pragma once

#include "sim/core/effect.h"
#include "sim/core/mutant.h"

namespace ordain {

template <class... M>
inline constexpr Slip hasty = [](EffectList& asked, NodeId) {
  for (Effect& effect : asked.effects) {
    if ((effect.payload.is<M>() || ...)) effect.urgent = true;
  }
};

template <class R>
inline constexpr Slip unwritten = [](EffectList& asked, NodeId) {
  std::erase_if(asked.effects, [](const Effect& effect) {
    return effect.kind == EffectKind::put && effect.payload.is<R>();
  });
};

template <class M>
inline constexpr Slip never_sent = [](EffectList& asked, NodeId) {
  std::erase_if(asked.effects, [](const Effect& effect) {
    return effect.kind == EffectKind::send && effect.payload.is<M>();
  });
};

namespace detail {

template <class R, class F>
void forget(EffectList& asked, F R::*field) {
  for (Effect& effect : asked.effects) {
    if (!is_write(effect.kind) || !effect.payload.is<R>()) continue;
    R record = effect.payload.as<R>();
    record.*field = F{};
    effect.payload = Payload::make(std::move(record));
  }
}

}  // namespace detail

template <auto kField>
inline constexpr Slip forgotten = [](EffectList& asked, NodeId) { detail::forget(asked, kField); };

}  // namespace ordain
