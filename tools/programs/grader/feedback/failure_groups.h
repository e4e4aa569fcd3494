// Groups the lost tests, so that one bug gets one report.
#pragma once

#include <vector>

#include "tools/programs/grader/grade.h"

namespace ordain::grader {

// The members are indices into Marks::tests.
struct FailureGroup {
  size_t smallest = 0;           // the test whose run has the fewest steps, or the first of those
  std::vector<size_t> others{};  // ascending
};

// The tests of a program form one group for each broken rule, and ungraded tests one for each
// reason. A scenario that a student has written is a group of its own. A test that has not run
// because another one failed is in no group. The groups are in the order of their earliest tests.
std::vector<FailureGroup> group_failures(const Marks& marks);

}  // namespace ordain::grader
