// A declared invariant in one cluster, and the wording of its facts.
#pragma once

#include "sim/program/declarations.h"

namespace ordain::hosting {

using FactWords = std::vector<uint64_t>;

uint64_t word_at(const FactEvent& event, uint32_t field);
bool passes(const FactFilter& filter, const FactEvent& event);

struct DeclaredRule : Invariant {
  std::vector<std::string> servers{};  // the names of all nodes that may report
  size_t members = 0;                  // the first so many form majorities

  // "ballot 3", or "ballot > 3".
  std::string condition_text(const DeclaredFact& fact, const FactCondition& condition) const;
  std::string filter_text(const FactFilter& filter) const;  // "promised (ballot > 3)"
  std::string fact_text(const FactEvent& event) const;      // "promised (ballot 4) at 1.5s"
  std::string report_text(const FactEvent& event) const;    // "n0 reported promised ..."
};

}  // namespace ordain::hosting
