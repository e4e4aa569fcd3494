// Tells the failures of nodes apart.
#pragma once

#include "sim/run/signature.h"
#include "sim/world/observations.h"

namespace ordain {

// An exception's own text decides, which failure_of() keeps in `signature` if it adds to it.
inline std::string signature_of(const NodeFailure& failure) {
  if (!failure.property.empty()) return failure.signature;
  return failure_signature(failure.signature.empty() ? failure.what : failure.signature);
}

}  // namespace ordain
