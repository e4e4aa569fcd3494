#include "sim/check/import/value_keys.h"

#include "sim/base/error.h"
#include "sim/check/model/model.h"
#include "sim/check/model/responses.h"

namespace ordain::check {
namespace {

// The key of a pair [key value]; null when the value is none.
const Value* key_in(const Value& value) {
  if (!is_pair(value)) return nullptr;
  const Value& key = value.items().front();
  return key.is_nil() || key.is_sequence() || key.is_map() ? nullptr : &key;
}

bool takes_no_argument(const Operation& op) {
  const Verb verb = verb_of(op.f);
  return verb == Verb::Read || verb == Verb::Dequeue || verb == Verb::Pop ||
         verb == Verb::Acquire || verb == Verb::Release || verb == Verb::Drain ||
         verb == Verb::Generate;
}

bool is_transaction(const Value& value) {
  return value.kind() == Value::Kind::Vector && !value.items().empty() &&
         value.items().front().kind() == Value::Kind::Vector &&
         value.items().front().items().size() == 3 &&
         value.items().front().items().front().is_text();
}

enum class Look : uint8_t { NoPair, MayBePair, Pair };

Look look_of(const Operation& op) {
  const Value* key = key_in(op.argument);
  // An update may complete without a pair: with no :value, an acknowledgement or a refusal.
  const bool silent =
      op.result.is_false() || (!takes_no_argument(op) && is_acknowledgement(op.result));
  if (op.outcome == Outcome::Ok && !silent) {
    const Value* in_result = key_in(op.result);
    if (in_result == nullptr || (key != nullptr && *key != *in_result)) return Look::NoPair;
  }
  if (key == nullptr)
    return takes_no_argument(op) && op.argument.is_nil() ? Look::MayBePair : Look::NoPair;
  static const Value nothing = Value::vector({Value(), Value()});  // of a versioned register
  const Value& inner = op.argument.items().back();
  const bool proof = (takes_no_argument(op) && (inner.is_nil() || inner == nothing)) ||
                     (verb_of(op.f) == Verb::Cas && is_pair(inner)) || is_transaction(inner);
  return proof ? Look::Pair : Look::MayBePair;
}

Reading::Keys recognise(const History& history, Reading& other) {
  bool proof = false, all = true;
  for (const Operation& op : history.operations) {
    const Look look = op.key.is_nil() ? look_of(op) : Look::NoPair;
    if (look == Look::NoPair) return Reading::Keys::None;
    proof |= look == Look::Pair;
    all &= !op.argument.is_nil();
  }
  if (proof && all) return Reading::Keys::Pairs;
  other.keys = Reading::Keys::Pairs;
  return Reading::Keys::None;
}

// Registers of one name under two keys are two registers.
Value under(const Value& key, const Value& value) {
  if (!is_transaction(value)) return value;
  std::vector<Value> parts;
  for (const Value& part : value.items()) {
    std::vector<Value> items = part.items();
    if (items.size() == 3) items[1] = Value::vector({key, items[1]});
    parts.push_back(Value::vector(std::move(items)));
  }
  return Value::vector(std::move(parts));
}

void take_key(const History& history, Operation& op) {
  const Value* found = key_in(op.argument);
  if (found == nullptr) found = key_in(op.result);
  if (found == nullptr) {
    if (op.outcome != Outcome::Ok && takes_no_argument(op)) return;  // it says nothing
    throw InputError(
        history.source,
        problem_at_line(op.line, "the :value must be a pair [key value]: " + op.argument.edn(),
                        "a pair in every :value, or --keys none"));
  }
  const Value key = *found;
  if (verb_of(op.f) != Verb::Txn) op.key = key;
  if (is_pair(op.argument)) op.argument = under(key, Value(op.argument.items().back()));
  if (is_pair(op.result)) op.result = under(key, Value(op.result.items().back()));
}

}  // namespace

void put_in_group(Operation& op, const Value& group) {
  const bool keyed = !op.key.is_nil() && verb_of(op.f) != Verb::Txn;
  op.key = keyed ? Value::vector({group, op.key}) : group;
  if (keyed) return;
  op.argument = under(group, op.argument);
  op.result = under(group, op.result);
}

void take_keys(History& history, Reading::Keys wanted) {
  if (history.operations.empty() || wanted == Reading::Keys::None) return;
  if (wanted == Reading::Keys::Recognised) {
    if (recognise(history, history.other) == Reading::Keys::None) return;
    history.notes.emplace_back(
        "every :value is a pair [key value]: each key is checked separately");
  }
  for (Operation& op : history.operations) take_key(history, op);
}

}  // namespace ordain::check
