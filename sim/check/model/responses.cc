#include "sim/check/model/responses.h"

#include <algorithm>
#include <memory>

namespace ordain::check {
namespace {

bool is_response_ignored(const Spec& spec, const Operation& op) {
  if (op.outcome != Outcome::Ok || op.result == op.argument || is_acknowledgement(op.result))
    return false;
  const Verb verb = verb_of(op.f);
  if (verb == Verb::Drain || verb == Verb::Unknown) return false;
  if (verb == Verb::Read && !is_pair(op.result)) return false;  // a pair may lack its version
  const std::optional<Value> checked = spec.recorded({op.f, op.key, op.argument}, op.result);
  // A cas or an acquire takes every result but false for success.
  return !checked || (checked->is_true() && !op.result.is_true());
}

}  // namespace

bool needs_argument(Verb verb) {
  return verb == Verb::Write || verb == Verb::Cas || verb == Verb::Append ||
         verb == Verb::Enqueue || verb == Verb::Push || verb == Verb::Add || verb == Verb::Remove ||
         verb == Verb::Txn || verb == Verb::Transfer || verb == Verb::Broadcast;
}

bool returns_value(Verb verb) {
  return verb == Verb::Read || verb == Verb::Dequeue || verb == Verb::Pop ||
         verb == Verb::Contains || verb == Verb::AddAndGet || verb == Verb::GetAndAdd ||
         verb == Verb::Generate || verb == Verb::Drain;
}

bool is_acknowledgement(const Value& result) {
  if (!result.is_text())
    return result.is_nil() || result.is_true() || (result.is_map() && result.items().empty());
  const std::string_view text = result.text();
  return text.empty() || text == "ok" || text == "OK" || text == "Ok" || text == "done" ||
         text == "success" || text.ends_with("_ok");
}

std::optional<uint32_t> first_ignored_response(const History& history, Model model) {
  const std::unique_ptr<Spec> spec = make_spec(model, Value());
  for (uint32_t i = 0; i < history.operations.size(); ++i)
    if (is_response_ignored(*spec, history.operations[i])) return i;
  return std::nullopt;
}

void check_counter_responses(History& history, Responses responses) {
  if (responses != Responses::After && responses != Responses::Before) return;
  for (Operation& op : history.operations) {
    const Verb verb = verb_of(op.f);
    const bool update = verb == Verb::Add || verb == Verb::Increment || verb == Verb::Decrement;
    if (!update || !op.result.is_int() || !(op.argument.is_int() || op.argument.is_nil())) continue;
    const auto amount = static_cast<uint64_t>(op.argument.is_nil() ? 1 : op.argument.number());
    op.argument = static_cast<int64_t>(verb == Verb::Decrement ? 0 - amount : amount);
    op.f = responses == Responses::After ? "add-and-get" : "get-and-add";
  }
}

bool fail_refused_updates(History& history, Model model) {
  const std::unique_ptr<Spec> spec = make_spec(model, Value());
  bool any = false;
  for (Operation& op : history.operations) {
    if (!op.result.is_false() || !is_response_ignored(*spec, op)) continue;
    op.outcome = Outcome::Failed;
    op.result = Value();
    any = true;
  }
  return any;
}

std::optional<uint32_t> update_of_unknown_value(const History& history) {
  std::optional<uint32_t> first;
  for (uint32_t i = 0; i < history.operations.size(); ++i) {
    const Operation& op = history.operations[i];
    if (!op.argument.is_nil() || !needs_argument(verb_of(op.f))) continue;
    if (op.outcome == Outcome::Ok) return std::nullopt;  // nil is an argument in this history
    if (op.outcome == Outcome::Indeterminate && !first) first = i;
  }
  return first;
}

}  // namespace ordain::check
