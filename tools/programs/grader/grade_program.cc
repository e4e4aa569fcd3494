#include "tools/programs/grader/grade_program.h"

#include <ordain/run.h>

#include <algorithm>

#include "sim/run/export/event_text.h"
#include "tools/programs/test_run.h"

namespace ordain::grader {
namespace {

// A test has lost its points with its first failing seed. Further seeds only improve the count, so
// they stop when the failing runs have done this much work (meter.h).
constexpr uint64_t kWorkOfFailingRuns = 12'000;
constexpr Duration kStartPhase = milliseconds(50);  // clients send nothing earlier

// Counts the facts and the messages between servers.
class RunCounts {
 public:
  explicit RunCounts(const ClusterPlan& plan) : servers_(plan.servers), clients_(plan.clients) {}

  void take(const TraceEvent& event) {
    if (event.kind == EventKind::fact) ++facts_[event.fact.type->name];
    if (event.kind != EventKind::send || is_client(event.node) || is_client(event.peer)) return;
    ++messages_;
    ++types_[shortened(std::string(event.payload.name()), 40)];
  }

  uint64_t facts(std::string_view name) const {
    const auto found = facts_.find(name);
    return found == facts_.end() ? 0 : found->second;
  }
  bool program_reported() const {
    return std::any_of(facts_.begin(), facts_.end(),
                       [](const auto& entry) { return is_reported_fact(entry.first); });
  }
  uint64_t messages() const { return messages_; }
  std::string commonest_message() const {
    const auto most = std::max_element(types_.begin(), types_.end(),
                                       [](auto& a, auto& b) { return a.second < b.second; });
    if (most == types_.end()) return "";
    return "; the most frequent message is " + to_json(most->first) + " (" +
           count(most->second, "time") + ")";
  }

 private:
  bool is_client(NodeId node) const { return node.value - servers_ < clients_; }

  uint32_t servers_, clients_;
  std::map<std::string_view, uint64_t> facts_;
  std::map<std::string, uint64_t> types_;
  uint64_t messages_ = 0;
};

std::string reported_text(const std::string& fact, uint64_t times) {
  return "the servers reported \"" + fact + "\" " + count(times, "time");
}

// Each of these two returns "" if the run keeps the rule.
std::string missing_progress(const Minimums& least, const RunResult& result,
                             const RunCounts& counts) {
  const uint64_t ok = result.operations.ok, invoked = result.operations.invoked;
  const std::string succeeded =
      std::to_string(ok) + " of " + count(invoked, "operation") + " succeeded, and at least ";
  if (ok < least.ok) return succeeded + std::to_string(least.ok) + " must";
  if (ok * least.ok_share.den < invoked * least.ok_share.num) {
    return succeeded + format_ratio(least.ok_share) + " must";
  }
  for (const auto& [fact, fewest] : least.facts) {
    if (counts.facts(fact) >= fewest) continue;
    return reported_text(fact, counts.facts(fact)) + ", and the minimum is " +
           std::to_string(fewest);
  }
  if (ok > 0 || counts.program_reported()) return "";
  return "no operation succeeded, and the servers reported no fact";
}

std::string exceeded_limit(const Maximums& most, const RunResult& result, const RunCounts& counts,
                           uint64_t disk_bytes) {
  const auto limit = [](const std::string& amount) { return ", and the limit is " + amount; };
  if (most.messages && counts.messages() > *most.messages) {
    return "the servers sent " + count(counts.messages(), "message") +
           limit(std::to_string(*most.messages)) + counts.commonest_message();
  }
  const uint64_t operations = std::max<uint64_t>(result.operations.invoked, 1);
  const auto each =
      static_cast<Hundredths>((counts.messages() * 100 + operations - 1) / operations);
  if (most.messages_per_operation && each > *most.messages_per_operation) {
    return "the servers sent " + hundredths_text(each) + " messages per operation" +
           limit(hundredths_text(*most.messages_per_operation)) + counts.commonest_message();
  }
  for (const auto& [fact, times] : most.facts) {
    if (counts.facts(fact) <= times) continue;
    return reported_text(fact, counts.facts(fact)) + limit(std::to_string(times));
  }
  if (!most.disk_bytes || disk_bytes <= *most.disk_bytes) return "";
  return "a server's files had " + count(disk_bytes, "byte") +
         limit(std::to_string(*most.disk_bytes));
}

std::string slow_element(std::optional<Duration> most, const RunResult& result,
                         const ClusterPlan& plan) {
  if (!most) return "";
  const auto set = maelstrom::statistics(plan.workload, result.history).set;
  if (!set || set->stable_latencies.empty() || set->stable_latencies.back() <= *most) return "";
  return "a read lacked an element " + format_seconds(set->stable_latencies.back().ns) +
         " after it was acknowledged, and the limit is " + format_duration(*most);
}

// The runner finds these by CPU time and real memory, so its own wording varies with the machine.
std::string runaway_text(ProgramEnd end) {
  switch (end) {
    case ProgramEnd::too_much_memory:
      return "a server used too much memory";
    case ProgramEnd::too_much_output:
      return "a server kept writing output or files without waiting";
    case ProgramEnd::too_many_threads:
      return "a server started too many threads or processes";
    default:
      return "a server kept computing without waiting; it may be in an endless loop";
  }
}

Finding abandoned_run(const RunResult& result, const RunCounts& counts, uint64_t most_events) {
  const UndecidedKind kind = result.undecided_cause.kind;
  if (kind == UndecidedKind::out_of_memory) return ungraded("the grader ran out of memory");
  if (kind != UndecidedKind::event_limit) return failure("limits", result.undecided);
  return failure("limits", "the run reached its limit of " + count(most_events, "event") + " at " +
                               format_seconds(result.virtual_time.ns) + counts.commonest_message());
}

// A checker is undecided either because too few operations succeeded, or because of its own limits.
Finding undecided_run(const RunResult& result, const ClusterPlan& plan) {
  const Undecided& cause = result.undecided_cause;
  if (cause.property == "operations_succeed" && plan.clients == 0) return {};
  const bool lacks_results = cause.kind == UndecidedKind::too_few_results ||
                             cause.kind == UndecidedKind::still_progressing;
  return lacks_results ? failure("progress", cause.reason)
                       : ungraded("the run is undecided: " + result.undecided);
}

struct SeedResult {
  Finding finding;
  bool fails_at_start = false;
};

SeedResult grade_seed(const Grading& grading, const LabTest& test, const Scenario& scenario) {
  const PreparedRun prepared = api::prepare(grading.registry, scenario);
  const ClusterPlan& plan = prepared.scenario.group().plan;
  RunCounts counts(plan);
  api::RunOptions options;
  options.keep_history = test.limits.stable_latency.has_value();
  options.control.stop = grading.control.stop;
  options.on_event = [&](const TraceEvent& event) { counts.take(event); };
  ProgramMeter& meter = grading.meter;
  meter.disk_bytes = 0;
  meter.stopped = ProgramEnd::running;
  const RunResult result = api::run(grading.registry, prepared, options).result;
  if (!result.violations.empty()) {
    const Violation& violation = result.violations.front();
    SeedResult out{failure(violation.property, reason_for_students(violation))};
    out.fails_at_start = violation.property == "initializes" || violation.time.ns <= kStartPhase.ns;
    out.finding.fingerprint = violation.fingerprint;
    out.finding.worth_shrinking = !out.fails_at_start;
    return out;
  }
  if (meter.stopped > ProgramEnd::killed) return {ungraded(runaway_text(meter.stopped))};
  if (meter.stopped != ProgramEnd::running) return {ungraded(result.undecided)};  // after a gap
  if (result.undecided_cause.gave_up()) {
    return {abandoned_run(result, counts, scenario.limits.events)};
  }
  std::string reason = missing_progress(test.progress, result, counts);
  if (!reason.empty()) return {failure("progress", reason)};
  reason = exceeded_limit(test.limits, result, counts, meter.disk_bytes);
  if (reason.empty()) reason = slow_element(test.limits.stable_latency, result, plan);
  if (!reason.empty()) return {failure("limits", reason)};
  return {result.undecided.empty() ? Finding{} : undecided_run(result, plan)};
}

Scenario with_event_limit(const Grading& grading, const LabTest& test) {
  const Scenario& scenario = test.scenario;
  const uint64_t events = std::min(scenario.limits.events, test.limits.events);
  return read_scenario(scenario.tree, scenario.source, grading.registry,
                       {"/limits/events=" + std::to_string(events)});
}

}  // namespace

Finding grade_program(const Grading& grading, const LabTest& test) {
  Scenario scenario = with_event_limit(grading, test);
  std::vector<uint64_t> seeds = test.seeds;
  if (seeds.empty() && test.hidden_seeds == 0) seeds.push_back(scenario.seed);
  SeedTally visible{seeds.size()}, hidden{test.hidden_seeds};
  for (const uint64_t seed : grading.secret.hidden_seeds(test)) seeds.push_back(seed);
  Finding out;
  uint64_t failing_work = 0;
  for (size_t i = 0; i < seeds.size() && failing_work < kWorkOfFailingRuns; ++i) {
    const bool is_hidden = i >= visible.planned;
    const uint64_t work_before = grading.meter.work;
    scenario.seed = seeds[i];
    const SeedResult result = grade_seed(grading, test, scenario);
    const TestStatus status = result.finding.status;
    if (status != TestStatus::passed && out.status == TestStatus::passed) {
      out = result.finding;
      if (!grading.shows(test) || (is_hidden && !grading.reveal)) {
        out = {status, out.rule, grading.meter.stopped <= ProgramEnd::killed ? "" : out.reason};
      } else {
        out.example = programs::text_with_seed(scenario);
      }
    }
    if (status == TestStatus::not_graded) break;
    SeedTally& tally = is_hidden ? hidden : visible;
    ++tally.run;
    if (status == TestStatus::passed) continue;
    ++tally.failed;
    failing_work += grading.meter.work - work_before;
    if (result.fails_at_start) break;
  }
  out.visible = visible;
  out.hidden = hidden;
  if (out.status == TestStatus::passed) out.score = test.points;
  return out;
}

}  // namespace ordain::grader
