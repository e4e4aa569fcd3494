// A program as it stands in a scenario, a line for each statement:
//
//   errors = text(log).filter(starts_with ERROR).persist()
//   errors.count()
//   centers = points.take(3)
//   repeat 5:
//     centers = points.map(nearest centers).reduce_by_key(add).map(mean).sort_by_key().collect()
//
// A name stands for a dataset, or for the result of an action, which functions may then read. What
// is repeated stands two blanks further in.
#pragma once

#include <string>
#include <vector>

#include "protocols/rdd/program/builder.h"

namespace ordain::rdd {

// Returns the names of the transformations and actions.
const std::vector<std::string>& names_of_links();

// Throws InputError, whose problems have the line's number as their place.
Program parse_program(const std::vector<std::string>& lines, const ProgramInputs& inputs,
                      uint32_t partitions, const Functions& functions);

}  // namespace ordain::rdd
