// The timers, named picks and disk areas of a cluster's nodes.
#pragma once

#include "sim/program/host_resources.h"

namespace ordain::cluster {

BOOST_DEFINE_ENUM_CLASS(HostTimer, wake, synced, poll, overdue, final_reads, boot, maintenance,
                        recovery_deadline)
using hosting::HostArea;
using hosting::HostPick;

}  // namespace ordain::cluster
