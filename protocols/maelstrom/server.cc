#include "protocols/maelstrom/server.h"

#include <algorithm>

#include "protocols/maelstrom/datum.h"
#include "protocols/maelstrom/requests.h"
#include "sim/base/over_budget.h"
#include "sim/base/quirks/program_host.h"
#include "sim/base/quirks/scenarios.h"
#include "sim/base/text.h"
#include "sim/core/causal_step.h"
#include "sim/core/node_undecided.h"
#include "sim/world/driver_node.h"

namespace ordain::maelstrom {
namespace {

constexpr Duration kInitTimeout = seconds(10);
constexpr Duration kPeerHold = seconds(1);
// Servers get `init` at different times, since a program may seed a generator from the clock then.
constexpr Duration kLongestInitDelay = milliseconds(20);
// A run keeps its programs' inputs and outputs, so each server gets a share of this budget.
constexpr uint64_t kClusterMegabytes = 600;
constexpr uint64_t kLeastServerMegabytes = 50;
// The messages that a server may send in a virtual second. More are a storm, which would take
// minutes to reach a limit on events that also allows frequent timers.
constexpr uint64_t kMessagesPerSecond = 5000, kMessagesPerPeer = 1000;
constexpr uint64_t kMessagesPerPeerAndReply = 100;
constexpr size_t kLongestBacklog = 10;  // Maelstrom's max-queue-size

std::string own_name(const Server::Ctx& ctx) { return ctx.config().roster.name(ctx.self()); }

NodeError unknown_node(const Message& message, const std::string& field, const Roster& roster) {
  const std::string& name = field == "src" ? message.src() : message.dest();
  return malformed("sent " + std::string(message.message_name()) + " with the " + field + " " +
                       to_json(shortened(name, 40)) + ", which is no node\nThe servers are " +
                       roster.server_range() + ", and the services " +
                       join({kServices.begin(), kServices.end()}, ", "),
                   "unknown_" + field);
}

void note_step(CausalStep step, Server::Ctx& ctx) {
  if (!ctx.config().tracks_messages) return;
  ctx.config().host.rules.has(quirk::sync_returns_at_once) ? ctx.fact(step) : ctx.fact_urgent(step);
}

// The driver and the servers can rely on the sender's name in their messages to each other.
void check_driver_message(const Message& message, NodeId to, const Server::Ctx& ctx) {
  const Roster& roster = ctx.config().roster;
  if (!roster.has_driver || (to != roster.driver() && message.src() != kDriverName)) return;
  if (message.src() != own_name(ctx)) {
    throw malformed("sent a message to " + message.dest() + " in the name of " + message.src(),
                    "forged_src");
  }
  if (message.type().empty()) throw malformed("sent the driver a message without a type", "type");
}

// A service or the driver may pass on all that it was sent, so its messages share one stamp.
uint64_t service_stamp(const std::string& name) {
  const bool is_service = std::find(kServices.begin(), kServices.end(), name) != kServices.end();
  return is_service || name == kDriverName ? name_tag(name) : 0;
}

}  // namespace

Server Server::recover(const Config& config, NodeId self, const Durable& disk) {
  Server out(config, self);
  out.host_.mount(config.host, &disk);
  return out;
}

void Server::succeed(const Server& killed) {
  is_set_up_ = killed.is_set_up_;
  held_ = killed.backlog_;
}

void Server::on_start(Ctx& ctx) {
  const Config& config = ctx.config();
  if (!config.launcher) throw RunAborted("no program was named for the servers; use --bin");
  facts_ = {config.roster, ctx.self(), host_.has_restarted(), config.declarations};
  note_step({CausalStep::Kind::idle}, ctx);
  const uint64_t megabytes = std::max(kClusterMegabytes / ctx.servers(), kLeastServerMegabytes);
  ProgramStart how =
      host_.prepare({own_name(ctx), config.launcher, config.start_seeds, config.shuffle_threads,
                     config.cold_start, megabytes, 0, "standard error"},
                    ctx);
  how.limits = config.limits;
  const Duration delay{static_cast<int64_t>((how.seed >> 24) % kLongestInitDelay.ns)};
  carry_out(host_.start(std::move(how), ctx), ctx);
  if (config.is_thorough && !host_.has_restarted()) return ctx.set_timer(Timer::init, delay);
  if (!held_.empty()) {
    ctx.remark(Remark::note, "messages that arrived while it was down follow init: " +
                                 std::to_string(held_.size()));
  }
  send_init(ctx);
}

void Server::send_init(Ctx& ctx) {
  const Config& config = ctx.config();
  ctx.set_timer(Timer::init_timeout, kInitTimeout);
  ctx.set_timer(Timer::release_peers, kPeerHold);
  introduce(Value::object()
                .with("type", Value::string("init"))
                .with("node_id", Value::string(own_name(ctx)))
                .with("node_ids", Value::strings(config.roster.server_names())),
            ctx);
  advance(ctx);
}

void Server::on(const Message& message, NodeId from, Ctx& ctx) {
  if (host_.was_killed()) {
    const bool is_kept = !ctx.config().host.rules.has(quirk::kills_unlike_maelstrom);
    if (is_kept && backlog_.size() < kLongestBacklog) backlog_.push_back(message);
    return;
  }
  // Maelstrom initializes all servers before the workload, so programs rely on that. An init
  // handler may wait for a service, though, and in the end also for a peer.
  const Roster& roster = ctx.config().roster;
  if (!initialized_ && (roster.is_client(from) || from == roster.driver()))
    return held_.push_back(message);
  if (holds_peers_ && from.value < ctx.servers()) return held_from_peers_.push_back(message);
  feed(message, ctx);
  advance(ctx);
}

void Server::on_timer(Timer timer, uint64_t key, Ctx& ctx) {
  if (timer == Timer::wake || timer == Timer::synced) {
    carry_out(host_.on_timer(key, ctx), ctx);
    return advance(ctx);
  }
  if (timer == Timer::init) return send_init(ctx);
  if (timer == Timer::release_peers) {
    const bool seems_slow =
        ctx.config().is_thorough && !host_.has_restarted() && !has_sent_to_peer_;
    if (seems_slow && ctx.monotonic().ns < (kInitTimeout - kPeerHold).ns) {
      return ctx.set_timer(Timer::release_peers, kPeerHold);
    }
    release_peers(ctx);
    return advance(ctx);
  }
  const std::string late =
      own_name(ctx) + " did not answer " + awaited_ + " within " + format_duration(kInitTimeout);
  // A restarted program may rightly wait for peers that a fault has cut off.
  if (host_.has_restarted()) return ctx.remark(Remark::warning, late);
  std::string reason = late + '\n';
  reason += partial_line_.empty()
                ? "Reply with " + awaited_ +
                      "_ok and in_reply_to, and flush standard output after each line"
                : "It wrote " + shortened(partial_line_, 100) + " without a newline";
  if (!host_.tail().lines().empty()) reason += "\n" + host_.tail().text();
  throw NodeError(std::string(AllInitialize::kName), reason, awaited_);
}

void Server::on_kill(Ctx& ctx) { host_.kill(ctx); }

void Server::on_action(const ActionCall& call, Ctx& ctx) {
  feed({kIntroducer, own_name(ctx),
        typed_body("ordain_fire").with("name", Value::string(call.name))},
       ctx);
}

void Server::introduce(Value body, Ctx& ctx) {
  awaited_ = member(body, "type").text;
  body.set("msg_id", Value::number(int64_t{++introductions_}));
  feed({kIntroducer, own_name(ctx), std::move(body)}, ctx);
}

// Continues the introduction once the program has answered.
void Server::advance(Ctx& ctx) {
  if (initialized_ || introductions_ == 0 || !awaited_.empty()) return;
  if (introductions_ == 1 && ctx.config().setup && !is_set_up_) {
    introduce(*ctx.config().setup, ctx);
    if (!awaited_.empty()) return;
  }
  initialized_ = true;
  is_set_up_ = !ctx.config().host.rules.has(quirk::kills_unlike_maelstrom);
  ctx.cancel_timer(Timer::init_timeout);
  ctx.fact(Initialized{host_.has_restarted()});
  release_peers(ctx);
  for (const Message& message : std::exchange(held_, {})) feed(message, ctx);
}

void Server::release_peers(Ctx& ctx) {
  holds_peers_ = false;
  ctx.cancel_timer(Timer::release_peers);
  for (const Message& message : std::exchange(held_from_peers_, {})) feed(message, ctx);
}

void Server::feed(const Message& message, Ctx& ctx) {
  if (message.src() != kIntroducer) facts_.end_recovery();
  const uint64_t stamp = message.stamp() != 0 ? message.stamp() : service_stamp(message.src());
  if (stamp != 0) note_step({CausalStep::Kind::received, stamp}, ctx);
  const uint64_t id = host_.program().steps() * ctx.servers() + ctx.self().value;
  carry_out(host_.step({.text = message.input_line(id)}, ctx), ctx);
}

void Server::handle_exit(const ProgramOutput& output, Ctx& ctx) {
  if (const auto exit = host_.allow_exit(output, {}, ctx)) {
    if (exit->restarts) return;
    throw NodeUndecided(
        own_name(ctx) +
        " refuses to run with its damaged files, and the workload needs every node" +
        host_.evidence());
  }
  const std::string when = initialized_ || awaited_.empty() ? "" : " after it was sent " + awaited_;
  throw initialized_ ? host_.crash(output) : host_.early_crash(output, when, "--env");
}

// A fact waits for the program's next message or its next wait for input, so that a program may
// report a vote before it syncs it. Another thread's message during that sync does not count.
void Server::carry_out(const ProgramOutput& output, Ctx& ctx) {
  const hosting::NodeFiles& files = host_.files();
  is_busy_ = output.is_busy;
  if (!facts_.has_unreleased()) syncs_before_facts_ = files.syncs_done();
  const auto release_facts = [&] {
    facts_.release(ctx, ctx.config().host.rules.has(quirk::sync_returns_at_once));
    syncs_before_facts_ = files.syncs_done();
  };
  const std::vector<std::vector<std::string>> reported = take_log(output, ctx);
  if (!ctx.config().host.checks_assertions) host_.only_log_assertions();
  host_.check_assertions(output, ctx);
  if (output.end != ProgramEnd::running) handle_exit(output, ctx);
  try {
    for (size_t i = 0; i < output.pieces.size(); ++i) {
      const ProgramOutput::Piece& piece = output.pieces[i];
      const bool awaits_sync = facts_.has_unreleased() && files.is_syncing() &&
                               files.syncs_done() == syncs_before_facts_;
      for (const std::string& line : reported[i]) facts_.read(line);
      if (!piece.text.empty() && !awaits_sync) release_facts();
      for (std::string& line : hosting::complete_lines(partial_line_, piece.text))
        route(std::move(line), ctx);
      host_.store(piece, ctx);
    }
    for (const std::string& line : reported.back()) facts_.read(line);
  } catch (const NodeError& error) {
    throw NodeError(error.property(), own_name(ctx) + " " + error.what(), error.signature());
  }
  if (output.is_busy || !host_.is_running()) return;
  release_facts();
  note_step({CausalStep::Kind::idle}, ctx);
}

// Logs the lines of standard error, except facts. Returns those for each piece, and for the rest.
std::vector<std::vector<std::string>> Server::take_log(const ProgramOutput& output, Ctx& ctx) {
  std::vector<std::vector<std::string>> reported(output.pieces.size() + 1);
  size_t begin = 0;
  for (size_t i = 0; i < reported.size(); ++i) {
    const bool last = i == output.pieces.size();
    const bool ended = output.end != ProgramEnd::running;
    // The error line of a crash may precede an fsync, so the whole log is one part then.
    const bool crashed = ended && (ctx.config().host.rules.has(quirk::no_program_machine) ||
                                   !host_.has_disk_fault());
    const size_t end = last ? output.log.size() : crashed ? 0 : output.pieces[i].log_end;
    for (std::string& line :
         host_.tail().take(output.log.substr(begin, end - begin), last && ended)) {
      if (line.starts_with(kFactPrefix)) {
        reported[i].push_back(std::move(line));
      } else {
        ctx.log(std::move(line));
      }
    }
    begin = end;
  }
  return reported;
}

void Server::route(std::string line, Ctx& ctx) {
  if (host_.is_announcement(line)) return;
  if (line.find_first_not_of(" \t") == std::string::npos) {
    if (!ctx.config().is_thorough) return;
    throw malformed("wrote an empty line to standard output\nEnd each message with one newline",
                    "not_json");
  }
  Message message = Message::parse(std::move(line));
  if (ctx.config().is_thorough) message.check_envelope();
  if (message.dest() == kIntroducer) return take_answer(message, ctx);
  const Roster& roster = ctx.config().roster;
  const std::optional<NodeId> to = roster.find(message.dest());
  if (!to) throw unknown_node(message, "dest", roster);
  // A proxy may forward a request under the client's name.
  if (!roster.find(message.src())) throw unknown_node(message, "src", roster);
  check_driver_message(message, *to, ctx);
  if (to->value >= roster.servers) message.body();  // blames the sender if it cannot be read
  has_sent_to_peer_ |= to->value < roster.servers;
  count_message(message, *to, ctx);
  note_sent(message, *to, ctx);
  host_.send(*to, std::move(message), ctx);
}

// The messages of one step share a stamp. Clients pass nothing on.
void Server::note_sent(Message& message, NodeId to, Ctx& ctx) const {
  if (!ctx.config().tracks_messages || ctx.config().roster.is_client(to)) return;
  const uint64_t step =
      mix64(host_.program().input_hash() + mix64(static_cast<uint64_t>(ctx.now().ns)));
  message.set_stamp(to.value < ctx.servers() ? mix64(step + ctx.self().value) | 1
                                             : service_stamp(message.dest()));
  note_step({CausalStep::Kind::sent, message.stamp()}, ctx);
}

void Server::take_answer(const Message& answer, const Ctx& ctx) {
  const std::optional<int64_t> request = integer_of(member(answer.body(), "in_reply_to"));
  const bool repeated = request && *request > 0 && *request < int64_t{introductions_};
  if (awaited_.empty() || repeated) return;
  if (request != int64_t{introductions_} || answer.type() != awaited_ + "_ok") {
    throw malformed("answered " + awaited_ + " with " + shortened(answer.line(), 200) +
                        "\nThe body needs \"type\": \"" + awaited_ +
                        "_ok\" and \"in_reply_to\": " + std::to_string(introductions_),
                    awaited_);
  }
  if (ctx.config().is_thorough && awaited_ != "init") {  // Maelstrom has no schema for init_ok
    try {
      checked_result(Workload::broadcast, awaited_, {}, answer);
      check_integers(awaited_, answer);
    } catch (const NodeError& error) {
      throw malformed(std::string("sent a malformed reply: ") + error.what(), error.signature());
    }
  }
  awaited_.clear();
}

void Server::count_message(const Message& message, NodeId to, const Ctx& ctx) {
  const int64_t second = host_.program().now() / seconds(1).ns;
  if (second != traffic_.second) traffic_ = {second};
  if (ctx.config().roster.is_client(to)) {
    ++traffic_.to_clients;
    return;
  }
  ++traffic_.by_type[shortened(std::string(message.message_name()), 60)];
  const uint64_t most =
      kMessagesPerSecond +
      ctx.servers() * (kMessagesPerPeer + traffic_.to_clients * kMessagesPerPeerAndReply);
  if (++traffic_.to_others <= most) return;
  const auto commonest =
      std::max_element(traffic_.by_type.begin(), traffic_.by_type.end(),
                       [](const auto& a, const auto& b) { return a.second < b.second; });
  throw OverBudget("message storm: " + own_name(ctx) + " sent " +
                   std::to_string(traffic_.to_others) + " messages within a second, " +
                   std::to_string(commonest->second) + " of them " + to_json(commonest->first) +
                   "; check for nodes that answer replies, forward a message more than once or "
                   "retry without a pause");
}

void Server::encode(Encoder& out) const {
  host_.encode(out);
  out.word(held_.size() + held_from_peers_.size() + backlog_.size());
}

void Server::write_json(JsonWriter& out, const Inspection& inspection) const {
  out.begin_object();
  out.field("initialized", initialized_);
  facts_.write_state(out);
  if (!inspection.variables.is(Value::Kind::null)) {
    out.key("variables");
    write_tree(out, inspection.variables);
  }
  if (inspection.timers) out.field("timers", inspection.timer_names());
  out.field("last_log_lines", host_.tail().lines());
  out.end_object();
}

std::string AllInitialize::pending() const {
  for (const NodeId node : core_) {
    if (node.value >= roster_.servers || ready_.contains(node)) continue;
    return roster_.name(node) + " has not answered init";
  }
  return "";
}

}  // namespace ordain::maelstrom
