// A bank: accounts with balances, transfers {:from a, :to b, :amount n}, and reads of all accounts.
#pragma once

#include <cstdint>
#include <memory>
#include <vector>

#include "sim/check/history.h"
#include "sim/check/model/spec.h"

namespace ordain::check {

std::unique_ptr<Spec> make_bank_spec(const Value& balances, bool negative_balances);

// Returns balances as a map with one spelling for each account: JSON turns the keys 0 and :a into
// "0" and "a", and some tests read a vector that is indexed by account.
Value canonical_balances(const Value& balances);

// A bank's opening balances as its first read suggests them.
struct Opening {
  enum class Source : uint8_t {
    Read,     // the read precedes every transfer
    Derived,  // each transfer precedes or follows the read: a linearizable bank has no others
    Guessed   // a transfer overlaps the read, or there is no read
  };
  Value balances;
  Source source = Source::Guessed;
};

// `operations` are the indices of one bank's operations.
Opening estimate_opening(const History& history, const std::vector<uint32_t>& operations);

}  // namespace ordain::check
