#include "tools/cli/harness_report.h"

#include "protocols/maelstrom/message.h"
#include "sim/base/text.h"
#include "sim/core/cluster_file_names.h"
#include "sim/core/output.h"
#include "sim/disk/disk_effect.h"
#include "sim/explore/shrink/program_budget.h"
#include "sim/run/export/event_text.h"
#include "tools/api/save_failures.h"
#include "tools/cli/counterexample_text.h"
#include "tools/cli/debug_node.h"
#include "tools/cli/result_line.h"
#include "tools/cli/run_report.h"
#include "tools/files/typed_command.h"

namespace ordain::cli {
namespace {

std::string set_lines(const maelstrom::SetStatistics& set, const Palette& palette) {
  const std::string elements = labelled(
      palette, "elements",
      std::to_string(set.attempted) + " attempted: " + std::to_string(set.stable) + " stable (" +
          std::to_string(set.stale) + " with stale reads), " + std::to_string(set.lost) +
          " lost, " + std::to_string(set.never_read) + " never read");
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
  return elements + labelled(palette, "", "stable latencies in ms: " + join(parts, ", "));
}

std::string successes_text(const programs::Evidence& evidence) {
  const auto share = [&](programs::Evidence::Phase phase) {
    const programs::Evidence::Share& counts = evidence.operations.at(phase);
    return std::to_string(counts.ok) + "/" + std::to_string(counts.ended);
  };
  return share(programs::Evidence::before_faults) + " before faults, " +
         share(programs::Evidence::during_faults) + " during, " +
         share(programs::Evidence::after_healing) + " after healing";
}

// Names the clients whose attempts all failed, in the whole run or after healing.
std::string unserved_clients_text(const programs::Evidence& evidence) {
  std::vector<std::string> never, not_again, parts;
  for (const auto& [client, phases] : evidence.by_client) {
    const auto& [before, during, after] = phases;
    if (before.ok + during.ok + after.ok == 0) {
      never.push_back(client);
    } else if (evidence.has_faults && after.ok == 0 && after.ended > 0) {
      not_again.push_back(client);
    }
  }
  if (!never.empty()) parts.push_back("no success at all for " + some_of(never));
  if (!not_again.empty()) parts.push_back("no success after healing for " + some_of(not_again));
  return join(parts, "; ");
}

std::string fault_effects_text(const programs::Evidence& evidence, const RunResult& result) {
  if (!evidence.has_faults) return "no fault was injected";
  std::vector<std::string> parts;
  if (evidence.partitions > 0) {
    parts.push_back(std::to_string(evidence.effective_partitions) + " of " +
                    count(evidence.partitions, "partition") + " blocked traffic");
  }
  for (const auto& [times, noun] : {std::pair{result.messages.dropped, "dropped message"},
                                    {count_of_effect(result.faults, kDiskError), "disk error"},
                                    {count_of_effect(result.faults, kStuckWrite), "stuck write"},
                                    {evidence.restarts, "restart"},
                                    {evidence.version_changes, "version change"},
                                    {evidence.pauses, "pause"},
                                    {evidence.clock_changes, "clock change"}}) {
    if (times > 0) parts.push_back(count(times, noun));
  }
  const auto add_share = [&](programs::Evidence::Share share, const char* noun,
                             const char* predicate) {
    if (share.ended == 0) return;
    parts.push_back(std::to_string(share.ok) + " of " + count(share.ended, noun) + predicate);
  };
  add_share(evidence.stops, "stop", " ended in time");
  add_share(evidence.admin_commands, "admin command", " succeeded");
  if (evidence.data_losses > 0) parts.emplace_back("files lost data");
  return join(parts, ", ");
}

std::string evidence_lines(const programs::TestRun& test, const Palette& palette) {
  const programs::Evidence& evidence = test.evidence;
  if (test.statistics.total.invoked == 0) return "";
  std::string out;
  const auto add = [&](const char* label, const std::string& text) {
    if (!text.empty()) out += labelled(palette, label, text);
  };
  if (evidence.has_faults) add("succeeded", successes_text(evidence));
  add("clients", unserved_clients_text(evidence));
  add("outage", evidence.outage.ns == 0
                    ? "none"
                    : "longest " + approximate_duration(evidence.outage) +
                          " without a success, from " + format_seconds(evidence.outage_start.ns));
  add("effects", fault_effects_text(evidence, test.run.result));
  if (!evidence.repeated_element.empty() && test.run.result.verdict == Verdict::pass) {
    add("note", "a final read contains " + evidence.repeated_element +
                    " twice; this workload tolerates the duplicate");
  }
  return out;
}

std::string story_size_text(const StoryCounts& counts) {
  return api::size_text({counts.events, counts.faults, counts.operations, counts.nodes});
}

}  // namespace

std::string workload_lines(const programs::TestRun& test, const Palette& palette) {
  std::string out;
  for (const auto& [function, counts] : test.statistics.by_function) {
    out += labelled(palette, "",
                    function + ": " + std::to_string(counts.ok) + " ok, " +
                        std::to_string(counts.failed) + " failed, " +
                        std::to_string(counts.indeterminate) + " indeterminate");
  }
  out += evidence_lines(test, palette);
  if (runs_cluster_file(test.run.names.groups())) {
    for (const std::string& remark : test.remarks) out += labelled(palette, "warning", remark);
    return out;
  }
  if (test.statistics.total.invoked == 0) return "";
  out +=
      labelled(palette, "network",
               test.per_operation(test.client_messages + test.server_messages) +
                   " messages per operation: clients " + test.per_operation(test.client_messages) +
                   ", servers " + test.per_operation(test.server_messages));
  return test.statistics.set ? out + set_lines(*test.statistics.set, palette) : out;
}

std::string stack_paragraphs(const programs::TestRun& test, const std::string& results,
                             const Palette& palette) {
  const std::string replay = command_of("replay") + shell_word(results + "/scenario.json");
  std::string out;
  for (const programs::NodeStack& stack : test.stacks) {
    const bool is_stored = !results.empty() && stack.seed == test.run.result.seed;
    out += stack_lines(stack, is_stored ? replay : "", palette) + "\n";
  }
  return out;
}

std::string next_step_line(const programs::TestRun& test, const Palette& palette) {
  return labelled(palette, "next",
                  std::string("this was one schedule; add --runs 20") +
                      (test.evidence.has_faults ? " to try others" : ", and --nemesis for faults"));
}

std::string without_colours(std::string text) {
  for (size_t at = 0; (at = text.find("\x1b[", at)) != std::string::npos;) {
    text.erase(at, text.find('m', at) - at + 1);
  }
  return text;
}

std::string shrunk_lines(const api::SavedFailure& saved, const Palette& palette) {
  if (!saved.shrunk || !saved.original) return "";
  std::string out = counterexample_text(saved.steps, kShrunkRemark, palette) + "\n";
  out += labelled(palette, "before", story_size_text(*saved.original));
  out += labelled(palette, "after", story_size_text(*saved.shrunk));
  if (saved.shrinking_cut_short) {
    out += labelled(palette, "", "shrinking stopped early; a smaller run may exist");
    out +=
        labelled_command(palette, "continue",
                         command_of("shrink") + shell_word(saved.repro) + shrinking::kMoreReplays);
  }
  return out + labelled_command(palette, "original",
                                command_of("replay") + shell_word(saved.original_repro));
}

void write_test_members(JsonWriter& out, const programs::TestRun& test,
                        const std::string& results) {
  out.key("statistics");
  test.write_statistics(out);
  out.key("evidence");
  test.evidence.write_json(out);
  out.field("remarks", test.remarks);
  write_stacks(out, test.stacks);
  out.key("results");
  results.empty() ? out.null() : out.string(results);
}

void write_repro_members(JsonWriter& out, const api::SavedFailure& saved) {
  if (saved.repro.empty()) return;
  out.field("repro", saved.repro);
  out.field("original_repro", saved.original_repro);
  if (!saved.steps.empty()) {
    out.key("counterexample");
    saved.steps.write(out, "virtual_time_ns");
  }
  for (const auto& [key, counts] :
       {std::pair{"original", saved.original}, {"shrunk", saved.shrunk}}) {
    if (!counts) continue;
    out.key(key);
    out.begin_object();
    out.field("steps",
              key == std::string_view("shrunk") ? saved.shrunk_steps : saved.original_steps);
    out.field("events", counts->events);
    out.field("faults", counts->faults);
    out.field("operations", counts->operations);
    out.field("nodes", counts->nodes);
    out.end_object();
  }
}

std::string logged_line(const TraceEvent& event, const Names& names) {
  const std::string head = format_seconds(event.time.ns, 10) + "  " + names.node(event.node) + " ";
  if (event.kind == EventKind::log) return head + event.payload.as<LogLine>().text + "\n";
  if (!event.payload.is<maelstrom::Message>()) return head + event_text(event, names) + "\n";
  return head + (event.kind == EventKind::send ? "send " : "recv ") +
         event.payload.as<maelstrom::Message>().line() + "\n";
}

}  // namespace ordain::cli
