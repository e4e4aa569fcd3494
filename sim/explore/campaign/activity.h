// The evidence of what a run gave its properties to check: operations of each kind, and facts.
#pragma once

#include <map>
#include <string>

#include "sim/check/conclusion/conclusion.h"
#include "sim/run/run.h"

namespace ordain {

// Returns the entry of Evidence::operations for all the work of a group: its clients' operations,
// or else its elections.
std::string work_of_group(const std::string& group, bool has_clients);

class Activity {
 public:
  // Adds an observer to each group, which does not change the run. This object must outlive the
  // runs of `spec`. Programs are left out, because their verdicts have rules for this.
  void watch(RunSpec& spec);
  Evidence evidence() const;

 private:
  class Observer;
  class Review;

  bool watched_ = false;
  bool has_input_ = false;  // a property received a fact or an operation
  bool has_fact_ = false, has_election_ = false;
  // Whether each invoked kind of operation succeeded. Calls go by the type of their argument.
  std::map<Function, bool> functions_;
  std::map<std::string, bool> calls_;
  std::map<std::string, bool> group_work_;
  detail::Findings findings_;
};

}  // namespace ordain
