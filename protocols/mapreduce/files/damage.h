// Damaged disks. A node that has lost a record which it may have acknowledged halts: going on could
// commit a task twice, or hide the node's restart from the master. RDD nodes do the same.
#pragma once

#include <algorithm>
#include <cstdint>
#include <string>

#include "protocols/mapreduce/display.h"
#include "sim/base/describe.h"
#include "sim/core/durable.h"
#include "sim/core/fact_meaning.h"

namespace ordain::mapreduce {

BOOST_DEFINE_FIXED_ENUM_CLASS(DiskDamage, uint8_t, none, corrupt_record, empty_disk)

// Fact: the node takes no further part.
struct Halted {
  DiskDamage damage = DiskDamage::none;
  BOOST_DESCRIBE_CLASS(Halted, (), (damage), (), ())
  static constexpr FactMeaning kMeaning{.sentence = "halts: its disk is damaged"};
};

// Checks the disk of a restarting node. A torn record was never acknowledged and is no damage.
// Every node writes to area 0 when it starts; with `identity`, a disk without that record counts as
// wiped.
inline DiskDamage damage_of(const Durable& disk, bool identity) {
  const auto corrupt = [](const ordain::Record& record) { return record.rotten && !record.torn; };
  for (size_t i = 0; i < disk.area_count(); ++i) {
    const DurableArea& area = disk.area(static_cast<uint8_t>(i));
    if (corrupt(area.single) || std::any_of(area.log.begin(), area.log.end(), corrupt))
      return DiskDamage::corrupt_record;
  }
  return identity && !disk.area(0).single.value ? DiskDamage::empty_disk : DiskDamage::none;
}

inline std::string describe_halt(const Halted& halted) {
  return halted.damage == DiskDamage::empty_disk ? "halts: its disk is empty"
                                                 : "halts: a record on its disk is corrupt";
}

}  // namespace ordain::mapreduce
