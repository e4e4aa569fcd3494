// Forwarding header.
#pragma once

#include "sim/check/verdict/unwritten_value.h"

namespace ordain::cli {
using namespace ordain::check::verdict;
}
