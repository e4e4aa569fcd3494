// The failure of a node in whose program a sanitizer has found an error.
#pragma once

#include <string>
#include <utility>

#include "sim/core/node_error.h"

namespace ordain {

class SanitizerError : public NodeError {
 public:
  SanitizerError(const std::string& reason, std::string signature)
      : NodeError("no_crash", reason, std::move(signature)) {}
};

}  // namespace ordain
