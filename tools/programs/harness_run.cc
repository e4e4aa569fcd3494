#include "tools/programs/harness_run.h"

#include <algorithm>
#include <set>
#include <utility>

#include "sim/base/text.h"
#include "sim/core/output.h"
#include "sim/explore/campaign/tally.h"
#include "sim/explore/repeated_runs.h"
#include "sim/run/export/event_text.h"
#include "tools/api/run_steps.h"
#include "tools/api/save_failures.h"
#include "tools/programs/diagrams.h"
#include "tools/programs/node_logs.h"
#include "tools/programs/store_files.h"

namespace ordain::programs {
namespace {

constexpr size_t kMostRemarks = 20;
// A message makes a few events: its sending, its delivery, log lines and timers.
constexpr uint64_t kEventsPerStormMessage = 10;

// Measures a run, and writes its logs and diagrams.
class TestObserver {
 public:
  TestObserver(const Registry& registry, const PreparedRun& prepared, ResultsFolder& results,
               TestRun& out)
      : servers_(prepared.scenario.group().plan.servers),
        results_(results),
        out_(out),
        meter_({.test = prepared.scenario.nodes}) {
    if (results.path().empty()) return;
    out.record.emplace(registry, prepared, report::RunRecord::Messages::omitted);
  }

  void start(const Names& names) {
    names_.emplace(names);
    is_cluster_ = names.groups().is_cluster_file();
    const uint32_t logs = is_cluster_ ? names.groups()[0].size : servers_;
    for (uint32_t i = 0; i < logs; ++i) results_.append_log(names.node(NodeId(i)), "");
  }

  void take(const TraceEvent& event) {
    out_.plots.take(event, *names_);
    if (out_.record) out_.record->take(event, *names_);
    meter_.take(event);
    if (!is_cluster_ && !results_.path().empty()) diagram_.take(event, *names_);
    if (event.kind == EventKind::log) add_remark(event);
    if (results_.path().empty()) return;
    const std::string line = node_log_line(event, *names_);
    if (!line.empty()) results_.append_log(names_->node(event.node), line);
  }

  // Adds the likely cause to the reason of a run that has reached its limit of events.
  void explain_limit(api::RunOutcome& run, const RunLimits& limits) const {
    RunResult& result = run.result;
    const UndecidedKind kind = result.undecided_cause.kind;
    const bool of_events = kind == UndecidedKind::event_limit;
    if (!of_events && kind != UndecidedKind::waiting_limit) return;
    const MessageTraffic& traffic = meter_.traffic();
    const auto& part =
        traffic.clients.total > traffic.servers.total ? traffic.clients : traffic.servers;
    const auto [type, times] = part.most_frequent();
    const bool storm =
        times > 0 && (!of_events || result.messages.sent * kEventsPerStormMessage > result.events);
    const std::string reason =
        (storm ? "message storm: " + std::to_string(times) + " of the " +
                     std::to_string(result.messages.sent) + " messages were \"" + type + "\""
               : "the nodes woke up or logged too often") +
        ", and the run reached its limit of " + (of_events ? "events" : "pending messages") +
        " at " + format_seconds(result.virtual_time.ns) + "; to allow more, add --set /limits/" +
        (of_events ? "events=" + std::to_string(limits.events * 10)
                   : "waiting=" + std::to_string(limits.waiting * 10));
    result.set_undecided({kind, reason});
    api::set_conclusion(run, conclude(run.scenario, result));
  }

  Meter& meter() { return meter_; }

  void write_history(const Registry& registry, const api::RunOutcome& run) const {
    write_history_file(registry, run, meter_.fault_events(), results_);
  }

  void write_diagrams(const api::RunOutcome& run) {
    if (results_.path().empty()) return;
    if (!is_cluster_) results_.append("messages.svg", diagram_.svg(run.names));
  }

 private:
  void add_remark(const TraceEvent& event) {
    const auto& line = event.payload.as<LogLine>();
    // The timeline has the remarks about files.
    const bool is_listed = line.remark == Remark::refusal || line.remark == Remark::warning;
    if (!is_listed || remarked_.size() == kMostRemarks) return;
    const std::string remark = shortened(line.text.substr(LogLine::kRemarkPrefix.size()), 200);
    if (!remarked_.insert(remark).second) return;
    const std::string place = names_->node(event.node) + " at " + format_seconds(event.time.ns);
    out_.remarks.push_back(is_cluster_ ? place + ": " + remark : remark);
  }

  uint32_t servers_;
  ResultsFolder& results_;
  TestRun& out_;
  std::optional<Names> names_;
  bool is_cluster_ = false;
  std::set<std::string> remarked_;
  Meter meter_;
  MessageDiagram diagram_;
};

void write_set_statistics(JsonWriter& out, const maelstrom::SetStatistics& set) {
  out.counts("elements", {{"attempted", set.attempted},
                          {"stable", set.stable},
                          {"lost", set.lost},
                          {"stale", set.stale},
                          {"never_read", set.never_read}});
  out.key("stable_latencies_ms");
  out.begin_object();
  for (size_t i = 0; i < set.stable_latencies.size(); ++i) {
    out.field("p" + std::to_string(maelstrom::SetStatistics::kPercentiles.at(i)),
              set.stable_latencies[i].ns / milliseconds(1).ns);
  }
  out.end_object();
}

}  // namespace

std::string TestRun::per_operation(uint64_t messages) const {
  const uint64_t operations = statistics.total.invoked;
  const uint64_t hundredths = operations == 0 ? 0 : (messages * 100 + operations / 2) / operations;
  return std::to_string(hundredths / 100) + "." + std::to_string(hundredths % 100 + 100).substr(1);
}

void TestRun::write_statistics(JsonWriter& out) const {
  out.begin_object();
  out.field("seed", std::to_string(run.result.seed));
  out.field("operations", statistics.total);
  out.field("by_function", statistics.by_function);
  const MessageTraffic& traffic = measures.test.traffic;
  out.key("messages_per_operation");
  out.begin_object();
  for (const auto& [key, messages] : {std::pair{"all", traffic.total()},
                                      {"clients", traffic.clients.total},
                                      {"servers", traffic.servers.total}}) {
    out.key(key);
    out.number(per_operation(messages));
  }
  out.end_object();
  if (statistics.set) write_set_statistics(out, *statistics.set);
  out.end_object();
}

namespace {

// Collects the history from the events, because an interrupted run returns no result.
api::RunOutcome run_keeping_history(const Registry& registry, const PreparedRun& prepared,
                                    api::RunOptions options, const TestObserver& observer,
                                    ResultsFolder& results) {
  std::vector<OpRecord> history;
  options.keep_history = false;
  options.on_event = [&, also = options.on_event](const TraceEvent& event) {
    if (event.kind == EventKind::operation) {
      history.push_back({event.op, event.node, event.time, event.number});
    }
    also(event);
  };
  try {
    api::RunOutcome run = api::run(registry, prepared, options);
    run.result.history = std::move(history);
    return run;
  } catch (const Interrupted&) {
    api::RunOutcome partial{prepared.scenario, {}, Names(make_cast(prepared.spec))};
    partial.result.history = std::move(history);
    results.append("scenario.json", text_with_seed(prepared.scenario));
    api::add_reason(partial, api::interruption());
    observer.write_history(registry, partial);
    throw;
  }
}

void finish_test(const Registry& registry, const Scenario& scenario, TestObserver& observer,
                 ResultsFolder& results, TestRun& out) {
  const api::RunOutcome& run = out.run;
  out.measures = observer.meter().finish(run.result);
  out.statistics = maelstrom::statistics(run.scenario.group().plan.workload, run.result.history);
  results.append("scenario.json", text_with_seed(scenario));
  observer.write_history(registry, run);
  observer.write_diagrams(run);
}

// Only the first violation gets a repro, whether or not the scenario expects it.
CampaignOutcome tally_of(const TestRun& test) {
  RunSummary run = summarize(test.run.scenario, test.run.result);
  run.verified = test.verified;
  Tally tally(test.run.scenario);
  tally.add(std::move(run));
  CampaignOutcome out;
  out.scenarios.emplace_back(tally.finish()).failures.resize(1);
  return out;
}

}  // namespace

TestRun run_test(const Registry& registry, const Scenario& scenario, api::RunOptions options,
                 ResultsFolder& results, const std::function<void(TestRun&)>& on_result) {
  const PreparedRun prepared = api::prepare(registry, scenario);
  TestRun out{{scenario, {}, Names(Groups(), {})}};
  TestObserver observer(registry, prepared, results, out);
  options.on_start = [&, also = options.on_start](const Names& names) {
    observer.start(names);
    if (also) also(names);
  };
  options.on_event = [&, also = options.on_event](const TraceEvent& event) {
    observer.take(event);
    if (also) also(event);
  };
  api::RunOutcome& run = out.run;
  const std::optional<NodeStack> stack = with_stack(scenario.seed, [&] {
    run = run_keeping_history(registry, prepared, options, observer, results);
  });
  if (stack && run.result.verdict != Verdict::pass) out.stacks.push_back(*stack);
  observer.explain_limit(run, prepared.scenario.limits);
  on_result(out);
  finish_test(registry, scenario, observer, results, out);
  return out;
}

RunWatch watch_test(const Registry& registry, const Scenario& scenario,
                    const api::RunOptions& options, ResultsFolder& results,
                    const std::function<void(TestRun&)>& on_pass) {
  const auto prepared = std::make_shared<const PreparedRun>(api::prepare(registry, scenario));
  const auto test = std::make_shared<TestRun>(
      TestRun{{prepared->scenario, {}, Names(make_cast(prepared->spec))}});
  const auto observer = std::make_shared<TestObserver>(registry, *prepared, results, *test);
  RunWatch watch;
  watch.keep_history = true;
  watch.on_event = [=](const TraceEvent& event, const Scenario& /*drawn*/) {
    if (event.number == 0) {
      options.on_start(test->run.names);
      observer->start(test->run.names);
    }
    observer->take(event);
    options.on_event(event);
  };
  watch.on_end = [=, &registry, &results](const RunResult& result) {
    if (result.verdict != Verdict::pass) return;
    test->run.result = result;
    api::set_conclusion(test->run, conclude(prepared->scenario, result));
    finish_test(registry, scenario, *observer, results, *test);
    on_pass(*test);
  };
  return watch;
}

void save_violation(const Registry& registry, TestRun& test, const api::ReproOptions& repros) {
  const CampaignOutcome found = tally_of(test);
  test.saved.failure = found.scenarios.front().failures.front();
  if (repros.folder.empty()) return;
  test.saved = api::save_as_found({{test.run.scenario, ""}}, registry, found, repros).front();
}

void examine_test(const Registry& registry, TestRun& test, const api::TestRuns& options) {
  api::RunOutcome& run = test.run;
  if (!options.verify && run.violation() == nullptr) return;
  api::begin_stage(options.control, "checking determinism");
  api::set_divergence(run,
                      verify_repeated(api::prepare(registry, run.scenario).spec, run.result.seed));
  test.verified = !run.divergence;
  if (run.divergence || test.saved.repro.empty()) return;
  api::begin_stage(options.control, options.repros.shrink ? "shrinking" : "replaying the repro");
  CampaignOutcome found = tally_of(test);
  test.saved =
      api::save_failures({{run.scenario, ""}}, registry, found, options.repros, options.control)[0];
  for (const auto& [seed, what] : found.scenarios.front().nondeterministic) {
    api::set_divergence(run, Divergence{0, kNoNode, Time{}, "in a shrunk run, " + what});
    test.verified = false;
  }
}

std::string text_with_seed(const Scenario& scenario) {
  Value tree = scenario.tree;
  // A JSON number is exact only up to 2^53 for most readers.
  const bool exact = scenario.seed < (uint64_t{1} << 53);
  tree.set("seed", exact ? Value::number(std::to_string(scenario.seed))
                         : Value::string("0x" + hex64(scenario.seed)));
  return write_scenario(tree);
}

}  // namespace ordain::programs
