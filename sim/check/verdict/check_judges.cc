// The judges of histories of single operations, and the dispatch among all.
#include <algorithm>
#include <functional>
#include <map>
#include <set>

#include "sim/base/error.h"
#include "sim/base/text.h"
#include "sim/check/import/foreign.h"
#include "sim/check/isolation/import.h"
#include "sim/check/lin/check.h"
#include "sim/check/model/initial.h"
#include "sim/check/order/causal.h"
#include "sim/check/order/sequential.h"
#include "sim/check/order/session.h"
#include "sim/check/verdict/check_isolation.h"
#include "sim/check/verdict/check_judgement.h"
#include "sim/check/workload/workload.h"

namespace ordain::check::verdict {
namespace {

using check::History;
using check::Model;

check::lin::Options lin_options(const CheckRequest& request, const History& history) {
  check::lin::Options options;
  options.model =
      request.model.empty() ? check::guess_model(history) : check::parse_model(request.model);
  options.initial = request.initial;
  options.negative_balances = request.negative_balances;
  if (request.initial)
    check::expect_initial_state(options.model, *request.initial, "", history.option("initial"));
  for (const auto& [key, initial] : history.initials)
    check::expect_initial_state(options.model, initial, history.source,
                                key.is_nil() ? ":initial" : "key " + key.edn());
  options.limits = {request.max_steps, request.max_bytes};
  const RunTasks threads = request.run_tasks;
  if (request.jobs > 1 && threads != nullptr)
    options.executor = [threads, jobs = request.jobs](size_t count, const auto& task) {
      threads(jobs, count, task);
    };
  return options;
}

const char* spent_text(check::lin::Spent spent, const History& history) {
  if (history.options_are_keys && spent != check::lin::Spent::Width)
    return "the search reached its limit; `ordain check` can search the saved history for longer";
  switch (spent) {
    case check::lin::Spent::Steps:
      return "the search reached its step limit (--max-steps)";
    case check::lin::Spent::Memory:
      return "the search reached its memory limit (--max-memory)";
    case check::lin::Spent::Width:
      return "there are more concurrent operations than the search supports";
    case check::lin::Spent::Nothing:
      break;
  }
  return "";
}

void note_unknown(const check::lin::Report& report, Judgement& out) {
  for (const check::lin::ObjectReport& object : report.objects) {
    if (object.verdict != check::lin::Verdict::Unknown) continue;
    const std::string which = object.key.is_nil() ? "" : "key " + object.key.edn() + ": ";
    out.anomalies.push_back({"undecided", {}, which + spent_text(object.spent, out.history)});
  }
}

Judgement judge_linearizable(const CheckRequest& request, History history) {
  Judgement out;
  out.history = std::move(history);
  const check::lin::Options options = lin_options(request, out.history);
  const check::lin::Report report = check::lin::check(out.history, options);
  out.model = check::name_of(options.model);
  out.operations = out.history.operations.size();
  out.steps = report.steps;
  out.state_model = options.model;
  for (const check::lin::ObjectReport& object : report.objects)
    if (object.verdict == check::lin::Verdict::NotLinearizable)
      out.refuted_keys.push_back(object.key);
  switch (report.verdict) {
    case check::lin::Verdict::Linearizable:
      out.verdict = "linearizable";
      out.answer = Answer::Holds;
      break;
    case check::lin::Verdict::Unknown:
      out.verdict = "unknown";
      out.answer = Answer::Unknown;
      note_unknown(report, out);
      break;
    case check::lin::Verdict::NotLinearizable:
      out.verdict = "not_linearizable";
      out.answer = Answer::Violated;
      if (!request.explain) break;
      out.explanation = check::lin::explain(out.history, options, report);
      out.anomalies.push_back(
          {"not linearizable", {out.explanation->failing}, join(out.explanation->words, "\n")});
  }
  return out;
}

// The weaker properties share one form of verdict.
Judgement from_order(const check::order::Verdict& verdict, History history, std::string property,
                     std::string model, std::optional<Model> state_model) {
  Judgement out;
  out.state_model = state_model;
  out.model = std::move(model);
  out.operations = history.operations.size();
  out.steps = verdict.steps;
  out.answer = verdict.holds == check::order::Holds::Yes  ? Answer::Holds
               : verdict.holds == check::order::Holds::No ? Answer::Violated
                                                          : Answer::Unknown;
  out.verdict = out.answer == Answer::Unknown ? "unknown"
                : out.answer == Answer::Holds ? property
                                              : "not_" + property;
  for (const check::order::Finding& finding : verdict.findings)
    out.anomalies.push_back({finding.name, finding.operations, finding.words, finding.element});
  out.history = std::move(history);
  std::vector<std::string>& notes = out.history.notes;
  for (const std::string& note : verdict.notes)
    if (std::find(notes.begin(), notes.end(), note) == notes.end()) notes.push_back(note);
  return out;
}

Judgement judge_sequential(const CheckRequest& request, History history) {
  const check::lin::Options options = lin_options(request, history);
  const auto verdict = check::order::check_sequential(history, options);
  Judgement out = from_order(verdict, std::move(history), "sequential",
                             std::string(check::name_of(options.model)), options.model);
  if (out.answer == Answer::Unknown)
    out.anomalies.push_back({"undecided", {}, spent_text(verdict.spent, out.history)});
  return out;
}

Judgement judge_causal(const CheckRequest&, History history) {
  const auto verdict = check::order::check_causal(history);
  return from_order(verdict, std::move(history), "causal", "register", Model::Register);
}

Judgement judge_session(const CheckRequest&, History history) {
  Judgement out;
  out.history = std::move(history);
  out.model = "register";
  out.state_model = Model::Register;
  out.operations = out.history.operations.size();
  out.answer = Answer::Holds;
  for (const check::order::Guarantee guarantee : check::order::kGuarantees) {
    const bool follows =
        guarantee == check::order::Guarantee::AllTogether && out.answer == Answer::Violated;
    const auto verdict = follows ? check::order::Verdict{check::order::Holds::No, {}}
                                 : check::order::check_session(out.history, guarantee);
    const bool holds = verdict.holds == check::order::Holds::Yes;
    if (!holds) out.answer = Answer::Violated;
    out.levels.emplace_back(check::order::name_of(guarantee),
                            holds ? Answer::Holds : Answer::Violated);
    out.steps += verdict.steps;
    for (const check::order::Finding& finding : verdict.findings)
      out.anomalies.push_back({finding.name, finding.operations, finding.words});
  }
  return out;
}

Judgement judge_workload(const CheckRequest& request, History history) {
  const check::workload::Workload workload = request.model.empty()
                                                 ? check::workload::guess_workload(history)
                                                 : check::workload::parse_workload(request.model);
  const auto verdict = check::workload::check_workload(
      history, workload, {request.initial, request.negative_balances});
  return from_order(verdict, std::move(history), "consistent",
                    std::string(check::workload::name_of(workload)),
                    check::workload::model_of(workload));
}

// Whether an operation's completion tells more than that it took effect.
bool observes(const check::Operation& op) {
  if (op.outcome != check::Outcome::Ok || op.result_unknown) return false;
  if (op.result.kind() == check::Value::Kind::Bool) return true;
  switch (check::verb_of(op.f)) {
    case check::Verb::Read:
    case check::Verb::Cas:
    case check::Verb::Dequeue:
    case check::Verb::Pop:
    case check::Verb::Contains:
    case check::Verb::Acquire:
    case check::Verb::Release:
    case check::Verb::AddAndGet:
    case check::Verb::GetAndAdd:
    case check::Verb::Generate:
    case check::Verb::Drain:
      return true;
    case check::Verb::Txn:
      return !op.argument.items().empty() || !op.result.items().empty();
    default:
      return op.f == "echo" || op.f == "poll" || op.f == "submit";
  }
}

void count_observations(Judgement& out) {
  for (const check::Operation& op : out.history.operations) {
    out.completed += op.outcome == check::Outcome::Ok ? 1 : 0;
    out.observed += observes(op) ? 1 : 0;
  }
}

struct Judge {
  const char* property;
  Judgement (*judge)(const CheckRequest&, History);
};

// A new property is one line here. Isolation and its levels are judged in check_isolation.cc.
constexpr Judge kJudges[] = {{"linearizable", judge_linearizable},
                             {"sequential", judge_sequential},
                             {"causal", judge_causal},
                             {"session", judge_session},
                             {"workload", judge_workload}};

// Eventually consistent workloads, and those that no model describes, are checked as workloads.
const char* default_property(const CheckRequest& request, const History& history) {
  const auto is_among = [&](const std::vector<std::string>& names) {
    return std::find(names.begin(), names.end(), request.model) != names.end();
  };
  const bool workload = check::workload::has_workload_operations(history) ||
                        (request.model.empty() ? check::workload::has_final_reads(history)
                                               : is_among(check::workload::workload_names()) &&
                                                     !is_among(check::model_names()));
  return workload ? "workload" : "linearizable";
}

// JSON spells every key of a map as a string, so "1" also names the key 1, and "x" the key :x.
check::Value with_keys_among(const check::Value& map, const std::set<check::Value>& keys) {
  const auto spelling = [](const check::Value& key) {
    return key.is_text() ? std::string(key.text()) : key.edn();
  };
  std::map<std::string, check::Value> by_spelling;
  for (const check::Value& key : keys) by_spelling.emplace(spelling(key), key);
  std::vector<check::Value> entries = map.items();
  for (size_t i = 0; i < entries.size(); i += 2) {
    const auto found = by_spelling.find(spelling(entries[i]));
    if (keys.count(entries[i]) == 0 && found != by_spelling.end()) entries[i] = found->second;
  }
  return check::Value::map(std::move(entries));
}

// A dequeue or pop of a word such as :empty, which is not an element, found nothing.
void take_empty_markers(History& history) {
  std::set<check::Value> markers;
  const auto takes = [](const check::Operation& op) {
    const check::Verb verb = check::verb_of(op.f);
    return verb == check::Verb::Dequeue || verb == check::Verb::Pop || verb == check::Verb::Drain;
  };
  for (const check::Operation& op : history.operations) {
    const std::string_view word = op.result.text();
    if ((word == "empty" || word == "EMPTY" || word == "exhausted" || word == "none") && takes(op))
      markers.insert(op.result);
  }
  if (markers.empty()) return;
  for (const check::Value& element : history.initial.items()) markers.erase(element);
  for (const auto& [key, initial] : history.initials)
    for (const check::Value& element : initial.items()) markers.erase(element);
  for (const check::Operation& op : history.operations)
    if (!takes(op)) markers.erase(op.argument);
  for (check::Operation& op : history.operations)
    if (markers.count(op.result) != 0 && takes(op)) op.result = check::Value();
  for (const check::Value& marker : markers)
    history.notes.push_back("no operation adds " + marker.edn() +
                            ", so that result is read as nil: there was no element to take");
}

// Options override what the record says: --initial-by-key for its keys, --initial for all.
void apply_initial_options(const CheckRequest& request, History& history) {
  if (request.initial) {
    history.initial = *request.initial;
    history.initials.clear();
  }
  if (request.initial_by_key.items().empty()) return;
  std::set<check::Value> keys;
  if (check::isolation::holds_transactions(history)) {
    for (const check::Operation& op : history.operations)
      for (const check::Value& part : op.argument.items())
        if (part.items().size() == 3) keys.insert(part.items()[1]);
    history.initial = with_keys_among(request.initial_by_key, keys);
    history.initial_is_known = true;
    history.initials.clear();
    return;
  }
  for (const check::Operation& op : history.operations) keys.insert(op.key);
  const check::Value by_key = with_keys_among(request.initial_by_key, keys);
  const std::vector<check::Value>& entries = by_key.items();
  bool any = false;
  for (size_t i = 0; i + 1 < entries.size(); i += 2) {
    any |= keys.count(entries[i]) != 0;
    history.initials[entries[i]] = entries[i + 1];
  }
  if (any || keys.empty()) return;
  throw InputError(history.source,
                   Problem{history.option("initial-by-key"), "no operation has any of these keys",
                           keys.rbegin()->is_nil()
                               ? history.option("initial") + ", for a history without keys"
                               : "keys as the history spells them, such as " + keys.rbegin()->edn(),
                           ""});
}

}  // namespace

const char* name_of(Answer answer) {
  switch (answer) {
    case Answer::Holds:
      return "holds";
    case Answer::Violated:
      return "violated";
    case Answer::Unknown:
      break;
  }
  return "unknown";
}

std::vector<std::string> property_names() {
  std::vector<std::string> names;
  for (const Judge& judge : kJudges) names.emplace_back(judge.property);
  for (const std::string& name : isolation_properties()) names.push_back(name);
  return names;
}

Judgement judge_as_read(const CheckRequest& request, History history) {
  check::refuse_unsupported_workload(history);
  apply_initial_options(request, history);
  if (request.is_of_run) {
    for (Operation& op : history.operations) op.line = 0;
  }
  const bool transactions =
      request.format == check::Format::PlumeText || check::isolation::holds_transactions(history);
  if (request.property.empty() ? transactions : is_isolation_property(request.property))
    return judge_isolation(request, std::move(history));
  const std::string property =
      request.property.empty() ? default_property(request, history) : request.property;
  take_empty_markers(history);
  check::check_counter_responses(history, request.responses);
  for (const Judge& candidate : kJudges) {
    if (property != candidate.property) continue;
    Judgement out = candidate.judge(request, std::move(history));
    out.property = property;
    count_observations(out);
    return out;
  }
  throw InputError("", Problem{"--property", "unknown property \"" + property + "\"",
                               "one of: " + join(property_names(), ", "),
                               did_you_mean(property, property_names()), 0, "--property"});
}

}  // namespace ordain::check::verdict
