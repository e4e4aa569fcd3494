#include "protocols/cluster/judge_history.h"

#include <algorithm>

#include "sim/base/error.h"
#include "sim/base/strings.h"
#include "sim/check/declared_model.h"
#include "sim/check/model/model.h"
#include "sim/check/named_call.h"
#include "sim/check/verdict/check_isolation.h"
#include "sim/check/verdict/no_model.h"
#include "sim/check/verdict/recording.h"
#include "sim/check/workload/workload.h"

namespace ordain::cluster {
namespace {

const check::NamedCall& call_of(const OpRecord& record) { return *check::named_call(record.op); }

void report_malformed(const OpRecord& at, const std::string& reason, const char* kind,
                      Report& report) {
  report.violated("well_formed", call_of(at).text + ": " + reason, at.event, at.time, at.client,
                  kind);
}

bool has_own_name(const OpRecord& record) {
  return check::verb_of(call_of(record).f) == check::Verb::Unknown;
}

bool fits_no_model(const OpRecord& record) {
  return has_own_name(record) && !check::workload::workload_with(call_of(record).f);
}

constexpr const char* kOwnOperationsAdvice =
    R"(for custom operations, remove "check" from the cluster file)";

// An unknown operation comes first, because no choice of keys would make it fit.
void report_mixed_keys(const std::vector<OpRecord>& history, const OpRecord& at,
                       const std::string& model, Report& report) {
  const auto own = std::find_if(history.begin(), history.end(), fits_no_model);
  if (model.empty() || own == history.end())
    return report_malformed(at, "either all operations have a \"key\", or none", "keys", report);
  // Saved repros have the signature "keys" in their fingerprints.
  report_malformed(
      *own,
      "the model " + model + " has no operation " + call_of(*own).f + "; " + kOwnOperationsAdvice,
      "keys", report);
}

// Each record is one line of the history.
void report_refusal(const std::vector<OpRecord>& history, const Problem& problem,
                    const std::string& model, Report& report) {
  if (problem.line == 0 || problem.line > history.size()) {
    return report.undecided(kConsistent,
                            "the cluster file's \"check\" does not fit: " + problem.text());
  }
  const OpRecord& at = history[problem.line - 1];
  Problem shown{"", problem.message, problem.allowed, problem.suggestion};
  if (!model.empty() && fits_no_model(at) && shown.suggestion.empty())
    shown.suggestion = kOwnOperationsAdvice;
  report_malformed(at, shown.text(), "model", report);
}

bool is_decided_by_final_reads(const std::string& model) {
  return check::is_polled_model(model) || model == "total-queue" || model == "set-full";
}

bool observes(const OpRecord& record) {
  return record.op.phase == OpPhase::ok &&
         !is_listed(call_of(record).f, {"write", "add", "enqueue"});
}

// Enough operations must have succeeded, whatever checks them.
Judged judge_successes(const check::verdict::Recording& recording, const HistoryCheck& plan,
                       Report& report) {
  const check::History history = recording.history(plan);
  const auto input = rule_on_successes(history, plan, RuleScope::input, RuleScope::input);
  recording.report(input, kConsistent, report);
  if (input.lacks_results) return Judged::unusable;
  recording.report(rule_on_successes(history, plan, RuleScope::history, RuleScope::history),
                   kConsistent, report);
  return Judged::without_model;
}

}  // namespace

bool may_lack_model(const HistoryCheck& how) { return how.as_map().items().empty(); }

Judged judge_history(const std::vector<OpRecord>& history, const HistoryCheck& how,
                     uint32_t servers, Report& report, check::verdict::TestRule rule,
                     bool is_own_workload, bool needs_results) {
  const bool is_prefix = rule == check::verdict::TestRule::prefix;
  check::verdict::Recording recording;
  for (const OpRecord& record : history) recording.add(record);
  HistoryCheck plan = how;
  plan.servers = servers;
  if (how.model == check::verdict::kNoModel)
    return is_prefix || !needs_results ? Judged::without_model
                                       : judge_successes(recording, plan, report);

  const bool is_guessed = how.model.empty() && !check::verdict::is_isolation_property(how.property);
  Report misfit;
  Report& refusals = is_guessed ? misfit : report;
  const auto other_keys = std::find_if(history.begin(), history.end(), [&](const OpRecord& record) {
    return call_of(record).key.is_nil() != call_of(history.front()).key.is_nil();
  });
  try {
    if (other_keys == history.end() || check::is_polled_model(how.model)) {
      auto ruling = judge_test(rule, recording.history(plan));
      if (may_lack_model(how) && ruling.kind == check::verdict::Ruling::Kind::violated) {
        const std::string advice =
            "Ordain inferred the model from the operations' names. If they mean "
            R"(something else, set "check": {"model": "none"}.)";
        if (is_own_workload) {
          // An undecided result shows only its first line.
          ruling.kind = check::verdict::Ruling::Kind::undecided;
          ruling.reason = ruling.reason.substr(0, ruling.reason.find('\n')) + ' ' + advice +
                          " If the model is right, name it there, and this run fails.";
        } else {
          ruling.reason += '\n' + advice;
        }
      }
      const bool lacks_reads = ruling.kind == check::verdict::Ruling::Kind::undecided &&
                               (is_decided_by_final_reads(how.model) ||
                                std::none_of(history.begin(), history.end(), observes));
      if (needs_results || !(ruling.lacks_results || lacks_reads))
        recording.report(ruling, kConsistent, report);
      return Judged::by_model;
    }
    report_mixed_keys(history, *other_keys, how.model, refusals);
  } catch (const InputError& error) {
    report_refusal(history, error.problems().front(), how.model, refusals);
  }
  if (!is_guessed || is_prefix) return Judged::by_model;
  // With standard names only, a faulty server's garbage must not turn the model off.
  if (may_lack_model(how) && std::any_of(history.begin(), history.end(), has_own_name))
    return judge_successes(recording, plan, report);
  report.undecided(kConsistent,
                   misfit.violations().empty()
                       ? misfit.undecided_cause().reason
                       : "the operations do not fit the inferred model, so give the cluster file's "
                         R"("check" a "model", which may be "none": )" +
                             misfit.violations().front().reason);
  return Judged::by_model;
}

}  // namespace ordain::cluster
