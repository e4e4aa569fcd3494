// The sizes of the samples that generated tests take; see "Samples" in tests/README.md.
#pragma once

#include <cstdlib>
#include <iostream>
#include <string_view>

#include "tests/support/paths.h"

namespace ordain::test {

// Returns `quick` if $ORDAIN_QUICK is 1, and `thorough` if is_thorough().
template <class Size>
Size sample(Size quick, Size usual, Size thorough) {
  // .ci/run repeats the tests that print this line, with their quick samples.
  [[maybe_unused]] static const bool is_marked = (std::cout << "[ SAMPLED  ]\n"
                                                            << std::flush)
                                                     .good();
  if (is_thorough()) return thorough;
  const char* wanted = std::getenv("ORDAIN_QUICK");
  return wanted != nullptr && std::string_view(wanted) == "1" ? quick : usual;
}

template <class Size>
Size sample(Size quick, Size usual) {
  return sample(quick, usual, usual);
}

}  // namespace ordain::test
