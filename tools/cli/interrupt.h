// Forwarding header.
#pragma once

#include "tools/process/interrupt.h"

namespace ordain::cli {
using namespace ordain;
}
