// The limits within which the steps of a protocol that depends on timing may be rearranged. Every
// timer is then punctual, and only a crash loses a message, so a replay is a run that the failing
// scenario's network and disks could also produce.
#pragma once

#include "sim/base/time.h"

namespace ordain::stepwise {

struct Synchrony {
  Duration longest_write;           // each link has its own longest delay
  bool partial_broadcasts = false;  // a server's crash may lose the messages that it sent last
};

}  // namespace ordain::stepwise
