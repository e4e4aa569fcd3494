#include "tools/programs/store_files.h"

#include <algorithm>
#include <array>

#include "sim/base/text.h"
#include "sim/run/export/event_sentence.h"
#include "sim/run/export/event_text.h"
#include "sim/run/export/history_edn.h"
#include "sim/run/export/text_sink.h"
#include "tools/api/run_steps.h"
#include "tools/report/pages/failure_page.h"

namespace ordain::programs {
namespace {

std::string edn_string(std::string_view text) { return check::Value(single_line(text)).edn(); }

std::string edn_count(const std::string& key, uint64_t count) {
  return ":" + key + " " + std::to_string(count);
}

std::string nemesis_entry(uint64_t index, Time time, std::string_view f, const std::string& value) {
  return "{" + edn_count("index", index) + ", " + edn_count("time", time.ns) +
         ", :type :info, :process :nemesis, :f :" + std::string(f) + ", :value " + value + "}\n";
}

std::string_view nemesis_function(const TraceEvent& fault) {
  if (fault.kind == EventKind::partition) return "start-partition";
  if (fault.kind == EventKind::heal) return "stop-partition";
  if (fault.kind == EventKind::phase) return "heal-all";
  if (fault.note && fault.note->is_exit) return "exit";
  if (fault.kind == EventKind::crash) return fault.detail == 1 ? "kill" : "power-loss";
  return enum_name(fault.kind);
}

// Maelstrom and `ordain check` know no expectations, so an expected failure is a failure there.
Conclusion stored_conclusion(const api::RunOutcome& run) {
  return run.conclusion.passed() ? conclude(Scenario{}, run.result) : run.conclusion;
}

// Requires that the test has not passed.
std::vector<std::string> edn_reason(const Conclusion& conclusion, size_t longest) {
  const VerdictReason& first = conclusion.reasons.front();
  const std::string text = ":reason " + edn_string(shortened(first.text, longest));
  if (conclusion.status() != api::Status::failed) return {text};
  return {
      ":violated " + edn_string(first.property.empty() ? enum_name(first.rule) : first.property),
      text};
}

std::string edn_result(const Conclusion& conclusion) {
  return "{" + join(edn_reason(conclusion, 400), ", ") + "}";
}

void write_run_page(TestRun& test, ResultsFolder& results) {
  if (!test.run.record) return;
  const api::RunOutcome& run = test.run;
  report::RunPage page = report::describe_run(run, {});
  page.labels.push_back("the whole run of seed " + std::to_string(run.result.seed));
  page.links = {{"All results", "index.html"}, {"History", "history.edn"}};
  for (const NodeStack& stack : test.stacks) page.stacks.push_back({stack.node, stack.frames});
  std::string library;
  try {
    library = report::read_chart_library();
  } catch (const InputError& error) {
    results.append("plots.txt", "No plots: " + error.problems().front().text() + "\n");
  }
  page.plots = report::plots_html(test.plots.finish(run.result), library);
  results.append("timeline.html", report::run_page_html(page, run));
}

std::string edn_outcomes(const maelstrom::OutcomeCounts& counts) {
  return join(
      {edn_count("count", counts.invoked), edn_count("ok-count", counts.ok),
       edn_count("fail-count", counts.failed), edn_count("info-count", counts.indeterminate)},
      ", ");
}

std::string edn_messages(const TestRun& test, uint64_t messages) {
  return "{" + edn_count("msg-count", messages) + ", :msgs-per-op " + test.per_operation(messages) +
         "}";
}

std::vector<std::string> edn_set_entries(const maelstrom::SetStatistics& set) {
  constexpr std::array kQuantiles{"0 ", "0.5 ", "0.95 ", "0.99 ", "1 "};
  static_assert(kQuantiles.size() == maelstrom::SetStatistics::kPercentiles.size());
  std::vector<std::string> latencies(set.stable_latencies.size());
  for (size_t i = 0; i < latencies.size(); ++i) {
    latencies[i] = kQuantiles.at(i) + std::to_string(set.stable_latencies[i].ns / 1'000'000);
  }
  return {edn_count("attempt-count", set.attempted),
          edn_count("stable-count", set.stable),
          edn_count("lost-count", set.lost),
          edn_count("stale-count", set.stale),
          edn_count("never-read-count", set.never_read),
          ":stable-latencies {" + join(latencies, ", ") + "}"};
}

// Returns a line for each entry, for a map whose key stands in this column.
std::string edn_block(const std::string& key, const std::vector<std::string>& entries,
                      size_t column = 1) {
  return key + " {" + join(entries, ",\n" + std::string(column + key.size() + 2, ' ')) + "}";
}

}  // namespace

void write_history_file(const Registry& registry, const api::RunOutcome& run,
                        const std::vector<TraceEvent>& faults, ResultsFolder& results) {
  if (results.path().empty()) return;
  results.append("history.edn", "");
  TextSink out([&](std::string_view text) { results.append("history.edn", text); });
  const std::vector<OpRecord>& history = run.result.history;
  uint64_t index = 0;
  auto fault = faults.begin();
  const auto write_faults_before = [&](uint64_t event) {
    for (; fault != faults.end() && fault->number < event; ++fault) {
      out.text() += nemesis_entry(index++, fault->time, nemesis_function(*fault),
                                  edn_string(event_sentence(*fault, run.names)));
    }
  };
  // A cluster's violations cite the lines of its operations, so its faults come last.
  const bool interleaves = !run.names.groups().is_cluster_file();
  const HistoryOptions options{HistoryDialect::ordain, api::history_stores(registry, run.scenario)};
  for_each_history_line(history, run.names.groups(), options, [&](HistoryLine line) {
    if (interleaves) write_faults_before(history[line.index].event);
    line.index = index++;
    write_history_edn(line, out.text());
    out.text() += '\n';
    out.next();
  });
  write_faults_before(UINT64_MAX);
  if (const Conclusion result = stored_conclusion(run); !result.passed()) {
    const Time end =
        std::max(run.result.virtual_time, history.empty() ? Time{} : history.back().time);
    out.text() += nemesis_entry(index, end, "ordain/result", edn_result(result));
  }
  out.flush();
}

void write_verdict(TestRun& test, ResultsFolder& results) {
  if (results.path().empty()) return;
  write_run_page(test, results);
  const Conclusion result = stored_conclusion(test.run);
  if (test.run.divergence ||
      result.status() == api::Status::interrupted) {  // the last entry counts
    results.append("history.edn", "{:type :info, :process :nemesis, :f :ordain/result, :value " +
                                      edn_result(result) + "}\n");
  }
  const std::string valid = result.passed()                          ? ":valid? true"
                            : result.status() == api::Status::failed ? ":valid? false"
                                                                     : ":valid? :unknown";
  const maelstrom::Statistics& statistics = test.statistics;
  std::vector<std::string> functions, workload;
  functions.reserve(statistics.by_function.size());
  for (const auto& [f, counts] : statistics.by_function) {
    functions.push_back(":" + f + " {" + edn_outcomes(counts) + "}");
  }
  if (statistics.set) workload = edn_set_entries(*statistics.set);
  if (!result.passed()) {
    for (const std::string& entry : edn_reason(result, SIZE_MAX)) workload.push_back(entry);
  }
  workload.push_back(valid);
  const uint64_t share =
      statistics.total.ok * 10'000 / std::max<uint64_t>(statistics.total.invoked, 1);
  const std::vector<std::string> parts{
      edn_block(":stats", {edn_outcomes(statistics.total), edn_block(":by-f", functions, 9)}),
      ":availability {:ok-fraction " + std::to_string(share / 10'000) + "." +
          std::to_string(share + 10'000).substr(1) + "}",
      edn_block(":net",
                {":all " + edn_messages(test, test.measures.test.traffic.total()),
                 ":clients " + edn_messages(test, test.measures.test.traffic.clients.total),
                 ":servers " + edn_messages(test, test.measures.test.traffic.servers.total)}),
      edn_block(":workload", workload), valid};
  results.append("results.edn", "{" + join(parts, ",\n ") + "}\n");
}

}  // namespace ordain::programs
