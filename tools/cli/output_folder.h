// Forwarding header.
#pragma once

#include "tools/files/output_folder.h"

namespace ordain::cli {
using namespace ordain;
}
