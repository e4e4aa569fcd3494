// The arguments and checks of the shipped functions. tools/docs/experiments.md describes each.
#pragma once

#include "protocols/rdd/program/builder.h"

namespace ordain::rdd {

void add_function_usage(Functions& to);

}  // namespace ordain::rdd
