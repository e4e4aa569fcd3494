// Intermediate pairs: what map functions emit, and what reduce functions are given.
//
// A map task sorts its pairs by key and cuts them into pieces, one for each reduce task. A piece is
// a text of its own: of each pair the length of the key, the key, the length of the value, the
// value.
#pragma once

#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

#include "protocols/mapreduce/job/counters.h"
#include "sim/base/bytes.h"
#include "sim/base/text_table.h"

namespace ordain::mapreduce {

class Job;
class Partition;

// Those of one key: in the order of the input, whoever has made them and when.
using Values = std::vector<std::string_view>;

struct Pair {
  std::string_view key;
  std::string_view value;
};

// What a map task emits.
class Pairs {
 public:
  void emit(std::string_view key, std::string_view value);
  // As emit(), for values that are added up in the end: they are added up here already.
  void add(std::string_view key, uint64_t number);
  void count(std::string_view counter, uint64_t by = 1) { counters_.count(counter, by); }

  const Counters& counters() const { return counters_; }
  struct Pieces {
    std::vector<Bytes> by_task;
    uint64_t content = 0;  // of all (content_of)
  };
  // Everything, by reduce task. It is over with the pairs after that.
  Pieces pieces(const Job& job, const Partition& partition);
  // All keys in their order, each as often as it was emitted.
  std::vector<std::string> keys() const;

 private:
  struct Place {
    uint64_t at;
    uint32_t key;
    uint32_t value;
  };
  Pair pair(const Place& place) const;

  std::string text_;
  std::vector<Place> places_;
  TextTable<uint64_t> sums_;
  Counters counters_;
};

// Seven bits a byte, the lowest first; the highest bit says that there are more.
inline void append_text(std::string_view text, std::string& to) {
  uint64_t size = text.size();
  for (; size >= 128; size >>= 7) to.push_back(static_cast<char>(size | 128));
  to.push_back(static_cast<char>(size));
  if (!text.empty()) to.append(text);
}

// Whatever it is given: what ends too early is what there is.
inline std::string_view take_text(std::string_view& rest) {
  uint64_t size = 0;
  uint8_t byte = 128;
  for (uint32_t shift = 0; byte >= 128 && shift < 63 && !rest.empty(); shift += 7) {
    byte = static_cast<uint8_t>(rest.front());
    rest.remove_prefix(1);
    size |= uint64_t{byte & 127U} << shift;
  }
  const std::string_view text = rest.substr(0, size);
  rest.remove_prefix(text.size());
  return text;
}

// One pair at a piece's end, and the first one of what is left of it.
inline void append_pair(const Pair& pair, std::string& to) {
  append_text(pair.key, to);
  append_text(pair.value, to);
}
inline Pair take_pair(std::string_view& rest) {
  const std::string_view key = take_text(rest);
  return {key, take_text(rest)};
}
// Returns a piece that reports show as "key: value, key: value".
Bytes piece_bytes(std::string piece);
// All pairs of a piece.
void append_pairs(std::string_view piece, std::vector<Pair>& to);

// Equal for equal sets of pairs, in whatever order: their hashes added up.
uint64_t content_of(const std::vector<Pair>& pairs);
uint64_t content_of_pair(const Pair& pair);

// Parses a count that the job itself has written; 0 for any other text. Numbers in the user's data
// are for number.h.
uint64_t number_of(std::string_view value);
uint64_t sum_of(const Values& values);

}  // namespace ordain::mapreduce
