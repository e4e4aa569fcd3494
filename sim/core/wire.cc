#include "sim/core/wire.h"

namespace ordain {

namespace {

// It stands in place of a type's tag, which is a hash, before the number of a call.
constexpr uint64_t kCallTag = 1;

}  // namespace

void ByteWriter::put_payload(const Payload& payload) {
  if (!payload) return out_.word(0);
  const uint64_t tag = catalogue_.tag_of(payload.type());
  if (tag == 0) {
    throw InternalError("a node sends or keeps a " + std::string(payload.name()) +
                        ", which is in no node's Messages or Records");
  }
  if (payload.call() != 0) {
    out_.word(kCallTag);
    out_.word(payload.call());
  }
  out_.word(tag);
  catalogue_.find(tag)->put(*this, payload);
}

uint64_t ByteReader::word() {
  uint64_t out = 0;
  if (rest_.size() < sizeof out) {
    fail();
    return 0;
  }
  std::memcpy(&out, rest_.data(), sizeof out);
  rest_.remove_prefix(sizeof out);
  return out;
}

uint64_t ByteReader::count() {
  const uint64_t out = word();
  if (out <= rest_.size() / sizeof(uint64_t)) return out;
  fail();
  return 0;
}

Payload ByteReader::payload() {
  uint64_t tag = word();
  const uint64_t call = tag == kCallTag ? word() : 0;
  if (call != 0) tag = word();
  if (!ok_ || tag == 0) return {};
  const Catalogue::Entry* entry = catalogue_.find(tag);
  if (entry == nullptr || depth_ == kDeepest) {
    fail();
    return {};
  }
  ++depth_;
  Payload out = entry->get(*this);
  --depth_;
  out.set_call(call);
  return out;
}

void Catalogue::add(const Entry& entry) {
  uint64_t tag = entry.type->tag;
  while (entries_.count(tag) > 0 && entries_[tag].type != entry.type) ++tag;
  entries_[tag] = entry;
}

uint64_t Catalogue::tag_of(const MessageType* type) const {
  for (uint64_t tag = type->tag;; ++tag) {
    const Entry* entry = find(tag);
    if (entry == nullptr) return 0;
    if (entry->type == type) return tag;
  }
}

std::optional<std::string> Catalogue::write(const Payload& payload) const {
  if (!payload || tag_of(payload.type()) == 0) return std::nullopt;
  ByteWriter out(*this);
  out.put(payload);
  return out.take();
}

std::optional<Payload> Catalogue::read(std::string_view bytes) const {
  ByteReader in(*this, bytes);
  Payload out;
  in.get(out);
  if (!in.ok() || !in.at_end() || !out) return std::nullopt;
  return out;
}

}  // namespace ordain
