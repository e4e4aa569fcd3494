#include "sim/check/verdict/history_verdict.h"

#include <algorithm>
#include <set>

#include "sim/base/error.h"
#include "sim/base/text.h"
#include "sim/check/named_call.h"
#include "sim/check/verdict/check_alternative.h"
#include "sim/check/verdict/history_rules.h"
#include "sim/check/verdict/odd_values.h"
#include "sim/check/verdict/prefix_checks.h"

namespace ordain::check::verdict {
namespace {

constexpr uint64_t kStepsOfClusterCheck = 50'000'000;

// Maelstrom's clients c1, c2, ... send their requests to the servers n0, n1, ... in turn.
void name_servers(const TestPlan& plan, History& history) {
  if (plan.workload.empty()) return;
  for (const auto& [process, client] : history.names) {
    const uint64_t number = client.empty() ? 0 : parse_u64(client.substr(1)).value_or(0);
    if (number > 0)
      history.servers.try_emplace(process, plan.server_name((number - 1) % plan.servers));
  }
}

// Ordain's own clients leave nothing open, so their history has only one reading.
Judgement check_workload_history(CheckRequest request, const TestPlan& plan, History history) {
  const bool registers = plan.workload == "lin-kv";
  request.property = !plan.consistency_models.empty() ? "isolation"
                     : registers                      ? "linearizable"
                                                      : "workload";
  request.model = registers ? check::name_of(Model::Register) : std::string_view(plan.workload);
  if (!plan.test_and_set) return judge_as_read(request, std::move(history));
  History strict = history;  // in which a cas that reports another value has observed one
  for (const auto& [i, error] : history.errors) {
    if (strict.operations[i].f != "cas" || !is_cas_mismatch(error)) continue;
    strict.operations[i].outcome = Outcome::Ok;
    strict.operations[i].result = Value::boolean(false);
  }
  Judgement out = judge_as_read(request, std::move(strict));
  if (out.answer != Answer::Violated) out.history = std::move(history);
  return out;
}

Judgement check_cluster_history(CheckRequest request, const TestPlan& plan, History history) {
  // With final reads, a set or counter is Jepsen's workload, whose other reads may be stale.
  const bool is_workload = plan.property.empty() &&
                           (plan.model == "set" || plan.model == "counter") &&
                           std::any_of(history.operations.begin(), history.operations.end(),
                                       [](const Operation& op) { return op.is_final; });
  request.model = plan.model;
  request.property = is_workload ? "workload" : plan.property;
  if (!request.initial && request.initial_by_key.is_nil()) {
    request.initial = plan.initial;
    request.initial_by_key = plan.initial_by_key;
  }
  if (request.responses == Responses::Recognised) {
    if (plan.responses == "ignored") request.responses = Responses::Ignored;
    if (plan.responses == "after") request.responses = Responses::After;
    if (plan.responses == "before") request.responses = Responses::Before;
  }
  request.negative_balances |= plan.negative_balances;
  return readings::judge_every_reading(request, std::move(history));
}

// The client may have misread a response. A run shows the reason, and `ordain check` the notes.
Ruling with_responses(Ruling ruling, History& history) {
  constexpr size_t kMostQuotes = 4;
  std::set<uint32_t> shown(ruling.operations.begin(), ruling.operations.end());
  for (const uint32_t index : ruling.related) {
    shown.insert(index);
    if (ruling.claim.lost > 0) break;  // the reason explains only the first loss
  }
  size_t quotes = 0;
  for (const auto& [index, response] : history.responses) {
    if (!shown.contains(index) || ++quotes > kMostQuotes) continue;
    const Operation& op = history.operations[index];
    const NamedCall call{.f = op.f, .key = op.key, .value = op.argument, .is_final = op.is_final};
    const std::string quote =
        "response to " + call_text(call, false) + " was: " + std::string(response.text());
    ruling.reason += "\nThe " + quote;
    history.notes.push_back("the " + quote);
  }
  return ruling;
}

// Leaves the checker's details in `judged`.
Ruling rule_on_consistency(const CheckRequest& request, const TestPlan& plan, History history,
                           Judgement& judged) {
  if (!plan.workload.empty()) {
    judged = check_workload_history(request, plan, std::move(history));
    return workload_consistency(judged, plan);
  }
  Ruling usable = rule_on_successes(history, plan, RuleScope::input, RuleScope::input);
  if (usable.lacks_results) {
    judged.verdict = "unknown";
    judged.operations = history.operations.size();
    judged.history = std::move(history);
    return usable;
  }
  judged = check_cluster_history(request, plan, std::move(history));
  if (judged.answer != Answer::Holds)
    return with_responses(cluster_consistency(judged), judged.history);
  return rule_on_successes(judged.history, plan, RuleScope::history, RuleScope::history);
}

// A short search comes first, so that a hard history is searched at length only once. The full one
// must confirm a violation, because it may find another reading that holds.
Ruling rule_on_prefix(const CheckRequest& request, const TestPlan& plan, const History& prefix) {
  constexpr uint64_t kStepsPerOperation = 500;
  if (!has_checkable_prefix(prefix, plan)) return {};
  CheckRequest quick = request;
  quick.max_steps = std::min(request.max_steps, kStepsPerOperation * prefix.operations.size());
  quick.explain = false;
  Ruling out;
  try {
    for (const CheckRequest& each : {quick, request}) {
      Judgement judged;
      out = rule_on_consistency(each, plan, prefix, judged);
      if (out.kind != Ruling::Kind::violated || !is_irrevocable(judged, plan)) return {};
    }
  } catch (const InputError&) {  // the whole history may fit the model
    return {};
  }
  return out;
}

}  // namespace

Ruling rule_on_successes(const History& history, const TestPlan& plan, RuleScope first,
                         RuleScope last) {
  const TestSubject subject = plan.workload.empty() ? TestSubject::cluster : TestSubject::workload;
  std::vector<VerdictReason> objections = apply_rules({subject, &history, &plan}, first, last);
  Ruling out = objections.empty() ? Ruling{} : Ruling::too_few_results(objections.front().text);
  out.objections = std::move(objections);
  return out;
}

Ruling judge_test(TestRule rule, History history) {
  const TestPlan plan = plan_of(history);
  name_servers(plan, history);
  if (rule == TestRule::availability) return workload_availability(history, plan);
  if (rule == TestRule::progress) {
    return rule_on_successes(history, plan, RuleScope::input, RuleScope::recovery);
  }
  CheckRequest request;
  if (plan.workload.empty()) request.max_steps = kStepsOfClusterCheck;
  const Ruling ids = plan.counter ? counted_ids(history) : Ruling{};
  Judgement judged;
  const Ruling out = rule == TestRule::prefix
                         ? rule_on_prefix(request, plan, history)
                         : rule_on_consistency(request, plan, std::move(history), judged);
  return out.kind == Ruling::Kind::holds ? ids : out;
}

Judgement judge_test(const CheckRequest& request, History history) {
  const TestPlan plan = plan_of(history);
  name_servers(plan, history);
  Judgement out;
  Ruling ruling = rule_on_consistency(request, plan, std::move(history), out);
  if (!plan.workload.empty()) check_repeated_elements(out);
  if (!out.levels.empty() && request.property.empty()) {
    out.required = plan.workload.empty() ? plan.property : join(plan.consistency_models, " and ");
  }
  if (ruling.kind == Ruling::Kind::violated) {
    out.answer = Answer::Violated;
    return out;
  }
  for (const auto& [name, more] :
       {std::pair{"not_a_counter", plan.counter ? counted_ids(out.history) : Ruling{}},
        {"not_available", workload_availability(out.history, plan)}}) {
    if (more.kind == Ruling::Kind::holds) continue;
    out.answer = Answer::Violated;
    out.verdict = name;
    out.anomalies = {{name, more.operations, more.reason}};
    std::replace(out.anomalies[0].name.begin(), out.anomalies[0].name.end(), '_', ' ');
    return out;
  }
  if (ruling.kind == Ruling::Kind::holds && !plan.workload.empty()) {
    ruling = rule_on_successes(out.history, plan, RuleScope::input, RuleScope::history);
  }
  if (ruling.kind == Ruling::Kind::holds) {
    out.answer = Answer::Holds;
  } else if (ruling.lacks_results) {
    readings::undecided(out, ruling.reason);
  } else if (!plan.consistency_models.empty()) {  // the other levels keep their verdicts
    out.answer = Answer::Unknown;
    out.anomalies.insert(out.anomalies.begin(), {"undecided", {}, ruling.reason});
  }
  return out;
}

bool follows_test_plan(const CheckRequest& request, const History& history) {
  const auto agrees = [&](const std::string& wanted, const char* key) {
    const Value* planned = history.test.field(key);
    return wanted.empty() || (planned != nullptr && planned->text() == wanted);
  };
  return history.test.is_map() && agrees(request.property, "property") &&
         (agrees(request.model, "model") || agrees(request.model, "workload"));
}

}  // namespace ordain::check::verdict
