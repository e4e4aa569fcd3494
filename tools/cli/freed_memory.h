// Forwarding header.
#pragma once

#include "tools/process/freed_memory.h"

namespace ordain::cli {
using namespace ordain;
}
