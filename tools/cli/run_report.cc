#include "tools/cli/run_report.h"

#include <algorithm>

#include "sim/base/text.h"
#include "tools/cli/job_results.h"
#include "tools/cli/prediction.h"
#include "tools/files/typed_command.h"

namespace ordain::cli {
namespace {

// A protocol has dozens of probes, and a run needs few of them: a longer list is cut short.
constexpr size_t kAllListed = 7;
constexpr size_t kListedOfMore = 5;

std::string verdict_text(const RunReport& report, const Palette& palette) {
  const bool expected = report.expected();
  const std::string verdict(enum_name(report.result.verdict));
  const std::string wanted = report.scenario.expect.text();
  return palette.paint(expected ? Colour::green : Colour::red,
                       verdict + (expected ? ", as expected" : ", but expected: " + wanted));
}

std::string violation_text(const Violation& violation, const Names& names, const Palette& palette) {
  const std::string& group = names.groups()[violation.group].name;
  const std::string at = violation.node.valid() ? " on " + names.node(violation.node)
                         : group.empty()        ? ""
                                                : " in " + group;
  return labelled(palette, "violated",
                  palette.paint(Colour::bold, violation.property) + at + " at " +
                      format_seconds(violation.time.ns) + ", event " +
                      std::to_string(violation.event)) +
         labelled(palette, "", violation.reason) +
         labelled(palette, "",
                  palette.paint(Colour::dim, "fingerprint " + hex64(violation.fingerprint)));
}

std::string messages_text(const MessageCounts& messages) {
  std::string out = std::to_string(messages.sent) + " sent, " + std::to_string(messages.delivered) +
                    " delivered, " + std::to_string(messages.dropped) + " dropped";
  if (messages.duplicated > 0) out += ", " + std::to_string(messages.duplicated) + " duplicated";
  return out;
}

std::string operations_text(const RunReport& report) {
  const auto& operations = report.result.operations;
  const uint64_t refused = operations.failed - report.unasked;
  std::string out =
      std::to_string(operations.invoked) + " invoked: " + std::to_string(operations.ok) + " ok";
  // A cas that found another value has worked: that is no failure to people.
  if (refused > 0) out += ", " + std::to_string(refused) + " refused";
  if (report.unasked > 0) out += ", " + std::to_string(report.unasked) + " never sent";
  return out + ", " + std::to_string(operations.indeterminate) + " indeterminate";
}

// Rounded to a tenth.
std::string disks_text(const RunReport& report) {
  std::string out = count(report.fdatasyncs, "fdatasync");
  const uint64_t tenths = report.result.operations.ok * 10 / report.fdatasyncs;
  if (tenths == 0) return out;
  return out + ", " + std::to_string(tenths / 10) + "." + std::to_string(tenths % 10) +
         " operations for each";
}

std::string outputs_text(const std::map<std::string, Bytes>& files) {
  uint64_t bytes = 0;
  for (const auto& [name, contents] : files) bytes += contents.size();
  return count(files.size(), "file") + ", " + count(bytes, "byte") +
         "; `--output FOLDER` writes them";
}

std::string counts_text(const std::map<std::string, uint64_t>& counts) {
  std::vector<std::string> parts;
  for (const auto& [name, times] : counts) {
    if (times > 0) parts.push_back(name + " " + std::to_string(times));
  }
  return join(parts, ", ");
}

std::string core_text(const RunReport& report) {
  std::vector<std::string> names;
  for (const NodeId node : report.result.core) {
    if (report.names.groups().is_server(node)) names.push_back(report.names.node(node));
  }
  return join(names, " ") + " had to make progress once healed";
}

// What the swarm drew: ranges of the scenario, then faults.
std::vector<std::string> drawn_of(const RunReport& report) {
  std::vector<std::string> out = report.scenario.drawn;
  const auto& faults = report.result.swarm.on;
  out.insert(out.end(), faults.begin(), faults.end());
  return out;
}

void write_counts(JsonWriter& out, std::string_view key,
                  const std::map<std::string, uint64_t>& counts) {
  out.key(key);
  out.begin_object();
  for (const auto& [name, times] : counts) out.field(name, times);
  out.end_object();
}

void write_messages(JsonWriter& out, const MessageCounts& messages) {
  out.key("messages");
  out.begin_object();
  out.field("sent", messages.sent);
  out.field("delivered", messages.delivered);
  out.field("dropped", messages.dropped);
  out.field("duplicated", messages.duplicated);
  out.end_object();
}

void write_operations(JsonWriter& out, const RunResult& result) {
  out.key("operations");
  out.begin_object();
  out.field("invoked", result.operations.invoked);
  out.field("ok", result.operations.ok);
  out.field("failed", result.operations.failed);
  out.field("indeterminate", result.operations.indeterminate);
  out.end_object();
}

}  // namespace

std::string some_of(const std::vector<std::string>& names) {
  if (names.size() <= kAllListed) return join(names, ", ");
  return join({names.begin(), names.begin() + kListedOfMore}, ", ") + " and " +
         std::to_string(names.size() - kListedOfMore) + " more (--format json lists all)";
}

std::string missed_probes(const std::map<std::string, uint64_t>& probes) {
  std::vector<std::string> names;
  for (const auto& [name, times] : probes) {
    if (times == 0) names.push_back(name);
  }
  return names.empty() ? "" : some_of(names) + "; no error, but not tested";
}

void write_violation(JsonWriter& out, const Violation& violation, const Names& names,
                     const ToldWhy* why) {
  out.begin_object();
  out.field("property", violation.property);
  out.field("reason", violation.reason);
  out.field("event", violation.event);
  out.field("virtual_time_ns", violation.time);
  out.key("node");
  violation.node.valid() ? out.string(names.node(violation.node)) : out.null();
  out.field("fingerprint", hex64(violation.fingerprint));
  if (names.groups().size() > 1) out.field("group", names.groups()[violation.group].name);
  if (why != nullptr) {
    out.key("cause");
    out.begin_object();
    why->write(out, "virtual_time_ns");
    out.end_object();
  }
  out.end_object();
}

void write_members(JsonWriter& out, const RunReport& report) {
  const RunResult& result = report.result;
  out.field("scenario", report.scenario.name);
  out.field("protocol", report.scenario.protocol);
  out.field("seed", std::to_string(result.seed));
  out.field("digest", result.digest.hex());
  out.field("verdict", result.verdict);
  out.field("expected", report.expected());
  if (!result.undecided.empty()) out.field("undecided", result.undecided);
  out.key("violations");
  out.begin_array();
  for (const Violation& violation : result.violations) {
    const bool first = &violation == &result.violations.front();
    write_violation(out, violation, report.names, first ? report.why : nullptr);
  }
  out.end_array();
  if (!report.planted.empty()) {
    out.key("planted");
    out.begin_array();
    for (const Planted& planted : report.planted) planted.write(out, report.names);
    out.end_array();
  }
  out.field("virtual_time_ns", result.virtual_time);
  out.field("events", result.events);
  write_messages(out, result.messages);
  write_operations(out, result);
  if (report.live) out.field("fdatasyncs", report.fdatasyncs);
  if (report.live) out.field("on_tmpfs", report.state_in_memory);
  write_job_results(out, result.outputs);
  if (const std::map<std::string, Bytes> files = saved_files(result.outputs); !files.empty()) {
    std::map<std::string, uint64_t> sizes;
    for (const auto& [name, contents] : files) sizes[name] = contents.size();
    write_counts(out, "outputs", sizes);
  }
  write_counts(out, "faults", result.faults);
  write_counts(out, "probes", result.probes);
  out.field("swarm", drawn_of(report));
  if (!report.by_hand.empty()) out.field("by_hand", report.by_hand);
  if (report.prediction != nullptr) {
    out.key("simulated");
    report.prediction->write(out);
  }
  out.field("verified", report.verified);
  out.field("replay", report.replay);
}

std::string header_text(const Scenario& scenario, uint64_t seed, const Palette& palette) {
  std::string out =
      palette.paint(Colour::bold, scenario.name) + ": " + scenario.protocol + ", " +
      (scenario.groups.size() > 1 ? count(scenario.groups.size(), "group") + " of " : "") +
      count(scenario.nodes.servers().size(), "server");
  if (const size_t clients = scenario.nodes.clients().size(); clients > 0) {
    out += " and " + count(clients, "client");
  }
  out += ", seed " + std::to_string(seed) + "\n";
  return out + wrapped(palette, scenario.about, "  ") + "\n";
}

std::string report_text(const RunReport& report, const Palette& palette) {
  const RunResult& result = report.result;
  std::string out = "\n" + labelled(palette, "verdict", verdict_text(report, palette));
  if (!result.undecided.empty()) out += labelled(palette, "undecided", result.undecided);
  for (const Violation& violation : result.violations) {
    out += violation_text(violation, report.names, palette);
  }
  if (report.why != nullptr) out += labelled(palette, "why", report.why->text());
  for (const Planted& planted : report.planted) {
    out += labelled(palette, "planted", planted.text(report.names));
  }
  out += labelled(palette, "ran",
                  format_seconds(result.virtual_time.ns) +
                      (report.live ? " for real, " : " of virtual time, ") +
                      count(result.events, "event"));
  out += labelled(palette, "messages", messages_text(result.messages));
  out += job_results_text(result.outputs, palette);
  if (const std::map<std::string, Bytes> files = saved_files(result.outputs); !files.empty())
    out += labelled(palette, "output", outputs_text(files));
  if (result.operations.invoked > 0) {
    out += labelled(palette, "operations", operations_text(report));
  }
  if (report.fdatasyncs > 0) out += labelled(palette, "disks", disks_text(report));
  if (report.state_in_memory) {
    out += labelled(palette, "storage",
                    "on tmpfs, where fdatasync does nothing; set TMPDIR to a disk");
  }
  const std::vector<std::string> drawn = drawn_of(report);
  if (!drawn.empty()) out += labelled(palette, "swarm", join(drawn, ", "));
  if (!result.faults.empty()) out += labelled(palette, "faults", counts_text(result.faults));
  if (!result.core.empty()) out += labelled(palette, "liveness", core_text(report));
  const std::string hit = counts_text(result.probes);
  const std::string missed = missed_probes(result.probes);
  if (!hit.empty()) out += labelled(palette, "probes", hit);
  if (!missed.empty()) out += labelled(palette, "never hit", missed);
  if (!report.live) out += labelled(palette, "digest", result.digest.hex());
  if (report.verified)
    out += labelled(palette, "verified", "two more runs were the same, event by event");
  if (report.prediction != nullptr) out += report.prediction->text(palette) + "\n";
  // Commands are never wrapped.
  if (!report.without.empty()) {
    out += palette.paint(Colour::dim, "without    ") + report.without + "\n";
  }
  // What clients saw can be drawn.
  const bool history =
      std::any_of(result.violations.begin(), result.violations.end(), [](const Violation& v) {
        return v.property == "linearizable" || v.property == "strict_serializable";
      });
  if (history)
    out += palette.paint(Colour::dim, "see why    ") + report.replay +
           " --quiet --history why.edn; " + command_of("check") + "why.edn --html why.html\n";
  return out + palette.paint(Colour::dim, "again      ") + report.replay + "\n";
}

std::string quiet_text(const RunReport& report, const Palette& palette) {
  std::string out = report.scenario.name + ", seed " + std::to_string(report.result.seed) + ": " +
                    verdict_text(report, palette);
  if (!report.result.undecided.empty()) out += "; " + report.result.undecided;
  for (const Violation& violation : report.result.violations) {
    out += "; " + violation.property + ": " + violation.reason;
  }
  if (report.why != nullptr) out += "; why: " + report.why->text();
  return out + (report.live ? "" : "; digest " + report.result.digest.hex()) + "\n";
}

void tell(const RunReport& report, const OutputOptions& output, std::chrono::nanoseconds spent) {
  const Palette palette = output.palette();
  if (!output.json()) {
    return write_to(stdout,
                    output.quiet ? quiet_text(report, palette) : report_text(report, palette));
  }
  std::string text;
  JsonWriter out(text);
  out.begin_object();
  write_members(out, report);
  out.field("wall_ms", std::chrono::duration_cast<std::chrono::milliseconds>(spent).count());
  out.end_object();
  write_to(stdout, text + "\n");
}

}  // namespace ordain::cli
