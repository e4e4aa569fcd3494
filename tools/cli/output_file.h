// Forwarding header.
#pragma once

#include "tools/files/output_file.h"

namespace ordain::cli {
using namespace ordain;
}
