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
};

struct ClusterPlan;

namespace detail {

// A bundled protocol's summary. It ignores deliveries, so that a run need not keep them.
class BundledSummary : public Summary {
 public:
  virtual bool reads_facts() const { return true; }
  // Returns the fact whose reports lines() tabulates, so that the key events omit them.
  virtual const FactType* tabulated_fact() const { return nullptr; }
  // Explains the settings without which the key events would look wrong.
  virtual std::string preface(const ClusterPlan& /*plan*/) const { return ""; }
};

}  // namespace detail
}  // namespace ordain
