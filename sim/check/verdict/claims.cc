#include "sim/check/verdict/claims.h"

#include <set>

#include "sim/base/text.h"
#include "sim/check/declared_model.h"
#include "sim/check/named_call.h"
#include "sim/check/packed_list.h"
#include "sim/check/workload/losses.h"

namespace ordain::check::verdict {
namespace {

std::string claimed_value(const Value& value) { return shortened(value.edn(), 40); }

// Returns "c1's final read".
std::string claimed_call(const History& history, const Operation& op) {
  return history.client(op.process) + "'s " +
         call_text({op.f, op.key, op.argument, {}, op.is_final}, false);
}

// Returns the elements that `read` has, and those that other operations may have removed.
std::set<Value> accounted_elements(const History& history, const Operation& read) {
  std::set<Value> out;
  for (const Operation& op : history.operations) {
    if (op.key != read.key || op.outcome == Outcome::Failed) continue;
    const Verb verb = verb_of(op.f);
    if (verb == Verb::Dequeue) out.insert(op.result);
    if (verb == Verb::Remove || verb == Verb::Delete) out.insert(op.argument);
    if (verb != Verb::Drain && &op != &read) continue;
    const Value list = unpacked_list(op.outcome == Outcome::Ok ? op.result : op.argument);
    out.insert(list.items().begin(), list.items().end());
  }
  return out;
}

// Counts the elements that were acknowledged before a read or a drain began, and that it lacks.
Claim loss_claim(const History& history, const Operation& read, std::vector<uint32_t>& witnesses) {
  const std::vector<Operation>& all = history.operations;
  const std::set<Value> accounted = accounted_elements(history, read);
  std::set<Value> acknowledged;
  workload::Losses lost;
  for (uint32_t i = 0; i < all.size(); ++i) {
    const Operation& op = all[i];
    const Verb verb = verb_of(op.f);
    const bool adds = verb == Verb::Add || verb == Verb::Broadcast || verb == Verb::Enqueue;
    if (!adds || op.key != read.key || op.outcome != Outcome::Ok || op.complete > read.invoke)
      continue;
    if (acknowledged.insert(op.argument).second && !accounted.contains(op.argument))
      lost.push_back({op.argument, i});
  }
  if (lost.empty()) return {};
  workload::sort_losses(history, lost);
  witnesses.insert(witnesses.end(), {lost.front().update, lost.back().update});
  return {claimed_call(history, read),
          " lacks " + workload::losses_text(history, lost, acknowledged.size(), "element"),
          Time{all[lost.back().update].complete_time}, lost.size()};
}

// The explanation of a polled model is one sentence already.
Claim polled_claim(const History& history, const Anomaly& found, std::vector<uint32_t>& witnesses) {
  if (found.name != "lost") return {found.explanation};
  const size_t lost = found.cycle.size() - 1;
  const uint32_t last = found.cycle[lost - 1];
  witnesses.insert(witnesses.end(), {found.cycle.front(), last});
  return {found.explanation, "", Time{history.operations[last].complete_time}, lost};
}

Claim linearization_claim(const Judgement& judged, const lin::Explanation& why,
                          std::vector<uint32_t>& witnesses) {
  if (why.proof) return why.proof->parts;
  const Operation& op = judged.history.operations[why.failing];
  if (judged.state_model == Model::Set && verb_of(op.f) == Verb::Read) {
    if (Claim loss = loss_claim(judged.history, op, witnesses); loss.lost > 0) return loss;
  }
  const bool is_plain = op.result == op.argument && !op.result.is_nil();
  return {claimed_call(judged.history, op) + " got " + (is_plain ? "ok" : claimed_value(op.result)),
          ", although a valid order of the earlier operations leaves the state " +
              claimed_value(why.state)};
}

const Operation* out_of_bounds_read(const Judgement& judged) {
  const Anomaly& found = judged.anomalies.front();
  const bool has_bound = judged.state_model == Model::Counter && found.element.is_int();
  return has_bound ? &judged.history.operations[found.cycle.back()] : nullptr;
}

}  // namespace

bool is_counter_too_high(const Judgement& judged) {
  const Operation* read = out_of_bounds_read(judged);
  return read != nullptr && read->result.number() > judged.anomalies.front().element.number();
}

Claim counter_claim(const Judgement& judged) {
  const Operation* read = out_of_bounds_read(judged);
  if (read == nullptr) return {};
  return {claimed_call(judged.history, *read),
          " returned " + claimed_value(read->result) + ", but the updates sum to at " +
              (is_counter_too_high(judged) ? "most " : "least ") +
              claimed_value(judged.anomalies.front().element)};
}

Claim claim_of(const Judgement& judged, std::vector<uint32_t>& witnesses) {
  if (judged.explanation) return linearization_claim(judged, *judged.explanation, witnesses);
  const History& history = judged.history;
  const Anomaly& found = judged.anomalies.front();
  if (is_polled_model(judged.model)) return polled_claim(history, found, witnesses);
  for (const isolation::Finding& finding : judged.findings) {
    if (finding.name() == found.name) return claim_of(finding, history);
  }
  const bool has_elements = judged.state_model == Model::Set || judged.state_model == Model::Queue;
  if (!has_elements || found.cycle.empty()) return {};
  const Operation& read = history.operations[found.cycle.back()];
  if (found.name == "unexpected" && !found.element.is_nil()) {
    return {claimed_call(history, read),
            " contains " + claimed_value(found.element) + ", which had not been added"};
  }
  if (found.name != "lost" || found.cycle.size() < 2) return {};
  Claim loss = loss_claim(history, read, witnesses);
  if (loss.lost > 0 || found.element.is_nil()) return loss;
  const Operation& earlier = history.operations[found.cycle.front()];
  return {claimed_call(history, read),
          " lacks " + claimed_value(found.element) + ", which " + history.client(earlier.process) +
              " had read at " + format_seconds(earlier.complete_time),
          Time{earlier.complete_time}};
}

Claim claim_of(const isolation::Finding& found, const History& history) {
  if (found.cycles.empty()) return {};
  const std::set<uint32_t> members(found.transactions.begin(), found.transactions.end());
  std::set<std::string> clients;
  for (const uint32_t i : members) {
    if (i < history.operations.size())
      clients.insert(history.client(history.operations[i].process));
  }
  return {std::to_string(members.size()) + " transactions of " +
          shortened(join({clients.begin(), clients.end()}, ", "), 40) +
          " form a dependency cycle of the kind " + found.name()};
}

}  // namespace ordain::check::verdict
