#include "sim/program/host_settings.h"

#include "sim/program/bounds.h"
#include "sim/scenario/field_table.h"

namespace ordain::hosting {

const Table<HostSettings>& host_settings_table() {
  static const auto table = Table<HostSettings>("host")
                                .field("file_system", &HostSettings::file_system,
                                       "the rules for the unsynced changes that a power loss keeps")
                                .field("tear_unit", &HostSettings::tear_unit,
                                       "the smallest unit of which a power loss keeps all or none")
                                .field("crash_points", &HostSettings::crash_points,
                                       "whether a fault can follow each file change or send; on if "
                                       "a fault has a `crash_point`")
                                .field("stalls", &HostSettings::stalls,
                                       "whether threads can stall, and servers see several "
                                       "processors; on if a fault is a `stall` or a `switch`")
                                .field(bounds_field())
                                .share();
  return *table;
}

}  // namespace ordain::hosting
