// Forwarding header.
#pragma once

#include "tools/files/read_file.h"

namespace ordain::cli {
using namespace ordain;
}
