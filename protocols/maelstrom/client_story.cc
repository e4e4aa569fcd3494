// The operations that a story gives a client (actions.h).
//
// With "to", the client sends one request to that server. Otherwise it tries the servers in the
// director's order. It repeats a request only if that cannot take effect twice: after a refusal, or
// if the request only reads. All attempts are one operation of the history.
#include <algorithm>

#include "protocols/maelstrom/client.h"
#include "protocols/maelstrom/requests.h"
#include "sim/base/strings.h"
#include "sim/base/text.h"
#include "sim/core/story_words.h"
#include "sim/scenario/story/program_actions.h"
#include "sim/world/driver_node.h"

namespace ordain::maelstrom {
namespace client_story {
namespace {

constexpr Duration kPauseAfterRefusal = milliseconds(100), kReadTimeout = seconds(1);
constexpr int64_t kUnavailable = 11, kAbort = 14, kConflict = 30;

bool only_reads(const check::NamedCall& call) {
  if (call.f != "txn") return call.f == "read" || call.f == "poll" || call.f == "echo";
  const std::vector<Datum>& parts = call.value.items();
  return std::all_of(parts.begin(), parts.end(),
                     [](const Datum& part) { return part.items()[0].text() == "r"; });
}

// Returns the story's number for a word or for digits, and anything else as it is.
Datum numbered(const Datum& value, const Ctx& ctx) {
  if (value.kind() != Datum::Kind::String) return value;
  if (const auto word = ctx.source().groups->words()->find_value(value.text())) return *word;
  const std::optional<int64_t> number = integer_of(Value::number(std::string(value.text())));
  return number && std::to_string(*number) == value.text() ? Datum(*number) : value;
}

bool are_numbers(const std::vector<Datum>& items) {
  return std::all_of(items.begin(), items.end(), [](const Datum& item) { return item.is_int(); });
}

// A value that no story can expect is kept as its text.
ActionResult other_value(const Datum& value) { return {.named = {{shortened(value.json(), 60)}}}; }

ActionResult single_value(const Datum& value) {
  if (value.is_nil()) return {};
  return value.is_int() ? ActionResult{.values = {value.number()}} : other_value(value);
}

ActionResult ordered_list(const Datum& list) {
  if (!are_numbers(list.items())) return other_value(list);
  ActionResult out;
  for (const Datum& item : list.items()) out.named.push_back({"", item.number()});
  return out;
}

ActionResult transaction_result(const Datum& parts, const Ctx& ctx) {
  ActionResult out{"committed"};
  for (const Datum& part : parts.items()) {
    if (part.items()[0].text() != "r") continue;
    const Datum& value = part.items()[2];
    const std::string key = key_name(ctx, static_cast<uint64_t>(part.items()[1].number()));
    if (value.is_sequence() ? !are_numbers(value.items()) : !value.is_nil() && !value.is_int())
      return {key + " = " + shortened(value.json(), 60)};
    out.named.push_back({key, value.is_int() ? std::optional(value.number()) : std::nullopt});
    for (const Datum& item : value.items()) out.named.push_back({"", item.number()});
  }
  return out;
}

// `result` is the field of the reply that checked_result() has accepted.
ActionResult successful_result(const ActionCall& action, const Datum& result, Client::Ctx& ctx) {
  const Workload workload = ctx.config().workload;
  if (action.name == "transaction") return transaction_result(result, ctx);
  if (is_transactional(workload)) {
    if (action.name != "get") return {};
    const Datum& value = result.items()[0].items()[2];
    return workload == Workload::txn_list_append ? ordered_list(value) : single_value(value);
  }
  if (action.name == "poll") {
    const Datum* log = result.is_map() ? result.find(action.as<check::NamedCall>().key) : nullptr;
    if (log == nullptr) return {};
    std::vector<Datum> messages = log->items();
    for (Datum& record : messages) record = Datum(record.items()[1]);
    return ordered_list(Datum::vector(std::move(messages)));
  }
  if (action.name == "echo" || action.name == "generate")
    return single_value(numbered(result, ctx));
  if (!is_set(workload)) return single_value(result);
  if (!are_numbers(result.items())) return other_value(result);
  ActionResult out;
  std::set<int64_t> seen;  // the checker also accepts a repeated element
  for (const Datum& element : result.items()) {
    if (seen.insert(element.number()).second) out.values.push_back(element.number());
  }
  return out;
}

std::string success_of_driver(const Settings& settings, const std::string& action) {
  const Value& statuses = member(member(settings.driver_actions, action), "statuses");
  return statuses.items.empty() ? "ok" : statuses.items.front().text;
}

}  // namespace
}  // namespace client_story

bool is_driver_operation(const Roster& roster, const OpEvent& op) {
  return roster.has_driver && is_listed(kDriverName, op.body.as<check::NamedCall>().servers);
}

void Client::on_action(const ActionCall& call, Ctx& ctx) {
  on_action_timeout(ctx);
  if (!awaited_.empty()) give_up(Datum::keyword("interrupted"), ctx);
  if (!awaited_.empty()) record(OpPhase::indeterminate, ctx);  // a final one has followed at once
  awaited_.clear();
  for (const Timer timer :
       {Timer::next_operation, Timer::request_timeout, Timer::final_read, Timer::closing_call})
    ctx.cancel_timer(timer);
  action_ = std::make_shared<const ActionCall>(call);
  story_.first_attempt = msg_id_ + 1;
  if (const auto* request = std::any_cast<DriverRequest>(&call.argument)) {
    const Roster& roster = ctx.config().roster;
    const NodeId server = call.to.valid() ? call.to : call.subjects.front();
    Value body = Value(request->fields)
                     .with("type", Value::string(call.name))
                     .with("to", Value::string(roster.name(server)))
                     .with("msg_id", Value::number(++msg_id_));
    call_ = {.f = call.name,
             .value = datum_of(request->fields),
             .text = call.name,
             .servers = {std::string(kDriverName)}};
    ctx.operation(own_operation(OpPhase::invoke, ++number_, call_));
    return ctx.send(roster.driver(), Message(roster.name(ctx.self()), roster.name(roster.driver()),
                                             std::move(body)));
  }
  check::NamedCall operation = call.as<check::NamedCall>();
  if (operation.f == "send") story_.logs.insert(operation.value.items()[0].items()[1]);
  if (operation.f == "poll") {
    if (!offsets_.empty()) unassign_logs(ctx);
    offsets_[std::string(std::exchange(operation.key, {}).text())] = 0;
  }
  invoke(std::move(operation), ctx);
}

void Client::on_action_timeout(Ctx& ctx) {
  if (!action_) return;
  if (awaited_.empty()) return end_driver_action(OpPhase::indeterminate, {kNoResponse}, ctx);
  if (call_.is_answered) return complete(OpPhase::failed, ctx);  // every attempt was refused
  time_out(ctx);
}

NodeId Client::next_server(Ctx& ctx) const {
  if (!action_) return ctx.config().server_of(NodeId(ctx.self().value + story_.finished_servers));
  if (action_->to.valid()) return action_->to;
  const auto attempt = static_cast<size_t>(msg_id_ + 1 - story_.first_attempt);
  return action_->subjects[attempt % action_->subjects.size()];
}

void Client::await_action_reply(Ctx& ctx) {
  if (!action_->to.valid() && client_story::only_reads(call_))
    ctx.set_timer(Timer::request_timeout, client_story::kReadTimeout);
}

bool Client::retries_after(int64_t error, Ctx& ctx) {
  using namespace client_story;
  if (!action_ || action_->to.valid()) return false;
  const bool is_abort = error == kAbort || error == kConflict;
  if (error != kUnavailable && (!is_abort || action_->name == "transaction")) return false;
  ctx.set_timer(Timer::request_timeout, kPauseAfterRefusal);
  return true;
}

void Client::take_driver_reply(const Message& reply, Ctx& ctx) {
  const auto* request = action_ ? std::any_cast<DriverRequest>(&action_->argument) : nullptr;
  if (request == nullptr || integer_of(member(reply.body(), "in_reply_to")) != msg_id_) return;
  ActionResult result;
  if (request->returns == ActionReturns::values) {
    const Datum value = datum_of(member(reply.body(), "value"));
    result = client_story::single_value(client_story::numbered(value, ctx));
  }
  result.status = shortened(member(reply.body(), "status").text, 200);
  const bool is_ok = result.status == client_story::success_of_driver(ctx.config(), action_->name);
  call_.is_answered = true;
  end_driver_action(is_ok ? OpPhase::ok : OpPhase::failed, std::move(result), ctx);
}

void Client::end_driver_action(OpPhase phase, ActionResult result, Ctx& ctx) {
  ctx.operation(own_operation(phase, number_, call_));
  end_action(std::move(result), ctx);
}

void Client::report_action(OpPhase phase, const Datum& reply, Ctx& ctx) {
  ActionResult result{kNoResponse};
  if (phase == OpPhase::ok) {
    result = client_story::successful_result(*action_, reply, ctx);
  } else if (phase == OpPhase::failed && call_.is_answered) {
    result.status = action_->name == "transaction" ? "aborted" : "failed";
  }
  const NodeId sender = ctx.config().roster.find(call_.servers.back()).value_or(kNoNode);
  if (call_.is_answered && sender.value < ctx.servers()) result.server = sender;
  end_action(std::move(result), ctx);
  if (call_.f != "poll") return;
  offsets_.clear();
  if (phase == OpPhase::ok) unassign_logs(ctx);
}

// Tells the checker that the next poll may begin anywhere. That counts as a successful operation,
// so it must follow another one.
void Client::unassign_logs(Ctx& ctx) {
  assign_locally({.f = "assign", .value = Datum::vector({})}, ctx);
}

void Client::end_action(ActionResult result, Ctx& ctx) {
  action_.reset();
  finish_action(ctx, std::move(result));
  if (stage_ == Stage::generating) schedule_next(ctx);
}

}  // namespace ordain::maelstrom
