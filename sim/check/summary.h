// What a run came to, beside its verdict: some lines behind its story, for people.
#pragma once

#include <string>
#include <vector>

#include "sim/check/property.h"

namespace ordain {

// A period in which a server works on a task.
struct SummaryBar {
  NodeId node;
  Time from, to;
  char symbol = '?';
  std::string meaning;   // of the symbol: "map task"
  std::string name{};    // "map task 3"
  bool is_open = false;  // the task has not ended
};

struct SummaryLine {
  std::string label;  // a word or two
  std::string text;
  bool drawn = false;  // text that is a picture: never wrapped
  // The picture as data. A report with a chart of its own draws these there, and omits the text.
  std::vector<SummaryBar> bars{};
  std::string_view fact{};  // whose reports the summary tabulates, so that key events omit them
};

// Hears what happens in a group, in its own numbers for nodes, which its lines have, too.
class Summary {
 public:
  virtual ~Summary() = default;
  virtual void on_fact(const FactEvent& event) = 0;
  virtual void on_lifecycle(NodeId, Lifecycle, Time) {}
  virtual std::vector<SummaryLine> lines() const = 0;
  // Receives each message of the group when it is delivered.
  virtual void on_delivery(const Payload& /*message*/) {}
  // Receives each invocation and completion. Returns true if lines() accounts for the operation,
  // which the overview's own count then omits.
  virtual bool count_operation(const OpEvent& /*op*/) { return false; }
  virtual bool reads_deliveries() const { return true; }  // false makes a text report faster
};

}  // namespace ordain
