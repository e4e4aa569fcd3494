#include "tools/report/metrics.h"

#include <cmath>

#include "sim/base/json_writer.h"
#include "sim/base/strings.h"
#include "sim/base/text.h"
#include "sim/run/export/event_text.h"

namespace ordain::report {
namespace {

// Returns value / unit without trailing zeros. `unit` is a power of ten.
std::string decimal_text(int64_t value, int64_t unit) {
  std::string fraction = std::to_string(unit + value % unit).substr(1);
  fraction.erase(fraction.find_last_not_of('0') + 1);
  return std::to_string(value / unit) + (fraction.empty() ? "" : "." + fraction);
}

Metric whole_metric(const char* key, const char* label, uint64_t value) {
  return {key, label, Metric::Scale::whole, static_cast<int64_t>(value)};
}

Metric time_metric(const char* key, const char* label, Duration time, bool known = true) {
  return {key, label, Metric::Scale::nanoseconds, time.ns, known};
}

Metric percentile_metric(const char* key, const char* label, const std::vector<int64_t>& sorted,
                         uint32_t percent) {
  return time_metric(key, label, {percentile(sorted, percent)}, !sorted.empty());
}

std::string csv_line(std::vector<std::string>& cells) {
  for (std::string& cell : cells) {
    if (cell.find_first_of(",\"\r\n") == std::string::npos) continue;
    cell = '"' + replace_all(cell, "\"", "\"\"") + '"';
  }
  return join(cells, ",") + "\r\n";
}

// Returns the keys of the summary's figures, each between blanks.
std::string_view summary_keys(const MeasuredRows& rows) {
  bool operations = false, jobs = false, leaders = false;
  for (const api::Measurements* runs : rows.runs) {
    operations |= runs->invoked > 0;
    jobs |= !runs->measures.finished_ns.empty();
    leaders |= runs->measures.elections > 0;
  }
  if (jobs) return " job_time_p50_ms job_time_max_ms messages_per_run bytes_per_run ";
  if (operations) {
    return " throughput_ok_per_s latency_p50_ms latency_p99_ms longest_outage_ms "
           "messages_per_operation ";
  }
  return leaders ? " messages_per_run bytes_per_run elections leader_changes "
                 : " messages_per_run bytes_per_run ";
}

}  // namespace

std::string Metric::number() const {
  if (!known) return "";
  return decimal_text(value, scale == Scale::whole         ? 1
                             : scale == Scale::thousandths ? 1000
                                                           : 1'000'000);
}

std::string Metric::text() const {
  if (!known) return "-";
  if (scale == Scale::nanoseconds) return approximate_duration({value});
  if (scale == Scale::whole) return number();
  if (value >= 1'000'000) return std::to_string((value + 500) / 1000);

  return std::to_string(tenths / 10) + "." + std::to_string(tenths % 10);
}

Metric quotient(const char* key, const char* label, uint64_t dividend, uint64_t divisor) {
  Metric out{key, label, Metric::Scale::thousandths, 0, divisor > 0};
  if (out.known) {
    const double exact = static_cast<double>(dividend) / static_cast<double>(divisor);
    out.value = std::llround(1000 * exact);
    out.tenths = std::llround(10 * exact);
  }
  return out;
}

std::vector<Metric> metrics_of(const api::Measurements& runs) {
  const RunMeasures& m = runs.measures;
  const bool clients = runs.invoked > 0;
  Metric trips =
      quotient("round_trips_p50", "round trips p50", percentile(m.message_delays, 50), 2);
  trips.known = !m.message_delays.empty();
  Metric throughput =
      quotient("throughput_ok_per_s", "ok per second", runs.ok * 1'000'000'000, runs.active_ns);
  throughput.known = clients;
  return {whole_metric("runs", "runs", runs.runs),
          whole_metric("runs_passed", "passed runs", runs.expected),
          whole_metric("runs_failed", "failed runs", runs.runs - runs.expected - runs.undecided),
          whole_metric("runs_undecided", "undecided runs", runs.undecided),
          whole_metric("operations_invoked", "operations", runs.invoked),
          whole_metric("operations_ok", "ok operations", runs.ok),
          whole_metric("operations_failed", "failed operations", runs.failed),
          whole_metric("operations_indeterminate", "indeterminate operations", runs.indeterminate),
          throughput,
          percentile_metric("latency_p50_ms", "latency p50", m.latencies_ns, 50),
          percentile_metric("latency_p90_ms", "latency p90", m.latencies_ns, 90),
          percentile_metric("latency_p99_ms", "latency p99", m.latencies_ns, 99),
          percentile_metric("latency_max_ms", "latency max", m.latencies_ns, 100),
          trips,
          whole_metric("outages", "outages", m.outages),
          time_metric("outage_total_ms", "outage time in total", m.unavailable, clients),
          time_metric("longest_outage_ms", "longest outage", m.longest_silence, clients),
          percentile_metric("job_time_p50_ms", "job time p50", m.finished_ns, 50),
          percentile_metric("job_time_max_ms", "job time max", m.finished_ns, 100),
          quotient("messages_per_operation", "messages per operation", runs.sent, runs.answered()),
          quotient("bytes_per_operation", "bytes per operation", m.bytes_sent, runs.answered()),
          quotient("messages_per_run", "messages per run", runs.sent, runs.runs),
          quotient("bytes_per_run", "bytes per run", m.bytes_sent, runs.runs),
          whole_metric("messages_dropped", "dropped messages", runs.dropped),
          whole_metric("elections", "elections", m.elections),
          whole_metric("leader_changes", "leader changes", m.leader_changes),
          time_metric("in_doubt_total_ms", "time in doubt", m.in_doubt),
          time_metric("virtual_time_ms", "virtual time", {runs.virtual_time_ns})};
}

std::string csv_heading(std::vector<std::string> keys) {
  for (const Metric& metric : metrics_of({})) keys.emplace_back(metric.key);
  return csv_line(keys);
}

std::string csv_row(std::vector<std::string> values, const api::Measurements& runs) {
  for (const Metric& metric : metrics_of(runs)) values.push_back(metric.number());
  return csv_line(values);
}

Cells summary_table(const MeasuredRows& rows) {
  const std::string_view shown = summary_keys(rows);
  Cells out{rows.keys};
  out[0].emplace_back("passed");
  for (size_t i = 0; i < rows.runs.size(); ++i) {
    const api::Measurements& runs = *rows.runs[i];
    std::vector<std::string> row = rows.values[i];
    row.push_back(std::to_string(runs.expected) + "/" + std::to_string(runs.runs));
    for (const Metric& metric : metrics_of(runs)) {
      if (shown.find(std::string(" ").append(metric.key) + " ") == std::string_view::npos) continue;
      if (i == 0) out[0].emplace_back(metric.label);
      row.push_back(metric.text());
    }
    out.push_back(std::move(row));
  }
  return out;
}

Plots metrics_plots(const MeasuredRows& rows) {
  Plots page;
  JsonWriter out(page.data);
  out.begin_object();
  out.field("keys", rows.keys);
  out.key("labels");
  out.begin_object();
  for (const Metric& metric : metrics_of({})) out.field(metric.key, std::string(metric.label));
  out.end_object();
  out.key("rows");
  out.begin_array();
  for (size_t i = 0; i < rows.runs.size(); ++i) {
    out.begin_object();
    out.field("values", rows.values[i]);
    for (const Metric& metric : metrics_of(*rows.runs[i])) {
      if (metric.known) out.field(metric.key, metric.number());
    }
    out.end_object();
  }
  out.end_array();
  out.end_object();
  return page;
}

}  // namespace ordain::report
