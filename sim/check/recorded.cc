#include "sim/check/recorded.h"

#include <algorithm>

#include "sim/check/import/edn.h"
#include "sim/check/named_call.h"
#include "sim/check/packed_list.h"

namespace ordain::check {
namespace {

Value pair(int64_t a, int64_t b) { return Value::vector({a, b}); }

Value parts_of(const OpEvent& op, bool with_reads) {
  std::vector<Value> parts;
  if (!op.body.is<Transaction>()) return Value::vector({});
  for (const TransactionPart& part : op.body.as<Transaction>()) {
    const bool writes = part.kind == PartKind::write;
    const bool known = writes || (with_reads && part.has_value);
    parts.push_back(
        Value::vector({Value::keyword(writes ? "w" : "r"), static_cast<int64_t>(part.key),
                       known ? Value(part.value) : Value()}));
  }
  return Value::vector(std::move(parts));
}

// [:Add {"amount" 7}]
Value described(const Payload& body) {
  if (!body) return {};
  if (body.is<NamedCall>()) return unpacked_list(body.as<NamedCall>().history_value());
  const std::string fields = "[" + to_json(body) + "]";
  FormReader reader(fields, std::string(body.name()), FormReader::Dialect::Json);
  return Value::vector({Value::keyword(body.name()), reader.next()->value});
}

}  // namespace

bool is_read(Function function) {
  return function == Function::read || function == Function::get || function == Function::dequeue ||
         function == Function::pop;
}

Value argument_of(const OpEvent& op) {
  if (is_read(op.function) || op.function == Function::erase) return {};
  switch (op.function) {
    case Function::txn:
      return parts_of(op, false);
    case Function::call:
      return described(op.body);
    case Function::cas:
      return pair(op.value, op.new_value);
    case Function::acquire:
      return op.value > 0 ? Value(op.value) : Value();
    case Function::write:
      return op.new_value == 0 ? Value(op.value) : pair(op.value, op.new_value);
    default:
      return op.value;
  }
}

Value result_of(const OpEvent& op) {
  if (is_read(op.function)) return op.has_value ? Value(op.value) : Value();
  if (op.function == Function::txn) return parts_of(op, true);
  return argument_of(op);
}

bool refusal_observes(const OpEvent& op) {
  const bool for_good = op.function == Function::acquire && op.value == 0;
  return op.asked && (op.function == Function::cas || op.function == Function::write || for_good);
}

OpEvent as_transaction(const OpEvent& op) {
  if (op.function == Function::txn) return op;
  OpEvent out = op;
  Transaction parts;
  const bool known = op.phase == OpPhase::ok && op.has_value;
  if (is_read(op.function)) parts.add({PartKind::read, known, op.key, op.value});
  if (op.function == Function::cas) parts.add({PartKind::compare, true, op.key, op.value});
  if (!is_read(op.function)) {
    const int64_t written = op.function == Function::cas ? op.new_value : op.value;
    parts.add({PartKind::write, true, op.key, written});
  }
  out.function = Function::txn;
  out.key = 0;
  out.body = Payload::make(parts);
  return out;
}

bool is_transfer(const OpEvent& op) {
  if (!op.body.is<Transaction>()) return false;
  const auto& parts = op.body.as<Transaction>();
  return std::any_of(parts.begin(), parts.end(),
                     [](const TransactionPart& part) { return part.kind == PartKind::add; });
}

BankOperation as_bank(const OpEvent& op) {
  const bool moves = is_transfer(op);
  std::vector<Value> fields;
  for (const TransactionPart& part : op.body.as<Transaction>()) {
    const auto account = static_cast<int64_t>(part.key);
    if (!moves) {
      fields.insert(fields.end(), {account, part.has_value ? part.value : kOpening});
    } else if (part.value < 0) {
      fields.insert(fields.end(),
                    {Value::keyword("from"), account, Value::keyword("amount"), -part.value});
    } else {
      fields.insert(fields.end(), {Value::keyword("to"), account});
    }
  }
  const bool unread = !moves && op.phase != OpPhase::ok;
  return {moves ? "transfer" : "read", unread ? Value() : Value::map(std::move(fields))};
}

}  // namespace ordain::check
