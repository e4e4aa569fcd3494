// Forwards to the passes that shrink runs of real servers: run_server_passes.
#pragma once

#include "sim/explore/shrink/passes.h"
