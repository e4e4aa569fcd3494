#include "protocols/maelstrom/client.h"

#include <algorithm>
#include <limits>

#include "protocols/maelstrom/requests.h"
#include "sim/base/quirks/program_tests.h"
#include "sim/base/text.h"
#include "sim/check/packed_list.h"
#include "sim/core/node_error.h"

namespace ordain::maelstrom {
namespace {

using LogOffsets = std::map<std::string, int64_t>;

constexpr uint32_t kFinalAttempts = 3;
constexpr uint32_t kMostFinalPolls = 1000;
constexpr Duration kFinalRetryPause = seconds(1);
constexpr Duration kEmptyPollPause = seconds(5);  // three empty polls span Maelstrom's 10 s
constexpr Duration kClosingTime = seconds(20);
constexpr size_t kMostAssignedKeys = 4;

Duration uptime_of(const Ctx& ctx) { return {ctx.monotonic().ns}; }

Value offsets_object(const LogOffsets& offsets) {
  Value out = Value::object();
  for (const auto& [key, offset] : offsets) {
    out.keys.push_back({key, {}});
    out.items.push_back(Value::number(offset));
  }
  return out;
}

// Returns the highest offset of each key for which a poll has returned messages.
LogOffsets highest_offsets(const Datum& polled) {
  LogOffsets out;
  for (size_t i = 0; i < polled.items().size(); i += 2) {
    for (const Datum& record : polled.items()[i + 1].items()) {
      int64_t& highest = out[std::string(polled.items()[i].text())];
      highest = std::max(highest, record.items()[0].number());
    }
  }
  return out;
}

// Returns the keys to assign: the wanted one, and the newest of the current ones.
Datum assignment_with(const Datum& wanted, const LogOffsets& current) {
  std::vector<Datum> keys;
  for (const auto& [key, offset] : current) keys.emplace_back(std::string_view(key));
  std::stable_sort(keys.begin(), keys.end(), [](const Datum& a, const Datum& b) {
    return a.text().size() < b.text().size();
  });
  if (keys.size() >= kMostAssignedKeys)
    keys.erase(keys.begin(), keys.end() - (kMostAssignedKeys - 1));
  keys.push_back(wanted);
  return Datum::vector(std::move(keys));
}

// A key that stays assigned keeps its offset, and a new one starts at its committed offset.
LogOffsets assigned_offsets(const Datum& keys, const LogOffsets& current, const Datum& committed) {
  LogOffsets out;
  for (const Datum& key : keys.items()) {
    const std::string name(key.text());
    const Datum* known = committed.is_map() ? committed.find(key) : nullptr;
    const auto kept = current.find(name);
    out[name] = kept != current.end() ? kept->second
                : known != nullptr    ? std::max<int64_t>(known->number(), 0)
                                      : 0;
  }
  return out;
}

void schedule_cue(Client::Ctx& ctx) {
  const Settings& settings = ctx.config();
  const uint64_t rounds = std::max<uint64_t>(settings.operations / settings.roster.clients, 1);
  const uint64_t round = std::max(ctx.pick(SlotPick::cue, 2 * rounds), rounds) - rounds;
  const Duration due = round_start(settings, round);
  ctx.set_timer(Client::Timer::cue, due - milliseconds(1));
}

}  // namespace

// A restarted client skips the rounds that have begun, and so repeats no number, id or value.
void Client::on_start(Ctx& ctx) {
  const Settings& settings = ctx.config();
  if (settings.is_story_client(ctx.self())) {
    msg_id_ = uptime_of(ctx).ns / microseconds(100).ns;
    number_ = static_cast<uint64_t>(msg_id_);
    return;
  }
  if (settings.rate_per_1000s > 0) {
    while (round_start(settings, rounds_) < uptime_of(ctx) && draw_slot(settings, rounds_, ctx))
      ++rounds_;
  }
  number_ = rounds_;
  msg_id_ = 2 * static_cast<int64_t>(rounds_);
  if (settings.is_thorough() && ctx.self().value == ctx.servers() && uptime_of(ctx).ns == 0)
    schedule_cue(ctx);
  schedule_next(ctx);
}

void Client::on_timer(Timer timer, Ctx& ctx) {
  if (timer == Timer::next_operation) return invoke_slot(ctx);
  if (timer == Timer::cue) return ctx.fact(FaultCue{number_ == 0});
  if (timer == Timer::closing_call) return invoke_closing(ctx);
  if (timer == Timer::final_read) {
    stage_ = Stage::final_reads;
    if (awaited_.empty()) invoke_final(ctx);
    return;
  }
  if (action_ && (call_.is_answered || !reply_lacked_id_)) return request_call(ctx);
  time_out(ctx);
}

void Client::time_out(Ctx& ctx) {
  const std::string server = ctx.config().roster.name(server_);
  if (reply_lacked_id_) {
    throw NodeError("well_formed",
                    "the field \"in_reply_to\" of " + server + "'s reply to " + awaited_ +
                        " is missing or no integer; expected the request's msg_id, " +
                        std::to_string(msg_id_),
                    awaited_ + "_ok.in_reply_to");
  }
  call_.servers = {server};
  call_.is_answered = false;
  give_up(Datum::keyword("net-timeout"), ctx);
}

void Client::on_liveness_phase(Ctx& ctx) {
  on_action_timeout(ctx);
  ctx.cancel_timer(Timer::next_operation);
  const Settings& settings = ctx.config();
  if (settings.is_thorough()) ctx.cancel_timer(Timer::cue);
  if (!settings.is_thorough() || !settings.closing_operations) return await_convergence(ctx);
  stage_ = Stage::closing;
  closing_ = {ctx.self().value - ctx.servers(), rounds_begun(settings, uptime_of(ctx))};
  closing_ends_ = uptime_of(ctx) + kClosingTime;
  if (awaited_.empty()) invoke_closing(ctx);
}

// In the workloads without state, only a client that has met a failure needs to see a recovery. A
// server without a client gets an operation in every workload.
void Client::invoke_closing(Ctx& ctx) {
  const Settings& settings = ctx.config();
  const bool has_further_servers = settings.roster.clients < ctx.servers() &&
                                   !settings.host.rules.has(quirk::clients_read_one_server);
  const bool is_needed =
      has_failed_ || has_further_servers ||
      (settings.workload != Workload::echo && settings.workload != Workload::unique_ids);
  std::optional<check::NamedCall> call = closing_call(settings, closing_);
  if (!call) {
    call = closing_probe(settings, {closing_.client, closing_.rounds, 0, number_});
    if (call && !moves_to_next_server(ctx)) call.reset();
  }
  if (!call || !is_needed || uptime_of(ctx) > closing_ends_) return await_convergence(ctx);
  call->is_final = true;
  call->is_probe = story_.finished_servers > 0;
  call->tests_recovery = !ctx.config().host.rules.has(quirk::first_workloads);
  invoke(std::move(*call), ctx);
}

// Retries back off to about 3 s, at random, so that conflicting clients do not stay in step.
void Client::continue_closing(OpPhase phase, Ctx& ctx) {
  if (!call_.is_final) return invoke_closing(ctx);
  // A follower may refuse every request, so a further server gets one attempt.
  if (story_.finished_servers > 0) return ctx.set_timer(Timer::closing_call, milliseconds(1));
  if (phase == OpPhase::ok) {
    ++closing_.done;
    closing_.failures = 0;
    return ctx.set_timer(Timer::closing_call, milliseconds(1));
  }
  const uint64_t least = uint64_t{125} << std::min<uint64_t>(closing_.failures++, 4);
  const auto pause = static_cast<int64_t>(least + ctx.pick(SlotPick::time, least));
  ctx.set_timer(Timer::closing_call, milliseconds(pause));
}

void Client::await_convergence(Ctx& ctx) {
  stage_ = Stage::converging;
  story_.finished_servers = 0;
  if (has_final_reads(ctx.config().workload))
    return ctx.set_timer(Timer::final_read, kTimeToConverge);
  if (awaited_.empty()) finish(ctx);
}

void Client::on(const Message& reply, NodeId from, Ctx& ctx) {
  if (from == ctx.config().roster.driver()) return take_driver_reply(reply, ctx);
  if (awaited_.empty()) return;
  const std::optional<int64_t> id = integer_of(member(reply.body(), "in_reply_to"));
  if (!id && from == server_ && reply.type() == awaited_ + "_ok") {
    reply_lacked_id_ = true;
  }
  const bool is_late_result =
      action_ && id >= story_.first_attempt && id < msg_id_ && reply.type() != "error";
  if (id != msg_id_ && !is_late_result) return;
  call_.servers = {ctx.config().roster.name(from)};
  call_.is_answered = true;
  if (reply.type() == "error") return take_error(reply.body(), ctx);
  const Datum result = checked_result(ctx.config().workload, awaited_, call_, reply);
  if (ctx.config().is_thorough()) check_integers(awaited_, reply);
  take_result(result, ctx);
}

// Skips the slots whose rounds are over.
void Client::schedule_next(Ctx& ctx) {
  const Settings& settings = ctx.config();
  if (settings.is_story_client(ctx.self())) return;
  const Duration now = uptime_of(ctx);
  while ((slot_ = draw_slot(settings, rounds_, ctx))) {
    const uint64_t number = rounds_ * settings.roster.clients + ctx.self().value - ctx.servers();
    if (round_start(settings, ++rounds_) <= now) continue;
    if (!settings.only.empty() && !settings.only.contains(number)) continue;
    return ctx.set_timer(Timer::next_operation, std::max(slot_->due - now, Duration{}));
  }
}

void Client::invoke_slot(Ctx& ctx) {
  if (!slot_) return;
  check::NamedCall call = std::move(slot_->call);
  slot_.reset();
  if (call.f == "poll") {
    const Datum wanted = std::exchange(call.key, {});
    if (!offsets_.contains(std::string(wanted.text())))
      call = {"assign", {}, assignment_with(wanted, offsets_)};
  }
  invoke(std::move(call), ctx);
}

void Client::invoke_final(Ctx& ctx) {
  const Settings& settings = ctx.config();
  if (settings.workload != Workload::kafka) return invoke({.f = "read", .is_final = true}, ctx);
  if (final_reads_ == 0) {  // rewinds every log, which takes no request
    // Another client may be one round ahead.
    const uint64_t rounds = std::max(rounds_ + 1, closing_.rounds);
    std::vector<Datum> logs = kafka_keys_before(settings, rounds);
    logs.insert(logs.end(), story_.logs.begin(), story_.logs.end());
    assign_locally({.f = "assign", .value = Datum::vector(std::move(logs)), .is_final = true}, ctx);
  }
  invoke({.f = "poll",
          .value = Datum::vector({Datum::vector({Datum::keyword("poll")})}),
          .is_final = true,
          .is_probe = story_.finished_servers > 0},
         ctx);
}

void Client::assign_locally(check::NamedCall call, Ctx& ctx) {
  call_ = std::move(call);
  call_.thread = story_.finished_servers;
  offsets_ = assigned_offsets(call_.value, {}, {});
  ++number_;
  record(OpPhase::invoke, ctx);
  record(OpPhase::ok, ctx);
}

void Client::invoke(check::NamedCall call, Ctx& ctx) {
  call_ = std::move(call);
  polled_ = {};
  ++number_;
  // An operation that may go to another server is a session of its own, except that polls share
  // that of their `assign`.
  if (action_ || story_.finished_servers > 0)
    call_.thread = !action_ && call_.f == "poll" ? story_.finished_servers : number_;
  record(OpPhase::invoke, ctx);
  request_call(ctx);
}

void Client::request_call(Ctx& ctx) {
  call_.error = {};
  call_.is_answered = false;
  Value body = request_body(ctx.config().workload, call_);
  if (call_.f == "poll") body.set("offsets", offsets_object(offsets_));
  request(std::move(body), ctx);
}

void Client::request(Value body, Ctx& ctx) {
  const Settings& settings = ctx.config();
  server_ = next_server(ctx);
  awaited_ = member(body, "type").text;
  reply_lacked_id_ = false;
  body.set("msg_id", Value::number(++msg_id_));
  ctx.send(server_, Message(settings.roster.name(ctx.self()), settings.roster.name(server_),
                            std::move(body)));
  if (action_) return await_action_reply(ctx);
  const Duration least = call_.is_final ? settings.final_timeout : Duration{};
  ctx.set_timer(Timer::request_timeout, std::max(least, settings.request_timeout()));
}

// A poll that returns messages commits their offsets, and succeeds only if the commit does.
void Client::take_result(const Datum& result, Ctx& ctx) {
  if (awaited_ == "poll") {
    polled_ = result.is_nil() ? Datum::map({}) : result;
    const LogOffsets highest = highest_offsets(polled_);
    if (!highest.empty() && !action_) {
      return request(typed_body("commit_offsets").with("offsets", offsets_object(highest)), ctx);
    }
  }
  if (call_.f == "assign") offsets_ = assigned_offsets(call_.value, offsets_, result);
  for (const auto& [key, highest] : highest_offsets(polled_)) {
    offsets_[key] =
        std::max(offsets_[key], std::min(highest, std::numeric_limits<int64_t>::max() - 1) + 1);
  }
  const bool empty_set = is_set(ctx.config().workload) && result.is_nil();
  call_.value = completed_value(call_, call_.f == "poll" ? polled_
                                       : empty_set       ? Datum::vector({})
                                                         : result);
  if (call_.f == "assign" && ctx.config().is_thorough() && !result.items().empty()) {
    call_.value = result;  // the committed offsets
  }
  call_.error = {};
  complete(OpPhase::ok, ctx, result);
}

void Client::take_error(const Value& body, Ctx& ctx) {
  const ErrorCode error = error_code_of(body);
  Datum described = Datum::vector(
      {Datum::keyword(error.name), std::string_view(shortened(member(body, "text").text, 200))});
  if (!error.definite) return give_up(std::move(described), ctx);
  call_.error = std::move(described);
  if (retries_after(error.code, ctx)) return;
  // This error is the only way to say that a register is empty, so it is an observation.
  const bool found_nothing =
      error.code == kKeyDoesNotExist && call_.f == "read" && !call_.key.is_nil();
  complete(found_nothing ? OpPhase::ok : OpPhase::failed, ctx);
}

// An operation that changes nothing has failed, whatever became of its request.
void Client::give_up(Datum error, Ctx& ctx) {
  call_.error = std::move(error);
  complete(call_.f == "read" || call_.f == "assign" ? OpPhase::failed : OpPhase::indeterminate,
           ctx);
}

void Client::complete(OpPhase phase, Ctx& ctx, const Datum& result) {
  awaited_.clear();
  ctx.cancel_timer(Timer::request_timeout);
  call_.exact = phase == OpPhase::ok && call_.f == "read" && call_.value.is_nil();
  record(phase, ctx);
  has_failed_ |= phase != OpPhase::ok;
  if (action_) return report_action(phase, result, ctx);
  if (stage_ == Stage::closing) return continue_closing(phase, ctx);
  if (stage_ == Stage::generating) return schedule_next(ctx);
  if (call_.is_final) return continue_final_reads(phase, ctx);
  if (stage_ == Stage::final_reads) return invoke_final(ctx);
  if (!has_final_reads(ctx.config().workload)) finish(ctx);
}

void Client::record(OpPhase phase, Ctx& ctx) {
  call_.text = call_summary(call_, phase);
  if (is_set(ctx.config().workload)) call_.value = check::packed_list(call_.value);
  OpEvent op = own_operation(phase, number_, call_);
  op.key = static_cast<uint64_t>(call_.key.number());
  ctx.operation(op);
}

// A final read is repeated until it succeeds, and a final poll until it finds nothing new.
void Client::continue_final_reads(OpPhase phase, Ctx& ctx) {
  const bool ok = phase == OpPhase::ok;
  if (ok && call_.f == "read") return finish_server(true, ctx);
  const bool progressed = ok && !highest_offsets(polled_).empty();
  fruitless_reads_ = progressed ? 0 : fruitless_reads_ + 1;
  // The pauses at the first server have given the further ones their time too.
  const uint32_t attempts = ok && story_.finished_servers > 0 ? 1 : kFinalAttempts;
  if (++final_reads_ == kMostFinalPolls || fruitless_reads_ >= attempts)
    return finish_server(ok, ctx);
  const Duration pause = ok && ctx.config().is_thorough() ? kEmptyPollPause : kFinalRetryPause;
  ctx.set_timer(Timer::final_read, progressed ? Duration{} : pause);
}

// The workload's clients share the servers that have no client. Each client of a story reads a set
// or a counter at all servers.
bool Client::moves_to_next_server(Ctx& ctx) {
  const Settings& settings = ctx.config();
  if (settings.is_story_client(ctx.self()))
    return call_.f == "read" && ++story_.finished_servers < ctx.servers();
  if (settings.host.rules.has(quirk::clients_read_one_server)) return false;
  const uint32_t distance =
      story_.finished_servers + settings.roster.clients - settings.story_clients;
  if (ctx.self().value - ctx.servers() + distance >= ctx.servers()) return false;
  story_.finished_servers = distance;
  return true;
}

// One unread server leaves a workload undecided, and waiting for more could exceed the liveness
// bound.
void Client::finish_server(bool has_answered, Ctx& ctx) {
  const bool continues = has_answered || ctx.config().is_story_client(ctx.self());
  if (!continues || !moves_to_next_server(ctx)) return finish(ctx);
  final_reads_ = fruitless_reads_ = 0;
  ctx.set_timer(Timer::final_read, {});
}

void Client::finish(Ctx& ctx) {
  stage_ = Stage::finished;
  ctx.fact(ClientFinished{number_});
}

void Client::encode(Encoder& out) const {
  for (const uint64_t word :
       {static_cast<uint64_t>(stage_), rounds_, number_, static_cast<uint64_t>(msg_id_)})
    out.word(word);
  out.bytes(awaited_);
  ordain::encode(out, offsets_);
}

void Client::write_json(JsonWriter& out) const {
  out.begin_object();
  out.field("operations", number_);
  out.field("open", awaited_.empty() ? "" : call_.text);
  if (!offsets_.empty()) out.field("offsets", offsets_);
  out.end_object();
}

}  // namespace ordain::maelstrom
