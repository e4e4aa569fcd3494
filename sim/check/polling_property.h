// A property whose clients poll until the servers have caught up. Only the run knows how long they
// may take (sim/run/run_recovery.cc).
#pragma once

#include "sim/check/property.h"

namespace ordain {

class PollingProperty : public Property {
 public:
  // Returns whether the servers answer a client's polls, but it is not yet satisfied.
  virtual bool is_polling() const = 0;
  virtual bool is_in_maintenance() const = 0;
  // Returns the message that makes the clients record their last reads.
  virtual Payload end_of_polling() const = 0;
};

}  // namespace ordain
