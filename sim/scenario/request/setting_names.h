// Settings that give a key by its name, such as heartbeat=20ms or snapshot.every=4.
#pragma once

#include "sim/scenario/protocol.h"
#include "sim/scenario/request/setting.h"

namespace ordain {

// Returns the full names of the keys outside lists, such as "config.snapshot.every". It omits those
// inside "swarm" and "explore", which reuse the names of other keys. `protocol` may be null.
std::vector<std::string> setting_names(const Protocol* protocol);

// Gives each named setting its pointer in this scenario. A name means what it would mean at the top
// of the file, or else the one outermost key whose full name ends with it. Throws InputError.
SettingList resolve_setting_names(SettingList settings, const Value& tree,
                                  const Registry& registry);

}  // namespace ordain
