// The figures of pooled runs as one flat list, for CSV, the table of a sweep and its plots.
#pragma once

#include <ordain/compare.h>

#include <string>
#include <vector>

#include "tools/report/plot_page.h"

namespace ordain::report {

struct Metric {
  enum class Scale : uint8_t { whole, thousandths, nanoseconds };

  const char* key = "";    // the CSV heading, with the unit: "latency_p50_ms"
  const char* label = "";  // for people: "latency p50"
  Scale scale = Scale::whole;
  int64_t value = 0;
  bool known = true;   // false for the latency of no operations
  int64_t tenths = 0;  // of a quotient; rounding `value` again could give another digit

  std::string number() const;  // plain, in the unit of the key; empty if it is not known
  std::string text() const;    // rounded, with its unit; "-" if it is not known
};

Metric quotient(const char* key, const char* label, uint64_t dividend, uint64_t divisor);

// Returns the same keys in the same order for any runs. Requires sorted measurements.
std::vector<Metric> metrics_of(const api::Measurements& runs);

// Measurements with the values that tell them apart: those of a sweep's keys, or a variant's name.
struct MeasuredRows {
  std::vector<std::string> keys;
  Cells values;  // for each row, one for each key
  std::vector<const api::Measurements*> runs;
};

// These return lines of RFC 4180, which end in CR LF.
std::string csv_heading(std::vector<std::string> keys);
std::string csv_row(std::vector<std::string> values, const api::Measurements& runs);

// Returns the keys' values, the runs that passed, and at most five figures that suit the workload.
Cells summary_table(const MeasuredRows& rows);

// Returns the plots of the figures against the values.
Plots metrics_plots(const MeasuredRows& rows);

}  // namespace ordain::report
