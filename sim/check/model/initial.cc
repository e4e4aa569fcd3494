#include "sim/check/model/initial.h"

#include <algorithm>
#include <map>
#include <set>

#include "sim/base/error.h"
#include "sim/check/model/responses.h"

namespace ordain::check {
namespace {

constexpr size_t kMostGuesses = 4;  // each costs a check of the whole history

using ObjectOperations = std::vector<const Operation*>;  // in order of invocation

bool has_result(const Operation& op) { return op.outcome == Outcome::Ok && !op.result.is_nil(); }

void append_new(std::vector<Value>& values, const Value& value) {
  if (values.size() < kMostGuesses &&
      std::find(values.begin(), values.end(), value) == values.end())
    values.push_back(value);
}

// Returns the value that a register held if the operation took effect; nil if it does not say.
Value register_observation(const Operation& op, Model model) {
  const Verb verb = verb_of(op.f);
  Value value = verb == Verb::Read ? op.result : op.argument;
  if (model == Model::VersionedRegister && is_pair(value)) value = Value(value.items()[1]);
  if (verb == Verb::Read) return value;
  if (verb != Verb::Cas || op.outcome == Outcome::Failed || op.result.is_false()) return {};
  if (is_pair(value)) return value.items()[0];
  const Value* from = value.field(value.field("from") != nullptr ? "from" : "old");
  return from != nullptr ? *from : Value();
}

// Values that nothing had begun to write when they were observed come first. A value that a failed
// write explains is evidence against the system, unless it is 0, the customary initial value.
std::vector<Value> register_candidates(const ObjectOperations& operations, Model model) {
  uint32_t overwritten = Operation::kNever;
  std::map<Value, const Operation*> first_write;
  for (const Operation* op : operations) {
    const Verb verb = verb_of(op->f);
    if (verb == Verb::Write) first_write.emplace(op->argument, op);
    const bool overwrites = verb == Verb::Write || verb == Verb::Cas || verb == Verb::Delete;
    if (overwrites && op->outcome == Outcome::Ok && !op->result.is_false())
      overwritten = std::min(overwritten, op->complete);
  }
  std::vector<Value> likely, possible;
  for (const Operation* op : operations) {
    if (op->invoke > overwritten) break;
    const Value value = register_observation(*op, model);
    if (value.is_nil()) continue;
    const auto write = first_write.find(value);
    const bool written = write != first_write.end() && write->second->invoke < op->complete;
    const bool failed = written && write->second->outcome == Outcome::Failed;
    if (failed && value != Value(0)) continue;
    append_new(op->outcome == Outcome::Ok && (!written || failed) ? likely : possible, value);
  }
  for (const Value& value : possible) append_new(likely, value);
  return likely;
}

// Returns an observation that completed before any update was invoked, or null.
const Operation* observation_before_updates(const ObjectOperations& operations) {
  uint32_t first_update = Operation::kNever;
  for (const Operation* op : operations)
    if (op->outcome != Outcome::Failed && !returns_value(verb_of(op->f)))
      first_update = std::min(first_update, op->invoke);
  for (const Operation* op : operations)
    if (op->complete < first_update && has_result(*op) && returns_value(verb_of(op->f))) return op;
  return nullptr;
}

// Returns the elements that were taken from a queue or stack without having been put there.
Value elements_never_put(const ObjectOperations& operations, Model model) {
  std::set<Value> put;
  for (const Operation* op : operations)
    if (needs_argument(verb_of(op->f))) put.insert(op->argument);
  std::vector<Value> out;
  for (const Operation* op : operations) {
    if (!has_result(*op) || !returns_value(verb_of(op->f))) continue;
    const bool drain = verb_of(op->f) == Verb::Drain;
    for (const Value& element : drain ? op->result.items() : std::vector<Value>{op->result})
      if (put.count(element) == 0) out.push_back(element);
  }
  if (model == Model::Stack) std::reverse(out.begin(), out.end());
  return Value::vector(std::move(out));
}

// Returns the positive offsets that explain a counter's first read, without and with the updates
// that overlap it. Any single read has such an offset, so a second, different read must exist.
std::vector<Value> counter_offsets(const ObjectOperations& operations) {
  const Operation* first = nullptr;
  bool several = false;
  for (const Operation* op : operations) {
    if (verb_of(op->f) != Verb::Read || !op->result.is_int()) continue;
    if (first == nullptr) first = op;
    several |= op->result != first->result;
  }
  if (!several) return {};
  auto without = static_cast<uint64_t>(first->result.number()), with = without;
  for (const Operation* op : operations) {
    const Verb verb = verb_of(op->f);
    if (verb == Verb::Read || op->outcome == Outcome::Failed || op->invoke > first->complete)
      continue;
    const auto amount = static_cast<uint64_t>(op->argument.is_nil() ? 1 : op->argument.number());
    const uint64_t undo = verb == Verb::Decrement ? amount : 0 - amount;
    with += undo;
    if (op->complete < first->invoke) without += undo;
  }
  std::vector<Value> out;
  for (const uint64_t offset : {without, with})
    if (static_cast<int64_t>(offset) > 0) append_new(out, static_cast<int64_t>(offset));
  return out;
}

std::vector<Value> initial_candidates(const ObjectOperations& operations, Model model) {
  if (model == Model::Bank || model == Model::Lock || model == Model::MultiRegister) return {};
  if (is_made_of_registers(model)) return register_candidates(operations, model);
  const Operation* early = observation_before_updates(operations);
  if (early == nullptr)
    return model == Model::Counter ? counter_offsets(operations) : std::vector<Value>{};
  if (model == Model::Queue || model == Model::Stack)
    return {elements_never_put(operations, model)};
  if (verb_of(early->f) != Verb::AddAndGet) return {early->result};
  const auto amount =
      static_cast<uint64_t>(early->argument.is_nil() ? 1 : early->argument.number());
  return {static_cast<int64_t>(static_cast<uint64_t>(early->result.number()) - amount)};
}

}  // namespace

bool is_made_of_registers(Model model) {
  return model == Model::Register || model == Model::Kv || model == Model::VersionedRegister ||
         model == Model::FencedLock || model == Model::MultiRegister;
}

void expect_initial_state(Model model, const Value& initial, const std::string& source,
                          const std::string& place) {
  const char* expected = nullptr;
  const bool collection =
      model == Model::Queue || model == Model::Stack || model == Model::Set || model == Model::Log;
  if (collection && !initial.is_sequence()) expected = "its elements, such as [1 2]";
  if (model == Model::Counter && !initial.is_int()) expected = "an integer";
  if (model == Model::Lock && initial.kind() != Value::Kind::Bool)
    expected = "true if it is held, or false";
  if (model == Model::Bank) {
    bool fits = !initial.items().empty();
    const size_t step = initial.is_map() ? 2 : 1;
    for (size_t i = step - 1; i < initial.items().size(); i += step)
      fits &= initial.items()[i].is_int();
    if (!fits)
      expected = "its balances, such as '{0 50, 1 50}', or with the property workload their total";
  }
  if (expected == nullptr || (initial.is_nil() && model != Model::Bank)) return;
  throw InputError(
      source,
      Problem{place, initial.edn() + " is not an initial state of a " + std::string(name_of(model)),
              expected, ""});
}

std::vector<InitialGuess> guess_initial_states(const History& history, Model model,
                                               const std::vector<Value>& refuted) {
  const std::set<Value> wanted(refuted.begin(), refuted.end());
  const bool by_element = model == Model::Set;  // lin::split may name an element as the key
  std::map<Value, ObjectOperations> objects;
  for (const Operation& op : history.operations)
    if ((wanted.empty() || by_element || wanted.count(op.key) != 0) &&
        !history.given_initial(op.key))
      objects[op.key].push_back(&op);
  std::map<Value, size_t> votes;
  std::vector<Value> shared, by_key;
  for (const auto& [key, operations] : objects) {
    const std::vector<Value> candidates = initial_candidates(operations, model);
    if (!candidates.empty() && !key.is_nil())
      by_key.insert(by_key.end(), {key, candidates.front()});
    for (const Value& candidate : candidates)
      if (votes[candidate]++ == 0) shared.push_back(candidate);
  }
  std::stable_sort(shared.begin(), shared.end(),
                   [&](const Value& a, const Value& b) { return votes.at(a) > votes.at(b); });
  std::vector<InitialGuess> out;
  for (size_t i = 0; i < shared.size() && i < kMostGuesses; ++i) out.push_back({shared[i], false});
  if (!by_key.empty()) out.push_back({Value::map(std::move(by_key)), true});
  return out;
}

Value initial_state_of_transactions(const History& history) {
  if (history.initials.empty()) return history.initial;
  const auto state_of = [&](const Operation& op) {
    return history.given_initial(op.key).value_or(history.initial);
  };
  const Value& first = history.initials.begin()->second;
  const auto has_first = [&](const Operation& op) { return state_of(op) == first; };
  if (!first.is_map() &&
      std::all_of(history.operations.begin(), history.operations.end(), has_first))
    return first;
  std::map<Value, Value> by_key;
  for (const Operation& op : history.operations) {
    const Value state = state_of(op);
    for (const Value& part : op.argument.items()) {
      if (part.items().size() != 3) continue;
      const Value& key = part.items()[1];
      const Value* own = state.find(history.has_groups && is_pair(key) ? key.items()[1] : key);
      by_key.emplace(key, own != nullptr ? *own : state.is_map() ? Value() : state);
    }
  }
  std::vector<Value> entries;
  for (const auto& [key, state] : by_key) entries.insert(entries.end(), {key, state});
  return Value::map(std::move(entries));
}

}  // namespace ordain::check
