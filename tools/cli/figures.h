// The figures by which runs are put beside each other: protocols in `run --compare`, a run for real
// and its simulation in `live --compare`.
#pragma once

#include <functional>
#include <optional>
#include <string>
#include <vector>

#include "sim/base/describe.h"
#include "sim/run/measure.h"
#include "sim/run/run.h"
#include "sim/scenario/scenario.h"
#include "tools/cli/terminal.h"

namespace ordain::cli {

// Runs of one kind, pooled.
struct Contender {
  std::string heading;
  std::string protocol;
  std::string config;  // further settings, as JSON; "": none
  std::vector<std::string> left_out;
  uint64_t runs = 0;
  uint64_t expected = 0;  // that ended as the scenario expects
  uint64_t invoked = 0, ok = 0, failed = 0, indeterminate = 0;
  uint64_t sent = 0, delivered = 0, dropped = 0, duplicated = 0;
  int64_t virtual_time_ns = 0;
  RunMeasures measures;
  uint64_t undecided = 0;  // of the runs that did not end as the scenario expects
  Digest128 first_digest;

  uint64_t answered() const { return ok + failed; }
  void add(const RunResult& result, const Expectation& expect, const RunMeasures& measured);
  // Simulates one more of them; requires one group. Throws Interrupted.
  void run(const RunSpec& spec, const Expectation& expect, uint64_t seed, Duration outage);
  void sort();  // the lists, for percentiles
};

BOOST_DEFINE_ENUM_CLASS(Unit, number, tenths, halves, ns)
std::string text_of(Unit unit, int64_t value);

struct Figure {
  std::string name;  // "latency p50"
  Unit unit = Unit::number;
  std::function<std::optional<int64_t>(const Contender&)> of;     // nothing: it cannot be told
  std::function<std::string(const Contender&)> beside = nullptr;  // behind the number: " of 300"

  std::string cell(const Contender& contender) const;
};

// Those that say anything about one of these at least. `outage`: silences that last longer count as
// unavailability.
std::vector<Figure> figures_of(const std::vector<Contender>& contenders, Duration outage);

// Rows of cells: names to the left, without what they share with the one above, figures to the
// right. The first row is the heading.
std::string table_text(const std::vector<std::vector<std::string>>& rows, const Palette& palette);

}  // namespace ordain::cli
