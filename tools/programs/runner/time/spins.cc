#include "tools/programs/runner/time/spins.h"

#include <algorithm>

namespace ordain::runner {
namespace {

constexpr size_t kLongestRound = 2000;  // instructions

}  // namespace

bool stop_in_spin(Tracee& tracee) {
  processor::StepState steps;
  for (int done = 0; done < processor::kSettlingSteps; ++done) {
    if (!processor::step_plain_instruction(tracee, steps)) return false;
  }
  std::vector<Registers::Words> round{tracee.registers().visible_state()};
  for (;;) {
    if (round.size() > kLongestRound || !processor::step_plain_instruction(tracee, steps))
      return false;
    const Registers::Words state = tracee.registers().visible_state();
    if (state == round.front()) break;
    round.push_back(state);
  }
  const size_t least = std::min_element(round.begin(), round.end()) - round.begin();
  for (size_t done = 1; done <= round.size() + least; ++done) {
    if (!processor::step_plain_instruction(tracee, steps)) return false;
    if (tracee.registers().visible_state() != round[done % round.size()]) return false;
  }
  return true;
}

}  // namespace ordain::runner
