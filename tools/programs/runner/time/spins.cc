#include "tools/programs/runner/time/spins.h"

#include <algorithm>
#include <array>

namespace ordain::runner {
namespace {

constexpr size_t kLongestRound = 2000, kLongestBriefRound = 100;  // instructions

// Unoptimised code counts the rounds of a finite loop there, and in no register.
auto top_of_stack(const Tracee& tracee) {
  return tracee.get<std::array<char, 1024>>(tracee.lowest_stack_address());
}

}  // namespace

bool stop_in_spin(Tracee& tracee, SpinSearch search) {
  const bool is_brief = search == SpinSearch::brief;
  const size_t longest = is_brief ? kLongestBriefRound : kLongestRound;
  processor::StepState steps;
  for (int done = 0; done < processor::kSettlingSteps; ++done) {
    if (!processor::step_plain_instruction(tracee, steps)) return false;
  }
  std::vector<Registers::Words> round{tracee.registers().visible_state()};
  for (;;) {
    if (round.size() > longest || !processor::step_plain_instruction(tracee, steps)) return false;
    const Registers::Words state = tracee.registers().visible_state();
    if (state == round.front()) break;
    round.push_back(state);
  }
  const size_t least = std::min_element(round.begin(), round.end()) - round.begin();
  const auto stack = top_of_stack(tracee);
  for (size_t done = 1; done <= round.size() + least; ++done) {
    if (!processor::step_plain_instruction(tracee, steps)) return false;
    if (tracee.registers().visible_state() != round[done % round.size()]) return false;
    if (is_brief && done == round.size() && top_of_stack(tracee) != stack) return false;
  }
  return true;
}

}  // namespace ordain::runner
