#include "protocols/cluster/judge_history.h"

#include "sim/base/error.h"
#include "sim/check/named_call.h"
#include "sim/check/verdict/recording.h"

namespace ordain::cluster {
namespace {

const check::NamedCall& call_of(const OpRecord& record) { return *check::named_call(record.op); }

void report_malformed(const OpRecord& at, const std::string& reason, const char* kind,
                      Report& report) {
  report.violated("well_formed", call_of(at).text + ": " + reason, at.event, at.time, at.client,
                  kind);
}

// Each record is one line of the history.
void report_refusal(const std::vector<OpRecord>& history, const Problem& problem, Report& report) {
  if (problem.line == 0 || problem.line > history.size()) {
    return report.undecided(kConsistent,
                            "the cluster file's \"check\" does not fit: " + problem.text());
  }
  report_malformed(history[problem.line - 1],
                   Problem{"", problem.message, problem.allowed, problem.suggestion}.text(),
                   "model", report);
}

}  // namespace

void judge_history(const std::vector<OpRecord>& history, const HistoryCheck& how, uint32_t servers,
                   Report& report, check::verdict::TestRule rule, EngineRules rules) {
  check::verdict::Recording recording;
  for (const OpRecord& record : history) {
    if (call_of(record).key.is_nil() != call_of(history.front()).key.is_nil()) {
      return report_malformed(record, "either all operations have a \"key\", or none", "keys",
                              report);
    }
    recording.add(record);
  }
  HistoryCheck plan = how;
  plan.servers = servers;
  try {
    recording.report(judge_test(rule, recording.history(plan)), kConsistent, report, rules);
  } catch (const InputError& error) {
    report_refusal(history, error.problems().front(), report);
  }
}

}  // namespace ordain::cluster
