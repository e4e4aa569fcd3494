// Lets a process note the choices of a handler that may not return.
#pragma once

#include "sim/core/choice.h"

namespace ordain {

// The arguments of Choices::settle(), or of Choices::buggifies() with the point as `value`.
struct AskedChoice {
  Site site;
  uint64_t bound = 0;
  uint64_t value = 0;
  bool is_buggify_point = false;

  void ask_again(const Choices& choices) const {
    if (is_buggify_point) {
      choices.buggifies(site, value);
    } else {
      choices.settle(site, bound, value);
    }
  }
};

// Called for each choice that a strategy or a recording may see. Set it only in a process with one
// thread.
inline void (*choice_hook)(const AskedChoice&) = nullptr;

}  // namespace ordain
