// What a job came to: what each worker did when, how much travelled, and what slow workers cost.
#pragma once

#include <map>
#include <tuple>
#include <vector>

#include "protocols/mapreduce/facts.h"
#include "protocols/mapreduce/timeline.h"
#include "sim/check/summary.h"

namespace ordain::mapreduce {

class JobSummary : public ordain::detail::BundledSummary {
 public:
  void on_fact(const FactEvent& event) override;
  void on_lifecycle(NodeId node, Lifecycle change, Time time) override {
    timeline_.on_lifecycle(node, change, time);
  }
  std::vector<SummaryLine> lines() const override;

 private:
  // The last two times that a task of a round and kind was done, and which the last one was.
  struct Last {
    Time before, time;
    uint32_t task = 0;
    NodeId worker;
  };
  using Name = std::tuple<Kind, uint32_t, NodeId>;  // of an attempt that runs

  void end(Kind kind, uint32_t task, NodeId worker, Time time, bool given_up);
  void done(uint32_t round, Kind kind, uint32_t task, NodeId worker, Time time);
  std::string tasks() const;
  std::string counters() const;
  std::string waiting() const;

  Timeline timeline_;
  std::vector<TaskStarted> attempts_;  // as the timeline numbers them
  std::map<Name, size_t> open_;
  std::map<std::pair<uint32_t, Kind>, Last> last_;  // by round and kind
  CountersRead counted_;
  uint64_t shuffled_ = 0, far_ = 0;  // bytes
  uint64_t helpful_ = 0;             // backups that were done first
  Time now_;
};

}  // namespace ordain::mapreduce
