#include "sim/explore/campaign/run_summary.h"

#include <boost/describe/enum_from_string.hpp>

#include "sim/base/error.h"
#include "sim/check/conclusion/rules.h"
#include "sim/check/sanitizer_violation.h"
#include "sim/explore/campaign/account_wire.h"
#include "sim/explore/campaign/wire.h"
#include "sim/run/engine_version.h"
#include "sim/scenario/json_reader.h"

namespace ordain {
namespace {

// Removes the entries whose names start with the prefix, and returns them without it.
std::map<std::string, uint64_t> extract_prefixed(std::map<std::string, uint64_t>& counts,
                                                 std::string_view prefix) {
  std::map<std::string, uint64_t> out;
  std::erase_if(counts, [&](const auto& entry) {
    return entry.first.starts_with(prefix) &&
           out.emplace(entry.first.substr(prefix.size()), entry.second).second;
  });
  return out;
}

// Older records store these outcomes among the probes and the faults. A run's probe counts
// occurrences, and a block's counts runs.
void translate_old_names(std::map<std::string, uint64_t>& probes, Evidence& out) {
  for (const auto& [names, runs] : extract_prefixed(probes, "\t")) {  // "\tNODE\tMESSAGE"
    const size_t tab = names.rfind('\t');
    out.unhandled[{names.substr(0, tab), names.substr(tab + 1)}] = runs;
  }
  for (const auto& [rest, times] : extract_prefixed(probes, "known failure \"")) {
    try {
      out.known_failures[read_json('"' + rest, "").text] = std::min(times, out.runs);
    } catch (const InputError&) {  // a program's own probe
      probes["known failure \"" + rest] = times;
    }
  }
  if (const auto probe = probes.extract("checked without a model")) {
    out.runs_without_model = probe.mapped();
  }
  out.damage.merge(extract_prefixed(out.faults, "damage:"));
}

constexpr std::array kLaterCounts{&Evidence::runs_with_messages, &Evidence::runs_with_facts,
                                  &Evidence::runs_with_elections, &Evidence::runs_without_model};

}  // namespace

void write_learned(WireWriter& out, const Learned& learned) {
  out.number(learned.index);
  out.number(learned.seed);
  out.number(learned.messages);
  out.list(learned.plan, [&](uint64_t word) { out.number(word); });
  out.list(learned.coverage, [&](const Covered& covered) {
    out.number(covered.state);
    out.number(covered.choices);
  });
}

void read_learned(WireReader& in, Learned& learned) {
  learned.index = in.number();
  learned.seed = in.number();
  learned.messages = in.number();
  in.list([&] { learned.plan.push_back(in.number()); });
  in.list([&] {
    Covered& covered = learned.coverage.emplace_back();
    covered.state = in.number();
    covered.choices = in.number();
  });
}

void write_evidence(WireWriter& out, const Evidence& evidence, const ProgramHashes& program) {
  for (const auto member : kEvidenceCounts) out.number(evidence.*member);
  out.number(static_cast<uint64_t>(evidence.longest_recovery.ns));
  out.counts(evidence.faults);
  write_hashes(out, program);
  out.number(evidence.watched_runs);
  out.number(evidence.runs_with_input);
  out.counts(evidence.operations);
  out.number(evidence.passing_runs);
  out.counts(evidence.damage);
  out.list(evidence.unhandled, [&](const auto& entry) {
    out.text(entry.first.first);
    out.text(entry.first.second);
    out.number(entry.second);
  });
}

Evidence read_evidence(WireReader& in, ProgramHashes& program,
                       std::map<std::string, uint64_t>& probes) {
  Evidence out;
  if (!in.at_end()) {
    for (const auto member : kEvidenceCounts) out.*member = in.number();
    out.longest_recovery.ns = static_cast<int64_t>(in.number());
    out.faults = in.counts();
  }
  program = read_hashes(in);
  if (!in.at_end()) {
    out.watched_runs = in.number();
    out.runs_with_input = in.number();
    out.operations = in.counts();
  }
  if (in.at_end()) {
    translate_old_names(probes, out);
    return out;
  }
  out.passing_runs = in.number();
  out.damage = in.counts();
  in.list([&] {
    const std::string node = in.text(), message = in.text();
    out.unhandled[{node, message}] = in.number();
  });
  return out;
}

void write_later_evidence(WireWriter& out, const Evidence& evidence) {
  for (const auto member : kLaterCounts) out.number(evidence.*member);
  out.counts(evidence.known_failures);
  out.number(evidence.runs_with_step_counts);
  for (const auto member : kStepCounts) out.counts(evidence.*member);
}

void read_later_evidence(WireReader& in, std::map<std::string, uint64_t>& probes, Evidence& out) {
  if (in.at_end()) {
    // The runs keep their verdict.
    out.runs_with_messages = out.runs_with_facts = out.runs_with_elections = out.runs;
    return translate_old_names(probes, out);
  }
  for (const auto member : kLaterCounts) out.*member = in.number();
  out.known_failures = in.counts();
  if (in.at_end()) return;
  out.runs_with_step_counts = in.number();
  for (const auto member : kStepCounts) out.*member = in.counts();
}

void detail::write_remark_evidence(WireWriter& out, const Evidence& evidence) {
  out.number(evidence.findings.runs_without_liveness_property);
  out.number(evidence.findings.runs_ending_in_recovery);
  out.counts({});  // an unused place
  out.counts(evidence.findings.inputs);
  out.number(evidence.findings.by_type.runs);
  for (const auto member : kTypeCounts) out.counts(evidence.findings.by_type.*member);
  out.counts(evidence.findings.carried_records);
}

void detail::read_remark_evidence(WireReader& in, Evidence& out) {
  if (in.at_end()) return;
  out.findings.runs_without_liveness_property = in.number();
  out.findings.runs_ending_in_recovery = in.number();
  in.counts();
  out.findings.inputs = in.counts();
  if (in.at_end()) return;
  out.findings.by_type.runs = in.number();
  for (const auto member : kTypeCounts) out.findings.by_type.*member = in.counts();
  if (!in.at_end()) out.findings.carried_records = in.counts();
}

void write_story_evidence(WireWriter& out, const StoryEvidence& story) {
  for (const uint64_t runs : {story.runs, story.disturbed, story.as_written}) out.number(runs);
  out.list(story.checks, [&](const auto& entry) {
    out.number(entry.first);
    out.text(entry.second.label);
    out.number(entry.second.held);
    out.number(entry.second.excused);
    out.text(entry.second.ignored_event);
  });
}

StoryEvidence read_story_evidence(WireReader& in) {
  if (in.at_end()) return {};
  StoryEvidence out{in.number(), in.number(), in.number()};
  in.list([&] {
    const uint64_t index = in.number();
    out.checks[index] = {in.text(), in.number(), in.number(), in.text()};
  });
  return out;
}

void write_hashes(WireWriter& out, const ProgramHashes& hashes) {
  out.list(hashes, [&](const auto& entry) {
    out.text(entry.first);
    out.text(entry.second);
  });
}

ProgramHashes read_hashes(WireReader& in) {
  ProgramHashes out;
  if (in.at_end()) return out;
  in.list([&] {
    std::string name = in.text();
    out.emplace(std::move(name), in.text());
  });
  return out;
}

void write_violation(WireWriter& out, const Violation& violation) {
  out.text(violation.property);
  out.text(violation.reason);
  out.number(violation.event);
  out.number(static_cast<uint64_t>(violation.time.ns));
  out.number(violation.node.value);
  out.number(violation.fingerprint);
}

Violation read_violation(WireReader& in) {
  Violation out;
  out.property = in.text();
  out.reason = in.text();
  out.event = in.number();
  out.time.ns = static_cast<int64_t>(in.number());
  out.node.value = static_cast<uint32_t>(in.number());
  out.fingerprint = in.number();
  return out;
}

void write_answer(WireWriter& out, const Site& site, uint64_t value) {
  out.number((static_cast<uint64_t>(site.stream) << 8) | site.aspect);
  out.number((static_cast<uint64_t>(site.a) << 32) | site.b);
  out.number(site.ordinal);
  out.number(value);
}

void read_answer(WireReader& in, Overrides& out) {
  Site site;
  const uint64_t place = in.number();
  site.stream = static_cast<Stream>(place >> 8);
  site.aspect = static_cast<uint8_t>(place);
  const uint64_t pair = in.number();
  site.a = static_cast<uint32_t>(pair >> 32);
  site.b = static_cast<uint32_t>(pair);
  site.ordinal = in.number();
  out[site] = in.number();
}

bool lacks_results(const RunSummary& undecided) {
  return row_of(undecided.undecided_by).lack == RunLack::results;
}

std::string encode_summary(const RunSummary& summary) {
  WireWriter out;
  write_learned(out, summary.learned);
  out.number(static_cast<uint64_t>(summary.verdict));
  out.text(summary.undecided);
  out.list(summary.violations, [&](const Violation& v) { write_violation(out, v); });
  out.number(summary.digest.high);
  out.number(summary.digest.low);
  const StoryCounts& counts = summary.counts;
  for (uint64_t n : {counts.events, counts.faults, counts.operations, counts.nodes}) out.number(n);
  out.counts(summary.probes);
  out.list(summary.swarm, [&](const std::string& drawn) { out.text(drawn); });
  out.list(summary.answered, [&](const auto& a) { write_answer(out, a.first, a.second); });
  out.number(summary.verified ? 1 : 0);
  out.text(summary.divergence);
  out.text(summary.engine.empty() ? kEngineVersion : summary.engine);
  out.list(summary.settings, [&](const std::string& setting) { out.text(setting); });
  write_evidence(out, summary.evidence, summary.program);
  out.text(enum_name(summary.undecided_by));
  out.text(summary.token);
  out.text(summary.arguments);
  write_later_evidence(out, summary.evidence);
  out.text(summary.undecided_signature);
  out.number(summary.can_shrink_undecided ? 1 : 0);
  out.text(enum_name(summary.loss_context));
  write_story_evidence(out, summary.evidence.story);
  for (const Violation& each : summary.violations) out.number(is_sanitizer_report(each) ? 1 : 0);
  write_story_account(out, summary.evidence.story);
  out.counts(summary.evidence.fault_kinds);
  out.number(summary.is_storm ? 1 : 0);
  detail::write_remark_evidence(out, summary.evidence);
  return out.take();
}

RunSummary decode_summary(std::string_view bytes, std::string_view file_engine) {
  WireReader in(bytes);
  RunSummary out;
  read_learned(in, out.learned);
  out.verdict = static_cast<Verdict>(in.number());
  out.undecided = in.text();
  in.list([&] { out.violations.push_back(read_violation(in)); });
  out.digest.high = in.number();
  out.digest.low = in.number();
  StoryCounts& counts = out.counts;
  for (uint64_t* n : {&counts.events, &counts.faults, &counts.operations, &counts.nodes}) {
    *n = in.number();
  }
  out.probes = in.counts();
  in.list([&] { out.swarm.push_back(in.text()); });
  in.list([&] { read_answer(in, out.answered); });
  out.verified = in.number() != 0;
  out.divergence = in.text();
  out.engine = in.at_end() ? std::string(file_engine) : in.text();
  if (out.engine == kEngineVersion) out.engine.clear();
  if (!in.at_end()) in.list([&] { out.settings.push_back(in.text()); });
  out.evidence = read_evidence(in, out.program, out.probes);
  for (auto& [names, runs] : out.evidence.unhandled) runs = 1;  // an old probe counted messages
  if (!in.at_end()) boost::describe::enum_from_string(in.text().c_str(), out.undecided_by);
  if (!in.at_end()) {
    out.token = in.text();
    out.arguments = in.text();
  }
  read_later_evidence(in, out.probes, out.evidence);
  if (!in.at_end()) {
    out.undecided_signature = in.text();
    out.can_shrink_undecided = in.number() != 0;
  }
  if (!in.at_end()) boost::describe::enum_from_string(in.text().c_str(), out.loss_context);
  out.evidence.story = read_story_evidence(in);
  for (Violation& each : out.violations) {
    if (!in.at_end() && in.number() != 0) each.kind = ViolationKind::assertion;
  }
  read_story_account(in, out.evidence.story);
  if (!in.at_end()) out.evidence.fault_kinds = in.counts();
  if (!in.at_end()) out.is_storm = in.number() != 0;
  detail::read_remark_evidence(in, out.evidence);
  out.ended_old_search = out.verdict == Verdict::undecided && !out.engine.empty() &&
                         is_earlier_engine(out.engine, lacks_results(out) ? "0.11" : "0.12");
  return out;
}

}  // namespace ordain
