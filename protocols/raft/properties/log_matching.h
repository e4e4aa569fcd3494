// Log Matching (Figure 3): two logs that have the same term at some index agree on that entry and
// on every earlier one.
//
// Checked at each append by the hash of the whole prefix, against the first log that held an entry
// of that index and term.
#pragma once

#include <map>
#include <vector>

#include "protocols/raft/facts.h"
#include "sim/check/hears.h"

namespace ordain::raft {

class LogMatching : public Hears<LogMatching, Appended> {
 public:
  static constexpr PropertyText kText{"log_matching",
                                      "if two logs have an entry with the same index and term, "
                                      "they are identical up to that entry (Figure 3)"};
  void on(const Appended& entry, const FactEvent& at, Report& report);
  bool encode(Encoder& out) const override;

 private:
  struct Seen {
    uint64_t term = 0;
    uint64_t prefix_hash = 0;
    NodeId node;
  };
  void compare(const Seen& seen, const Appended& entry, const FactEvent& at, Report& report);

  std::vector<Seen> first_;                                // by index: the first term seen there
  std::map<std::pair<uint64_t, uint64_t>, Seen> further_;  // by index and term: the rare others
};

}  // namespace ordain::raft
