#include "sim/base/bytes.h"

#include "sim/base/assert.h"
#include "sim/base/hash.h"
#include "sim/base/text.h"

namespace ordain {

Bytes::Bytes(std::shared_ptr<const void> owner, std::string_view data)
    : owner_(std::move(owner)), data_(data), hash_(hash_bytes(data.data(), data.size())) {}

Bytes::Bytes(std::string text) {
  const auto owner = std::make_shared<const std::string>(std::move(text));
  *this = Bytes(owner, *owner);
}

Bytes Bytes::slice(uint64_t offset, uint64_t size) const {
  SIM_ASSERT(offset <= data_.size());
  return Bytes(owner_, data_.substr(offset, size));
}

Bytes Bytes::slice(std::string_view part) const {
  SIM_ASSERT(part.data() >= data_.data() &&
             part.data() + part.size() <= data_.data() + data_.size());
  return Bytes(owner_, part);
}

void Bytes::write_json(JsonWriter& out) const {
  constexpr size_t kShown = 60;
  const bool decodes = decoder_ != nullptr && out.is_for_reports();
  const std::string text =
      decodes ? decoder_(data_, kShown + 4) : std::string(data_.substr(0, kShown + 4));
  if (text.size() <= kShown) return out.string(text);
  out.string(shortened(text, kShown) + " (" + std::to_string(data_.size()) + " bytes)");
}

}  // namespace ordain
