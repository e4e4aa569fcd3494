#include "tools/programs/harness_run.h"

#include <algorithm>
#include <set>
#include <utility>

#include "sim/base/text.h"
#include "sim/core/cluster_file_names.h"
#include "sim/core/output.h"
#include "sim/disk/disk_effect.h"
#include "sim/explore/repeated_runs.h"
#include "sim/run/export/event_sentence.h"
#include "tools/api/save_failures.h"
#include "tools/programs/aimed_search.h"
#include "tools/programs/diagrams.h"
#include "tools/programs/store_files.h"
#include "tools/report/run_plots.h"

namespace ordain::programs {
namespace {

constexpr size_t kMostRemarks = 20;
constexpr size_t kMostMessageTypes = 1000;
// A message makes a few events: its sending, its delivery, log lines and timers.
constexpr uint64_t kEventsPerStormMessage = 10;

// Counts a run's messages, and writes its logs and plots.
class TestObserver {
 public:
  TestObserver(const ClusterPlan& plan, ResultsFolder& results, TestRun& out)
      : servers_(plan.servers), clients_(plan.clients), results_(results), out_(out) {}

  void start(const Names& names) {
    names_.emplace(names);
    is_cluster_ = runs_cluster_file(names.groups());
    const uint32_t logs = is_cluster_ ? names.groups()[0].size : servers_;
    for (uint32_t i = 0; i < logs; ++i) results_.append_log(names.node(NodeId(i)), "");
  }

  void take(const TraceEvent& event) {
    plots_.take(event, *names_);
    collector_.take(event, *names_);
    if (!is_cluster_ && !results_.path().empty()) diagram_.take(event, *names_);
    if (collector_.evidence().has_faults && is_notable(event)) faults_.push_back(event);
    if (event.kind == EventKind::send) count_message(event);
    if (event.kind == EventKind::log) add_log_line(event);
    if (is_cluster_ && event.node.valid() && is_notable(event)) {
      append_line(event, "ordain: " + event_sentence(event, *names_));
    }
  }

  // Adds the likely cause to the reason of a run that has reached its limit of events.
  void explain_limit(RunResult& result, const RunLimits& limits) const {
    const UndecidedKind kind = result.undecided_cause.kind;
    const bool of_events = kind == UndecidedKind::event_limit;
    if (!of_events && kind != UndecidedKind::waiting_limit) return;
    const auto most =
        std::max_element(sent_.begin(), sent_.end(),
                         [](const auto& a, const auto& b) { return a.second < b.second; });
    const bool storm =
        most != sent_.end() &&
        (!of_events || result.messages.sent * kEventsPerStormMessage > result.events);
    const std::string reason =
        (storm ? "message storm: " + std::to_string(most->second) + " of the " +
                     std::to_string(result.messages.sent) + " messages were \"" + most->first + "\""
               : "the nodes woke up or logged too often") +
        ", and the run reached its limit of " + (of_events ? "events" : "pending messages") +
        " at " + format_seconds(result.virtual_time.ns) + "; to allow more, add --set /limits/" +
        (of_events ? "events=" + std::to_string(limits.events * 10)
                   : "waiting=" + std::to_string(limits.waiting * 10));
    result.set_undecided({kind, reason});
  }

  const Evidence& evidence() const { return collector_.evidence(); }

  void write_history(const Registry& registry, const api::RunOutcome& run) const {
    write_history_file(registry, run, faults_, results_);
  }

  void write_plots(const api::RunOutcome& run) {
    if (results_.path().empty()) return;
    if (!is_cluster_) results_.append("messages.svg", diagram_.svg(run.names));
    results_.append("timeline.html", operation_timeline(run));
    std::string library;
    try {
      library = report::read_chart_library();
    } catch (const InputError& error) {
      return results_.append("plots.txt", "No plots: " + error.problems().front().text() + "\n");
    }
    const std::string about = "seed " + std::to_string(run.result.seed);
    const report::PlotPage page = plots_.finish(run.scenario.name, about, run.result, run.status);
    results_.append("plots.html", report::plot_page_html(page, library));
  }

 private:
  bool is_client(NodeId node) const { return node.value - servers_ < clients_; }

  void count_message(const TraceEvent& event) {
    ++(is_client(event.node) || is_client(event.peer) ? out_.client_messages
                                                      : out_.server_messages);
    const std::string type = shortened(std::string(event.payload.name()), 60);
    if (sent_.size() < kMostMessageTypes || sent_.contains(type)) ++sent_[type];
  }

  void append_line(const TraceEvent& event, const std::string& line) {
    results_.append_log(names_->node(event.node), line + "\n",
                        is_cluster_ ? std::optional(event.time) : std::nullopt);
  }

  void add_log_line(const TraceEvent& event) {
    const auto& line = event.payload.as<LogLine>();
    append_line(event, line.text);
    // The timeline has the remarks about files.
    const bool is_listed = line.remark == Remark::refusal || line.remark == Remark::warning;
    if (!is_listed || remarked_.size() == kMostRemarks) return;
    const std::string remark = shortened(line.text.substr(LogLine::kRemarkPrefix.size()), 200);
    if (!remarked_.insert(remark).second) return;
    const std::string place = names_->node(event.node) + " at " + format_seconds(event.time.ns);
    out_.remarks.push_back(is_cluster_ ? place + ": " + remark : remark);
  }

  uint32_t servers_;
  uint32_t clients_;
  ResultsFolder& results_;
  TestRun& out_;
  std::optional<Names> names_;
  bool is_cluster_ = false;
  std::set<std::string> remarked_;
  report::RunPlots plots_;
  EvidenceCollector collector_;
  MessageDiagram diagram_;
  std::vector<TraceEvent> faults_;        // with their ends
  std::map<std::string, uint64_t> sent_;  // by type
};

void write_outcome_counts(JsonWriter& out, std::string_view key,
                          const maelstrom::OutcomeCounts& counts) {
  out.key(key);
  out.begin_object();
  out.field("invoked", counts.invoked);
  out.field("ok", counts.ok);
  out.field("failed", counts.failed);
  out.field("indeterminate", counts.indeterminate);
  out.end_object();
}

void write_set_statistics(JsonWriter& out, const maelstrom::SetStatistics& set) {
  out.key("elements");
  out.begin_object();
  out.field("attempted", set.attempted);
  out.field("stable", set.stable);
  out.field("lost", set.lost);
  out.field("stale", set.stale);
  out.field("never_read", set.never_read);
  out.end_object();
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
  write_outcome_counts(out, "operations", statistics.total);
  out.key("by_function");
  out.begin_object();
  for (const auto& [name, counts] : statistics.by_function) write_outcome_counts(out, name, counts);
  out.end_object();
  out.key("messages_per_operation");
  out.begin_object();
  for (const auto& [key, messages] : {std::pair{"all", client_messages + server_messages},
                                      {"clients", client_messages},
                                      {"servers", server_messages}}) {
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
    partial.status = api::Status::interrupted;
    observer.write_history(registry, partial);
    throw;
  }
}

}  // namespace

TestRun run_test(const Registry& registry, const Scenario& scenario, api::RunOptions options,
                 ResultsFolder& results,
                 const std::function<void(const api::RunOutcome&)>& on_result) {
  const PreparedRun prepared = api::prepare(registry, scenario);
  const ClusterPlan& plan = prepared.scenario.group().plan;
  TestRun out{{scenario, {}, Names(Groups(), {})}};
  TestObserver observer(plan, results, out);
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
  observer.explain_limit(run.result, prepared.scenario.limits);
  on_result(run);
  out.evidence = observer.evidence();
  for (const char* harmless : {kDiskError, kStuckWrite}) {
    out.evidence.data_losses -= count_of_effect(run.result.faults, harmless);
  }
  out.statistics = maelstrom::statistics(plan.workload, run.result.history);
  results.append("scenario.json", text_with_seed(scenario));
  observer.write_history(registry, run);
  observer.write_plots(run);
  return out;
}

void add_campaign_stacks(const Registry& registry, const api::FuzzOutcome& campaign,
                         TestRun& test) {
  constexpr size_t kMostReruns = 4;
  std::set<uint64_t> seeds{test.run.result.seed};
  for (const api::SavedFailure& saved : campaign.failures) {
    if (seeds.size() > kMostReruns || !has_any_debugger()) return;
    const RunSummary& first = saved.failure.first;
    const bool may_have_stack =
        saved.failure.violation.property == "no_crash" || first.verdict == Verdict::undecided;
    if (!may_have_stack || !seeds.insert(first.seed()).second) continue;
    const RunSpec spec =
        api::prepare(registry,
                     scenario_of_run(registry, campaign.scenarios.front().scenario, first))
            .spec;
    if (auto stack = with_stack(first.seed(), [&] { run(spec, first.seed()); })) {
      test.stacks.push_back(std::move(*stack));
    }
  }
}

void verify_test(const Registry& registry, const Scenario& scenario, TestRun& test) {
  const uint64_t seed = test.run.result.seed;
  test.run.divergence = verify_repeated(api::prepare(registry, scenario, seed).spec, seed);
  test.verified = !test.run.divergence;
  if (!test.verified) test.run.status = api::Status::nondeterministic;
}

CampaignOutcome as_campaign(const api::RunOutcome& run) {
  const RunResult& result = run.result;
  DistinctFailure failure;
  failure.violation = *run.violation();
  failure.count = 1;
  failure.first.learned.seed = result.seed;
  failure.first.verdict = result.verdict;
  failure.first.violations = result.violations;
  failure.first.verified = true;  // that is left to verify_test()
  failure.first.digest = result.digest;
  failure.first.counts = {result.events, result.struck.size(), result.operations.invoked,
                          run.scenario.group().plan.servers};
  CampaignOutcome outcome;
  outcome.scenarios.emplace_back().failures.push_back(std::move(failure));
  return outcome;
}

void verify_all_runs(const Registry& registry, api::FuzzOutcome& outcome,
                     const api::Control& control) {
  ScenarioOutcome& tally = outcome.campaign.scenarios.front();
  if (tally.span == 0 || !tally.nondeterministic.empty()) return;
  const uint64_t first = outcome.options.first_seed;
  tally.verified = 0;
  const auto verify_one = [&](const PreparedRun& prepared) {
    const uint64_t seed = prepared.scenario.seed;
    control.report({"verified runs", seed - first, tally.span});
    if (const std::optional<Divergence> found = verify(prepared.spec, seed)) {
      tally.nondeterministic.emplace_back(seed, found->what);
      return false;
    }
    ++tally.verified;
    return true;
  };
  api::for_each_seed(registry, outcome.scenarios.front().scenario,
                     {first, first + (tally.span - 1)}, control, verify_one);
  outcome.campaign.interrupted |= control.stopped();
  outcome.status = api::status_of(outcome.campaign);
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
