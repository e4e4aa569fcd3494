// What clients are promised of their reads, judged from what they have asked and found.
#pragma once

#include "protocols/sharding/ring/config.h"
#include "protocols/sharding/ring/facts.h"
#include "protocols/sharding/ring/properties/causality.h"
#include "sim/check/hears.h"

namespace ordain::ring_store {

struct Reading {
  std::vector<int64_t> due;    // what had been acknowledged when it began
  std::vector<int64_t> found;  // so far
};

// Follows all reads and calls P::judge for each that is answered.
template <class P>
class JudgesReads : public Hears<P, Found> {
 public:
  bool wants_operations() const override { return true; }
  void on(const Found& found, const FactEvent& at, Report&) {
    causality.found(at.node, found.key, found.value);
    readings_[at.node].found.push_back(found.value);
  }
  void on_operation(const OpRecord& record, Report& report) override {
    causality.on_operation(record);
    if (record.op.function != Function::get) return;
    Reading& reading = readings_[record.client];
    if (record.op.phase == OpPhase::invoke) {
      const auto due = causality.acknowledged().find(record.op.key);
      reading.due.clear();
      reading.found.clear();
      if (due != causality.acknowledged().end()) reading.due = due->second;
    }
    if (record.op.phase == OpPhase::ok) static_cast<P&>(*this).judge(reading, record, report);
  }
  void on_lifecycle(NodeId node, Lifecycle what, const FactEvent&, Report&) override {
    if (what == Lifecycle::restarted) causality.restarted(node);
  }

 protected:
  Causality causality;

 private:
  std::map<NodeId, Reading> readings_;  // by client: it does one thing at a time
};

// With strict quorums and r + w > n each read meets each write before it. Sloppy quorums promise
// nothing of the kind.
class ReadsSeeWrites : public JudgesReads<ReadsSeeWrites> {
 public:
  static constexpr PropertyText kText{"reads_see_writes",
                                      "with strict quorums, a read returns every write "
                                      "acknowledged before it began, or a later version"};
  explicit ReadsSeeWrites(const Config& config) : strict_(!config.sloppy) {}
  bool wants_operations() const override { return strict_; }
  std::vector<const FactType*> facts() const override {
    return strict_ ? JudgesReads::facts() : std::vector<const FactType*>{};
  }
  void judge(const Reading& reading, const OpRecord& record, Report& report);

 private:
  bool strict_;
};

class SiblingsConcurrent : public JudgesReads<SiblingsConcurrent> {
 public:
  static constexpr PropertyText kText{
      "siblings_concurrent",
      "a read returns only values written to its key, and its siblings are concurrent"};
  void judge(const Reading& reading, const OpRecord& record, Report& report);
};

}  // namespace ordain::ring_store
