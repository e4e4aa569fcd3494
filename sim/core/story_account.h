// The outcome of each entry of a story, in one run or in many. sim/story/account.h makes the
// account of a run, and sim/check/conclusion/account_text.h prints one.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "sim/base/describe.h"
#include "sim/base/time.h"

namespace ordain {

// Saved campaigns store these by their numbers.
BOOST_DEFINE_ENUM_CLASS(EntryOutcome, held, in_part, not_exercised, excused, failed)

// The evidence of one run.
struct EntryEvidence {
  uint64_t seed = 0;
  std::string reason{};                // empty if the entry held
  std::vector<std::string> servers{};  // that it hit or watched
  std::optional<Time> from{}, until{};
  std::optional<uint64_t> messages{};  // that its fault selected
  std::vector<std::string> faults{};   // that `explore` placed in the run
};

// The runs in which an entry had one outcome.
struct EntryRuns {
  EntryOutcome outcome = EntryOutcome::held;
  uint64_t runs = 1;
  uint64_t disturbed = 0;
  uint64_t unlisted = 0;  // they did not pass, and text reports give their verdict instead
  EntryEvidence example{};

  bool is_gap() const {
    return outcome == EntryOutcome::in_part || outcome == EntryOutcome::not_exercised;
  }
  bool is_listed() const { return outcome != EntryOutcome::held && unlisted < runs; }
};

struct EntryAccount {
  std::string place{}, label{};  // "line 7" and "line 7 (get x)"
  bool is_required = false;
  std::vector<EntryRuns> outcomes{};  // in the order of EntryOutcome; one for a single run
  std::string ignored_event{};        // a match that a `never` did not count in an undisturbed run

  const EntryRuns* find(EntryOutcome outcome) const;  // or null
  uint64_t total(uint64_t EntryRuns::*count) const;
};

struct StoryAccount {
  std::vector<EntryAccount> entries{};

  // Keeps the example of the lowest seed, so shards may be added in any order. Of one seed's runs,
  // it keeps the first.
  void add(const StoryAccount& more);
};

}  // namespace ordain
