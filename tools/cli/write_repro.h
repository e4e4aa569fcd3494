// Forwarding header.
#pragma once

#include "tools/files/write_repro.h"

namespace ordain::cli {
using namespace ordain;
}
