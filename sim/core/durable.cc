#include "sim/core/durable.h"

#include "sim/core/disk_misuse.h"

namespace ordain {
namespace {

[[noreturn, gnu::cold, gnu::noinline]] void refuse_append(const DurableArea& area, uint8_t where,
                                                          uint64_t index) {
  const uint64_t next = area.first_index + area.log.size();
  const char* advice = index > next           ? "a log has no gaps"
                       : area.log.back().torn ? "remove its torn record with truncate_from() first"
                                              : "to replace records, call truncate_from() first";
  throw DiskMisuse("appended at index " + std::to_string(index) + ", but the log's next index is " +
                       std::to_string(next) + ": " + advice,
                   where);
}

}  // namespace

const Durable& Durable::none() {
  static const Durable empty;
  return empty;
}

const DurableArea& Durable::area(uint8_t index) const {
  static const DurableArea empty;
  return index < areas_.size() ? areas_[index] : empty;
}

DurableArea& Durable::mutable_area(uint8_t index) {
  if (index >= areas_.size()) areas_.resize(static_cast<size_t>(index) + 1);
  return areas_[index];
}

void Durable::apply(EffectKind kind, uint8_t where, uint64_t index, Payload value, bool torn) {
  DurableArea& area = mutable_area(where);
  const uint64_t end = area.first_index + area.log.size();
  switch (kind) {
    case EffectKind::put:
      area.single = {std::move(value), torn, torn};
      break;
    case EffectKind::append:
      if (area.log.empty()) area.first_index = index;
      if (index != area.first_index + area.log.size()) refuse_append(area, where, index);
      area.log.push_back({std::move(value), torn, torn});
      break;
    case EffectKind::truncate_from:
      if (index < end) {
        area.log.resize(index > area.first_index ? index - area.first_index : 0);
      }
      break;
    case EffectKind::truncate_before:
      if (index > area.first_index) {
        const uint64_t gone = std::min<uint64_t>(index - area.first_index, area.log.size());
        area.log.erase(area.log.begin(), area.log.begin() + static_cast<int64_t>(gone));
        area.first_index = index;
      }
      break;
    default:
      break;
  }
}

}  // namespace ordain
