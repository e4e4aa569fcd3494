// The resources that a program, and therefore each copy of it, takes from the host.
#pragma once

#include <cstdint>

#include "sim/core/program.h"

namespace ordain::runner {

struct Footprint {
  uint64_t memory = 0, files = 0;  // in bytes; pages that copies share count for each
  uint64_t threads = 0;
  uint64_t free_disk = UINT64_MAX;  // in bytes, on the file system of its folder
};

class HasFootprint {
 public:
  virtual ~HasFootprint() = default;
  virtual Footprint footprint() = 0;
};

inline Footprint footprint_of(Program& program) {
  auto* measured = dynamic_cast<HasFootprint*>(&program);
  return measured != nullptr ? measured->footprint() : Footprint{};
}

}  // namespace ordain::runner
