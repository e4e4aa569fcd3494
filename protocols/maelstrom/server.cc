#include "protocols/maelstrom/server.h"

#include <algorithm>

#include "sim/base/over_budget.h"
#include "sim/base/text.h"

namespace ordain::maelstrom {
namespace {

constexpr Duration kInitTimeout = seconds(10);
constexpr Duration kLongestPeerHold = seconds(1);
constexpr std::string_view kIntroducer = "c0";  // the client that sends `init`; it is no node
// A run keeps its programs' inputs and outputs, so each server gets a share of this budget.
constexpr uint64_t kClusterMegabytes = 600;
constexpr uint64_t kLeastServerMegabytes = 50;
// The messages that a server may send in a virtual second. More are a storm, which would take
// minutes to reach a limit on events that also allows frequent timers.
constexpr uint64_t kMessagesPerSecond = 5000, kMessagesPerPeer = 1000;
constexpr uint64_t kMessagesPerPeerAndReply = 100;

std::string own_name(const Server::Ctx& ctx) { return ctx.config().roster.name(ctx.self()); }

NodeError unknown_node(const Message& message, const std::string& field, const Roster& roster) {
  const std::string& name = field == "src" ? message.src() : message.dest();
  return malformed("sent " + std::string(message.message_name()) + " with the " + field + " " +
                       to_json(shortened(name, 40)) +
                       ", which is no node\nThe servers are n0 to n" +
                       std::to_string(roster.servers - 1) + ", and the services " +
                       join({kServices.begin(), kServices.end()}, ", "),
                   "unknown_" + field);
}

std::string recovered_text(const ProgramFiles& files) {
  std::vector<std::string> names;
  for (const auto& [name, contents] : files) {
    if (!name.ends_with('/'))
      names.push_back(name + " (" + std::to_string(contents.size()) + " bytes)");
  }
  return "(after the power loss, the node's folder has " +
         (names.empty() ? "no files: none were synced"
                        : "only what was synced: " + shortened(join(names, ", "), 300)) +
         ')';
}

}  // namespace

Server Server::recover(const Config& config, NodeId self, const Durable& disk) {
  Server out(config, self);
  out.restarted_ = true;
  const SyncedFiles* kept = disk.find<SyncedFiles>(Area::files_at_kill);
  out.after_kill_ = disk.after_kill() && kept != nullptr;
  if (!out.after_kill_) kept = disk.find<SyncedFiles>(Area::files);
  if (kept != nullptr) out.recovered_files_ = kept->files;
  return out;
}

void Server::on_start(Ctx& ctx) {
  const Config& config = ctx.config();
  if (!config.launcher) throw RunAborted("no program was named for the servers; use --bin");
  facts_ = {config.roster, ctx.self(), restarted_};
  if (restarted_) {
    ctx.log(after_kill_ ? "(after the kill, the node's folder has all that was written)"
                        : recovered_text(recovered_files_));
  }
  const uint64_t seed = program_.pick_seed<Pick>(config.start_seeds, config.shuffle_threads, ctx);
  ProgramDriver driver{
      config.launcher, {seed, ctx.now().ns, std::move(recovered_files_)}, own_name(ctx)};
  carry_out(program_.start(std::move(driver), config.cold_start, ctx), ctx);

  std::vector<std::string> names;
  for (uint32_t i = 0; i < ctx.servers(); ++i) names.push_back(config.roster.name(NodeId(i)));
  ctx.set_timer(Timer::init_timeout, kInitTimeout);
  ctx.set_timer(Timer::release_peers, kLongestPeerHold);
  introduce(Value::object()
                .with("type", Value::string("init"))
                .with("node_id", Value::string(own_name(ctx)))
                .with("node_ids", Value::strings(names)),
            ctx);
  advance(ctx);
}

void Server::on(const Message& message, NodeId from, Ctx& ctx) {
  if (killed_) return;
  // Maelstrom initializes all servers before the workload, so programs rely on that. An init
  // handler may wait for a service, though, and in the end also for a peer.
  if (!initialized_ && ctx.config().roster.is_client(from)) return held_.push_back(message);
  if (holds_peers_ && from.value < ctx.servers()) return held_from_peers_.push_back(message);
  feed(message, ctx);
  advance(ctx);
}

void Server::on_timer(Timer timer, Ctx& ctx) {
  if (timer == Timer::wake) {
    step("", ctx);
    return advance(ctx);
  }
  if (timer == Timer::release_peers) {
    release_peers(ctx);
    return advance(ctx);
  }
  const std::string late =
      own_name(ctx) + " did not answer " + awaited_ + " within " + format_duration(kInitTimeout);
  // A restarted program may rightly wait for peers that a fault has cut off.
  if (restarted_) return ctx.log("ordain: " + late);
  std::string reason = late + '\n';
  reason += partial_line_.empty()
                ? "Reply with " + awaited_ +
                      "_ok and in_reply_to, and flush standard output after each line"
                : "It wrote " + shortened(partial_line_, 100) + " without a newline";
  if (!stderr_.lines().empty()) reason += "\n" + stderr_.text();
  throw NodeError(std::string(AllInitialize::kName), reason, awaited_);
}

void Server::on_kill(Ctx& ctx) {
  killed_ = true;
  const ProgramOutput output = program_.step({.kill = true}, ctx);
  SyncedFiles kept;
  for (const ProgramOutput::Piece& piece : output.pieces) {
    if (piece.synced) kept.files = *piece.synced;
  }
  ctx.put(Area::files_at_kill, std::move(kept));
  program_ = {};
}

void Server::introduce(Value body, Ctx& ctx) {
  awaited_ = member(body, "type").text;
  body.set("msg_id", Value::number(int64_t{++introductions_}));
  feed({kIntroducer, own_name(ctx), std::move(body)}, ctx);
}

// Continues the introduction once the program has answered.
void Server::advance(Ctx& ctx) {
  if (initialized_ || !awaited_.empty()) return;
  if (introductions_ == 1 && ctx.config().setup) {
    introduce(*ctx.config().setup, ctx);
    if (!awaited_.empty()) return;
  }
  initialized_ = true;
  ctx.cancel_timer(Timer::init_timeout);
  ctx.fact(Initialized{restarted_});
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
  step(message.input_line(program_.steps() * ctx.servers() + ctx.self().value), ctx);
}

void Server::step(std::string text, Ctx& ctx) {
  count_bytes(text.size(), ctx);
  carry_out(program_.step({.text = std::move(text)}, ctx), ctx);
}

void Server::carry_out(const ProgramOutput& output, Ctx& ctx) {
  count_bytes(output.log.size(), ctx);
  for (const std::string& call : output.refused) ctx.log("ordain: refused " + call);
  const std::vector<std::vector<std::string>> reported = take_log(output, ctx);
  if (output.end != ProgramEnd::running) {
    const std::string when =
        initialized_ || awaited_.empty() ? "" : " after it was sent " + awaited_;
    throw stderr_.crash(own_name(ctx) + " " + output.why_ended + when, output.why_ended);
  }
  try {
    for (size_t i = 0; i < output.pieces.size(); ++i) {
      const ProgramOutput::Piece& piece = output.pieces[i];
      count_bytes(piece.text.size(), ctx);
      for (const std::string& line : reported[i]) facts_.read(line);
      // A fact waits for the next message, so a program may report a vote before it syncs it.
      if (!piece.text.empty()) facts_.release(ctx);
      for (std::string& line : complete_lines(partial_line_, piece.text))
        route(std::move(line), ctx);
      // The messages that follow wait for this write, and a crash loses them with it.
      if (piece.synced) ctx.put(Area::files, SyncedFiles{*piece.synced});
    }
    for (const std::string& line : reported.back()) facts_.read(line);
  } catch (const NodeError& error) {
    throw NodeError(error.property(), own_name(ctx) + " " + error.what(), error.signature());
  }
  facts_.release(ctx);
  program_.arm(Timer::wake, output, ctx);
}

// Logs the lines of standard error, except facts. Returns those for each piece, and for the rest.
std::vector<std::vector<std::string>> Server::take_log(const ProgramOutput& output, Ctx& ctx) {
  std::vector<std::vector<std::string>> reported(output.pieces.size() + 1);
  size_t begin = 0;
  for (size_t i = 0; i < reported.size(); ++i) {
    const bool last = i == output.pieces.size();
    const bool ended = output.end != ProgramEnd::running;
    // The error line of a crash may precede an fsync, so the whole log is one part then.
    const size_t end = last ? output.log.size() : ended ? 0 : output.pieces[i].log_end;
    for (std::string& line : stderr_.take(output.log.substr(begin, end - begin), last && ended)) {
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
  if (line.find_first_not_of(" \t") == std::string::npos) return;
  Message message = Message::parse(std::move(line));
  if (message.dest() == kIntroducer) return take_answer(message);
  const Roster& roster = ctx.config().roster;
  const std::optional<NodeId> to = roster.find(message.dest());
  if (!to) throw unknown_node(message, "dest", roster);
  // A proxy may forward a request under the client's name.
  if (!roster.find(message.src())) throw unknown_node(message, "src", roster);
  if (to->value >= roster.servers) message.body();  // blames the sender if it cannot be read
  count_message(message, *to, ctx);
  ctx.send(*to, std::move(message));
}

void Server::take_answer(const Message& answer) {
  const std::optional<int64_t> request = integer_of(member(answer.body(), "in_reply_to"));
  const bool repeated = request && *request > 0 && *request < int64_t{introductions_};
  if (awaited_.empty() || repeated) return;
  if (request != int64_t{introductions_} || answer.type() != awaited_ + "_ok") {
    throw malformed("answered " + awaited_ + " with " + shortened(answer.line(), 200) +
                        "\nThe body needs \"type\": \"" + awaited_ +
                        "_ok\" and \"in_reply_to\": " + std::to_string(introductions_),
                    awaited_);
  }
  awaited_.clear();
}

void Server::count_bytes(size_t bytes, const Ctx& ctx) {
  const uint64_t megabytes = std::max(kClusterMegabytes / ctx.servers(), kLeastServerMegabytes);
  bytes_ += bytes;
  if (bytes_ <= megabytes * 1'000'000) return;
  throw OverBudget(own_name(ctx) + " has read and written more than " + std::to_string(megabytes) +
                   " MB of messages and log lines; log less, or shorten the test");
}

void Server::count_message(const Message& message, NodeId to, const Ctx& ctx) {
  const int64_t second = program_.now() / seconds(1).ns;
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
  out.word(program_.input_hash());
  out.word(held_.size() + held_from_peers_.size());
}

void Server::write_json(JsonWriter& out) const {
  out.begin_object();
  out.field("initialized", initialized_);
  facts_.write_state(out);
  out.field("last_log_lines", stderr_.lines());
  out.end_object();
}

std::string AllInitialize::pending() const {
  for (const NodeId node : core_) {
    if (node.value >= servers_ || ready_.contains(node)) continue;
    return "n" + std::to_string(node.value) + " has not answered init";
  }
  return "";
}

}  // namespace ordain::maelstrom
