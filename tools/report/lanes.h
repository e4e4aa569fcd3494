// Operations over time, as SVG: a lane for each client, a box from call to answer. Where an order
// of the operations is known, a numbered point shows where each takes effect, a line leads through
// them, and the state that follows from them stands on top and tints the lanes.
//
// Time is the order of events: what lies between two neighbours is as wide as their words need, so
// labels are never cut.
#pragma once

#include <cstdint>
#include <limits>
#include <map>
#include <string>
#include <vector>

namespace ordain::report {

struct LaneBox {
  static constexpr uint32_t kOpen = std::numeric_limits<uint32_t>::max();
  enum class Mark : uint8_t { None, Shows, Fails };

  int64_t lane = 0;
  uint32_t from = 0;  // event
  uint32_t to = kOpen;
  std::string label;    // above it
  std::string about;    // all there is to say of it
  uint32_t colour = 0;  // hue()
  bool writes = false;  // full; what only reads is outlined
  Mark mark = Mark::None;
};

struct LanePoint {
  size_t box = 0;
  std::string state;  // that follows
  uint32_t colour = 0;
};

struct Lanes {
  std::map<int64_t, std::string> names;
  std::vector<LaneBox> boxes;     // in order of `from`
  std::vector<LanePoint> points;  // in the order that they stand for
  std::string state;              // before the first point; shown if there are points
  uint32_t colour = 0;
};

std::string draw(const Lanes& lanes);

}  // namespace ordain::report
