// Formats the numbered steps of a counterexample for the terminal.
#pragma once

#include <string>

#include "sim/explore/counterexample/numbered_steps.h"
#include "tools/cli/terminal.h"

namespace ordain::cli {

// `brief` has the short form of as many steps as fit a page; `full` has all that was recorded.
enum class StepDetail : uint8_t { brief, full };

// Returns the steps under a heading with their number and the `remark`, which may be empty.
std::string counterexample_text(const NumberedSteps& steps, const std::string& remark,
                                const Palette& palette, StepDetail detail = StepDetail::brief);
// Returns the steps without a heading.
std::string steps_text(const NumberedSteps& steps, const Palette& palette,
                       StepDetail detail = StepDetail::brief);
// Returns a line that counts the timer steps that were folded, or "" for none.
std::string idle_timers_text(uint64_t timers, const Palette& palette);

}  // namespace ordain::cli
