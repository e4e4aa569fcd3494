#include "sim/check/conclusion/conclusion.h"

#include <algorithm>
#include <set>

#include "sim/base/json_writer.h"
#include "sim/base/named_counts.h"
#include "sim/check/conclusion/listed_names.h"
#include "sim/check/conclusion/rules.h"
#include "sim/core/story_account.h"

namespace ordain {

std::string_view api::name_of(Status status) {
  return status == Status::passed             ? "PASSED"
         : status == Status::failed           ? "FAILED"
         : status == Status::nondeterministic ? "NONDETERMINISTIC"
         : status == Status::undecided        ? "UNDECIDED"
                                              : "INTERRUPTED";
}

std::vector<std::string> never_counted(const std::map<std::string, uint64_t>& counts) {
  std::vector<std::string> out;
  for (const auto& [name, times] : counts) {
    if (times == 0) out.push_back(name);
  }
  return out;
}

void StoryEvidence::add(const StoryEvidence& more) {
  runs += more.runs;
  disturbed += more.disturbed;
  as_written += more.as_written;
  for (const auto& [index, check] : more.checks) {
    Check& sum = checks[index];
    sum = {check.label, sum.held + check.held, sum.excused + check.excused,
           std::max(sum.ignored_event, check.ignored_event)};  // whatever the order of the runs
  }
  if (!more.account) return;
  if (!account) {
    account = more.account;
    return;
  }
  if (account.use_count() > 1) account = std::make_shared<StoryAccount>(*account);
  account->add(*more.account);
}

void Evidence::add(const Evidence& more) {
  story.add(more.story);
  findings.add(more.findings);
  for (const auto member : kEvidenceCounts) this->*member += more.*member;
  longest_recovery = std::max(longest_recovery, more.longest_recovery);
  watched_runs += more.watched_runs;
  runs_with_input += more.runs_with_input;
  passing_runs += more.passing_runs;
  runs_with_messages += more.runs_with_messages;
  runs_with_facts += more.runs_with_facts;
  runs_with_elections += more.runs_with_elections;
  runs_without_model += more.runs_without_model;
  explored_operations = explored_operations || more.explored_operations;
  runs_with_step_counts += more.runs_with_step_counts;
  for (const auto member : kStepCounts) add_counts(this->*member, more.*member);
  add_counts(known_failures, more.known_failures);
  add_counts(faults, more.faults);
  add_counts(fault_kinds, more.fault_kinds);
  add_counts(operations, more.operations);
  add_counts(damage, more.damage);
  add_counts(unhandled, more.unhandled);
  add_counts(cluster_sizes, more.cluster_sizes);
}

std::vector<std::string> Evidence::faults_without_effect() const {
  return never_counted(listed_faults(faults, damage));
}

api::Status Conclusion::status() const {
  return reasons.empty() ? api::Status::passed : row_of(reasons.front().rule).status;
}

void Conclusion::add(const VerdictReason& reason) {
  const api::Status before = status();
  const auto is_later = [&](const VerdictReason& known) { return known.rule > reason.rule; };
  reasons.insert(std::find_if(reasons.begin(), reasons.end(), is_later), reason);
  if (status() != before) summary = reason.text;
}

void Conclusion::add(const Conclusion& part) {
  for (const VerdictReason& reason : part.reasons) add(reason);
  evidence.add(part.evidence);
}

const VerdictReason* Conclusion::first_of_a_run() const {
  const auto found =
      std::find_if(reasons.begin(), reasons.end(), [](auto& r) { return r.runs > 0; });
  return found == reasons.end() ? nullptr : &*found;
}

std::string Conclusion::uncounted_reasons() const {
  std::string out;
  std::set<VerdictRule> seen{VerdictRule::completion};  // its status says enough
  for (const VerdictReason& reason : reasons) {
    if (reason.runs == 0 && seen.insert(reason.rule).second) out += "; " + reason.text;
  }
  return out;
}

void Conclusion::write_members(JsonWriter& out) const {
  out.field("status", status());
  out.key("reasons");
  out.begin_array();
  for (const VerdictReason& reason : reasons) {
    out.begin_object();
    out.field("rule", reason.rule);
    if (!reason.property.empty()) out.field("property", reason.property);
    out.field("text", reason.text);
    out.end_object();
  }
  out.end_array();
}

}  // namespace ordain
