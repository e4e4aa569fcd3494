#include <ordain/client.h>

#include <algorithm>

#include "protocols/kv/linearizable.h"
#include "protocols/kv/operations_complete.h"
#include "sim/base/strings.h"
#include "sim/check/by_node.h"
#include "sim/check/verdict/check_judgement.h"

namespace ordain {
namespace {

// The history's body for a number that an author's own operation returns.
struct Returned {
  std::optional<int64_t> value;
  BOOST_DESCRIBE_CLASS(Returned, (), (value), (), ())
};

bool reads_keys(const Transaction& parts) {
  return std::any_of(parts.begin(), parts.end(),
                     [](const TransactionPart& part) { return part.kind == PartKind::read; });
}

// Returns the result of a command that has succeeded, as a kv::Store gives it.
kv::Result success_of(const kv::Command& command, const Outcome& outcome) {
  kv::Result result = outcome.result;
  const bool has_number = outcome.has_result && !result.body;
  if (command.function == Function::get) {
    if (has_number) return result;
    throw AssertionError(
        "perform() ends a get without its value: return Outcome::ok(value), or "
        "Outcome::ok(std::nullopt) if the key has none");
  }
  if (command.function == Function::txn) {
    if (result.body.is<Transaction>()) return result;
    if (!reads_keys(command.body.as<Transaction>())) return {.body = command.body};
    throw AssertionError(
        "perform() ends a transaction without what it has read: return Outcome::ok(parts), with "
        "the values of its reads");
  }
  if (command.function != Function::call) return {.has_value = true};
  if (!outcome.has_result) result.body = command.body;
  if (has_number) {
    result.body = Payload::make(
        Returned{result.has_value ? std::optional(result.value) : std::optional<int64_t>()});
  }
  return result;
}

void add_kv_property(Protocol& protocol, std::string_view name) {
  std::erase_if(protocol.properties,
                [&](const PropertyEntry& entry) { return entry.name == name; });
  for (PropertyEntry& entry : kv::properties()) {
    if (entry.name == name) protocol.properties.push_back(std::move(entry));
  }
}

bool needs_history_check(const Protocol& protocol) {
  for (std::string name : check::verdict::property_names()) {
    std::replace(name.begin(), name.end(), '-', '_');
    if (is_listed(name, names_of(protocol.properties))) return false;
  }
  return !protocol.eventually_consistent;
}

void imply_linearizability(Protocol& protocol) {
  if (!needs_history_check(protocol)) return;
  // The bundled property is faster, but its keys begin without a value.
  if (protocol.initial) return add_history_check(protocol, "linearizable");
  add_kv_property(protocol, kv::Linearizable::kText.name);
}

void imply_strict_serializability(Protocol& protocol) {
  if (needs_history_check(protocol)) add_history_check(protocol, "strict-serializable");
}

// The driver ends an author's own action with "ok" or "failed", and at most one value.
void imply_statuses(Protocol& protocol) {
  for (std::shared_ptr<const ActionSpec>& action : protocol.actions) {
    if (action->performer != Performer::client) continue;
    const auto driven = std::make_shared<ActionSpec>(*action);
    driven->statuses = {"ok", "failed"};
    const bool has_others =
        action->statuses != driven->statuses && action->statuses != std::vector<std::string>{"ok"};
    if (has_others || action->returns == ActionReturns::named) {
      protocol.registration.mistakes.insert(
          "perform() executes the action " + action->name +
          R"(, which therefore has the statuses "ok" and "failed", and no named results)");
    }
    action = driven;
  }
}

}  // namespace

int64_t Draw::unique_value() {
  const kv::Driver& driver = node_.driver_;
  return driver.unique_value(driver.incarnation * kv::kPerIncarnation + ++node_.values_,
                             ctx_.config());
}

namespace detail {

Operation Driven::operation_of(uint64_t lane) const {
  const kv::Command& command = driver_.lanes[lane].command;
  return {.function = command.function,
          .key = command.key,
          .value = command.value,
          .new_value = command.new_value,
          .parts = command.body.is<Transaction>() ? command.body.as<Transaction>() : Transaction(),
          .client = command.client,
          .number = command.sequence,
          .to = driver_.lanes[lane].addressee};
}

void Driven::finish(uint64_t lane, const Outcome& outcome, kv::DriverCtx& ctx) {
  kv::Lane& ended = driver_.lanes[lane];
  // To the checkers, a failed cas that was sent has seen another value.
  ended.sent = ended.command.function != Function::cas || !outcome.is_failed();
  const kv::Result result =
      outcome.phase == OpPhase::ok ? success_of(ended.command, outcome) : outcome.result;
  driver_.complete(lane, outcome.phase, result, kNoNode, ctx);
}

void Driven::refuse_other_server(NodeId to) {
  throw AssertionError(
      "the story's entry is for " + ordain::name_of(to) +
      ", but perform() has sent it nothing: use the operation's `to` if it is valid");
}

void Driven::refuse_action(const ActionCall& call, std::string_view wanted) {
  throw AssertionError("perform() cannot execute the action " + call.name + ": " +
                       (wanted.empty() ? "give the client a draw() for custom operations"
                                       : "its `read` must return the type " + std::string(wanted)) +
                       ", or give the action another performer");
}

void Driven::encode(Encoder& out) const {
  ordain::encode(out, driver_);
  ordain::encode(out, running_);
  out.word(values_);
  procedures.encode(out);
}

// The history already shows what the driver does.
void Driven::write_fields(JsonWriter& out) const {
  out.field("procedures", procedures);
  out.field("issued", driver_.issued);
}

WorkloadEntry driven_workload(std::optional<Workload> workload) {
  if (!workload) return kv::driven_calls();
  if (*workload == Workload::transactions) return kv::driven_transactions();
  return kv::driven_registers(*workload == Workload::registers);
}

// The author may call add_history_check() or add_action() later, so the rest waits for the
// registry.
void add_driven_checks(Protocol& protocol, std::optional<Workload> workload) {
  add_kv_property(protocol, kv::OperationsComplete::kText.name);
  auto& imply = protocol.registration.add_implied_checks;
  imply = workload ? imply_linearizability : imply_statuses;
  if (workload == Workload::transactions) imply = imply_strict_serializability;
}

}  // namespace detail
}  // namespace ordain
