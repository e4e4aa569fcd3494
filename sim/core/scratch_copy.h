// A copy of a program that answers a question and is then discarded. No cache stores its steps, and
// no budget counts them, so it cannot change a run.
#pragma once

#include <memory>

#include "sim/core/program.h"

namespace ordain {

class HasScratchCopy {
 public:
  virtual ~HasScratchCopy() = default;
  virtual std::unique_ptr<Program> scratch_copy() = 0;
};

// Returns null if the program cannot be copied. The copy must not outlive the program's launcher.
inline std::unique_ptr<Program> scratch_copy_of(Program& program) {
  auto* source = dynamic_cast<HasScratchCopy*>(&program);
  return source != nullptr ? source->scratch_copy() : nullptr;
}

}  // namespace ordain
