#include "tools/cli/test_report.h"

#include "protocols/maelstrom/message.h"
#include "sim/base/text.h"
#include "sim/core/output.h"
#include "sim/run/export/event_text.h"
#include "tools/api/save_failures.h"
#include "tools/cli/counterexample_text.h"
#include "tools/cli/result_line.h"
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
  if (has_real_servers(test.run.names.groups())) {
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

std::string shrunk_lines(const api::SavedFailure& saved, const Palette& palette) {
  if (!saved.shrunk || !saved.original) return "";
  std::string out = counterexample_text(saved.steps, kShrunkRemark, palette) + "\n";
  out += labelled(palette, "before", story_size_text(*saved.original));
  out += labelled(palette, "after", story_size_text(*saved.shrunk));
  if (saved.shrinking_cut_short) {
    out += labelled_command(palette, "continue", command_of("shrink") + shell_word(saved.repro));
  }
  return out + labelled_command(palette, "original",
                                command_of("replay") + shell_word(saved.original_repro));
}

void write_test_members(JsonWriter& out, const programs::TestRun& test,
                        const std::string& results) {
  out.key("statistics");
  test.write_statistics(out);
  out.field("remarks", test.remarks);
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
