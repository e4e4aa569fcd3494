// The timers, named picks and disk areas that a host uses on its node.
#pragma once

#include "sim/base/describe.h"

namespace ordain::hosting {

// The node's own Timer must begin with these.
BOOST_DEFINE_ENUM_CLASS(HostTimer, wake, synced)
BOOST_DEFINE_ENUM_CLASS(HostPick, start_seed, thread_order, unsynced_write)
BOOST_DEFINE_ENUM_CLASS(HostArea, files, kernel)

}  // namespace ordain::hosting
