// Forwarding header.
#pragma once

#include "tools/report/lanes.h"

namespace ordain::cli {
using namespace ordain::report;
}
