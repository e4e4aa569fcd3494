// What a node's disk keeps across a crash: a few named areas, each a single record, a log of
// records, or both. Records are immutable payloads; `rotten` marks one whose checksum would fail.
//
// Fault model: see sim/disk/disk.h. This is only the contents, as recover(config, durable) sees
// them.
#pragma once

#include <cstdint>
#include <vector>

#include "sim/core/effect.h"
#include "sim/core/payload.h"

namespace ordain {

struct Record {
  Payload value;
  bool rotten = false;  // bit rot or a torn write: reading it fails its checksum
  bool torn = false;    // and it ends early, as its length shows: a write that never completed

  void encode(Encoder& out) const {
    ordain::encode(out, value);
    out.word((rotten ? 1 : 0) | (torn ? 2 : 0));
  }
  void write_json(JsonWriter& out) const { ordain::write_json(out, value); }
  template <class Writer>
  void put(Writer& out) const {
    out.put(value);
    out.put(rotten);
    out.put(torn);
  }
  template <class Reader>
  void get(Reader& in) {
    in.get(value);
    in.get(rotten);
    in.get(torn);
  }
};

// How reading a log after a crash ended.
struct LogEnd {
  uint64_t last = 0;    // the last record that was read
  uint64_t torn = 0;    // behind it, never completed and so never confirmed: they can be cut off
  bool broken = false;  // behind it lies one that cannot be read, and may have been confirmed
};

// One area: `single` is replaced by each put; `log` holds records first_index, first_index+1, ...
struct DurableArea {
  Record single;
  uint64_t first_index = 1;
  std::vector<Record> log;
  BOOST_DESCRIBE_CLASS(DurableArea, (), (single, first_index, log), (), ())
};

class Durable {
 public:
  // The disk from which a node without an Area recovers.
  static const Durable& none();

  // An area that nobody wrote is empty.
  const DurableArea& area(uint8_t index) const;
  DurableArea& mutable_area(uint8_t index);
  size_t area_count() const { return areas_.size(); }

  // The area's single record as an M, or nullptr when it is absent, rotten or of another type.
  template <class M, class Area>
  const M* find(Area area_name) const {
    const Record& record = area(detail::enumerator_byte(area_name)).single;
    return !record.rotten && record.value.is<M>() ? &record.value.as<M>() : nullptr;
  }

  // Whether the area has a single record that cannot be read as an M.
  template <class M, class Area>
  bool has_lost(Area area_name) const {
    return area(detail::enumerator_byte(area_name)).single.value && find<M>(area_name) == nullptr;
  }

  // Hands the records of an area's log to `take` in their order, as far as they can be read and are
  // of these types (none: of any).
  template <class... M, class Area, class Take>
  LogEnd read_log(Area area_name, Take&& take) const {
    const DurableArea& of = area(detail::enumerator_byte(area_name));
    LogEnd end{of.first_index - 1};
    for (const Record& record : of.log) {
      if (record.torn) {
        end.torn = of.first_index + of.log.size() - 1 - end.last;
        return end;
      }
      end.broken = record.rotten || (sizeof...(M) > 0 && !(record.value.is<M>() || ...));
      if (end.broken) return end;
      take(record.value);
      ++end.last;
    }
    return end;
  }

  // Whether the node's machine has kept its power since the node last ran: it was only killed.
  bool after_kill() const { return after_kill_; }
  void set_after_kill(bool killed) { after_kill_ = killed; }
  // Decides which of a program's unsynced changes the last crash has kept. 0: the node picks.
  uint32_t loss_seed() const { return loss_seed_; }
  void set_loss_seed(uint32_t seed) { loss_seed_ = seed; }

  // Whether the disk is known to have completed no write since it was provisioned. Its node has
  // then promised nothing, whereas the node of a wiped disk may have.
  bool unused() const { return unused_; }
  void set_unused(bool unused) { unused_ = unused; }

  // Carries out a write (effect.h); `torn`: it was only half done.
  void apply(EffectKind kind, uint8_t area, uint64_t index, Payload value, bool torn = false);

  void encode(Encoder& out) const { ordain::encode(out, areas_); }
  void write_json(JsonWriter& out) const { ordain::write_json(out, areas_); }
  template <class Writer>
  void put(Writer& out) const {
    out.put(areas_);
  }
  template <class Reader>
  void get(Reader& in) {
    in.get(areas_);
  }

 private:
  std::vector<DurableArea> areas_;
  bool after_kill_ = false;
  bool unused_ = false;
  uint32_t loss_seed_ = 0;
};

}  // namespace ordain
