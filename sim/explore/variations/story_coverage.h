// The budget of a search of a story, and how much of the story's placements it has covered.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "sim/base/describe.h"
#include "sim/base/time.h"

namespace ordain {

// If nothing is set, a search tries every placement of one fault, and goes on until kUsualRuns.
struct StoryBudget {
  static constexpr uint64_t kUsualRuns = 20'000;

  std::optional<uint32_t> faults{};  // the search is undecided unless it completes so many
  std::optional<uint64_t> runs{};    // with placed faults
  Duration time{};                   // real time; 0: no limit
};

struct StoryCoverage {
  // `none`: no run has room for a further fault. `faults`, `runs` and `time` name the budget.
  enum class End : uint8_t { none, faults, runs, time, violation, undecided, interrupted };
  BOOST_DESCRIBE_NESTED_ENUM(End, none, faults, runs, time, violation, undecided, interrupted)

  struct Level {
    uint64_t placements = 0, tried = 0;
    uint64_t planned = 0;  // those that the budget of runs allows
  };

  std::vector<Level> levels{};   // for one fault, two faults, and so on
  uint32_t complete_faults = 0;  // every placement of up to so many faults has passed
  End cut_by = End::none;
  std::vector<std::string> kinds{};  // of the placed faults
  Duration fault_length{};
  bool checks_liveness = false;
  Time last_point{};  // at which a first fault is placed
  // Why entries do not happen even without a placed fault, once the protocol's limits apply.
  std::vector<std::string> skipped_entries{};

  uint64_t runs() const;  // with placed faults
  // Returns "all 412 placements of 1 fault in this run, and 950 of the 90000 placements of ...".
  std::string text() const;
};

}  // namespace ordain
