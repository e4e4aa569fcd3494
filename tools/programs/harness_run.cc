#include "tools/programs/harness_run.h"

#include <algorithm>
#include <set>
#include <utility>

#include "sim/base/text.h"
#include "sim/core/output.h"
#include "sim/explore/campaign/tally.h"
#include "sim/explore/record/run_recorder.h"
#include "sim/explore/repeated_runs.h"
#include "sim/run/export/event_text.h"
#include "tools/api/failure_path.h"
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

}  // namespace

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
    recorder_.emplace(registry, prepared, nullptr, false);
  }

  void start(const Names& names) {
    names_.emplace(names);
    is_cluster_ = names.groups().is_cluster_file();
    const uint32_t logs = is_cluster_ ? names.groups()[0].size : servers_;
    for (uint32_t i = 0; i < logs; ++i) results_.append_log(names.node(NodeId(i)), "");
  }

  void take(const TraceEvent& event) {
    out_.plots.take(event, *names_);
    if (recorder_) recorder_->take(event);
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

  void finish_record(api::RunOutcome& run) {
    if (recorder_) run.record = std::make_shared<RunRecord>(recorder_->finish(run.result));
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
  std::optional<RunRecorder> recorder_;
  Meter meter_;
  MessageDiagram diagram_;
};

namespace {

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

TestRecorder::TestRecorder(const Registry& registry, const Scenario& scenario,
                           ResultsFolder& results)
    : registry_(registry),
      scenario_(scenario),
      results_(results),
      prepared_(api::prepare(registry, scenario)),
      out_{{prepared_.scenario, {}, Names(make_cast(prepared_.spec))}},
      observer_(std::make_unique<TestObserver>(registry, prepared_, results, out_)) {
  observer_->start(out_.run.names);
}

TestRecorder::~TestRecorder() = default;

void TestRecorder::take(const TraceEvent& event) {
  if (event.kind == EventKind::operation) {
    history_.push_back({event.op, event.node, event.time, event.number});
  }
  observer_->take(event);
}

TestRun TestRecorder::run(api::RunOptions options, const std::function<void(TestRun&)>& on_result) {
  options.keep_history = false;
  options.on_event = [this, also = options.on_event](const TraceEvent& event) {
    take(event);
    if (also) also(event);
  };
  api::RunOutcome& outcome = out_.run;
  RunSummary summary;
  try {
    const auto [stack, missing_debugger] = with_stack(
        scenario_.seed,
        [&] { outcome = api::run_summarized(registry_, prepared_, options, summary); },
        options.control.warn);
    if (stack && summary.verdict != Verdict::pass) out_.stacks.push_back(*stack);
    out_.missing_debugger = missing_debugger;
  } catch (const Interrupted&) {
    outcome.result.history = std::move(history_);
    results_.append("scenario.json", text_with_seed(prepared_.scenario));
    api::add_reason(outcome, api::interruption());
    observer_->write_history(registry_, outcome);
    throw;
  }
  outcome.result.history = std::move(history_);
  observer_->explain_limit(outcome, prepared_.scenario.limits);
  observer_->finish_record(outcome);
  if (!outcome.result.undecided.empty()) summary.undecided = outcome.result.undecided;
  // A search also lists a violation that the scenario expects, so that it gets a repro.
  Tally tally(outcome.scenario, outcome.violation() ? Tally::Kind::search : Tally::Kind::single);
  tally.add(summary);
  out_.tally = tally.finish();
  if (!out_.tally.failures.empty()) out_.saved.failure = out_.tally.failures.front();
  on_result(out_);
  return write_files();
}

TestRun TestRecorder::finish(const RunResult& result) {
  out_.run.result = result;
  out_.run.result.history = std::move(history_);
  api::set_conclusion(out_.run, conclude(prepared_.scenario, result));
  observer_->finish_record(out_.run);
  return write_files();
}

TestRun TestRecorder::write_files() {
  const api::RunOutcome& outcome = out_.run;
  out_.measures = observer_->meter().finish(outcome.result);
  out_.statistics =
      maelstrom::statistics(outcome.scenario.group().plan.workload, outcome.result.history);
  results_.append("scenario.json", text_with_seed(scenario_));
  observer_->write_history(registry_, outcome);
  observer_->write_diagrams(outcome);
  return std::move(out_);
}

CampaignOutcome first_violation_of(const TestRun& test) {
  CampaignOutcome out;
  out.scenarios.emplace_back(test.tally).failures = {test.saved.failure};
  return out;
}

void conclude_single_run(const Registry& registry, TestRun& test, const api::TestRuns& options) {
  api::RunOutcome& run = test.run;
  std::optional<Divergence> divergence;
  bool is_verified = false, is_interrupted = false;
  if (run.violation() != nullptr) {
    options.control.report(
        {"failures", 0, 0, options.repros.shrink ? "verifying and shrinking" : "verifying"});
    CampaignOutcome found = first_violation_of(test);
    test.saved = api::save_failures({{run.scenario, ""}}, registry, found, options.repros,
                                    options.control, {}, &divergence)[0];
    is_verified = found.scenarios.front().verified > 0;
    is_interrupted = found.interrupted;
  } else if (options.verify) {
    api::begin_stage(options.control, "checking determinism");
    divergence = verify_repeated(api::prepare(registry, run.scenario).spec, run.result.seed);
    is_verified = true;
  }
  test.tally.verified = is_verified && !divergence ? 1 : 0;
  if (divergence)
    test.tally.nondeterministic.emplace_back(run.result.seed, api::difference_text(*divergence));
  api::set_divergence(run, std::move(divergence));
  if (is_interrupted) throw Interrupted{};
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
