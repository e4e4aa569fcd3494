// The figures by which runs are put beside each other: protocols in `run --compare`, a run for real
// and its simulation in `live --compare`.
#pragma once

#include <ordain/compare.h>

#include <functional>
#include <optional>
#include <string>
#include <vector>

#include "sim/base/describe.h"

namespace ordain::cli {

using Contender = api::Measurements;

BOOST_DEFINE_ENUM_CLASS(Unit, number, tenths, halves, ns)
std::string text_of(Unit unit, int64_t value);

struct Figure {
  std::string name;  // "latency p50"
  Unit unit = Unit::number;
  std::function<std::optional<int64_t>(const Contender&)> of;     // nothing: it cannot be told
  std::function<std::string(const Contender&)> beside = nullptr;  // behind the number: " of 300"
  std::string key = name;                                         // in JSON, where it never changes
  bool counts_failures = false;  // a comparison puts the successes above it

  std::string cell(const Contender& contender) const;
};

// Those that say anything about one of these at least. `outage`: silences that last longer count as
// unavailability.
std::vector<Figure> figures_of(const std::vector<Contender>& contenders, Duration outage);

}  // namespace ordain::cli
