// Forwards to the header's new place.
#pragma once

#include "sim/program/page_cache.h"

namespace ordain::cluster {

using hosting::PageCache;

}  // namespace ordain::cluster
