// Linearizability (Herlihy and Wing, 1990) of what clients see, as a property of a run.
//
// It is judged while the run goes on, which stops at the first response that no order of the
// operations explains. Operations whose outcome nobody knows can make that dear; the online checker
// then gives up early, and what was recorded is judged as a whole at the end of the run: a search
// that knows every result has far less to try.
#pragma once

#include <vector>

#include "sim/check/lin/online.h"
#include "sim/check/property.h"

namespace ordain::check::lin {

// A protocol says what its operations' records mean to the sequential specification, and derives
// from PropertyOf<Its own, RunProperty>.
class RunProperty : public Property {
 public:
  explicit RunProperty(OnlineOptions options) : options_(options), checker_(std::move(options)) {}

  std::string_view name() const override { return "linearizable"; }
  std::vector<const FactType*> facts() const override { return {}; }
  void on_fact(const FactEvent&, ordain::Report&) override {}
  bool wants_operations() const override { return true; }
  void on_operation(const OpRecord& record, ordain::Report& report) override;
  void finish(ordain::Report& report) override;
  bool encode(Encoder& out) const override {
    checker_.encode(out);
    return true;
  }
  const OnlineOptions& online_options() const { return options_; }

 protected:
  // A record as the specification has it. The value is an invocation's argument or an ok's result;
  // what was refused and has observed something by it is ok, with the result false.
  struct Said {
    OpPhase phase = OpPhase::invoke;
    std::string f;
    Value key;
    Value value;
  };
  virtual Said said_by(const OpRecord& record) const = 0;
  // Notes that a server has executed the operation. If the order of these notes explains the
  // history, no search is needed; a wrong order only costs that search.
  void note_execution(NodeId client, uint64_t number);

 private:
  History recorded() const;
  bool executions_explain(const History& history) const;
  void violated(ordain::Report& report, std::string why, const OpRecord& at, History history,
                uint32_t failing) const;

  OnlineOptions options_;
  OnlineChecker checker_;
  std::vector<OpRecord> heard_;
  std::vector<OnlineChecker::OperationId> executions_;
};

}  // namespace ordain::check::lin
