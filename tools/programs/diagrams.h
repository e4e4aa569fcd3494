// Draws a test's messages (messages.svg).
#pragma once

#include <ordain/run.h>

#include <map>
#include <string>
#include <tuple>
#include <vector>

namespace ordain::programs {

// A Lamport diagram of the first messages: a column for each node, and a row for each event.
class MessageDiagram {
 public:
  // Requires the events in their order. Keeps no payload.
  void take(const TraceEvent& event, const Names& names);
  std::string svg(const Names& names) const;

 private:
  struct Arrow {
    NodeId from, to;
    uint64_t sent = 0, ended = 0;  // rows; 0: it is still in flight
    std::string label{};
    bool is_error = false, is_lost = false;
  };
  struct Row {
    Time time;
    std::string fault{};
  };

  std::vector<Row> rows_;
  std::vector<Arrow> arrows_;
  std::multimap<std::tuple<NodeId, NodeId, uint64_t>, size_t> in_flight_;  // by ends and number
  uint64_t messages_ = 0;
};

}  // namespace ordain::programs
