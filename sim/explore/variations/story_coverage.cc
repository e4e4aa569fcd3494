#include "sim/explore/variations/story_coverage.h"

#include "sim/run/export/event_text.h"

namespace ordain {

uint64_t StoryCoverage::runs() const {
  uint64_t out = 0;
  for (const Level& level : levels) out += level.tried;
  return out;
}

std::string StoryCoverage::text() const {
  std::string out;
  for (size_t i = 0; i < levels.size() && (i == 0 || levels[i].tried > 0); ++i) {
    const uint64_t placements = levels[i].placements, tried = levels[i].tried;
    if (i > 0) out += ", and ";
    out += tried == placements ? "all " : std::to_string(tried) + " of the ";
    out += count(placements, "placement") + " of " + count(i + 1, "fault");
    if (i == 0) out += " in this run";
    if (tried >= placements || tried == 0) continue;
    const uint64_t percent = tried * 100 / placements;
    out += " (" + (percent == 0 ? "under 1" : std::to_string(percent)) + "%)";
  }
  return out.empty() ? "no placement of a fault" : out;
}

}  // namespace ordain
