// The playground in which `ordain serve` opens the user's own program.
#pragma once

#include <string>

#include "tools/programs/grader/lab/lab.h"

namespace ordain::cli {

// Returns null if all tests grade scenario files or run cluster files.
const grader::LabTest* first_test_of_program(const grader::Lab& lab);

// Both return a scenario's text, and throw InputError. A lab without stories/playground.json gets
// the cluster of that first test. A workload's registry must have the program.
std::string playground_of_lab(const grader::Lab& lab, const Registry& registry);
std::string playground_of_workload(const std::string& workload, const Registry& registry);

}  // namespace ordain::cli
