// What an exploration came to: as the JSON object that scripts read, and as lines for people.
#pragma once

#include <ordain/explore.h>

#include <optional>
#include <string>
#include <vector>

#include "sim/explore/exhaustive/path_story.h"
#include "sim/explore/exhaustive/search.h"
#include "sim/run/export/names.h"
#include "sim/scenario/scenario.h"
#include "tools/cli/document_text.h"
#include "tools/files/warnings.h"

namespace ordain::cli {

using ToldViolation = api::Counterexample;

struct ExploreReport {
  const Scenario& scenario;
  const ExploreResult& result;
  std::vector<ToldViolation> violations;
  int64_t wall_ms = 0;
  std::optional<api::RaisedBounds> raised{};
  std::string repeat{};  // if the bounds were raised: the command for the reported search alone

  std::string undecided() const;  // why finding no violation proves nothing; empty: it does
  uint64_t states_per_second() const;
  uint64_t bytes_per_state() const;
};

// Returns the options that give a search the bounds to which this one was raised.
ArgumentList raised_options(const ExploreSpec& bounds);

void write_members(JsonWriter& out, const ExploreReport& report, const Names& names);
Document explore_document(const ExploreReport& report);

// The next two require a protocol of builtin_registry(), which that of a GoogleTest need not be.
Blocks missed_mutants_rows(const ExploreReport& report);
// Returns what may find the scenario's mutants, for the warning that the search has missed them.
std::string remedy_for_mutants(const ExploreReport& report);

}  // namespace ordain::cli
