// A node's wrong use of its disk.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <utility>

#include "sim/base/assert.h"

namespace ordain {

// A disk knows neither its node nor the names of its areas, so the engine adds them.
class DiskMisuse : public AssertionError {
 public:
  // `mistake` is a predicate.
  explicit DiskMisuse(std::string mistake, std::optional<uint8_t> area = {})
      : AssertionError(sentence("the node", mistake, area ? std::to_string(*area) : "")),
        mistake_(std::move(mistake)),
        area_(area) {}

  std::optional<uint8_t> area() const { return area_; }
  std::string text(const std::string& node, const std::string& area) const {
    return sentence(node, mistake_, area);
  }

 private:
  static std::string sentence(const std::string& node, const std::string& mistake,
                              const std::string& area) {
    return (area.empty() ? "" : "in disk area " + area + ", ") + node + " " + mistake;
  }

  std::string mistake_;
  std::optional<uint8_t> area_;
};

[[noreturn, gnu::cold, gnu::noinline]] inline void refuse_missing_disk() {
  throw DiskMisuse("uses a disk, but has none: declare `using Area = ...` in its type");
}

}  // namespace ordain
