// The timers, named picks and disk areas of a cluster's nodes.
#pragma once

#include "sim/base/describe.h"

namespace ordain::cluster {

BOOST_DEFINE_ENUM_CLASS(HostTimer, wake, poll, overdue, final_reads)
BOOST_DEFINE_ENUM_CLASS(HostPick, start_seed, thread_order, unsynced_write)
BOOST_DEFINE_ENUM_CLASS(HostArea, files)

}  // namespace ordain::cluster
