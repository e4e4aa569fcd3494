// The table of servers. It adds their programs' variables and named timers to what it shows.
#pragma once

#include <memory>

#include "protocols/maelstrom/server_config.h"
#include "sim/core/node_table.h"

namespace ordain::maelstrom {

std::unique_ptr<NodeTable> make_server_table(const ServerConfig& config, uint32_t servers);

}  // namespace ordain::maelstrom
