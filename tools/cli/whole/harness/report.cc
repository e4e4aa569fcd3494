#include "tools/cli/whole/harness/report.h"

#include <utility>

#include "protocols/maelstrom/message.h"
#include "sim/base/text.h"
#include "sim/core/output.h"
#include "sim/disk/disk_effect.h"
#include "sim/explore/campaign/seed_token.h"
#include "sim/explore/campaign/tally.h"
#include "sim/run/export/event_text.h"
#include "tools/cli/campaign_end.h"
#include "tools/cli/fuzz_report.h"
#include "tools/cli/reports/failure_report.h"
#include "tools/cli/reports/fault_words.h"
#include "tools/cli/reports/json_report.h"
#include "tools/cli/run_report.h"
#include "tools/cli/whole/harness/setup_report.h"
#include "tools/cli/whole/harness/software.h"
#include "tools/programs/clusters/refusals.h"

namespace ordain::cli {
namespace {

Blocks set_lines(const maelstrom::SetStatistics& set) {
  Blocks elements =
      row("elements", "{} attempted: {} stable ({} with stale reads), {} lost, {} never read",
          set.attempted, set.stable, set.stale, set.lost, set.never_read);
  std::vector<std::string> parts;
  for (size_t i = 0; i < set.stable_latencies.size(); ++i) {
    const uint32_t rank = maelstrom::SetStatistics::kPercentiles.at(i);
    const std::string name = rank == 0     ? "min"
                             : rank == 50  ? "median"
                             : rank == 100 ? "max"
                                           : "p" + std::to_string(rank);
    parts.push_back(name + " " + std::to_string(set.stable_latencies[i].ns / milliseconds(1).ns));
  }
  if (parts.empty()) return elements;
  return elements + row("", "stable latencies in ms: " + join(parts, ", "));
}

std::string successes_text(const TestMeasures& figures) {
  const auto& [before, during, after] = figures.operations;
  const auto share = [](TestMeasures::Share counts) {
    return std::to_string(counts.ok) + "/" + std::to_string(counts.ended);
  };
  return share(before) + " before faults, " + share(during) + " during, " + share(after) +
         " after healing";
}

// Names the clients whose attempts all failed, in the whole run or after healing.
std::string unserved_clients_text(const TestMeasures& figures) {
  std::vector<std::string> never, not_again, parts;
  for (const auto& [client, phases] : figures.by_client) {
    const auto& [before, during, after] = phases;
    if (before.ok + during.ok + after.ok == 0) {
      never.push_back(client);
    } else if (figures.has_faults && after.ok == 0 && after.ended > 0) {
      not_again.push_back(client);
    }
  }
  if (!never.empty()) parts.push_back("no success at all for " + some_of(never));
  if (!not_again.empty()) parts.push_back("no success after healing for " + some_of(not_again));
  return join(parts, "; ");
}

std::string fault_effects_text(const TestMeasures& figures, const RunResult& result) {
  std::vector<std::string> parts;
  if (has_switched_threads(result)) parts.emplace_back("thread switches");
  if (!figures.has_faults && parts.empty()) return "no fault was injected";
  if (figures.partitions > 0) {
    parts.push_back(std::to_string(figures.effective_partitions) + " of " +
                    count(figures.partitions, "partition") + " blocked traffic");
  }
  for (const auto& [times, noun] : {std::pair{result.messages.dropped, "dropped message"},
                                    {count_of_effect(result.faults, kDiskError), "disk error"},
                                    {count_of_effect(result.faults, kStuckWrite), "stuck write"},
                                    {result.messages.delayed, "delay"},
                                    {count_of_effect(result.faults, "reset"), "connection reset"},
                                    {figures.restarts, "restart"},
                                    {figures.version_changes, "version change"},
                                    {figures.pauses, "pause"},
                                    {count_of_effect(result.faults, "stall"), "stall"},
                                    {figures.clock_changes, "clock change"}}) {
    if (times > 0) parts.push_back(count(times, noun));
  }
  const auto add_share = [&](TestMeasures::Share share, const char* noun, const char* predicate) {
    if (share.ended == 0) return;
    parts.push_back(std::to_string(share.ok) + " of " + count(share.ended, noun) + predicate);
  };
  add_share(figures.stops, "stop", " ended in time");
  add_share(figures.admin_commands, "admin command", " succeeded");
  if (figures.data_losses > 0) parts.emplace_back("files lost data");
  return join(parts, ", ");
}

Blocks evidence_lines(const programs::TestRun& test) {
  const TestMeasures& figures = test.measures.test;
  if (test.run.names.groups().clients().empty())  // a job
    return row("effects", fault_effects_text(figures, test.run.result));
  if (test.statistics.total.invoked == 0) return {};
  Blocks out;
  if (figures.has_faults) out += row("succeeded", successes_text(figures));
  out += row("clients", unserved_clients_text(figures));
  const Duration outage = test.measures.longest_silence;
  out += row("outage", outage.ns == 0 ? "none"
                                      : "longest " + approximate_duration(outage) +
                                            " without a success, from " +
                                            format_seconds(test.measures.longest_outage_start.ns));
  out += row("effects", fault_effects_text(figures, test.run.result));
  if (!test.statistics.repeated_element.empty() && test.run.result.verdict == Verdict::pass) {
    out += row("note", "a final read contains " + test.statistics.repeated_element +
                           " twice; this workload tolerates the duplicate");
  }
  return out;
}

void write_test_measures(JsonWriter& out, const RunMeasures& measures) {
  const TestMeasures& test = measures.test;
  out.begin_object();
  for_each_field(test.operations,
                 [&](std::string_view name, auto share) { out.field(name, share); });
  out.field("by_client", test.by_client);
  out.field("longest_outage_ns", measures.longest_silence.ns);
  out.field("outage_start_ns", measures.longest_outage_start.ns);
  out.field("partitions", test.partitions);
  out.field("effective_partitions", test.effective_partitions);
  out.field("restarts", test.restarts);
  out.field("data_losses", test.data_losses);
  out.field("pauses", test.pauses);
  out.field("clock_changes", test.clock_changes);
  out.field("stops", test.stops.ended);
  out.field("stops_in_time", test.stops.ok);
  out.field("version_changes", test.version_changes);
  out.field("admin_commands", test.admin_commands.ended);
  out.field("admin_commands_ok", test.admin_commands.ok);
  out.end_object();
}

Blocks workload_lines(const programs::TestRun& test) {
  const bool is_cluster = test.run.names.groups().is_cluster_file();
  Blocks out, warnings;
  for (const std::string& remark : test.remarks) {
    if (is_cluster) warnings += row("warning", remark);
  }
  if (!test.saved.steps.empty()) return warnings;  // the report shows the shrunk run
  for (const auto& [function, counts] : test.statistics.by_function) {
    out += row("", "{}: {} ok, {} failed, {} indeterminate", function, counts.ok, counts.failed,
               counts.indeterminate);
  }
  out += evidence_lines(test);
  const char* label = "refusals";
  for (const clusters::ServerRefusal& each : clusters::lasting_refusals(test)) {
    const std::string failure = each.f + (each.error.empty() ? "" : ": " + each.error);
    if (each.retried) {
      out += row(std::exchange(label, ""),
                 each.server + (each.answered ? " still refuses " : " still ignores ") + failure +
                     (each.served_before ? "; it served such requests before" : ""));
    } else {
      out +=
          row(std::exchange(label, ""), each.server + " is not retried after a failed " + failure);
    }
  }
  if (is_cluster) return out + warnings;
  if (test.statistics.total.invoked == 0) return {};
  const MessageTraffic& traffic = test.measures.test.traffic;
  out += row("network", test.per_operation(traffic.total()) + " messages per operation: clients " +
                            test.per_operation(traffic.clients.total) + ", servers " +
                            test.per_operation(traffic.servers.total));
  return test.statistics.set ? out + set_lines(*test.statistics.set) : out;
}

Blocks untried_lines(const std::vector<std::string>& faults, const Groups& nodes) {
  Blocks out;
  if (!faults.empty()) out = row("not tried", join(faults, ", ") + " (see --faults)");
  if (!nodes.is_cluster_file() || nodes.servers().size() > 1 || nodes.clients().empty()) return out;
  return out + row("note", "--faults cannot partition a single node; if " +
                               nodes.name(nodes.servers().front()) +
                               " starts several servers, give each its own line or role");
}

std::optional<CommandLine> stored_replay(const Job& job, const std::string& results) {
  if (results.empty()) return std::nullopt;
  return suggested_command(job.registry, "replay", results + "/scenario.json");
}

}  // namespace

std::string seed_of_test(const TestCommand& command, const Scenario& scenario) {
  return is_seed_token(command.seed.text) ? command.seed.text : std::to_string(scenario.seed);
}

// Its name has the time of day.
Blocks TestReport::results_row() const {
  return command_row("results", results_).only_in(Medium::terminal);
}

Blocks TestReport::rows_of_run(const programs::TestRun& test, RunReport run,
                               const std::string& again, bool /*fails_always*/) const {
  const api::SavedFailure& saved = test.saved;
  const RunResult& result = run.result;
  const Blocks stacks = stack_paragraphs(test, stored_replay(job_, results_));
  const Blocks setup = test.setup.nodes.empty() ? Blocks() : setup_section(test.setup) + Gap{};
  // At a limit of the runner, as in an endless loop, the stack is the explanation.
  const bool is_at_limit = result.undecided_cause.kind == UndecidedKind::size_limit;
  Blocks out = set_apart(is_at_limit ? stacks + setup : setup + stacks);
  const Blocks why = row("why", run.why != nullptr ? run.why->cause : "") +
                     command_row("counterfactual", run.without);
  if (!job_.command.has_one_run()) {
    if (!saved.steps.empty()) return out + workload_lines(test) + why;
    return out + Gap{} + command_row(fmt::format("seed {}", result.seed), again) +
           row("undecided", result.undecided) + workload_lines(test) + why;
  }
  // A cluster's timeline has little but its faults. Other timelines are too long for a pass.
  const bool passed = run.conclusion.passed() && result.verdict == Verdict::pass;
  if (run.shown != nullptr) {
    out += set_apart(StepList{*run.shown, run.shows_other_run ? "shrunk" : ""});
  } else if (!passed || run.names.groups().is_cluster_file()) {
    out += set_apart(run.timeline);
  }
  run.workload_statistics = workload_lines(test) + last_state_lines(saved) +
                            row("seed", seed_of_test(job_.command, run.scenario));
  run.verified = false;  // a worker describes its run before it repeats it
  return out + Gap{} + why + statistics_rows(run, job_.palette) +
         reproduce_row(saved.repro.empty() ? again : "");
}

Document TestReport::document_of(const TestOutcome& test, FuzzReport campaign) const {
  const Scenario& scenario = campaign.scenarios.front().scenario;
  const ScenarioOutcome& tally = test.tally();
  Blocks rows = test.shown.rows;
  if (job_.command.has_one_run() && !rows.empty()) {
    campaign.only_run =
        std::exchange(rows, {}) +
        verified_row(scenario, tally.verified > 0 && tally.nondeterministic.empty());
  }
  Document out = fuzz_document(campaign);
  // A timeline without a violation does not end with the result, so the verdict is repeated.
  if (campaign.only_run && !test.has_passed() && !has_violation(tally))
    out.blocks = VerdictLine{} + out.blocks + Gap{} + VerdictLine{};
  out.blocks += rows + software_lines(job_.cluster) +
                index_row(test.campaign, test.repro_folder, job_.warn) + results_row();
  // After a failure, the next step is to fix it, and only the index says what else to try.
  out.blocks += untried_lines(test.untried, scenario.nodes)
                    .only_in(test.has_passed() ? Medium::any : Medium::file);
  if (!test.has_passed() || !campaign.only_run) return out;
  const bool has_faults = !scenario.faults.empty() || !scenario.swarm.empty();
  out.blocks += row("next", "this was one schedule; add --runs 20{}",
                    has_faults ? " to try others" : ", and --faults auto");
  return out;
}

Blocks stack_paragraphs(const programs::TestRun& test, const std::optional<CommandLine>& stored) {
  Blocks out;
  for (const programs::NodeStack& stack : test.stacks)
    out += stack_lines(stack, stack.seed == test.run.result.seed ? stored : std::nullopt) + Gap{};
  const bool is_at_limit = test.run.result.undecided_cause.kind == UndecidedKind::size_limit &&
                           test.run.names.groups().is_cluster_file();
  if (!out.empty() || !is_at_limit || test.missing_debugger.empty()) return out;
  return row("stack", "to see where the program was, install " + test.missing_debugger) + Gap{};
}

void write_test_members(JsonWriter& out, const programs::TestRun& test,
                        const std::string& results) {
  out.key("statistics");
  test.write_statistics(out);
  out.key("evidence");
  write_test_measures(out, test.measures);
  out.field("remarks", test.remarks);
  if (const auto refusals = clusters::lasting_refusals(test); !refusals.empty())
    out.field("refusals", refusals);
  write_stacks(out, test.stacks);
  if (!test.setup.nodes.empty()) out.field("setup", test.setup.nodes);
  write_text_or_null(out, "results", results);
}

void write_repro_members(JsonWriter& out, const api::SavedFailure& saved) {
  if (saved.repro.empty()) return;
  out.field("repro", saved.repro);
  if (!saved.evidence.empty()) out.field("evidence_folder", saved.evidence);
  if (!saved.steps.empty()) {
    out.key("counterexample");
    saved.steps.write(out, "virtual_time_ns");
  }
  write_last_states(out, saved);
  if (saved.original) write_size(out, "original", saved.original, saved.original_steps);
  if (saved.shrunk) write_size(out, "shrunk", saved.shrunk, saved.shrunk_steps);
}

std::string logged_line(const TraceEvent& event, const Names& names) {
  const std::string head = format_seconds(event.time.ns, 10) + "  " + names.node(event.node) + " ";
  if (event.kind == EventKind::log) return head + event.payload.as<LogLine>().text + "\n";
  if (!event.payload.is<maelstrom::Message>()) return head + event_text(event, names) + "\n";
  return head + (event.kind == EventKind::send ? "send " : "recv ") +
         event.payload.as<maelstrom::Message>().line() + "\n";
}

}  // namespace ordain::cli
