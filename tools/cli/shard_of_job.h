// Forwarding header.
#pragma once

#include "tools/files/shard_of_job.h"

namespace ordain::cli {
using namespace ordain;
}
