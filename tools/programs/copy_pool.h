// Keeps idle copies of programs within limits, and discards the least recently used ones.
#pragma once

#include <list>
#include <memory>

#include "tools/programs/runner/copies/footprint.h"

namespace ordain::programs {

struct CopyLimits {
  // Returns the defaults, lowered to a fraction of the limits of this process and its container.
  static CopyLimits of_this_host();

  uint64_t copies = 64, threads = 512;
  uint64_t bytes = uint64_t{1} << 30;  // of memory and files
  uint64_t descriptors = 4096;         // of this whole process
};

class CopyPool {
 public:
  using Handle = std::weak_ptr<Program>;  // expires when the copy is discarded

  explicit CopyPool(const CopyLimits& limits) : limits_(limits) {}

  // Returns an expired handle if the program cannot be copied, or its copy does not fit.
  Handle keep_copy(Program& program, const runner::Footprint& size);
  // Returns a copy of the kept program, or null.
  std::unique_ptr<Program> resume(const Handle& handle);
  void mark_used(const Handle& handle);
  // Discards all copies, and keeps no further ones.
  void close();

 private:
  struct Kept {
    std::shared_ptr<Program> program;
    runner::Footprint size;
  };

  bool has_room_for(const runner::Footprint& size) const;
  std::unique_ptr<Program> try_to_copy(Program& program);

  CopyLimits limits_;
  std::list<Kept> kept_;  // the least recently used first
};

}  // namespace ordain::programs
