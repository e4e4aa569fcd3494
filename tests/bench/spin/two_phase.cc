// ordain_two_phase MANAGERS THREADS: model-checks the counterpart of two_phase.pml once.
#include "tests/support/two_phase.h"

#include <iostream>
#include <string>

#include "sim/explore/exhaustive/search.h"

int main(int argc, char** argv) {
  using namespace ordain;
  if (argc != 3) return 2;
  const auto number = [&](int i) { return static_cast<uint32_t>(std::stoul(argv[i])); };
  ExploreSpec bounds;
  bounds.timeouts = bounds.duplications = {Bound::kAny};
  const ExploreResult result =
      explore(test::two_phase::spec(number(1)), bounds, {true, {}, number(2)});
  std::cout << result.states << " states, " << result.transitions << " transitions\n";
  return result.complete() && result.violations.empty() ? 0 : 1;
}
