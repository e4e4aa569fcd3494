#include "sim/check/order/sequential_registers.h"

#include <algorithm>
#include <optional>
#include <utility>

#include "sim/check/isolation/check.h"
#include "sim/check/lin/compile.h"
#include "sim/check/order/sequential_clients.h"

namespace ordain::check::order {
namespace {

using isolation::Token;
using RegisterVerb = lin::RegisterMachine::Kind;

// An operation that took effect.
struct Effective {
  uint32_t source = 0;
  Token key = 0;
  std::optional<Token> read{};
  std::optional<Token> written{};
};

// Returns the id of the value that an operation puts in place of another, if any.
std::optional<uint32_t> written_by(const lin::RegisterOp& op) {
  if (op.kind == RegisterVerb::Write) return op.a;
  if (op.kind == RegisterVerb::Cas && op.a != op.b) return op.b;
  return std::nullopt;
}

// Adds the completed operations, and the indeterminate ones whose values those depend on; leaving
// out the others loses no order. Returns false if it has also left out a read that does not name
// its write.
bool add_effective(const lin::RegisterOps& ops, Token key, std::vector<Effective>& out) {
  std::vector<const lin::RegisterOp*> writers(ops.values + 1, nullptr), taken;
  std::vector<bool> is_ambiguous(ops.values + 1, false);
  for (const lin::RegisterOp& op : ops.ops) {
    if (op.ret != lin::kNever) taken.push_back(&op);
    const std::optional<uint32_t> value = written_by(op);
    if (!value) continue;
    is_ambiguous[*value] = *value == 0 || writers[*value] != nullptr;
    writers[*value] = &op;
  }
  bool is_complete = true;
  for (size_t i = 0; i < taken.size(); ++i) {
    const lin::RegisterOp& op = *taken[i];
    Effective& effective = out.emplace_back(Effective{op.source, key});
    if (const std::optional<uint32_t> value = written_by(op))
      effective.written = is_ambiguous[*value] ? Token{ops.values} + 1 + op.source : Token{*value};
    if (op.kind == RegisterVerb::Write) continue;
    if (op.kind == RegisterVerb::CasFailed || is_ambiguous[op.a]) {
      is_complete = false;
      continue;
    }
    effective.read = op.a == 0 ? isolation::kInitial : Token{op.a};
    const lin::RegisterOp* writer = std::exchange(writers[op.a], nullptr);
    if (writer != nullptr && writer->ret == lin::kNever) taken.push_back(writer);
  }
  return is_complete;
}

isolation::Transactions as_transactions(const History& history,
                                        const std::vector<Effective>& operations) {
  const std::vector<uint32_t> clients = clients_of(history);
  isolation::Transactions out;
  out.source = history.source;
  for (const auto& [source, key, read, written] : operations) {
    const Operation& op = history.operations[source];
    out.begin_transaction({0, clients[source], op.invoke, op.complete, op.line, Outcome::Ok});
    if (read) out.add(isolation::Micro::Read, key, *read);
    if (written) out.add(isolation::Micro::Write, key, *written);
  }
  return out;
}

const char* why_it_precedes(isolation::Edge kind) {
  if (kind == isolation::Edge::WR) return ", whose value is read by";
  if (kind == isolation::Edge::RW) return ", whose result is overwritten by";
  return kind == isolation::Edge::WW ? ", which is overwritten by" : ", after which its client ran";
}

Finding in_operations(const History& history, const std::vector<Effective>& operations,
                      const isolation::Finding& found) {
  const char* reason = "These operations form a cycle:";
  if (found.cycles.size() > 1)
    reason = "Each order of two writes leads to a cycle. With one order:";
  if (found.cycles.empty()) reason = "These operations have no valid order:";
  if (found.kind == isolation::Anomaly::Garbage) reason = "This read's value was never written:";
  Finding out = no_sequential_order(reason);
  if (found.cycles.empty()) {
    for (const uint32_t t : found.transactions) list_operation(history, operations[t].source, out);
  }
  for (const std::vector<isolation::CycleLink>& cycle : found.cycles) {
    if (&cycle != &found.cycles.front()) out.words += "\nWith the other order:";
    for (const isolation::CycleLink& link : cycle) {
      list_operation(history, operations[link.transaction].source, out);
      out.words += why_it_precedes(link.kind);
    }
    out.words += " the first";
  }
  return out;
}

}  // namespace

Verdict order_registers(const History& history, const lin::Options& options) {
  std::vector<Effective> operations;
  Token key = 0;
  bool is_complete = true;
  for (const lin::Object& object : lin::split(history, options.model)) {
    if (!lin::is_plain_register(history, object, options.model)) return {Holds::Unknown, {}};
    const Value initial = lin::initial_value(history, options, object.operations);
    is_complete &= add_effective(lin::register_ops(history, object, initial), key++, operations);
  }
  std::sort(operations.begin(), operations.end(),
            [](const Effective& a, const Effective& b) { return a.source < b.source; });
  constexpr isolation::Level kLevel = isolation::Level::StrongSessionSerializable;
  isolation::Options budget{.order_steps = options.limits.max_steps};
  budget.skipped.set().reset(index_of(kLevel));
  budget.cycle_steps = std::min(budget.cycle_steps, budget.order_steps);
  const isolation::Result result = check_isolation(as_transactions(history, operations), budget);
  if (result[kLevel] == isolation::Verdict::Violated)
    return {
        Holds::No, {in_operations(history, operations, result.anomalies.front())}, result.steps};
  const bool holds = is_complete && result[kLevel] == isolation::Verdict::Holds;
  return {holds ? Holds::Yes : Holds::Unknown, {}, result.steps};
}

}  // namespace ordain::check::order
