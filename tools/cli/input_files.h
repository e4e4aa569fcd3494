// Forwarding header.
#pragma once

#include "tools/files/input_files.h"

namespace ordain::cli {
using namespace ordain;
}
