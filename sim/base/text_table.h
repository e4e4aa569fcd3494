// A hash table from texts to values. It iterates in insertion order, so no result can depend on
// the hash function.
//
// Open addressing with linear probing, over numbers of entries that lie one behind the other. Keys
// are copied, each once.
#pragma once

#include <algorithm>
#include <cstdint>
#include <cstring>
#include <memory>
#include <string_view>
#include <vector>

#include "sim/base/hash.h"

namespace ordain {

// Holds texts as long as it lives, without an allocation for each.
class TextStore {
 public:
  std::string_view keep(std::string_view text) {
    if (text.size() > room_) grow(text.size());
    char* const at = next_;
    std::copy(text.begin(), text.end(), at);
    next_ += text.size();
    room_ -= text.size();
    return {at, text.size()};
  }

 private:
  // Most stores stay small, so blocks double from 1 KB to 64 KB.
  void grow(size_t least) {
    room_ = std::max(size_t{1024} << std::min<size_t>(blocks_.size(), 6), least);
    blocks_.push_back(std::make_unique<char[]>(room_));
    next_ = blocks_.back().get();
  }

  std::vector<std::unique_ptr<char[]>> blocks_;
  char* next_ = nullptr;
  size_t room_ = 0;
};

template <class V>
class TextTable {
 public:
  struct Entry {
    std::string_view key;
    V value{};
  };

  // The key's value, a fresh one if it is new. It stays where it is until another key comes.
  V& operator[](std::string_view key) {
    const uint32_t tag = tag_of(key);
    if (entries_.size() * 2 >= slots_.size()) grow();
    Slot& slot = slots_[place(key, tag)];
    if (slot.entry == kNone) {
      slot = {tag, static_cast<uint32_t>(entries_.size())};
      entries_.push_back({texts_.keep(key), V{}});
    }
    return entries_[slot.entry].value;
  }
  const V* find(std::string_view key) const {
    if (entries_.empty()) return nullptr;
    const Slot& slot = slots_[place(key, tag_of(key))];
    return slot.entry == kNone ? nullptr : &entries_[slot.entry].value;
  }

  size_t size() const { return entries_.size(); }
  const std::vector<Entry>& in_order_of_coming() const { return entries_; }

 private:
  static constexpr uint32_t kNone = ~uint32_t{0};
  struct Slot {
    uint32_t tag = 0;  // of the key's hash: most others are told apart by it
    uint32_t entry = kNone;
  };

  static uint32_t tag_of(std::string_view key) {
    return static_cast<uint32_t>(hash_bytes(key.data(), key.size()));
  }
  // Where the key is, or where it would be.
  size_t place(std::string_view key, uint32_t tag) const {
    size_t at = tag & (slots_.size() - 1);
    while (slots_[at].entry != kNone &&
           (slots_[at].tag != tag || entries_[slots_[at].entry].key != key)) {
      at = (at + 1) & (slots_.size() - 1);
    }
    return at;
  }
  void grow() {
    std::vector<Slot> old(std::max<size_t>(16, slots_.size() * 2));
    old.swap(slots_);
    for (const Slot& slot : old) {
      if (slot.entry == kNone) continue;
      size_t at = slot.tag & (slots_.size() - 1);
      while (slots_[at].entry != kNone) at = (at + 1) & (slots_.size() - 1);
      slots_[at] = slot;
    }
  }

  std::vector<Slot> slots_;  // a power of two, at most half of them taken
  std::vector<Entry> entries_;
  TextStore texts_;
};

}  // namespace ordain
