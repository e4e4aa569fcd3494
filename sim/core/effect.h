// What a handler asks for. Handlers only record effects; the world applies them afterwards, in
// order.
//
// A write is a barrier: effects after it that others can see (sends, facts, operations) are
// released once it is durable. Timers, and work and reading that end in one, are the node's own
// affair and begin at once.
#pragma once

#include <cstdint>
#include <vector>

#include "sim/core/fact.h"
#include "sim/core/operation.h"
#include "sim/core/payload.h"

namespace ordain {

enum class EffectKind : uint8_t {
  send,
  set_timer,
  cancel_timer,
  fact,
  operation,
  put,              // replace an area's single record
  append,           // set record `number` of an area's log, which must be its next
  truncate_from,    // forget records >= number
  truncate_before,  // forget records < number
  flush,            // ends a write, so that the next one is a separate disk operation
  work,             // keep a processor busy, and then fire a timer
  read,             // read `size` bytes from the disk, and then fire a timer
  output,           // a file that the run leaves behind
};

struct Effect {
  EffectKind kind = EffectKind::send;
  uint8_t name = 0;  // the timer or the area
  uint16_t channel = 0;
  NodeId to;
  Payload payload;
  uint64_t number = 0;  // a timer's key, a record's index, the place of a fact or operation
  // Of a timer, on the node's own clock; of work, its cost; of a read, a nanosecond for each byte.
  Duration delay;
  // A send or fact that does not wait behind pending writes; a write that nothing waits for.
  bool urgent = false;
  bool after_writes = false;  // a timer that waits behind pending writes
};

constexpr bool is_write(EffectKind kind) {
  return kind >= EffectKind::put && kind <= EffectKind::flush;
}
constexpr bool is_timer(EffectKind kind) {
  return kind == EffectKind::set_timer || kind == EffectKind::cancel_timer ||
         kind == EffectKind::work || kind == EffectKind::read;
}

// A reused list: facts and operations lie beside the effects, which point to them by place.
struct EffectList {
  std::vector<Effect> effects;
  std::vector<Fact> facts;
  std::vector<OpEvent> operations;

  bool empty() const { return effects.empty(); }
  void clear() {
    effects.clear();
    facts.clear();
    operations.clear();
  }
};

}  // namespace ordain
