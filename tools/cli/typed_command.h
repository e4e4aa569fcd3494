// Forwarding header.
#pragma once

#include "tools/files/typed_command.h"

namespace ordain::cli {
using namespace ordain;
}
