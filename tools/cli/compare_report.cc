#include "tools/cli/compare_report.h"

#include "sim/base/text.h"
#include "tools/cli/reports/json_report.h"

namespace ordain::cli {
namespace {

void write_percentiles(JsonWriter& out, std::string_view name, const std::vector<int64_t>& sorted) {
  out.key(name);
  out.begin_object();
  out.field("p50", percentile(sorted, 50));
  out.field("p90", percentile(sorted, 90));
  out.field("p99", percentile(sorted, 99));
  out.field("max", percentile(sorted, 100));
  out.end_object();
}

// Returns a sentence for each variant that has settings of its own or ignores some.
std::vector<std::string> compare_notes(const CompareReport& report) {
  std::vector<std::string> out, waited;
  for (const Contender& c : report.contenders) {
    if (!c.config.empty()) out.push_back(c.heading + " is " + c.protocol + " with " + c.config);
    if (!c.left_out.empty()) out.push_back(left_out_text(c.heading, c));
    const size_t all = c.measures.latencies_ns.size(), counted = c.measures.message_delays.size();
    if (counted < all)
      waited.push_back(fmt::format("{} of {} in {}", all - counted, all, c.heading));
  }
  if (!waited.empty())
    out.push_back("Round trips omit the operations that waited for a timer or another operation: " +
                  join(waited, ", ") + ".");
  return out;
}

}  // namespace

void write_measurements(JsonWriter& out, const Contender& c) {
  out.field("name", c.heading);
  out.field("protocol", c.protocol);
  if (c.runs > 0) out.field("first_digest", c.first_digest.hex());
  out.field("config", c.config);
  out.field("left_out", c.left_out);
  out.field("runs", c.runs);
  out.field("expected", c.expected);
  out.field("undecided", c.undecided);
  out.field("virtual_time_ns", c.virtual_time_ns);
  out.field("active_ns", c.active_ns);
  out.counts("operations", {{"invoked", c.invoked},
                            {"ok", c.ok},
                            {"failed", c.failed},
                            {"indeterminate", c.indeterminate}});
  out.counts("messages", {{"sent", c.sent},
                          {"delivered", c.delivered},
                          {"dropped", c.dropped},
                          {"duplicated", c.duplicated},
                          {"bytes_sent", c.measures.bytes_sent}});
  write_percentiles(out, "message_delays", c.measures.message_delays);
  write_percentiles(out, "latency_ns", c.measures.latencies_ns);
  write_percentiles(out, "finished_ns", c.measures.finished_ns);
  out.key("unavailable");
  out.begin_object();
  out.field("longest_ns", c.measures.longest_silence);
  out.field("total_ns", c.measures.unavailable);
  out.field("outages", c.measures.outages);
  out.end_object();
  out.field("elections", c.measures.elections);
  out.field("leader_changes", c.measures.leader_changes);
  out.key("in_doubt");
  out.begin_object();
  out.field("times", c.measures.doubts);
  out.field("longest_ns", c.measures.longest_doubt);
  out.field("total_ns", c.measures.in_doubt);
  out.end_object();
}

std::string left_out_text(const std::string& name, const Contender& contender) {
  return name + " ignores these settings: " + join(contender.left_out, ", ");
}

Blocks compare_blocks(const CompareReport& report) {
  if (report.contenders.empty()) return {};
  Blocks out = Paragraph{"Each protocol ran with the same seeds and faults."};
  for (const std::string& note : compare_notes(report)) out += Paragraph{note};
  Cells table{{""}, {"runs passed"}};
  for (const Contender& c : report.contenders) {
    table[0].push_back(c.heading);
    table[1].push_back(fmt::format("{} of {}", c.expected, c.runs));
  }
  for (const Figure& figure : figures_of(report.contenders, report.outage)) {
    if (figure.counts_failures) {
      std::vector<std::string>& succeeded = table.emplace_back(1, "  of these, succeeded");
      for (const Contender& c : report.contenders) succeeded.push_back(std::to_string(c.ok));
    }
    std::vector<std::string>& row =
        table.emplace_back(1, figure.counts_failures ? "  of these, failed" : figure.name);
    for (const Contender& c : report.contenders) row.push_back(figure.cell(c));
    if (!figure.key.starts_with("silent")) continue;
    std::vector<std::string> outages{"outages over " + format_duration(report.outage)};
    for (const Contender& c : report.contenders)
      outages.push_back(std::to_string(c.measures.outages));
    table.insert(table.end() - 1, outages);
  }
  return out + set_apart(Table{table});
}

void write_members(JsonWriter& out, const CompareReport& report) {
  out.field("scenario", report.scenario);
  out.field("first_seed", std::to_string(report.first));
  out.field("last_seed", std::to_string(report.last));
  out.field("outage_ns", report.outage);
  write_objects(out, "contenders", report.contenders,
                [&](const Contender& c) { write_measurements(out, c); });

  const VerdictReason* first = report.conclusion.first_of_a_run();
  if (first != nullptr && !first->again.empty()) out.field("reproduce", first->again);
  out.field("interrupted", report.interrupted);
  out.field("wall_ms", report.wall_ms);
}

}  // namespace ordain::cli
