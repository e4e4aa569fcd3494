// A message or disk record: immutable, shared, type-erased.
//
// A broadcast, a duplicate and a held copy share one body, so network, trace, faults and explorer
// carry any protocol's messages without knowing it. The body is pooled and counted without atomics:
// a world and everything copied from it live on one thread at a time.
#pragma once

#include <array>
#include <cstdint>
#include <new>
#include <type_traits>
#include <utility>
#include <vector>

#include "sim/base/assert.h"
#include "sim/base/encode.h"
#include "sim/base/hash.h"
#include "sim/base/json_writer.h"
#include "sim/base/prefetch.h"
#include "sim/base/type_name.h"
#include "sim/core/field_walk.h"

namespace ordain {

class Payload;

// What the engine may do with a body of some type; one static object a type.
struct MessageType {
  std::string_view name;
  uint64_t tag;                 // of the name, for hashes
  uint32_t bytes;               // of a body
  void (*destroy)(void* body);  // null when there is nothing to do
  void (*write_json)(JsonWriter& out, const void* body);
  void (*encode)(Encoder& out, const void* body);
  Payload (*corrupted)(const void* body, uint64_t random);
  std::string_view (*name_of)(const void* body) = nullptr;  // null: every body is called `name`
  void (*walk)(field_walk::Visitor& visitor, const void* body, Payload& result) = nullptr;
};

namespace detail {

// Free lists by size class, one set a thread; a class keeps at most what was once in use at the
// same time. They have no destructor, so that reaching them costs no initialisation check: what a
// thread has pooled when it ends is given up.
struct FreeBlock {
  FreeBlock* next;
};
inline constexpr uint32_t kBlockClassBytes = 32;
inline constexpr uint32_t kBlockClasses = 8;  // up to 256 bytes
extern constinit thread_local std::array<FreeBlock*, kBlockClasses> block_pool;

void* allocate_from_heap(uint32_t bytes);
void free_to_heap_or_pool(void* block, uint32_t bytes);

inline void* allocate_block(uint32_t bytes) {
  const uint32_t c = (bytes - 1) / kBlockClassBytes;
  if (c >= kBlockClasses || block_pool[c] == nullptr) return allocate_from_heap(bytes);
  return std::exchange(block_pool[c], block_pool[c]->next);
}

// Flips one bit of one integer among the fields; a type without any stays as it was.
template <class T>
void corrupt(T& value, uint64_t random);

// While one lives, a new payload of its thread is encoded and hashed only if something asks for its
// hash or its size. A run without a digest (Trace::omit_digest) asks for few.
class LazyHashes {
 public:
  LazyHashes() : were_on_(std::exchange(are_on_, true)) {}
  LazyHashes(const LazyHashes&) = delete;
  LazyHashes& operator=(const LazyHashes&) = delete;
  ~LazyHashes() { are_on_ = were_on_; }
  static bool are_on() { return are_on_; }

 private:
  static inline constinit thread_local bool are_on_ = false;
  bool were_on_;
};

}  // namespace detail

class Payload {
 public:
  Payload() = default;
  Payload(const Payload& other) : header_(other.header_) {
    if (header_ != nullptr) ++header_->references;
  }
  Payload(Payload&& other) noexcept : header_(std::exchange(other.header_, nullptr)) {}
  Payload& operator=(Payload other) noexcept {
    std::swap(header_, other.header_);
    return *this;
  }
  ~Payload() {
    if (header_ != nullptr && --header_->references == 0) release();
  }

  template <class M>
  static Payload make(M message);

  explicit operator bool() const { return header_ != nullptr; }
  const MessageType* type() const { return header_ == nullptr ? nullptr : header_->type; }
  // The name of its type, or what its member message_name() returns, which lives as long as it
  // does.
  std::string_view name() const {
    if (header_ == nullptr) return "";
    const MessageType& kind = *header_->type;
    return kind.name_of != nullptr ? kind.name_of(body()) : kind.name;
  }
  uint64_t hash() const { return header_ == nullptr ? 0 : measured().hash; }
  // Of its encoding and of all that it carries inside: what it takes to send. At most 4 GB.
  uint32_t bytes() const { return header_ == nullptr ? 0 : measured().bytes; }

  // The number by which a procedure recognises the reply to its request (request.h), or 0. It is
  // beside the body, so that faults, stories and scripts see a message of the protocol's own type.
  uint64_t call() const { return header_ == nullptr ? 0 : header_->call; }
  void set_call(uint64_t call);  // requires a payload that is not yet shared

  template <class M>
  bool is() const;
  template <class M>
  const M& as() const;  // requires is<M>()

  // The header and the first word of the body.
  void prefetch() const {
    if (header_ == nullptr) return;
    prefetch_line(header_);
    prefetch_line(header_ + 1);
  }
  Payload corrupted(uint64_t random) const {
    Payload out = header_->type->corrupted(body(), random);
    out.set_call(call());
    return out;
  }
  // Returns a copy with the visitor's changes.
  Payload walked(field_walk::Visitor& visitor) const {
    Payload out;
    header_->type->walk(visitor, body(), out);
    out.set_call(call());
    return out;
  }
  // In an encoding its hash stands for it, unless it has to be hashed anew with nodes renamed.
  void encode(Encoder& out) const {
    out.word(out.renaming() == nullptr || header_ == nullptr ? hash() : renamed_hash(out));
    out.refer(bytes());
  }
  void write_json(JsonWriter& out) const;
  friend bool operator==(const Payload& a, const Payload& b) { return a.hash() == b.hash(); }

 private:
  struct Header {
    const MessageType* type;
    uint64_t hash;
    uint32_t references;
    uint32_t bytes;  // kUnmeasured: neither this nor the hash is known yet
    uint64_t call;
  };
  static constexpr uint32_t kUnmeasured = ~uint32_t{0};

  const void* body() const { return header_ + 1; }
  const Header& measured() const {
    if (header_->bytes == kUnmeasured) measure();
    return *header_;
  }
  void measure() const;
  uint64_t hash_of_encoding(const Encoder& encoded) const;
  uint64_t renamed_hash(const Encoder& out) const;
  [[noreturn, gnu::cold]] void refuse_as(const MessageType& wanted) const;
  void release();

  Header* header_ = nullptr;
};

// Takes small arrays from the pool that bodies come from.
template <class T>
struct BlockAllocator {
  using value_type = T;
  BlockAllocator() = default;
  template <class U>
  BlockAllocator(const BlockAllocator<U>&) {}
  T* allocate(size_t count) {
    SIM_ASSERT(count <= ~uint32_t{0} / sizeof(T));
    return static_cast<T*>(detail::allocate_block(static_cast<uint32_t>(count * sizeof(T))));
  }
  void deallocate(T* block, size_t count) {
    detail::free_to_heap_or_pool(block, static_cast<uint32_t>(count * sizeof(T)));
  }
  friend bool operator==(const BlockAllocator&, const BlockAllocator&) { return true; }
};

// What messages carry several of.
using Payloads = std::vector<Payload, BlockAllocator<Payload>>;

namespace detail {

template <class M>
void destroy_body(void* body) {
  static_cast<M*>(body)->~M();
}

template <class M>
void body_json(JsonWriter& out, const void* body) {
  ordain::write_json(out, *static_cast<const M*>(body));
}

template <class M>
void body_encoding(Encoder& out, const void* body) {
  ordain::encode(out, *static_cast<const M*>(body));
}

template <class M>
constexpr auto body_namer() -> std::string_view (*)(const void*) {
  if constexpr (requires(const M& message) { message.message_name(); }) {
    return [](const void* body) -> std::string_view {
      return static_cast<const M*>(body)->message_name();
    };
  } else {
    return nullptr;
  }
}

template <class M>
Payload corrupted_body(const void* body, uint64_t random) {
  M copy = *static_cast<const M*>(body);
  corrupt(copy, random);
  return Payload::make(std::move(copy));
}

template <class M>
[[gnu::cold]] void walk_body(field_walk::Visitor& visitor, const void* body, Payload& result) {
  M copy = *static_cast<const M*>(body);
  field_walk::walk(visitor, copy);
  result = Payload::make(std::move(copy));
}

// Counts the integers among fields and theirs, and flips a bit in that of the number `chosen`.
struct Corruption {
  uint64_t chosen = ~uint64_t{0};
  uint64_t random = 0;
  uint64_t integers = 0;

  template <class T>
  void operator()(std::string_view, [[maybe_unused]] T& value) {
    if constexpr (std::is_same_v<T, bool>) {
      if (integers++ == chosen) value = !value;
    } else if constexpr (std::is_integral_v<T>) {
      if (integers++ == chosen) value ^= static_cast<T>(T{1} << (random % 8));
    } else if constexpr (DescribedStruct<T>) {
      for_each_field(value, *this);
    }
  }
};

template <class T>
void corrupt(T& value, uint64_t random) {
  Corruption counted;
  counted({}, value);
  if (counted.integers > 0) Corruption{(random >> 8) % counted.integers, random}({}, value);
}

}  // namespace detail

template <class M>
inline constexpr MessageType kMessageType{
    type_name<M>(),
    name_tag(type_name<M>()),
    sizeof(M),
    std::is_trivially_destructible_v<M> ? nullptr : &detail::destroy_body<M>,
    &detail::body_json<M>,
    &detail::body_encoding<M>,
    &detail::corrupted_body<M>,
    detail::body_namer<M>(),
    &detail::walk_body<M>};

template <class M>
Payload Payload::make(M message) {
  static_assert(alignof(M) <= 8);
  static_assert(DescribedStruct<M> || EncodesItself<M>,
                "a message needs a description: BOOST_DESCRIBE_STRUCT(Message, (), (its, fields))");
  void* block = detail::allocate_block(sizeof(Header) + sizeof(M));
  Payload out;
  out.header_ = new (block) Header{&kMessageType<M>, 0, 1, kUnmeasured, 0};
  new (out.header_ + 1) M(std::move(message));
  if (!detail::LazyHashes::are_on()) out.measure();
  return out;
}

template <class M>
bool Payload::is() const {
  return header_ != nullptr && header_->type == &kMessageType<M>;
}

template <class M>
const M& Payload::as() const {
  if (!is<M>()) refuse_as(kMessageType<M>);
  return *static_cast<const M*>(body());
}

}  // namespace ordain
