// Why nothing can explain an operation's answer, where a few other operations show it: a person
// checks that sooner than a search's word. One pass over the history.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "sim/check/claim.h"
#include "sim/check/history.h"
#include "sim/check/model/model.h"

namespace ordain::check::lin {

struct Proof {
  std::string claim;                // "c3 read k4 = 1 after c1 had read 2"
  std::string words;                // the argument for it, in a sentence or two
  std::vector<uint32_t> witnesses;  // the operations that it speaks of, in order of invocation
  Claim parts{};                    // of `claim`
};

// Returns "c2 read k4 = 53", or "c2 read 53" if the operation has no key.
std::string completed_read_text(const std::string& client, const Operation& read);

// Of a register's or key's stale reads, and of elements taken twice. Nullopt: it takes more than
// that to see it. `initial` is what a register or key holds before its first write.
std::optional<Proof> prove(const History& history, Model model, const Value& initial,
                           uint32_t failing);

// For an answer without a proof: the write of the value that it observed, and the latest operations
// since then that wrote or read another one. For a refused or failed write: a read of its value.
std::vector<uint32_t> conflicting_operations(const History& history, uint32_t failing);

}  // namespace ordain::check::lin
