// What a dataset holds: elements, each a key and a value. One that is no pair is a key alone, such
// as a line of text. A partition is their text, one behind the other (mapreduce/job/pairs.h).
#pragma once

#include <cstdint>
#include <map>
#include <stdexcept>
#include <string>
#include <string_view>
#include <utility>

#include "protocols/mapreduce/job/pairs.h"
#include "sim/base/bytes.h"

namespace ordain::rdd {

using Element = mapreduce::Pair;
using mapreduce::display_number;
using mapreduce::display_pattern;
using mapreduce::number_of;

// What functions count beside their output, by name: an accumulator's share.
using Counts = std::map<std::string, uint64_t>;

// A program has produced more data than Program::most_bytes allows.
struct TooMuchData : std::runtime_error {
  TooMuchData() : std::runtime_error("the program produces too much data") {}
};

// What an operation or a user's function emits.
class Elements {
 public:
  Elements() = default;
  // emit() throws TooMuchData beyond so many bytes.
  explicit Elements(uint64_t most_bytes) : most_bytes_(most_bytes) {}

  void emit(const Element& element) {
    mapreduce::append_pair(element, text_);
    if (text_.size() > most_bytes_) throw TooMuchData();
  }
  void emit(std::string_view key, std::string_view value = {}) { emit(Element{key, value}); }
  void count(std::string_view accumulator, uint64_t by = 1) {
    counts_[std::string(accumulator)] += by;
  }

  bool empty() const { return text_.empty(); }
  std::string_view text() const { return text_; }
  Counts& counts() { return counts_; }
  // All that was emitted; it is over with them after that.
  Bytes take() { return mapreduce::piece_bytes(std::exchange(text_, {})); }
  void clear() { text_.clear(); }

 private:
  std::string text_;
  Counts counts_;
  uint64_t most_bytes_ = ~uint64_t{0};
};

template <class Visit>
void for_each_element(std::string_view text, Visit visit) {
  while (!text.empty()) visit(mapreduce::take_pair(text));
}

}  // namespace ordain::rdd
