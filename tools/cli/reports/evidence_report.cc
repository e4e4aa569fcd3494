#include "tools/cli/reports/evidence_report.h"

#include <algorithm>

#include "sim/base/json_writer.h"
#include "sim/base/text.h"
#include "sim/check/conclusion/listed_names.h"
#include "tools/cli/reports/story_report.h"
#include "tools/cli/run_report.h"

namespace ordain::cli {
namespace {

// The saved runs of an older engine have no counts.
bool has_step_counts(const Evidence& evidence) {
  return evidence.runs > 0 && evidence.runs_with_step_counts == evidence.runs;
}

bool has_type_counts(const Evidence& evidence) {
  return evidence.runs > 0 && evidence.findings.by_type.runs == evidence.runs;
}

// Faults have had few chances to hit these handlers.
std::string rare_steps_text(const Evidence& evidence) {
  constexpr uint64_t kFewestRuns = 200, kRunsPerRareStep = 50;
  if (!has_step_counts(evidence) || evidence.runs < kFewestRuns) return "";
  std::vector<std::string> names;
  for (const auto* counts : {&evidence.messages, &evidence.timers}) {
    for (const auto& [name, runs] : *counts) {
      if (runs > 0 && runs <= evidence.runs / kRunsPerRareStep)
        names.push_back(name + " (" + count(runs, "run") + ")");
    }
  }
  if (names.empty()) return "";
  return "rarely handled: " + join(names, ", ") + "; try more runs or a longer /duration";
}

// A few gaps tell an author what to test next. Many only show that a scenario is narrow, so a
// terminal counts them.
Blocks unreached_rows(const Evidence& evidence, const std::map<std::string, uint64_t>& probes) {
  constexpr size_t kMostNamedGaps = 8;
  std::vector<std::string> lists, counts;
  size_t gaps = 0;
  const auto add = [&](const char* noun, const char* heading, const auto& runs_by_name) {
    const std::vector<std::string> names = never_counted(runs_by_name);
    if (names.empty()) return;
    gaps += names.size();
    counts.push_back(count(names.size(), noun));
    lists.push_back(heading + join(names, ", "));
  };
  add("probe", "not reached: ", probes);
  if (has_step_counts(evidence)) {
    add("message", "messages never received: ", evidence.messages);
    add("timer", "timers never fired: ", evidence.timers);
    if (has_type_counts(evidence))
      add("fact", "facts never reported: ", evidence.findings.by_type.facts);
    add("random choice", "BUGGIFY points and picks never used: ", evidence.picks);
  }
  const Blocks rare = row(gaps == 0 ? "coverage" : "", rare_steps_text(evidence));
  if (gaps <= kMostNamedGaps) return rows_under("coverage", lists) + rare;
  const std::string counted = "not reached: " + join(counts, ", ");
  return row("coverage", counted + " (--format json lists them)").only_in(Medium::terminal) +
         (row("coverage", counted) + rows_under("", lists)).only_in(Medium::file) + rare;
}

Blocks liveness_rows(const Evidence& evidence) {
  std::vector<std::string> out;
  if (evidence.longest_recovery > Duration{}) {
    out.push_back(fmt::format("{} recovered within {} of healing",
                              count(evidence.recovered_runs, "run"),
                              approximate_duration(evidence.longest_recovery)));
    if (evidence.late_runs > 0) out.back() += fmt::format(", {} of them late", evidence.late_runs);
  }
  if (const uint64_t runs = evidence.findings.runs_without_liveness_property; runs > 0) {
    out.push_back("not checked: " + count(runs, "run") +
                  " had no liveness property; select one in /properties, or add one with "
                  "add_eventual_invariant()");
  }
  if (const uint64_t runs = evidence.findings.runs_ending_in_recovery; runs > 0) {
    out.push_back(count(runs, "run") +
                  " ended with a server still recovering; to require that it finishes, use "
                  "add_eventual_invariant()");
  }
  return rows_under("liveness", out);
}

Blocks sizes_row(const Evidence& evidence) {
  std::string text;
  for (const auto& [servers, times] : evidence.cluster_sizes) {
    text += text.empty() ? count(times, "run") + " had " + count(servers, "server")
                         : fmt::format(", {} had {}", times, servers);
  }
  return row("sizes", evidence.cluster_sizes.size() > 1 ? text : "");
}

Blocks operations_rows(const Evidence& evidence) {
  if (evidence.invoked == 0 && evidence.runs_without_ok == 0) return {};
  std::string text = fmt::format("{} of {} succeeded; {} had no success", evidence.ok,
                                 evidence.invoked, count(evidence.runs_without_ok, "run"));
  if (evidence.runs_ok_only_after_healing > 0)
    text += fmt::format(", and {} had none before healing", evidence.runs_ok_only_after_healing);
  const std::vector<std::string> kinds = evidence.operations_without_success();
  return row("operations", text) +
         row("", kinds.empty() ? "" : "never succeeded: " + some_of(kinds));
}

Blocks idle_fault_rows(const Evidence& evidence) {
  std::vector<std::string> idle = evidence.faults_without_effect();
  std::erase_if(idle, [](const std::string& pointer) {  // the account has a story's faults
    return pointer.starts_with("/events/") || pointer.starts_with("/continuation/");
  });
  if (idle.empty()) return {};
  const auto is_of_swarm = [](const std::string& name) { return name.starts_with("/swarm/"); };
  return row("faults", "never took effect: " + some_of(idle)) +
         row("", std::ranges::none_of(idle, is_of_swarm)
                     ? ""
                     : "each path is one fault rule, which `validate --print` shows; other rules "
                       "may have injected the same kind of fault");
}

}  // namespace

Blocks evidence_rows(const Evidence& evidence, uint64_t runs,
                     const std::map<std::string, uint64_t>& probes) {
  Blocks out = story_rows(evidence.story) + sizes_row(evidence);
  if (const auto faulty = evidence.faults.find("byzantine"); faulty != evidence.faults.end())
    out += row("Byzantine", count(faulty->second, "run") + " had a faulty server");
  out += operations_rows(evidence);
  if (evidence.properties_had_no_input())
    out += row("properties", "none received a fact or an operation, so a pass shows little");
  out += liveness_rows(evidence) + idle_fault_rows(evidence);
  if (!out.empty() && evidence.runs != runs)
    out += row("", "these figures cover {} of {}", evidence.runs, count(runs, "run"));
  out += row("known", known_failures_text(evidence.known_failures, "run"));

  return out + unreached_rows(evidence, probes);
}

Blocks unfinished_row(const std::vector<std::string>& seeds) {
  if (seeds.empty()) return {};
  return row("unfinished", "--time ended {} without a verdict: {} {}", count(seeds.size(), "run"),
             seeds.size() == 1 ? "seed" : "seeds", join(seeds, ", "));
}

void write_unfinished(JsonWriter& out, const std::vector<std::string>& seeds) {
  if (!seeds.empty()) out.field("unfinished_seeds", seeds);
}

void write_evidence_members(JsonWriter& out, const Evidence& evidence) {
  if (evidence.cluster_sizes.size() > 1) {
    out.key("cluster_sizes");
    out.begin_object();
    for (const auto& [servers, times] : evidence.cluster_sizes) {
      out.field(std::to_string(servers), times);
    }
    out.end_object();
  }
  out.key("operations");
  out.begin_object();
  out.field("runs_counted", evidence.runs);
  out.field("invoked", evidence.invoked);
  out.field("ok", evidence.ok);
  out.field("runs_without_ok", evidence.runs_without_ok);
  out.field("runs_ok_only_after_healing", evidence.runs_ok_only_after_healing);
  if (const auto kinds = evidence.operations_without_success(); !kinds.empty()) {
    out.field("never_succeeded", kinds);
  }
  out.end_object();
  if (evidence.properties_had_no_input()) out.field("properties_had_no_input", true);
  if (!evidence.known_failures.empty()) out.field("known_failures", evidence.known_failures);
  if (has_step_counts(evidence)) {
    out.key("never_occurred");
    out.begin_object();
    out.field("messages", never_counted(evidence.messages));
    out.field("timers", never_counted(evidence.timers));
    out.field("buggify_points_and_picks", never_counted(evidence.picks));
    if (has_type_counts(evidence))
      out.field("facts", never_counted(evidence.findings.by_type.facts));
    out.end_object();
  }
  out.key("liveness");
  out.begin_object();
  out.field("recovered_runs", evidence.recovered_runs);
  out.field("late_runs", evidence.late_runs);
  out.field("longest_recovery_ns", evidence.longest_recovery.ns);
  if (evidence.findings.runs_ending_in_recovery > 0)
    out.field("runs_still_recovering", evidence.findings.runs_ending_in_recovery);
  out.end_object();
}

void write_type_counts(JsonWriter& out, const Evidence& evidence) {
  if (!has_type_counts(evidence)) return;
  const ordain::detail::TypeCounts& by_type = evidence.findings.by_type;
  const auto write = [&](const char* key, std::map<std::string, uint64_t> counts) {
    std::erase_if(counts, [](const auto& entry) { return entry.second == 0; });
    out.field(key, counts);
  };
  out.key("counts_by_type");
  out.begin_object();
  write("facts", by_type.facts);
  write("messages", by_type.messages);
  write("timers", by_type.timers);
  write("writes", by_type.writes);
  out.end_object();
}

void write_probes(JsonWriter& out, const std::map<std::string, uint64_t>& probes,
                  const Evidence& evidence) {
  out.field("probes", listed_probes(probes, evidence.known_failures, evidence.runs_without_model));
}

std::string known_failures_text(const std::map<std::string, uint64_t>& counts, const char* unit) {
  std::string out;
  for (const auto& [text, times] : counts) {
    out += (out.empty() ? "" : ", ") + to_json(text) + " (" + count(times, unit) + ")";
  }
  return out;
}

}  // namespace ordain::cli
