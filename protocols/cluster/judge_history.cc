#include "protocols/cluster/judge_history.h"

#include <algorithm>
#include <map>

#include "sim/base/error.h"
#include "sim/base/text.h"
#include "sim/check/named_call.h"
#include "sim/check/verdict/check_judgement.h"
#include "sim/run/export/history.h"

namespace ordain::cluster {
namespace {

using check::verdict::Anomaly;
using check::verdict::Answer;
using check::verdict::Judgement;

constexpr uint64_t kMostCheckerSteps = 50'000'000;
constexpr size_t kLongestExplanationLine = 400, kMostTimedOperations = 4;

const check::NamedCall& call_of(const OpRecord& record) { return *check::named_call(record.op); }

void report_malformed(const OpRecord& at, const std::string& reason, const char* kind,
                      Report& report) {
  report.violated("well_formed", call_of(at).text + ": " + reason, at.event, at.time, at.client,
                  kind);
}

// Returns why no verdict on this history would mean anything, or "".
std::string why_unusable(const std::vector<OpRecord>& history) {
  if (history.empty()) return "no client has printed an operation; flush each line";
  std::map<std::pair<NodeId, uint64_t>, Time> invoked;
  uint64_t succeeded = 0, instant = 0;
  std::string error;
  for (const OpRecord& record : history) {
    const Time began =
        invoked.try_emplace({record.client, record.op.number}, record.time).first->second;
    if (!call_of(record).error.is_nil()) error = "; the last error was " + call_of(record).text;
    if (record.op.phase != OpPhase::ok) continue;
    ++succeeded;
    instant += began == record.time ? 1 : 0;
  }
  if (succeeded == 0) return "no operation succeeded" + error;
  if (instant * 2 <= succeeded) return "";
  return std::to_string(instant) + " of " + std::to_string(succeeded) +
         " successful operations took no time, so their lines were printed late; a client must "
         "flush each invocation before it sends the request";
}

// Shortens each line, since a set's read may have thousands of elements.
std::string readable_explanation(std::string_view text) {
  std::vector<std::string> lines;
  while (!text.empty()) {
    const std::string_view line = text.substr(0, text.find('\n'));
    text.remove_prefix(std::min(text.size(), line.size() + 1));
    const size_t half = kLongestExplanationLine / 2;
    const size_t rest = line.size() > 2 * half ? line.find(' ', line.size() - half) : line.npos;
    lines.push_back(rest == line.npos
                        ? shortened(std::string(line), 2 * half)
                        : shortened(std::string(line), half).append(line.substr(rest)));
  }
  return join(lines, "\n");
}

// Returns the index of the invocation's completion, or its own if there is none.
size_t completion_of(const std::vector<OpRecord>& history, size_t invocation) {
  const OpRecord& first = history[invocation];
  for (size_t i = invocation + 1; i < history.size(); ++i) {
    if (history[i].client == first.client && history[i].op.number == first.op.number) return i;
  }
  return invocation;
}

// Each record is one line of the checker's text. Its positions leave some lines out.
void report_anomaly(const std::vector<OpRecord>& history, const Judgement& judged, Report& report) {
  const Anomaly& anomaly = judged.anomalies.front();
  const std::vector<check::Operation>& operations = judged.history.operations;
  std::string reason = anomaly.name + ": " + readable_explanation(anomaly.explanation);
  std::optional<size_t> last;
  std::vector<std::string> times;
  for (const uint32_t index : anomaly.cycle) {
    if (index >= operations.size()) continue;
    const check::Operation& op = operations[index];
    if (op.line == 0 || op.line > history.size()) continue;
    const size_t begin = op.line - 1, end = completion_of(history, begin);
    last = std::max(last.value_or(0), end);
    if (anomaly.cycle.size() > kMostTimedOperations || end == begin) continue;
    times.push_back(judged.history.client(op.process) + "'s " + call_of(history[begin]).text +
                    " ran from " + format_seconds(history[begin].time.ns) + " to " +
                    format_seconds(history[end].time.ns));
  }
  if (!times.empty()) reason += "\n(" + join(times, ";\n") + ")";
  const OpRecord& at = history[last.value_or(history.size() - 1)];
  report.violated(kConsistent, reason, at.event, at.time, at.client, anomaly.name);
}

// With final reads, a set or counter is Jepsen's workload, whose other reads may be stale.
std::string property_for(const HistoryCheck& how, const std::vector<OpRecord>& history) {
  const auto is_final = [](const OpRecord& record) { return call_of(record).is_final; };
  const bool is_workload = how.property.empty() && (how.model == "set" || how.model == "counter") &&
                           std::any_of(history.begin(), history.end(), is_final);
  return is_workload ? "workload" : how.property;
}

void report_refusal(const std::vector<OpRecord>& history, const Problem& problem, Report& report) {
  std::string reason = Problem{"", problem.message, problem.allowed, problem.suggestion}.text();
  for (const auto& [flag, key] :
       {std::pair<std::string_view, std::string_view>{"--model NAME", "check.model"},
        {"--model", "check.model"},
        {"--property", "check.property"},
        {"--initial", "check.initial"}}) {
    for (size_t at = 0; (at = reason.find(flag, at)) != reason.npos;) {
      reason.replace(at, flag.size(), "the cluster file's " + std::string(key));
    }
  }
  const uint64_t line =
      problem.place.starts_with("line ") ? parse_u64(problem.place.substr(5)).value_or(0) : 0;
  if (line == 0 || line > history.size()) {
    return report.undecided(kConsistent, "the cluster file's \"check\" does not fit: " + reason);
  }
  report_malformed(history[line - 1], reason, "model", report);
}

}  // namespace

void judge_history(const std::vector<OpRecord>& history, const HistoryCheck& how, uint32_t servers,
                   Report& report) {
  if (const std::string why = why_unusable(history); !why.empty()) {
    return report.undecided(kConsistent, why);
  }
  const bool has_keys = !call_of(history.front()).key.is_nil();
  for (const OpRecord& record : history) {
    if (call_of(record).key.is_nil() != has_keys) continue;
    return report_malformed(record, "either all operations have a \"key\", or none", "keys",
                            report);
  }
  check::verdict::CheckRequest request;
  TextSink sink(request.text);
  export_history_edn(history, Groups(servers), sink);
  request.model = how.model;
  request.property = property_for(how, history);
  request.initial = how.initial;
  request.reading.order = check::Reading::Order::File;
  request.reading.keys = has_keys ? check::Reading::Keys::Pairs : check::Reading::Keys::None;
  request.reading.nil = check::Reading::Nil::Observed;
  request.max_steps = kMostCheckerSteps;
  try {
    Judgement judged = check::verdict::judge(request);
    if (judged.answer == Answer::Holds) return;
    if (judged.anomalies.empty()) judged.anomalies.push_back({judged.verdict, {}, "no details"});
    if (judged.answer == Answer::Violated) return report_anomaly(history, judged, report);
    report.undecided(kConsistent, readable_explanation(judged.anomalies.back().explanation));
  } catch (const InputError& error) {
    report_refusal(history, error.problems().front(), report);
  }
}

}  // namespace ordain::cluster
