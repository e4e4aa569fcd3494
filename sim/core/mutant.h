// Known bugs that can be planted in a protocol, to prove that its properties and the search find
// them. A protocol lists them in a table, a row each. Most are an enumerator, too: the code asks
// `config.broken(Mutant::x)` at the one line that the bug is about, and is otherwise correct. A bug
// in how a node uses its disk needs no such line: its row names what befalls the effects (slip.h).
#pragma once

#include <array>
#include <cstdint>
#include <optional>
#include <string_view>

#include "sim/base/assert.h"
#include "sim/base/id.h"

namespace ordain {

struct EffectList;
// Befalls what the node has asked for in one step.
using Slip = void (*)(EffectList& asked, NodeId node);

// Those that are switched on, of an enum whose enumerators count from 0.
template <class E>
class MutantSet {
 public:
  bool has(E mutant) const {
    const auto bit = detail::enumerator_byte(mutant);
    return (bits_[bit >> 6] >> (bit & 63)) & 1;
  }
  void add(E mutant) {
    const auto bit = detail::enumerator_byte(mutant);
    bits_[bit >> 6] |= uint64_t{1} << (bit & 63);
  }

 private:
  std::array<uint64_t, 4> bits_{};
};

// What the Config of a protocol derives from that asks for planted bugs.
template <class E>
struct Planted {
  MutantSet<E> mutants;
  bool broken(E mutant) const { return mutants.has(mutant); }
};

// The cluster around a configuration: what decides, with it, whether a mutant can show.
struct MutantSetting {
  uint32_t servers = 0;
  uint32_t clients = 0;
  std::string_view workload;
};

// What hides most of them, for `hidden_by` below.
template <class Config>
std::string_view needs_two_servers(const Config&, const MutantSetting& setting) {
  return setting.servers < 2 ? "it takes more than one server" : "";
}
template <class Config>
std::string_view needs_clients_of_two(const Config& config, const MutantSetting& setting) {
  return setting.clients == 0 ? "it takes clients" : needs_two_servers(config, setting);
}

// How a bug is planted: by a question of the protocol's code, or without one.
template <class E>
struct Planting {
  constexpr Planting(E mutant) : asked(mutant) {}
  constexpr Planting(Slip befalls) : slip(befalls) {}

  std::optional<E> asked;
  Slip slip = nullptr;
};

// One row of a protocol's table of mutants.
template <class E, class Config>
struct MutantInfo {
  Planting<E> planting;
  std::string_view name;      // "rf.vote_volatile"
  std::string_view about;     // what the mutated code does
  std::string_view violates;  // the property that notices
  std::string_view source;    // paper or issue
  std::string_view armed_by;  // what a scenario must set for it to show, in words
  // What in a setting hides it and how to mend that, or "". Null: nothing ever hides it.
  std::string_view (*hidden_by)(const Config&, const MutantSetting&) = nullptr;
};

}  // namespace ordain
