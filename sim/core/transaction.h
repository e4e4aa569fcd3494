// A transaction over a few keys: what a client asks for as one operation, and what a store answers.
//
// The parts stand in a fixed place inside, so that it is one small pooled block that commands, logs
// and histories share (Payload). All compares are of the state before; then reads and writes happen
// in their order, or none of them.
#pragma once

#include <array>
#include <cstdint>
#include <vector>

#include "sim/base/assert.h"
#include "sim/base/json_writer.h"

namespace ordain {

// `add` changes a number by `value`, if that does not bring it below zero: else nothing of the
// transaction happens. What nobody has written counts as kOpening.
BOOST_DEFINE_FIXED_ENUM_CLASS(PartKind, uint8_t, read, compare, write, add)
inline constexpr int64_t kOpening = 100;  // the balance of an account that nobody has touched

struct TransactionPart {
  PartKind kind = PartKind::read;
  bool has_value = false;  // false: nothing there (a read's result, a compare's expectation)
  uint64_t key = 0;
  int64_t value = 0;
  BOOST_DESCRIBE_CLASS(TransactionPart, (), (kind, has_value, key, value), (), ())
};

class Transaction {
 public:
  static constexpr uint32_t kMaxParts = 8;

  void add(const TransactionPart& part) {
    SIM_ASSERT(count_ < kMaxParts);
    parts_[count_++] = part;
  }
  uint32_t size() const { return count_; }
  const TransactionPart* begin() const { return parts_.data(); }
  const TransactionPart* end() const { return parts_.data() + count_; }
  TransactionPart* begin() { return parts_.data(); }
  TransactionPart* end() { return parts_.data() + count_; }

  void encode(Encoder& out) const {
    out.word(count_);
    for (const TransactionPart& part : *this) ordain::encode(out, part);
  }
  template <class Writer>
  void put(Writer& out) const {
    out.put(std::vector<TransactionPart>(begin(), end()));
  }
  template <class Reader>
  void get(Reader& in) {
    std::vector<TransactionPart> read;
    in.get(read);
    for (const TransactionPart& part : read) {
      if (count_ < kMaxParts) add(part);
    }
  }
  using JsonShape = std::vector<TransactionPart>;
  void write_json(JsonWriter& out) const {
    out.begin_array();
    for (const TransactionPart& part : *this) ordain::write_json(out, part);
    out.end_array();
  }

 private:
  std::array<TransactionPart, kMaxParts> parts_{};
  uint32_t count_ = 0;
};

// Returns "read k2=7 k3, write k3=1". If it `has_results`, a read of nothing is "k3=initial".
std::string transaction_text(const Transaction& transaction, bool has_results);
std::string display_name(const Transaction& transaction);

}  // namespace ordain
