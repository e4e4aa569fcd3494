// Data with a size: a file, a part of one, or what a task made of it. Immutable and never copied:
// whoever holds a part of it shares the whole, other threads too.
//
// Its hash and its size stand for it in states, messages and digests; on links and disks it weighs
// all that it holds.
#pragma once

#include <memory>
#include <string>
#include <string_view>

#include "sim/base/encode.h"
#include "sim/base/json_writer.h"

namespace ordain {

class Bytes {
 public:
  Bytes() : Bytes(nullptr, {}) {}
  explicit Bytes(std::string text);
  // What lies elsewhere, and stays there as it is as long as `owner` lives.
  Bytes(std::shared_ptr<const void> owner, std::string_view data);

  // Returns encoded data as text for reports. It may stop after `limit` bytes of text.
  using Decoder = std::string (*)(std::string_view data, size_t limit);
  void show_with(Decoder decoder) { decoder_ = decoder; }

  std::string_view view() const { return data_; }
  uint64_t size() const { return data_.size(); }
  bool empty() const { return data_.empty(); }
  uint64_t hash() const { return hash_; }
  // At most `size` bytes from `offset` on; requires offset <= size().
  Bytes slice(uint64_t offset, uint64_t size) const;
  // A part of it, such as a word that was found there; requires that it lies inside.
  Bytes slice(std::string_view part) const;

  friend bool operator==(const Bytes& a, const Bytes& b) {
    return a.hash_ == b.hash_ && a.size() == b.size();
  }

  void encode(Encoder& out) const {
    out.word(hash_);
    out.word(size());
    out.refer(size());
  }
  using JsonShape = std::string;
  void write_json(JsonWriter& out) const;  // how it begins, and its size
  template <class Writer>
  void put(Writer& out) const {
    out.put(std::string(data_));
  }
  template <class Reader>
  void get(Reader& in) {
    std::string text;
    in.get(text);
    *this = Bytes(std::move(text));
  }

 private:
  std::shared_ptr<const void> owner_;
  std::string_view data_;
  uint64_t hash_ = 0;
  Decoder decoder_ = nullptr;
};

}  // namespace ordain
