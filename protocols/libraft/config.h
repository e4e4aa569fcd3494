// The settings that the adapter passes to libraft.
#pragma once

#include <ordain/state.h>

namespace ordain::libraft {

struct Config {
  Duration election_timeout = milliseconds(150);
  Duration heartbeat = milliseconds(50);
  bool pre_vote = false;
  uint32_t snapshot_threshold = 1024;
  uint32_t snapshot_trailing = 2048;
};

}  // namespace ordain::libraft
