#include "protocols/cluster/host.h"

#include <algorithm>
#include <memory>
#include <utility>

#include "sim/base/over_budget.h"
#include "sim/base/text.h"

namespace ordain::cluster {
namespace {

constexpr uint64_t kStartSeeds = uint64_t{1} << 31;
// A run keeps its programs' inputs and outputs, so each host gets a share of this budget.
constexpr uint64_t kMegabytesOfAllHosts = 1500, kLeastHostMegabytes = 30;
constexpr uint64_t kBytesPerStep = 400;
constexpr size_t kRefusalsKept = 5;

}  // namespace

ProgramStart Host::prepare(const HostConfig& config, Ctx& ctx) {
  if (!config.layout->launcher) throw RunAborted("no cluster file was named; use --cluster");
  ProgramStart how;
  how.seed = program_.pick_seed<HostPick>(kStartSeeds, config.shuffle_threads, ctx);
  how.wall_offset = ctx.now().ns;
  how.cold = true;  // no two starts have the same seed, so a copy would save nothing
  how.network = std::make_shared<const ProgramNetwork>(
      ProgramNetwork{config.hosts[ctx.self().value], config.hosts});
  how.node = config.name(ctx.self());
  return how;
}

ProgramOutput Host::start(ProgramStart how, const HostConfig& config, Ctx& ctx) {
  maelstrom::ProgramDriver driver{config.layout->launcher, std::move(how), config.name(ctx.self())};
  return finish_step(program_.start(std::move(driver), config.verify, ctx), config, ctx);
}

ProgramOutput Host::step(ProgramInput input, const HostConfig& config, Ctx& ctx) {
  for (const Packet& packet : input.packets) kept_bytes_ += packet.data.size();
  return finish_step(program_.step(std::move(input), ctx), config, ctx);
}

ProgramOutput Host::finish_step(ProgramOutput output, const HostConfig& config, Ctx& ctx) {
  running_ = output.end == ProgramEnd::running;
  running_ ? program_.arm(HostTimer::wake, output, ctx) : ctx.cancel_timer(HostTimer::wake);
  kept_bytes_ += kBytesPerStep + output.log.size();
  for (const ProgramOutput::Piece& piece : output.pieces) kept_bytes_ += piece.text.size();
  const uint64_t megabytes =
      std::max<uint64_t>(kMegabytesOfAllHosts / config.hosts.size(), kLeastHostMegabytes);
  if (kept_bytes_ <= megabytes * 1'000'000) return output;
  throw OverBudget(
      config.name(ctx.self()) + " has used its " + std::to_string(megabytes) +
      " MB for packets, log lines and wake-ups, in " + std::to_string(program_.steps()) +
      " steps; let the clients pause between operations, log less, or shorten the test");
}

std::vector<std::string> Host::log(const ProgramOutput& output, Stdout use, Ctx& ctx) {
  for (const std::string& call : output.refused) {
    ctx.log("ordain: refused " + call);
    if (refused_.size() == kRefusalsKept) refused_.erase(refused_.begin());
    refused_.push_back(call + " (at " + format_seconds(ctx.monotonic().ns) + ")");
  }
  // Within a piece, the order of the two streams is unknown. Errors usually come last.
  std::string text;
  size_t taken = 0;
  for (const ProgramOutput::Piece& piece : output.pieces) {
    if (use == Stdout::kept || piece.text.empty()) continue;
    const size_t end = std::clamp(piece.log_end, taken, output.log.size());
    text.append(piece.text).append(output.log, taken, end - taken);
    taken = end;
  }
  std::vector<std::string> lines =
      tail_.take(text.append(output.log, taken), output.end != ProgramEnd::running);
  for (const std::string& line : lines) ctx.log(line);
  return lines;
}

void Host::send(const Packet& packet, const HostConfig& config, Ctx& ctx) {
  if (const std::optional<NodeId> to = config.node_at(packet.to)) ctx.send(*to, Frame::of(packet));
}

bool Host::accepts(const Frame& frame, const HostConfig& config, Ctx& ctx) const {
  if (!frame.is_intact()) return false;
  if (running_) return true;
  if (const std::optional<Packet> refusal = refusal_of(frame.packet)) send(*refusal, config, ctx);
  return false;
}

std::string Host::refusals() const {
  if (refused_.empty()) return "";
  return "\nOrdain refused these system calls:\n  " + join(refused_, "\n  ");
}

std::string Host::evidence() const {
  return (tail_.lines().empty() ? "\nIts log is empty" : '\n' + tail_.text()) + refusals();
}

NodeError Host::crash(const std::string& name, const ProgramOutput& output) const {
  const NodeError plain = tail_.crash(name + " " + output.why_ended, output.why_ended);
  const char* hint = has_succeeded(output) ? "\nA server must stay in the foreground" : "";
  return {plain.property(), plain.what() + refusals() + hint, plain.signature()};
}

void Host::write_json(JsonWriter& out, bool initialized) const {
  out.begin_object();
  out.field("initialized", initialized);
  out.field("last_log_lines", tail_.lines());
  out.end_object();
}

}  // namespace ordain::cluster
