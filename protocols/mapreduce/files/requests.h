// Requests that are repeated until they are answered, ever less often: what is asked for may be
// large, and on its way. Time is counted in rounds of the node's own timer.
#pragma once

#include <algorithm>
#include <cstdint>
#include <map>

#include "protocols/mapreduce/display.h"
#include "sim/base/describe.h"
#include "sim/base/encode.h"

namespace ordain::mapreduce {

struct Waiting {
  uint32_t asked = 0;   // how often
  uint32_t rounds = 1;  // until it is asked again
  BOOST_DESCRIBE_CLASS(Waiting, (), (asked, rounds), (), ())
};

template <class Key>
struct Requests {
  std::map<Key, Waiting> open;
  BOOST_DESCRIBE_CLASS(Requests, (), (open), (), ())

  static constexpr uint32_t kSeldom = 16;  // rounds, at most

  bool empty() const { return open.empty(); }
  // Whether it is new; then ask(key, 0) is due.
  bool add(const Key& key) { return open.emplace(key, Waiting{1, 1}).second; }
  bool answered(const Key& key) { return open.erase(key) > 0; }

  template <class Unwanted>
  void drop_if(Unwanted unwanted) {
    std::erase_if(open, [&](const auto& entry) { return unwanted(entry.first); });
  }

  // A round is over: calls ask(key, how often it was asked before) where it is time again.
  template <class Ask>
  void next_round(Ask ask) {
    for (auto& [key, waiting] : open) {
      if (--waiting.rounds > 0) continue;
      waiting.rounds = std::min(kSeldom, uint32_t{1} << std::min(waiting.asked, 5U));
      ask(key, waiting.asked++);
    }
  }
};

}  // namespace ordain::mapreduce
