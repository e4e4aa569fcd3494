#include "tools/live/greeting.h"

#include "tools/process/siphash.h"

namespace ordain::live {

uint64_t keyed_hash(const Secret& secret, std::string_view message) {
  return siphash(secret.low, secret.high, message);
}

Greeting greet(const Secret& secret, const Challenge& challenge, NodeId from, NodeId to) {
  const std::array<uint64_t, 3> words{challenge[0], challenge[1],
                                      uint64_t{from.value} << 32 | to.value};
  return {from.value, to.value,
          keyed_hash(secret, {reinterpret_cast<const char*>(words.data()), sizeof words})};
}

std::optional<NodeId> recognise(const Secret& secret, const Challenge& challenge,
                                const Greeting& greeting, NodeId self) {
  const NodeId from(greeting.from);
  const bool known = greet(secret, challenge, from, self).proof == greeting.proof;
  return known && greeting.to == self.value ? std::optional(from) : std::nullopt;
}

}  // namespace ordain::live
