#include "sim/check/conclusion/rules.h"

#include "sim/base/strings.h"
#include "sim/base/text.h"
#include "sim/check/conclusion/account_text.h"
#include "sim/check/conclusion/successes.h"

namespace ordain {
namespace check::objections {
namespace {

std::string responses(const RuleInput& in) {
  return in.is_unanswered ? "no request of a client was ever answered" : "";
}

std::string disk_faults(const RuleInput& in) {
  if (!in.has_disk_faults || in.ok_before_healing > 0) return "";
  return "no operation succeeded before the disk faults ended, so they tested nothing; make them "
         "rarer or shorter, or let them begin later";
}

std::string after_healing(const RuleInput& in) {
  if (!in.has_faults || in.ok_after_healing > 0) return "";
  return "no operation succeeded after the faults ended; the servers must recover, and the clients "
         "must go on until they read \"final\", or make a final read";
}

constexpr const char* kSlowStart =
    R"(; raise --time-limit, or give a server that starts slowly "ports" or "ready" in a )"
    R"(cluster file, or raise that file's "startup")";

// Faults may block a correct cluster for a whole run, so `progress` judges such runs together.
std::string before_healing(const RuleInput& in) {
  if (in.ok_before_healing > 0 || in.has_faults) return "";
  if (in.ok_after_healing == 0) return "";
  return std::string("the first operation succeeded only after the time limit") + kSlowStart;
}

std::string damage(const RuleInput& in) {
  const std::vector<std::string> missed = never_counted(in.evidence->damage);
  if (missed.empty()) return "";
  return "the faults did no damage to " + join(missed, ", ") +
         (in.has_disk_budget ? "; check the file pattern, or try more runs"
                             : ", because /disk/budget is 0");
}

bool may_show_blocking(const RuleInput& in) {
  return in.subject == TestSubject::protocol && in.may_be_idle;
}

std::string progress(const RuleInput& in) {
  const Evidence& sum = *in.evidence;
  const bool needs_healing = in.has_uncounted_faults || !sum.faults.empty() || !sum.damage.empty();
  if (in.may_be_blocked || may_show_blocking(in) || (sum.ok > 0 && !needs_healing)) return "";
  const uint64_t blocked = sum.runs_without_ok + sum.runs_ok_only_after_healing;
  if (sum.invoked == 0 || blocked < sum.runs) return "";
  if (in.subject == TestSubject::cluster && needs_healing) {
    return std::string("no operation succeeded before the faults ended, so they tested nothing") +
           kSlowStart;
  }
  return "no operation succeeded before healing; run longer, with more operations or fewer faults, "
         "or set /expect/blocked=true";
}

// In a few runs, every cas or acquire may be refused by chance.
std::string every_kind(const RuleInput& in) {
  constexpr uint64_t kFewestRuns = 10;
  std::vector<std::string> kinds = in.evidence->operations_without_success();
  std::erase_if(kinds, [&](const std::string& kind) { return is_listed(kind, in.group_work); });
  if (kinds.empty() || in.evidence->watched_runs < kFewestRuns) return "";
  if (in.may_be_blocked || !progress(in).empty()) return "";
  return "no " + join(kinds, " or ") +
         " succeeded in any run; if that is intended, set /expect/blocked=true";
}

bool had_only_one_server(const Evidence& sum) {
  return sum.cluster_sizes.size() == 1 && sum.cluster_sizes.contains(1);
}

// A protocol without a workload may need no message: it computes a placement, or has one node. The
// servers of other protocols poll and report facts even if idle, so only their elections count.
std::string idle_cluster(const RuleInput& in) {
  const Evidence& sum = *in.evidence;
  if (in.may_be_blocked || sum.ok > 0 || sum.watched_runs == 0) return "";
  if (sum.explored_operations) {
    return "no operation succeeded on any path; raise --depth if it cut the paths, or else other "
           "bounds, such as --timeouts, or set /expect/blocked=true";
  }
  if (sum.invoked > 0) return "";  // `progress` decides
  const bool is_silent = sum.runs_with_messages == 0;
  const bool has_facts = sum.runs_with_facts > 0;
  const bool is_checked = has_facts || !sum.properties_had_no_input();
  if (!in.takes_clients) {
    if (!is_silent || has_facts || (is_checked && had_only_one_server(sum))) return "";
    return "no message was sent, and no property received a fact; if that is intended, set "
           "/expect/blocked=true";
  }
  // A custom client may report facts instead of operations.
  const bool has_clients = sum.runs_without_ok > 0;
  const bool elects = sum.runs_with_elections > 0 && (!is_silent || had_only_one_server(sum));
  if (is_checked && (elects || (has_clients && !is_silent))) return "";
  return std::string("no client ran an operation, so the properties had too little to check; ") +
         (has_clients ? "if that is intended," : "add \"clients\", or") +
         " set /expect/blocked=true";
}

std::string blocked_groups(const RuleInput& in) {
  std::vector<std::string> work = in.evidence->operations_without_success();
  std::erase_if(work, [&](const std::string& kind) { return !is_listed(kind, in.group_work); });
  if (work.empty() || in.may_be_blocked || !progress(in).empty()) return "";
  const std::string more = " (" + std::to_string(work.size()) + " groups are blocked)";
  return "no " + work.front() + " succeeded" + (work.size() == 1 ? "" : more);
}

std::string missing_input(const RuleInput& in) {
  if (std::string text = idle_cluster(in); !text.empty()) return text;
  const std::string blocked = may_show_blocking(in) ? "" : blocked_groups(in);
  return blocked.empty() ? "" : blocked + "; if that is intended, set /expect/blocked=true";
}

std::string time_scales(const RuleInput& in) {
  if (in.time_beyond_faults.empty()) return "";
  return "no fault outlasted " + in.time_beyond_faults +
         "; shorten it for this test, or set /duration to choose the runs' length yourself";
}

std::string property_input(const RuleInput& in) {
  const detail::Findings& found = in.evidence->findings;
  if (!in.needs_inputs && !found.is_exhaustive) return "";
  if (in.may_be_blocked && !in.story_has_checks) return "";
  return detail::missing_inputs_text(found.inputs, in.subject);
}

std::string faults(const RuleInput& in) { return in.idle_fault; }

// Without a continuation, the run itself is undecided if it ends before an expectation.
std::string unjudged_expectations(const RuleInput& in) {
  const StoryEvidence& sum = in.evidence->story;
  if (!in.has_continuation || sum.disturbed > 0 || in.evidence->passing_runs == 0) return "";
  std::vector<std::string> labels;
  for (const auto& [index, check] : sum.checks) {
    if (check.held == 0 && check.excused == 0) labels.push_back(check.label);
  }
  if (labels.empty()) return "";
  const std::string more = " and " + std::to_string(labels.size() - 1) + " more";
  return "the continued run ended before it checked the expectation of " + labels.front() +
         (labels.size() == 1 ? "" : more) + "; set a later /continuation/until";
}

std::string cancelled_liveness(const RuleInput& in) {
  const Evidence& sum = *in.evidence;
  if (in.is_single_run || !in.has_continuation || !in.checks_liveness) return "";
  if (sum.recovered_runs + sum.findings.runs_without_liveness_property > 0) return "";
  return R"("continuation" cancelled the liveness check in every run; )"
         R"(remove that key, or set "liveness" to false)";
}

// The saved runs of an older engine do not say what held in them.
std::string story(const RuleInput& in) {
  const StoryEvidence& sum = in.evidence->story;
  if (sum.account) {
    if (std::string text = unexercised_requirements(*sum.account); !text.empty()) return text;
    if (std::string text = idle_entries(*sum.account, in.demanded_entries); !text.empty())
      return text;
  }
  if (in.may_be_idle) return unjudged_expectations(in);
  if (sum.runs < in.evidence->runs) return "";
  std::vector<std::string> labels;
  for (const auto& [index, check] : sum.checks) {
    if (check.held == 0) labels.push_back(check.label);
  }
  if (labels.empty()) return "";
  return (labels.size() == 1 ? "the expectation of " : "the expectations of ") +
         join(labels, ", ") + " held in no run" +
         (sum.disturbed == sum.runs
              ? ", and every run was disturbed; try more runs, or fewer faults"
              : "; try more runs");
}

using Id = VerdictRule;
using At = RuleScope;
using Lack = RunLack;
using enum api::Status;
using enum RuleRow::Subjects;

constexpr RuleRow kRules[] = {
    {Id::determinism, nondeterministic},
    {Id::completion, interrupted},
    {Id::properties, failed},
    {Id::expectation, failed},
    {Id::replay, failed},
    {Id::limits, undecided},
    {Id::checkers, undecided},
    {Id::liveness, undecided, At::campaign, all, Lack::nothing, cancelled_liveness},
    {Id::results, undecided, At::reported, all, Lack::results},
    {Id::operations, undecided, At::input, programs, Lack::results, operations},
    {Id::some_success, undecided, At::input, programs, Lack::results, some_success},
    {Id::timely_lines, undecided, At::input, cluster, Lack::results, timely_lines},
    {Id::servers_answer, undecided, At::history, workload, Lack::recovery, silence},
    {Id::updates, undecided, At::history, programs, Lack::results, updates},
    {Id::every_function, undecided, At::history, programs, Lack::results, every_function},
    {Id::changing_cas, undecided, At::history, workload, Lack::results, changing_cas},
    {Id::closing_operations, undecided, At::history, workload, Lack::recovery, closing},
    {Id::old_keys, undecided, At::history, workload, Lack::recovery, old_keys},
    {Id::final_reads, undecided, At::history, programs, Lack::recovery, final_reads},
    {Id::recovery, undecided, At::reported, cluster, Lack::recovery},
    {Id::updates_recover, undecided, At::recovery, workload, Lack::recovery, read_only},
    {Id::responses, undecided, At::run, all, Lack::results, responses},
    {Id::disk_faults, undecided, At::run, programs, Lack::results, disk_faults},
    {Id::after_healing, undecided, At::run, cluster, Lack::recovery, after_healing},
    {Id::before_healing, undecided, At::run, cluster, Lack::results, before_healing},
    {Id::reach, undecided},
    {Id::damage, undecided, At::campaign, programs, Lack::nothing, damage},
    {Id::progress, undecided, At::campaign, all, Lack::results, progress},
    {Id::every_kind, undecided, At::campaign, protocol, Lack::results, every_kind},
    {Id::input, undecided, At::campaign, protocol, Lack::results, missing_input},
    {Id::time_scales, undecided, At::campaign, protocol, Lack::nothing, time_scales},
    {Id::property_input, undecided, At::campaign, all, Lack::results, property_input},
    {Id::faults, undecided, At::campaign, all, Lack::results, faults},
    {Id::story, undecided, At::campaign, all, Lack::results, story},
    {Id::scenario, undecided, At::reported, all, Lack::results},
};

bool applies(const RuleRow& row, const RuleInput& in) {
  return (row.subjects >> static_cast<int>(in.subject) & 1) != 0;
}

}  // namespace
}  // namespace check::objections

const RuleRow& row_of(VerdictRule rule) {
  return check::objections::kRules[static_cast<int>(rule)];
}

std::vector<VerdictReason> apply_rules(const RuleInput& input, RuleScope first, RuleScope last) {
  std::vector<VerdictReason> out;
  for (const RuleRow& row : check::objections::kRules) {
    if (row.scope < first || row.scope > last || !check::objections::applies(row, input)) continue;
    if (std::string text = row.objection(input); !text.empty()) out.push_back({row.rule, text});
  }
  return out;
}

}  // namespace ordain
