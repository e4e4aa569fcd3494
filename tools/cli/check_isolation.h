// Forwarding header.
#pragma once

#include "sim/check/verdict/check_isolation.h"

namespace ordain::cli {
using namespace ordain::check::verdict;
}
