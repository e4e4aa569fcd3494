// What a program came to: its stages and what they were made from, what each executor did when, and
// what had to be made again.
#pragma once

#include <map>
#include <set>
#include <tuple>
#include <utility>
#include <vector>

#include "protocols/mapreduce/timeline.h"
#include "protocols/rdd/facts.h"
#include "sim/check/summary.h"

namespace ordain::rdd {

class ProgramSummary : public Summary {
 public:
  void on_fact(const FactEvent& event) override;
  void on_lifecycle(NodeId node, Lifecycle change, Time time) override {
    timeline_.on_lifecycle(node, change, time);
  }
  void on_delivery(const Payload& message) override;
  std::vector<SummaryLine> lines() const override;

 private:
  struct Work {
    uint32_t first = 0, again = 0, speculative = 0, local = 0;  // attempts
  };
  using Name = std::tuple<uint32_t, uint32_t, NodeId>;  // of an attempt: stage, partition, where

  void end(uint32_t stage, uint32_t partition, NodeId executor, bool given_up);
  std::string stages() const;
  std::vector<bool> pipelined_from(uint32_t dataset) const;
  bool is_shuffled(uint32_t parent, uint32_t dataset) const;
  std::string chain(const StageDefined& stage) const;
  std::string tasks() const;
  std::string cache() const;

  std::vector<DatasetDefined> datasets_;
  std::vector<StageDefined> stages_;
  std::set<std::pair<uint32_t, uint32_t>> shuffles_;  // each stage's dataset and reader
  std::map<uint32_t, Work> work_;                     // by stage
  mapreduce::Timeline timeline_;
  std::map<Name, size_t> open_;
  uint64_t read_ = 0, far_ = 0;  // bytes
  uint32_t evicted_ = 0;
  std::map<std::pair<uint32_t, uint32_t>, std::set<NodeId>> holders_;  // of cached partitions
  uint32_t cached_ = 0, rebuilt_ = 0;  // partitions; rebuilt after all their holders were lost
  std::set<std::tuple<uint64_t, uint32_t, uint32_t>> hits_;  // attempt, dataset and partition
  uint64_t random_program_ = 0;
  Time now_;
  // Stages and partitions: of all tasks, and of those before the driver's last restart.
  std::set<std::pair<uint32_t, uint32_t>> started_, forgotten_;
};

}  // namespace ordain::rdd
