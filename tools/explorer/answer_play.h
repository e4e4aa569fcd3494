// The responses about a played run, as web/src/core/play_protocol.ts describes them.
#pragma once

#include "tools/explorer/play.h"

namespace ordain::explorer {

// The parts that only some responses have.
struct PlayedParts {
  bool has_offer = false;
  bool is_idle = false;
  std::string seed_token{};
};

void write_played(Play& play, const PlayedParts& parts, std::string& out);
void write_situation(Play& play, Time time, std::string& out);
void write_saved(Play& play, std::string& out);

}  // namespace ordain::explorer
