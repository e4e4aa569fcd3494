#include "sim/check/model/bank.h"

#include <charconv>

#include "sim/check/model/verb_spec.h"

namespace ordain::check {
namespace {

Value canonical_account(const Value& account) {
  if (!account.is_text()) return account;
  const std::string_view text = account.text();
  int64_t number = 0;
  std::from_chars(text.data(), text.data() + text.size(), number);
  return std::to_string(number) == text ? Value(number) : Value(text);
}

// Returns what is wrong with the argument of a transfer, or nothing.
std::string transfer_problem(const Value& transfer) {
  for (const char* field : {"from", "to", "amount"})
    if (transfer.field(field) == nullptr)
      return std::string("a transfer without :") + field + ": " + transfer.edn();
  return transfer.field("amount")->is_int() ? ""
                                            : "an :amount that is no integer: " + transfer.edn();
}

// Returns the balances after the move; nullopt if an account does not exist. Sums wrap.
std::optional<Value> move_money(Value balances, const Value& from, const Value& to,
                                int64_t amount) {
  const auto add = [&](const Value& account, uint64_t by) {
    const Value* balance = balances.find(account);
    if (balance == nullptr) return false;
    const auto sum = static_cast<int64_t>(static_cast<uint64_t>(balance->number()) + by);
    balances = balances.with(account, sum);
    return true;
  };
  const auto by = static_cast<uint64_t>(amount);
  if (!add(canonical_account(from), 0 - by) || !add(canonical_account(to), by)) return std::nullopt;
  return balances;
}

class BankSpec final : public VerbSpec {
 public:
  BankSpec(const Value& balances, bool negative_balances)
      : VerbSpec(Model::Bank, {Verb::Transfer, Verb::Read}),
        balances_(canonical_balances(balances)),
        negative_balances_(negative_balances) {}

  Value initial() const override { return balances_; }
  std::string misfit(const Call& call) const override {
    return verb_of(call.f) == Verb::Transfer ? transfer_problem(call.argument)
                                             : VerbSpec::misfit(call);
  }
  std::optional<Step> apply(const Value& state, const Call& call) const override {
    if (observer(call)) return same(state, state);
    const Value& from = *call.argument.field("from");
    const int64_t amount = call.argument.field("amount")->number();
    const Value* payer = state.find(canonical_account(from));
    if (payer == nullptr || (!negative_balances_ && payer->number() < amount)) return std::nullopt;
    std::optional<Value> after = move_money(state, from, *call.argument.field("to"), amount);
    if (!after) return std::nullopt;
    return Step{std::move(*after), {}};
  }
  std::optional<Value> recorded(const Call& call, const Value& result) const override {
    if (observer(call)) return canonical_balances(result);
    return std::nullopt;
  }

 private:
  Value balances_;
  bool negative_balances_;
};

}  // namespace

std::unique_ptr<Spec> make_bank_spec(const Value& balances, bool negative_balances) {
  return std::make_unique<BankSpec>(balances, negative_balances);
}

Value canonical_balances(const Value& balances) {
  const std::vector<Value>& items = balances.items();
  // Keys are sorted by kind: integers at both ends mean that all are integers.
  if (items.empty() ||
      (balances.is_map() && items.front().is_int() && items[items.size() - 2].is_int()))
    return balances;
  std::vector<Value> entries;
  for (size_t i = 0; i < items.size(); ++i) {
    if (!balances.is_map()) entries.emplace_back(static_cast<int64_t>(i));
    entries.push_back(balances.is_map() && i % 2 == 0 ? canonical_account(items[i]) : items[i]);
  }
  return Value::map(std::move(entries));
}

Opening estimate_opening(const History& history, const std::vector<uint32_t>& operations) {
  const Operation* read = nullptr;
  for (const uint32_t i : operations) {
    const Operation& op = history.operations[i];
    const bool shows = op.outcome == Outcome::Ok && !op.result.items().empty();
    if (shows && verb_of(op.f) == Verb::Read && (read == nullptr || op.complete < read->complete))
      read = &op;
  }
  if (read == nullptr) return {Value::map({}), Opening::Source::Guessed};
  Opening out{canonical_balances(read->result), Opening::Source::Read};
  for (const uint32_t i : operations) {
    const Operation& op = history.operations[i];
    if (op.invoke > read->complete) break;
    if (op.outcome == Outcome::Failed || verb_of(op.f) == Verb::Read) continue;
    std::optional<Value> undone;
    if (op.complete < read->invoke && transfer_problem(op.argument).empty())
      undone = move_money(out.balances, *op.argument.field("to"), *op.argument.field("from"),
                          op.argument.field("amount")->number());
    if (undone) out.balances = std::move(*undone);
    out.source = std::max(out.source, undone ? Opening::Source::Derived : Opening::Source::Guessed);
  }
  return out;
}

}  // namespace ordain::check
