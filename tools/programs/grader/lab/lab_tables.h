// The keys of lab.json. lab.cc checks how their values relate to each other and to the scenarios.
#pragma once

#include "sim/scenario/reading.h"
#include "tools/programs/grader/lab/lab.h"

namespace ordain::grader {

void read_lab_keys(const At& root, Lab& lab, Reading& reading);

}  // namespace ordain::grader
