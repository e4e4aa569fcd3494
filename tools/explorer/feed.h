// A run for real while it goes on, as a page follows it: a JSON object a line, `Told` in
// web/src/core/protocol.ts.
//
// Of kinds of events that come too often to be read only some are told, and numbered among
// themselves; operations are counted, too.
#pragma once

#include <functional>
#include <map>
#include <string>

#include "tools/explorer/moment.h"
#include "tools/explorer/truth.h"

namespace ordain::explorer {

class Feed {
 public:
  using Write = std::function<void(const std::string& line)>;
  // `registry` and `names` must live as long.
  Feed(const Scenario& scenario, const Registry& registry, const Names& names, Write write);

  void take(const TraceEvent& event);  // in their order
  // A node's state as JSON, from then on; it finds its place among the events.
  void state(NodeId node, Time time, const std::string& json);
  void links(const Network& links, uint32_t nodes);  // as they are from now on
  void now(Time time);  // all until then has been told: may write a line
  void finish(Time time);

 private:
  struct State {
    NodeId node;
    std::string json;
  };
  bool too_many(const TraceEvent& event);
  void place_states(Time until);

  const Names& names_;
  Narrator narrator_;
  Truth truth_;
  Write write_;
  std::multimap<Time, State> waiting_;
  std::string events_, states_, cuts_;  // of the next line: the items of lists
  std::vector<Moment> moments_;
  uint64_t told_ = 0;  // events
  uint64_t ok_ = 0, failed_ = 0, indeterminate_ = 0;
  std::map<std::string_view, uint64_t> alike_;  // in this second, by kind
  Time second_, written_;
};

}  // namespace ordain::explorer
