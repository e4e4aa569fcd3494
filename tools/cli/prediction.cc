#include "tools/cli/prediction.h"

#include <algorithm>

#include "protocols/builtin.h"
#include "sim/base/text.h"
#include "sim/run/export/event_text.h"
#include "tools/cli/progress.h"
#include "tools/cli/reports/json_report.h"

namespace ordain::cli {
namespace {

constexpr uint64_t kRuns = 20;
constexpr uint64_t kFewest = 3;  // however long they take
constexpr int64_t kLongestMs = 20'000;

std::string range_text(Unit unit, int64_t least, int64_t most) {
  return text_of(unit, least) + (least == most ? "" : " to " + text_of(unit, most));
}

}  // namespace

size_t Prediction::Simulated::outside() const {
  return static_cast<size_t>(
      std::count_if(ranges.begin(), ranges.end(), [](const Range& r) { return r.side() != 0; }));
}

// One more run of the same kind is the least or the most of all in 2 of `runs` + 1 cases. Rounded.
size_t Prediction::Simulated::by_chance() const {
  return (4 * ranges.size() + runs + 1) / (2 * (runs + 1));
}

Prediction::Simulated Prediction::simulate(const Scenario& scenario, uint64_t seed,
                                           const Contender& real, bool quiet) {
  const Stopwatch stopwatch;
  Simulated out;
  std::vector<Contender> runs;
  ProgressDisplay display(quiet, ignore_warning);
  const api::Control control = display.control();
  const api::Seeds seeds{seed, seed + std::min(kRuns - 1, UINT64_MAX - seed)};
  api::for_each_seed(builtin_registry(), scenario, seeds, control, [&](const PreparedRun& run) {
    runs.emplace_back().run(run.spec, scenario.expect, run.scenario.seed, kOutage, control);
    runs.back().sort();
    out.expected += runs.back().expected;
    control.report({"simulated runs", runs.size(), kRuns});
    return stopwatch.ms() <= kLongestMs || runs.size() < kFewest;
  });
  if (control.stopped()) throw Interrupted{};
  out.runs = runs.size();
  for (const Figure& figure : figures_of(runs, kOutage)) {
    const std::optional<int64_t> came = figure.of(real);
    if (!came) continue;
    std::vector<int64_t> values;
    for (const Contender& run : runs) {
      if (const std::optional<int64_t> value = figure.of(run)) values.push_back(*value);
    }
    if (values.empty()) continue;
    const auto [least, most] = std::minmax_element(values.begin(), values.end());
    if (*least != 0 || *most != 0 || *came != 0)
      out.ranges.push_back({figure.name, figure.unit, *least, *most, *came, figure.key});
  }
  return out;
}

Prediction::Prediction(const Scenario& scenario, uint64_t seed, const Reality& reality, bool quiet)
    : seed_(seed),
      plain_(simulate(scenario, seed, reality.run, quiet)),
      remark_(remark(scenario, reality, quiet)) {}

std::string Prediction::remark(const Scenario& scenario, const Reality& reality, bool quiet) const {
  const std::string all = count(plain_.ranges.size(), "metric");
  if (plain_.outside() == 0)
    return "The live run is within the simulated range in all " + all + ".";
  const std::string some = std::to_string(plain_.outside()) + " of " + all +
                           (plain_.outside() == 1 ? " is" : " are") +
                           " outside the simulated range";
  if (plain_.holds()) return some + ", which is no more than expected by chance.";
  const bool slow = std::any_of(plain_.ranges.begin(), plain_.ranges.end(), [](const Range& r) {
    return r.name.starts_with("latency") && r.side() > 0;
  });
  if (!slow || reality.writes == 0) return some + ".";
  const Duration each =
      microseconds(reality.writing.ns / 1000 / static_cast<int64_t>(reality.writes));
  const std::string setting = "/disk/latency=" + format_duration(each);
  const Simulated slower =
      simulate(read_scenario(scenario.tree, scenario.source, builtin_registry(), {setting}), seed_,
               reality.run, quiet);
  const std::string tried = some + ". A disk write took " + approximate_duration(each) +
                            " on average. With `--set " + setting + "`, ";
  if (slower.holds()) return tried + "the simulation matches, so adjust the scenario's `disk`.";
  return tried + std::to_string(slower.outside()) + (slower.outside() == 1 ? " is" : " are") +
         " still outside. Check `network` too: sockets and CPU scheduling add to the scenario's "
         "delays.";
}

Blocks Prediction::blocks() const {
  Cells table{{"", "simulated", "live", ""}};
  for (const Range& r : plain_.ranges) {
    table.push_back({r.name, range_text(r.unit, r.least, r.most), text_of(r.unit, r.real),
                     r.side() < 0   ? "below"
                     : r.side() > 0 ? "above"
                                    : ""});
  }
  std::string about = count(plain_.runs, "run") + " of the same scenario, seeds " +
                      std::to_string(seed_) + " to " + std::to_string(seed_ + plain_.runs - 1);
  if (plain_.expected < plain_.runs) {
    about += "; " + std::to_string(plain_.runs - plain_.expected) + " did not pass";
  }
  return row("simulated", about) + set_apart(Table{table}) + Paragraph{remark_};
}

void Prediction::write(JsonWriter& out) const {
  out.begin_object();
  out.field("runs", plain_.runs);
  out.field("expected", plain_.expected);
  out.field("first_seed", std::to_string(seed_));
  out.field("last_seed", std::to_string(seed_ + plain_.runs - 1));
  write_objects(out, "figures", plain_.ranges, [&](const Range& r) {
    out.field("name", r.key);
    out.field("unit", r.unit);
    out.field("least", r.least);
    out.field("most", r.most);
    out.field("real", r.real);
  });
  out.field("remark", remark_);
  out.end_object();
}

}  // namespace ordain::cli
