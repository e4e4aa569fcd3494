#include "protocols/kv/linearizable.h"

#include "sim/check/recorded.h"

namespace ordain::kv {
namespace {

using check::Value;

Value opening_balances(const ClientConfig& config) {
  std::vector<Value> accounts;
  for (uint32_t key = 0; key < config.keys; ++key)
    accounts.insert(accounts.end(), {static_cast<int64_t>(key), kOpening});
  return Value::map(std::move(accounts));
}

check::lin::OnlineOptions options(const ClientConfig& config) {
  check::lin::OnlineOptions out;
  switch (config.service) {
    case Service::registers:
      out.model = check::Model::Kv;
      break;
    case Service::locks:
      out.model = check::Model::FencedLock;
      break;
    case Service::queues:
      out.model = check::Model::Queue;
      break;
    case Service::accounts:
      out.model = check::Model::Bank;
      out.initial = opening_balances(config);
      // Each indeterminate transfer doubles the search, so more steps would decide little more.
      if (config.searches_bank_briefly) out.steps_at_end = 2'000'000;
      break;
  }
  return out;
}

}  // namespace

Linearizable::Linearizable(const ClientConfig& config, const FactType* executed)
    : PropertyOf(options(config)),
      service_(config.service),
      transactions_(config.uses_transactions()),
      leases_(config.lease.ns > 0),
      executed_(service_ == Service::accounts ? executed : nullptr) {}

std::vector<const FactType*> Linearizable::facts() const {
  if (executed_ == nullptr) return {};
  return {executed_};
}

void Linearizable::on_fact(const FactEvent& event, Report& /*report*/) {
  const auto field = [&](std::string_view name) -> uint64_t {
    for (uint32_t i = 0; i < executed_->fields; ++i) {
      if (executed_->field_names[i] == name) return event.fact.words[i];
    }
    return 0;
  };
  note_execution(NodeId(static_cast<uint32_t>(field("client"))), field("sequence"));
}

Linearizable::Said Linearizable::said_by(const OpRecord& record) const {
  const OpEvent& op = record.op;
  if (service_ == Service::accounts) {
    check::BankOperation said = check::as_bank(op);
    return {op.phase, std::string(said.function), {}, std::move(said.value)};
  }
  Said out{op.phase, std::string(enum_name(op.function)), static_cast<int64_t>(op.key), {}};
  if (op.phase == OpPhase::invoke) out.value = check::argument_of(op);
  if (op.phase == OpPhase::ok)
    out.value = op.function == Function::cas ? Value::boolean(true) : check::result_of(op);
  if (op.phase == OpPhase::failed && observed(op)) {
    out.phase = OpPhase::ok;
    out.value = Value::boolean(false);
  }
  return out;
}

// Without leases a refused release has observed a lock that stands otherwise. What nobody was asked
// has observed nothing: its client waited for a session until it gave up.
bool Linearizable::observed(const OpEvent& op) const {
  const bool lock = op.asked && op.function == Function::release && !leases_;
  return lock || check::refusal_observes(op);
}

}  // namespace ordain::kv
