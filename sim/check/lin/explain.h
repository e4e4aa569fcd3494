// Why a history is not linearizable, in a form that a person can verify by hand: the shortest
// prefix that fails, the longest partial linearization of it, the operation that fits nowhere, and
// a proof where a few operations show it. All of it takes a few passes over the history.
#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "sim/check/history.h"
#include "sim/check/lin/proof.h"

namespace ordain::check::lin {

struct Options;  // check.h
struct Report;

// One operation in a partial linearization, and the object's state after it. Of a collection only
// the last states are kept, the others being the symbol `...`, and of each only more than a line
// shows.
struct Placed {
  uint32_t operation = 0;  // index into History::operations
  Value state;
};

struct Explanation {
  Value key;
  uint32_t failing = 0;  // the operation that fits nowhere
  uint32_t events = 0;   // the shortest failing prefix: it ends with that operation's response
  Value initial;         // the state before all
  std::vector<Placed> placed;
  Value state;                 // after what is placed
  std::vector<uint32_t> open;  // what was open then and has not been placed: it does not help
  std::optional<Proof> proof;
  std::vector<std::string> words;  // the argument, one sentence each
};

// Requires that the report refutes the history.
Explanation explain(const History& history, const Options& options, const Report& report);

// For each object an order of its operations that explains every answer, by index; empty where
// there is none, or where looking for it takes too much. What is no evidence (reads whose result
// nobody knows, what failed) has no place in it.
std::vector<std::vector<uint32_t>> linearizations(const History& history, const Options& options);

}  // namespace ordain::check::lin
