// Finds out how the run of a repro from before engine 0.15 read the first rows of its tables.
// That engine guessed it from their words, and recorded only the run's digest.
#pragma once

#include "sim/scenario/scenario.h"

namespace ordain {

// Adds `header` settings to the repro's tree, if only they give its run the saved digest.
void restore_table_headers(Value& tree, const Registry& registry, InputSource& files);

}  // namespace ordain
