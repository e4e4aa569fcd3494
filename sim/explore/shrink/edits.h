// Drawn changes of a story, for the pass that looks for a smaller one nearby. None is likely to
// keep the violation; several at once, under another seed, now and then do.
#pragma once

#include "sim/base/rng.h"
#include "sim/explore/shrink/search.h"

namespace ordain::shrinking {

// What is drawn for one story, from a stream that no run uses.
class Draws {
 public:
  explicit Draws(uint64_t story) : key_(derive_key(kStream, story)) {}
  uint64_t operator()(uint64_t bound) { return below(draw(key_, next_++), bound); }
  bool one_in(uint64_t n) { return (*this)(n) == 0; }
  template <class T, size_t n>
  const T& of(const T (&values)[n]) {
    return values[(*this)(n)];
  }

 private:
  static constexpr uint64_t kStream = 0x66726573682e7331;
  uint64_t key_;
  uint64_t next_ = 0;
};

// A story that is being changed, and the search whose best it was.
struct Draft {
  Value tree;
  Draws draws;
  const Search& search;
};

void other_servers(Draft& draft);    // another number, up to the original's
void fewer_overrides(Draft& draft);  // none of them mostly, else half, or one to three
void fewer_faults(Draft& draft);     // none, half, or all of them
void only_the_end(Draft& draft);     // the story begins shortly before one of its faults
void less_noise(Draft& draft);       // some kinds of it go, or what disks and clocks do wrong
void fewer_keys(Draft& draft);       // so that few operations meet

}  // namespace ordain::shrinking
