// Forwards to the header's new place.
#pragma once

#include "sim/program/node_files.h"

namespace ordain::cluster {

using hosting::NodeFiles;

}  // namespace ordain::cluster
