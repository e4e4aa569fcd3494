#include "sim/explore/campaign/tally.h"

#include <algorithm>

#include "sim/base/named_counts.h"
#include "sim/base/strings.h"
#include "sim/base/text.h"
#include "sim/check/conclusion/account_text.h"
#include "sim/check/sanitizer_violation.h"
#include "sim/explore/campaign/activity.h"
#include "sim/explore/campaign/fault_account.h"
#include "sim/run/export/event_text.h"
#include "sim/run/undecided_label.h"
#include "sim/scenario/always_checked.h"
#include "sim/scenario/in_vain.h"
#include "sim/scenario/lone_command.h"
#include "sim/scenario/story/continuation.h"
#include "sim/scenario/swarm/drawn_story.h"
#include "sim/scenario/swarm/setting_times.h"
#include "sim/story/story.h"
#include "sim/world/driver_node.h"

namespace ordain {
namespace {

Violation label_of_undecided(const RunSummary& summary) {
  return undecided_label(summary.undecided, summary.undecided_signature, summary.counts.events, {});
}

// An assertion, an invariant or a sanitizer can find a real bug before the first operation. The
// clients run only once the cluster has started.
bool may_prevent_start(const DistinctFailure& failure, const std::vector<NodeId>& clients) {
  if (std::count(clients.begin(), clients.end(), failure.violation.node) > 0) return false;
  const std::vector<Violation>& of_run = failure.first.violations;
  if (std::any_of(of_run.begin(), of_run.end(), is_sanitizer_report)) return false;
  const std::string& property = failure.violation.property;
  return !failure.expected && failure.first.evidence.runs > 0 && !had_faults(failure.first) &&
         (property == "no_crash" || property == "becomes_ready" || property == "well_formed" ||
          property == "no_forbidden_log");
}

void add_variant(DistinctFailure::Variant added, DistinctFailure& failure) {
  for (DistinctFailure::Variant& known : failure.variants) {
    if (known.first.loss_context != added.first.loss_context) continue;
    known.count += added.count;
    return;
  }
  failure.variants.push_back(std::move(added));
}

std::string seed_option_of(const RunSummary& run) {
  return run.token.empty() ? std::to_string(run.seed()) : run.token;
}

bool excuses(Tally::Kind kind, VerdictRule rule) {
  if (kind == Tally::Kind::guessed) return rule != VerdictRule::limits;
  const bool is_about_option = rule == VerdictRule::faults;  // see is_demanded()
  return kind == Tally::Kind::shrunk && row_of(rule).lack != RunLack::nothing && !is_about_option;
}

// A test may skip itself by chance, so one run with a test is enough.
void require_some_test(ScenarioOutcome& outcome) {
  std::string line;
  uint64_t idle_runs = 0;
  for (const auto& [name, runs] : outcome.probes) {
    if (!name.starts_with(kRanNoTest)) continue;
    line = name.substr(kRanNoTest.size());
    idle_runs += runs;
  }
  if (idle_runs == 0 || idle_runs < outcome.runs || !outcome.failures.empty()) return;
  outcome.objections.push_back(
      {VerdictRule::results, "the command ran no test: it printed " + to_json(line) +
                                 "; check its filter, and pass the variables that its tests need "
                                 "with --env, or in a Procfile's .env"});
}

// Counts the runs whose rules the user has written. `merge` cannot tell that from the scenario,
// because a report holds the default swarm in its expanded form.
constexpr const char* kOwnRules = "/own_rules";

// A rule of a swarm, or one with "share_of_runs", is absent from many runs. So one that has not
// acted counts only after as many runs as a probe gets, or after a few if no rule has acted.
std::string idle_sampled_faults(const Evidence& sum) {
  constexpr uint64_t kFewRuns = 10;
  if (!sum.fault_kinds.contains(kOwnRules)) return "";
  std::vector<std::string> idle;
  bool has_acted = false;
  for (const auto& [label, runs] : sum.faults) {
    if (!label.starts_with("/swarm/") && !label.starts_with("/faults/")) continue;
    has_acted |= runs > 0;
    if (runs == 0 && !label.ends_with("(heal)") && !label.ends_with("(release)"))
      idle.push_back(label);
  }
  if (idle.empty() || sum.runs < (has_acted ? kRunsToReach : kFewRuns)) return "";
  return join(idle, ", ") + " had no effect in " + count(sum.runs, "run") +
         "; check the time and the trigger, or set /expect/idle_faults=true";
}

}  // namespace

bool has_uncounted_faults(const Scenario& scenario) {
  const auto is_faulty = [](const LinkRule& rule) {
    const LinkConfig& link = rule.config;
    return link.loss.num > 0 || link.duplicate.num > 0 || link.corrupt.num > 0 ||
           link.bursts.every.ns > 0;
  };
  const auto& [all, links] = scenario.network;
  const DiskConfig& disk = scenario.disk;
  const SwarmSpec& swarm = scenario.swarm;
  return all.bursts.every.ns > 0 || std::any_of(links.begin(), links.end(), is_faulty) ||
         disk.write_error.num > 0 || disk.sync_error.num > 0 || disk.capacity > 0 ||
         disk.free_bytes || disk.stuck || swarm.delay || swarm.disk_latency || swarm.skew ||
         swarm.drift_ppm || !scenario.overrides.empty();
}

bool ends_search(const RunSummary& failure) {
  if (failure.verdict != Verdict::undecided || failure.ended_old_search) return true;
  return is_unfinished(failure) && !lacks_results(failure);
}

bool is_incidental(const DistinctFailure& failure, const ScenarioOutcome& outcome) {
  const std::string& property = failure.violation.property;
  return outcome.expects_violation && !failure.expected && !failure.is_undecided() &&
         !is_always_checked(property) && !is_listed(property, {"no_hang", "no_exception"});
}

bool ends_search(const ScenarioOutcome& outcome) {
  constexpr uint64_t kFirstRuns = 10;
  uint64_t undecided = 0;
  bool are_idle = true;
  for (const DistinctFailure& failure : outcome.failures) {
    if (is_incidental(failure, outcome)) continue;
    if (ends_search(failure.first)) return true;
    // Too many Byzantine servers leave liveness undecided, but safety is still being tested.
    if (failure.first.undecided_by == VerdictRule::liveness &&
        outcome.evidence.faults.contains("byzantine"))
      continue;
    undecided += failure.count;
    are_idle &= lacks_results(failure.first);
  }
  const bool has_first_runs = outcome.runs == kFirstRuns && outcome.span <= kFirstRuns;
  return has_first_runs && undecided >= kFirstRuns && !are_idle;
}

bool has_violation(const ScenarioOutcome& outcome) {
  return std::any_of(outcome.failures.begin(), outcome.failures.end(),
                     [](const DistinctFailure& failure) { return !failure.is_undecided(); });
}

Tally::Tally(const Scenario& scenario, Kind kind)
    : kind_(kind),
      input_{scenario.nodes.subject()},
      expect_(scenario.expect),
      draws_settings_(scenario.tree.at_pointer("/swarm/config") != nullptr),
      is_lone_command_(is_lone_command(scenario)) {
  if (input_.subject == TestSubject::cluster) cluster_clients_ = scenario.nodes.clients();
  outcome_.name = scenario.name;
  outcome_.expects_violation = kind == Kind::search && expect_.verdict == Verdict::violation;
  input_.is_single_run = kind == Kind::single || kind == Kind::shrunk;
  for (const ScenarioGroup& group : scenario.groups) {
    input_.group_work.push_back(work_of_group(group.name, true));
    input_.group_work.push_back(work_of_group(group.name, false));
  }
  input_.has_uncounted_faults = has_uncounted_faults(scenario);
  input_.takes_clients = !scenario.groups.back().plan.workload.empty();
  input_.has_disk_budget = scenario.disk.budget != 0;
  const Value* blocked = scenario.tree.at_pointer("/expect/blocked");
  const bool only_driver = driver_node(scenario.nodes).valid() && scenario.nodes[0].clients == 0;
  input_.may_be_blocked = only_driver || (blocked != nullptr && blocked->flag);
  input_.story_has_checks =
      scenario.story ? scenario.story->has_checks() : draws_story(scenario.tree);
  input_.has_continuation = has_continuation(scenario.tree);
  input_.checks_liveness = scenario.liveness.on;
  input_.may_be_blocked |= input_.story_has_checks;
  // A story need not concern every property.
  input_.needs_inputs = kind == Kind::search || (kind == Kind::seeds && !scenario.story) ||
                        (input_.subject == TestSubject::cluster && scenario.repro() == nullptr);
  take_demands(scenario);
  if (kind != Kind::search) return;
  reach_ = scenario.reach;
  const SettingTime* time = setting_beyond_faults(scenario);
  if (time != nullptr && scenario.unexpanded && time->length < kMaxDuration &&
      scenario.unexpanded->find("duration") == nullptr)
    input_.time_beyond_faults = time->text();
}

// Notes the faults and entries that must act in some run.
void Tally::take_demands(const Scenario& scenario) {
  input_.may_be_idle = input_.is_single_run && (is_staged(scenario) || is_sampled(scenario));
  if (scenario.has_chosen_faults) return;
  const bool is_written = !is_staged(scenario), is_seed_of_swarm = is_written && input_.may_be_idle;
  mistakes_ = scenario_mistakes(scenario);
  demands_named_kinds_ = (is_written || scenario.requested.has_options) &&
                         (!input_.is_single_run || !scenario.requested.are_sampled);
  demands_written_faults_ = !is_seed_of_swarm && !expects_idle_faults(scenario);
  demands_sampled_faults_ = is_written && demands_written_faults_ &&
                            input_.subject == TestSubject::protocol && !scenario.unexpanded &&
                            scenario.requested.rows.empty();
  if (is_seed_of_swarm || !scenario.story || scenario.story->is_drawn) return;
  for (uint32_t i = 0; i < scenario.story->entries.size(); ++i) {
    const StoryEntry& entry = scenario.story->entries[i];
    const auto& fault = entry.fault.example;
    if (entry.kind == StoryEntry::Kind::wait || (fault && may_find_nothing(fault->action)) ||
        !is_demanded(scenario, scenario.story->pointer(i)))
      continue;
    input_.demanded_entries.push_back(i);
    if (entry.is_check()) demanded_checks_.push_back(i);
  }
}

bool Tally::is_failure(const RunSummary& summary) const {
  if (summary.verdict == Verdict::undecided && excuses(kind_, summary.undecided_by)) return false;
  if (kind_ != Kind::search) return !expect_.met(summary.verdict, summary.violations);
  return !summary.violations.empty() ||
         (summary.verdict == Verdict::undecided && expect_.verdict != Verdict::undecided);
}

void Tally::add(const RunSummary& summary) {
  ++outcome_.runs;
  outcome_.span = std::max(outcome_.span, summary.index() + 1);
  outcome_.events += summary.counts.events;
  outcome_.evidence.add(summary.evidence);
  if (demands_sampled_faults_) ++outcome_.evidence.fault_kinds[kOwnRules];
  if (summary.counts.nodes > 0) ++outcome_.evidence.cluster_sizes[summary.counts.nodes];
  outcome_.verified += summary.verified ? 1 : 0;
  add_counts(outcome_.probes, summary.probes, [](uint64_t times) { return times > 0 ? 1U : 0U; });
  if (!summary.divergence.empty()) {
    outcome_.nondeterministic.emplace_back(summary.seed(), summary.divergence);
  }
  if (!is_failure(summary)) return;
  for (const Violation& violation : summary.violations) {
    DistinctFailure& failure = add_failure(violation, summary, 1);
    if (is_lone_command_) failure.seeds.push_back(seed_option_of(summary));
  }
  if (summary.verdict == Verdict::undecided) add_failure(label_of_undecided(summary), summary, 1);
  if (summary.verdict == Verdict::pass && missed_.runs++ == 0) missed_.seed = summary.seed();
}

void Tally::add(const ScenarioOutcome& block) {
  outcome_.runs += block.runs;
  outcome_.span = std::max(outcome_.span, block.span);
  outcome_.events += block.events;
  outcome_.evidence.add(block.evidence);
  outcome_.verified += block.verified;
  add_counts(outcome_.probes, block.probes);
  for (const auto& differed : block.nondeterministic) {
    outcome_.nondeterministic.push_back(differed);
  }
  for (const DistinctFailure& failure : block.failures) {
    uint64_t own = failure.count;
    for (const DistinctFailure::Variant& variant : failure.variants) own -= variant.count;
    std::vector<std::string>& seeds = add_failure(failure.violation, failure.first, own).seeds;
    seeds.insert(seeds.end(), failure.seeds.begin(), failure.seeds.end());
    if (is_lone_command_ && failure.seeds.empty() && !failure.is_undecided())
      seeds.push_back(seed_option_of(failure.first));  // a report before engine 0.15
    for (const auto& each : failure.variants) add_failure(each.violation, each.first, each.count);
  }
}

DistinctFailure& Tally::add_failure(const Violation& violation, const RunSummary& summary,
                                    uint64_t count) {
  // A command's log may end in another way in each run. All later endings then count as one.
  constexpr size_t kMostEndings = 30;
  const uint64_t ending = is_lone_command_ ? ending_of_output(violation) : 0;
  size_t other_endings = 0;
  for (DistinctFailure& known : outcome_.failures) {
    if (known.violation.fingerprint != violation.fingerprint ||
        known.first.verdict != summary.verdict ||
        (known.ending != ending && other_endings++ < kMostEndings))
      continue;
    known.count += count;
    if (summary.loss_context != known.first.loss_context)
      add_variant({violation, summary, count}, known);
    return known;
  }
  const bool expected = expect_.verdict == Verdict::violation &&
                        summary.verdict != Verdict::undecided &&
                        (expect_.violates.empty() || expect_.violates == violation.property);
  outcome_.failures.push_back({violation, summary, count, expected, ""});
  DistinctFailure& added = outcome_.failures.back();
  added.ending = ending;
  added.is_duplicate = other_endings == kMostEndings;  // no one run stands for them
  return added;
}

// A run counts only the probes that its configuration allows. A failure outranks a missed probe,
// and may be the reason for it.
void Tally::check_reach() {
  bool ruled_out = false;
  for (const std::string& name : reach_) {
    const auto probe = outcome_.probes.find(name);
    if (probe != outcome_.probes.end() && probe->second > 0) continue;
    outcome_.unreached.push_back(name);
    ruled_out |= probe == outcome_.probes.end() && !draws_settings_;
  }
  outcome_.reach_missed = outcome_.as_expected && !outcome_.unreached.empty() &&
                          (outcome_.runs >= kRunsToReach || ruled_out);
  if (!outcome_.reach_missed) return;
  outcome_.objections.push_back(
      {VerdictRule::reach,
       count(outcome_.runs, "run") + " did not reach " + join(outcome_.unreached, ", ")});
}

void Tally::apply_campaign_rules() {
  const Evidence& sum = outcome_.evidence;
  input_.evidence = &sum;
  // A story's account tells more about an entry that is idle for both.
  const bool has_idle_entry =
      sum.story.account && !idle_entries(*sum.story.account, input_.demanded_entries).empty();
  if (demands_written_faults_ && !has_idle_entry) input_.idle_fault = idle_written_faults(sum);
  if (demands_written_faults_ && !has_idle_entry && input_.idle_fault.empty())
    input_.idle_fault = idle_sampled_faults(sum);
  if (demands_named_kinds_ && input_.idle_fault.empty()) input_.idle_fault = idle_named_kinds(sum);
  outcome_.objections = apply_rules(input_, RuleScope::campaign, RuleScope::campaign);
  std::erase_if(outcome_.objections,
                [&](const VerdictReason& reason) { return excuses(kind_, reason.rule); });
}

ScenarioOutcome Tally::finish() {
  auto& failures = outcome_.failures;
  auto& objections = outcome_.objections;
  const uint64_t runs = outcome_.runs;
  const auto is_expected = [](const DistinctFailure& failure) { return failure.expected; };
  if (kind_ == Kind::search && std::any_of(failures.begin(), failures.end(), is_expected)) {
    for (auto& failure : failures) failure.expected |= is_incidental(failure, outcome_);
  }
  if (input_.subject == TestSubject::cluster && outcome_.evidence.ok == 0) {
    for (auto& failure : failures)
      failure.prevents_start = may_prevent_start(failure, cluster_clients_);
  }
  const bool wants_violation = expect_.verdict == Verdict::violation;
  const bool found_none =
      wants_violation ? failures.empty() : outcome_.evidence.passing_runs == runs;
  const bool is_missed = kind_ != Kind::search
                             ? missed_.runs > 0
                             : expect_.verdict != Verdict::pass && runs > 0 && found_none;
  if (is_missed) {
    missed_.text = (wants_violation ? "no violation in " : "no undecided result in ") +
                   count(missed_.runs > 0 ? missed_.runs : runs, "run") +
                   ", but the scenario expects one";
    objections.push_back(missed_);
  } else if (expect_.verdict == Verdict::pass && failures.empty() && runs > 0 &&
             outcome_.evidence.runs == runs &&
             (kind_ != Kind::shrunk || outcome_.evidence.passing_runs > 0)) {
    apply_campaign_rules();
  }
  outcome_.as_expected =
      runs > 0 && !is_missed && std::all_of(failures.begin(), failures.end(), is_expected);
  if (const StoryEvidence& story = outcome_.evidence.story;
      wants_violation && outcome_.as_expected && story.account && story.disturbed == 0) {
    if (std::string idle = idle_entries(*story.account, demanded_checks_); !idle.empty())
      objections.push_back({VerdictRule::story, std::move(idle)});
  }
  if (!mistakes_.empty() && runs > 0) {  // they are the cause of what these rules would say
    std::erase_if(objections, [](const VerdictReason& reason) {
      return reason.rule == VerdictRule::faults || reason.rule == VerdictRule::story;
    });
    objections.push_back({VerdictRule::scenario, mistakes_.front().text()});
  }
  require_some_test(outcome_);
  check_reach();
  outcome_.as_expected &= objections.empty();
  return std::move(outcome_);
}

}  // namespace ordain
