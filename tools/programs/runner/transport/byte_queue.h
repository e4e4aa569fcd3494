// A queue of bytes that can be read as one block.
#pragma once

#include <string>
#include <string_view>

#include "sim/core/machine_assert.h"

namespace ordain::runner::transport {

class ByteQueue {
 public:
  size_t size() const { return bytes_.size() - start_; }
  bool empty() const { return size() == 0; }
  std::string_view view() const { return std::string_view(bytes_).substr(start_); }

  void append(std::string_view more) { bytes_ += more; }
  void drop(size_t count) {
    MACHINE_ASSERT(count <= size());
    start_ += count;
    if (2 * start_ < bytes_.size()) return;
    std::string(view()).swap(bytes_);  // also returns the memory
    start_ = 0;
  }

 private:
  std::string bytes_;
  size_t start_ = 0;
};

}  // namespace ordain::runner::transport
