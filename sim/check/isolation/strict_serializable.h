// Strict serializability (Papadimitriou, 1979; Herlihy and Wing, 1990, for one object) of what
// clients see, as a property of a run: some order of the transactions explains all that they read,
// and respects which were over before others began.
//
// The isolation checker decides it at the run's end: cycles of dependencies take a fraction of the
// time that a search through the orders of open transactions would.
#pragma once

#include <vector>

#include "sim/base/small_map.h"
#include "sim/check/hears.h"

namespace ordain::check::isolation {

class StrictSerializable : public Property {
 public:
  static constexpr PropertyText kText{
      "strict_serializable",
      "some order of the transactions explains what each has read, and respects real time"};
  // `applies`: the clients use transactions, and never write a value twice to a key.
  explicit StrictSerializable(bool applies) : applies_(applies) {}
  // With the size of the cluster, transactions have the names that the commit protocols use.
  StrictSerializable(bool applies, uint32_t servers, uint32_t clients)
      : applies_(applies), servers_(servers), clients_(clients) {}

  std::string_view name() const override { return kText.name; }
  std::vector<const FactType*> facts() const override { return {}; }
  void on_fact(const FactEvent&, Report&) override {}
  bool wants_operations() const override { return applies_; }
  void on_operation(const OpRecord& record, Report& report) override;
  void finish(Report& report) override;
  bool encode(Encoder&) const override { return !applies_; }

 private:
  static constexpr uint32_t kOpen = ~uint32_t{0};
  struct Heard {
    OpRecord record;  // its invocation, or its answer where that is known
    uint32_t session = 0;
    uint32_t invoked = 0;
    uint32_t completed = kOpen;
  };
  uint32_t free_session();

  bool applies_;
  uint32_t servers_ = 0, clients_ = 0;
  uint32_t events_ = 0;
  std::vector<Heard> heard_;
  SmallMap<uint64_t, uint32_t> open_;  // by client and number: which of those heard
  std::vector<bool> busy_;             // sessions: each has one transaction at a time
};

}  // namespace ordain::check::isolation
