// Writing is a barrier (sim/core/effect.h): what a node asks for after a write is held back until
// the write is durable. One node's disk, and the effects that wait for it: the same in a run and in
// exploration, which differ in how long a write takes.
#pragma once

#include <cstdint>
#include <utility>
#include <vector>

#include "sim/core/effect.h"
#include "sim/disk/disk.h"

namespace ordain {

struct Barrier {
  Disk disk;
  EffectList held;
  std::vector<uint64_t> held_after;  // for which record operation each of them waits
  std::vector<Effect> unforced;      // writes that go with the next one that something waits for

  // Carries out a handler's effects in their order: `release(effect, list)` each that waits for
  // nothing, and `submit()` when a write is complete. Timers are the node's own affair.
  template <class Release, class Submit>
  void carry_out(EffectList& asked, Release&& release, Submit&& submit) {
    bool writes = false;  // queued but not yet submitted
    for (Effect& effect : asked.effects) {
      if (is_timer(effect.kind) && !effect.after_writes) {
        release(effect, asked);
        continue;
      }
      if (is_write(effect.kind)) {
        if (effect.urgent) {
          unforced.push_back(std::move(effect));
          continue;
        }
        for (const Effect& earlier : unforced) disk.queue(earlier);
        unforced.clear();
        disk.queue(effect);
        writes = true;
        continue;
      }
      if (std::exchange(writes, false)) submit();
      if (disk.idle() || effect.urgent) {
        release(effect, asked);
      } else {
        hold(std::move(effect), asked);
      }
    }
    if (writes) submit();
  }

  // All record operations up to `done` are durable, or said to be.
  template <class Release>
  void release_up_to(uint64_t done, Release&& release) {
    size_t released = 0;
    while (released < held.effects.size() && held_after[released] <= done) {
      release(held.effects[released++], held);
    }
    const auto count = static_cast<int64_t>(released);
    held.effects.erase(held.effects.begin(), held.effects.begin() + count);
    held_after.erase(held_after.begin(), held_after.begin() + count);
    if (held.effects.empty()) held.clear();
  }

  // The node stops, but its record operations up to `survived` have reached the disk. Recovery will
  // act on them, so the facts that waited for them are true. The other effects are lost.
  template <class Release>
  void release_facts_up_to(uint64_t survived, Release&& release) {
    release_up_to(survived, [&](Effect& effect, const EffectList& list) {
      if (effect.kind == EffectKind::fact) release(effect, list);
    });
  }

  // A crash: what waited will never be.
  void forget() {
    held.clear();
    held_after.clear();
    unforced.clear();
  }

  // Everything that decides what may come of it.
  void encode(Encoder& out) const;

 private:
  void hold(Effect&& effect, const EffectList& asked);
};

}  // namespace ordain
