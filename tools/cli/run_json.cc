// The report of one run as JSON.
#include "sim/base/text.h"
#include "sim/check/conclusion/listed_names.h"
#include "sim/run/fault_effects.h"
#include "tools/cli/prediction.h"
#include "tools/cli/reports/checked_text.h"
#include "tools/cli/reports/job_results.h"
#include "tools/cli/reports/story_report.h"
#include "tools/cli/run_report.h"

namespace ordain::cli {
namespace {

void write_messages(JsonWriter& out, const RunResult& result) {
  const MessageCounts& messages = result.messages;
  uint64_t unhandled = 0;
  for (const auto& [names, times] : result.unhandled) unhandled += times;
  out.counts("messages", {{"sent", messages.sent},
                          {"delivered", messages.delivered},
                          {"dropped", messages.dropped},
                          {"duplicated", messages.duplicated},
                          {"unhandled", unhandled}});
}

void write_liveness(JsonWriter& out, const LivenessResult& liveness) {
  out.key("liveness");
  out.begin_object();
  out.field("outcome", liveness.outcome);
  out.field("waited_ns", liveness.waited.ns);
  out.end_object();
}

}  // namespace

void write_old_rules(JsonWriter& out, const Scenario& scenario) {
  if (scenario.rules().are_old()) out.field("old_rules", scenario.rules().name());
}

void write_members(JsonWriter& out, const Violation& violation, const Names& names) {
  out.field("property", violation.property);
  out.field("reason", violation.reason);
  out.field("event", violation.event);
  out.field("virtual_time_ns", violation.time);
  out.key("node");
  violation.node.valid() ? out.string(names.node(violation.node)) : out.null();
  out.field("fingerprint", hex64(violation.fingerprint));
  if (names.groups().size() > 1) out.field("group", names.groups()[violation.group].name);
}

void write_violation(JsonWriter& out, const Violation& violation, const Names& names,
                     const ToldWhy* why) {
  out.begin_object();
  write_members(out, violation, names);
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
  write_old_rules(out, report.scenario);
  out.field("seed", std::to_string(result.seed));
  out.field("digest", result.digest.hex());
  // A rule about the whole campaign may leave a passing run undecided.
  const bool is_overruled =
      result.verdict == Verdict::pass && report.conclusion.status() == api::Status::undecided;
  const std::string& undecided = is_overruled ? report.conclusion.summary : result.undecided;
  out.field("verdict", is_overruled ? Verdict::undecided : result.verdict);
  out.field("expected", report.expected() && !is_overruled);

  if (!undecided.empty()) out.field("undecided", undecided);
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
    for (const api::MutantActivity& planted : report.planted) planted.write(out, report.names);
    out.end_array();
  }
  out.field("virtual_time_ns", result.virtual_time);
  out.field("events", result.events);
  write_messages(out, result);
  const auto& [invoked, ok, failed, unknown] = result.operations;
  out.counts("operations",
             {{"invoked", invoked}, {"ok", ok}, {"failed", failed}, {"indeterminate", unknown}});
  if (report.live) out.field("fdatasyncs", report.fdatasyncs);
  if (report.live) out.field("on_tmpfs", report.state_in_memory);
  write_job_results(out, result.outputs);
  if (const std::map<std::string, Bytes> files = saved_files(result.outputs); !files.empty()) {
    std::map<std::string, uint64_t> sizes;
    for (const auto& [name, contents] : files) sizes[name] = contents.size();
    out.field("outputs", sizes);
  }
  out.field("faults", fault_effects(result));
  if (const auto names = unchecked_properties(report); !names.empty())
    out.field("unchecked", names);
  out.field("probes",
            listed_probes(result.probes, result.known_failures, result.lacks_model ? 1 : 0));
  if (!result.known_failures.empty()) out.field("known_failures", result.known_failures);
  if (!report.live) write_liveness(out, result.liveness);
  out.field("swarm", drawn_of(report));
  write_story(out, report);
  if (!report.by_hand.empty()) out.field("by_hand", report.by_hand);
  if (report.prediction != nullptr) {
    out.key("simulated");
    report.prediction->write(out);
  }
  out.field("verified", report.verified);
  out.field("replay", report.replay);
}

}  // namespace ordain::cli
