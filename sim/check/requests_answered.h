// Until a run's first fault, or its liveness phase, no operation may end as indeterminate. A
// refusal is an answer. The scenario's clients must wait long enough for correct servers.
#pragma once

#include "sim/check/by_node.h"
#include "sim/check/hears.h"

namespace ordain {

class RequestsAnswered : public Hears<RequestsAnswered> {
 public:
  static constexpr PropertyText kText{"requests_answered",
                                      "until the first fault, every request gets a response",
                                      PropertyKind::always};
  bool wants_operations() const override { return true; }
  bool asks_for_progress() const override { return true; }
  bool measures_time() const override { return true; }

  void on_operation(const OpRecord& record, Report& report) override {
    if (!record.is_lost_without_fault) return;
    report.violated(name(),
                    name_of(record.client) + " got no response to its " +
                        std::string(enum_name(record.op.function)) +
                        ", although there was no fault",
                    record.event, record.time, record.client);
  }
};

}  // namespace ordain
