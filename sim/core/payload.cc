#include "sim/core/payload.h"

#include <algorithm>
#include <array>
#include <cstdlib>
#include <vector>

#include "sim/core/nested_payloads.h"

namespace ordain {
namespace detail {
namespace {

// Under a sanitizer every block comes from the heap, so that a stale reference is seen.
#if defined(__SANITIZE_ADDRESS__)
constexpr bool kPooled = false;
#elif defined(__has_feature)
#if __has_feature(address_sanitizer)
constexpr bool kPooled = false;
#else
constexpr bool kPooled = true;
#endif
#else
constexpr bool kPooled = true;
#endif

}  // namespace

constinit thread_local std::array<FreeBlock*, kBlockClasses> block_pool{};

void* allocate_from_heap(uint32_t bytes) {
  const uint32_t c = (bytes - 1) / kBlockClassBytes;
  void* block = std::malloc(c < kBlockClasses ? (c + 1) * kBlockClassBytes : bytes);
  if (block == nullptr) throw std::bad_alloc();
  return block;
}

void free_to_heap_or_pool(void* block, uint32_t bytes) {
  const uint32_t c = (bytes - 1) / kBlockClassBytes;
  if (!kPooled || c >= kBlockClasses) return std::free(block);
  auto* freed = static_cast<FreeBlock*>(block);
  freed->next = block_pool[c];
  block_pool[c] = freed;
}

}  // namespace detail

namespace {

// An odd factor keeps different calls apart, and leaves the hash of any other message as it is.
uint64_t hash_of_call(uint64_t call) { return call * 0x9e3779b97f4a7c15; }

}  // namespace

void Payload::release() {
  const MessageType* type = header_->type;
  if (type->destroy != nullptr) type->destroy(header_ + 1);
  detail::free_to_heap_or_pool(header_, static_cast<uint32_t>(sizeof(Header)) + type->bytes);
}

void Payload::set_call(uint64_t call) {
  SIM_ASSERT(header_->references == 1);
  header_->hash ^= hash_of_call(std::exchange(header_->call, call)) ^ hash_of_call(call);
}

uint64_t Payload::hash_of_encoding(const Encoder& encoded) const {
  return hash_bytes(encoded.data(), encoded.size()) ^ header_->type->tag ^
         hash_of_call(header_->call);
}

void Payload::measure() const {
  Encoder encoded;
  header_->type->encode(encoded, body());
  header_->hash = hash_of_encoding(encoded);
  header_->bytes = static_cast<uint32_t>(std::min<uint64_t>(encoded.weight(), kUnmeasured - 1));
}

void Payload::refuse_as(const MessageType& wanted) const {
  throw AssertionError("as<" + std::string(wanted.name) +
                       ">() was called on a payload that holds " +
                       std::string(header_ != nullptr ? header_->type->name : "nothing"));
}

uint64_t Payload::renamed_hash(const Encoder& out) const {
  Encoder encoded;
  encoded.rename_nodes(out.renaming());
  header_->type->encode(encoded, body());
  return hash_of_encoding(encoded);
}

namespace {

// Writing JSON is the only traversal that reaches all nested payloads of any message.
thread_local std::map<uint64_t, Payload>* written_payloads = nullptr;

}  // namespace

void add_nested_payloads(const Payload& outer, std::map<uint64_t, Payload>& out) {
  written_payloads = &out;
  try {
    to_json(outer);
  } catch (...) {
    written_payloads = nullptr;
    throw;
  }
  written_payloads = nullptr;
}

void Payload::write_json(JsonWriter& out) const {
  if (header_ == nullptr) return out.null();
  if (written_payloads != nullptr) written_payloads->emplace(hash(), *this);
  header_->type->write_json(out, body());
}

}  // namespace ordain
