#include "protocols/cluster/host.h"

#include <algorithm>
#include <memory>

#include "protocols/cluster/known_failures.h"
#include "sim/base/quirks/runner.h"
#include "sim/base/strings.h"
#include "sim/base/text.h"
#include "sim/check/verdict/no_model.h"
#include "sim/core/volatile_paths.h"

namespace ordain::cluster {
namespace {

constexpr uint64_t kStartSeeds = uint64_t{1} << 31;
constexpr uint64_t kMegabytesOfAllHosts = 1500, kLeastHostMegabytes = 30;
constexpr uint64_t kBytesPerStep = 400;

}  // namespace

ProgramStart Host::prepare(const HostConfig& config, Ctx& ctx) {
  if (!config.layout->launcher) throw RunAborted("no cluster file was named; use --cluster");
  const uint64_t megabytes =
      std::max<uint64_t>(kMegabytesOfAllHosts / config.hosts.size(), kLeastHostMegabytes);
  ProgramFiles given;
  if (!ctx.program_machine().damage.empty()) given = config.layout->files(config.name(ctx.self()));
  if (!config.host.checks_assertions) only_log_assertions();
  layout_ = config.layout;
  // The runs that determine a job's result report no failures, and also serve older engines.
  if (layout_->has_job && !layout_->job_reference && !layout_->is_lone_command) ignore_sanitizers();
  const std::string& model = layout_->check.model;
  awaits_assertion_ = model == check::verdict::kNoModel || model.empty();
  set_diskless_rules(config.host.rules);
  ProgramStart how = hosting::Host::prepare(
      {config.name(ctx.self()), config.layout->launcher, kStartSeeds, config.shuffle_threads,
       config.verify, megabytes, kBytesPerStep, "log",
       hosting::SteppedProgram::RestartSeeds::by_time, std::move(given), config.date_offset},
      ctx);
  how.rules = config.host.rules;
  // A batch job's result is compared between seeds, so they must not reorder its inputs.
  how.sorts_folders = layout_->has_job && !layout_->is_lone_command;
  how.is_unprivileged = layout_->is_lone_command && config.unprivileged;
  ProgramNetwork network{config.hosts[ctx.self().value], config.hosts, layout_->has_procfile_rules,
                         ctx.program_machine().loopback_ports};
  if (!how.rules.has(quirk::roles_have_no_address)) {
    network.hosts.insert(network.hosts.end(), layout_->role_names.begin(),
                         layout_->role_names.end());
  }
  how.network = std::make_shared<const ProgramNetwork>(std::move(network));
  return how;
}

std::vector<std::string> Host::log(const ProgramOutput& output, Stdout use, Ctx& ctx) {
  constexpr size_t kGapsKept = 5;
  if (output.sockets) sockets_ = output.sockets;
  for (const std::string& gap : output.gaps) {
    if (!is_listed(gap, gaps_)) gaps_.push_back(gap);
    if (gaps_.size() > kGapsKept) gaps_.erase(gaps_.begin());
  }
  if (layout_->has_procfile_rules && !layout_->is_lone_command) warn_of_adopted_file(output, ctx);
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
      tail().take(text.append(output.log, taken), output.end != ProgramEnd::running);
  for (const std::string& line : lines) ctx.log(line);
  hosting::AssertionReader::Records records = check_assertions(
      output, ctx, [&](const std::string& message) { return excuses(message, ctx); });
  if (records.has_held && std::exchange(awaits_assertion_, false)) ctx.fact_urgent(AssertionHeld{});
  for (std::string& event : records.events) lines.push_back(std::move(event));
  const std::string& rest = unfinished_record();
  if (rest.find("\"antithesis_assert\"") == std::string::npos) {
    assertion_.update(UnfinishedText::Kind::harmless, "", ctx);
  } else if (!output.is_busy && !was_killed()) {
    assertion_.update(UnfinishedText::Kind::assertion, rest, ctx);
  }
  return lines;
}

// Nodes seldom change a project's sources, so such a file probably holds the state of a native run.
void Host::warn_of_adopted_file(const ProgramOutput& output, Ctx& ctx) {
  for (const ProgramOutput::Piece& piece : output.pieces) {
    for (const FileChange& change : piece.changes) {
      if (change.kind != FileChangeKind::adopt || change.data.empty()) continue;
      if (std::exchange(has_adopted_file_, true)) return;
      const std::string name = shortened(path_in_program(change.path), 80);
      const std::string file = (name.starts_with('/') ? "host's file " : "project's file ") + name;
      ctx.remark(Remark::warning, "the node changes its copy of the " + file +
                                      "; if a run outside Ordain has left that file, remove it");
    }
  }
}

bool Host::excuses(std::string_view message, Ctx& ctx) const {
  const std::optional<KnownFailure> known = find_known_failure(*layout_, message);
  if (!known) return false;
  ctx.fact_urgent(*known);
  ctx.remark(Remark::warning,
             "the known failure " + to_json(layout_->known_failures[known->entry]) + " occurs");
  return true;
}

void Host::note_operation(const OpEvent& op, Ctx& ctx) const {
  if (layout_->has_procfile_rules && op.phase == OpPhase::ok &&
      !ctx.program_machine().has_operation_succeeded)
    ctx.order(Payload::make(OperationSucceeded{}));
}

void Host::route(const Packet& packet, const HostConfig& config, Ctx& ctx) const {
  if (const std::optional<NodeId> to = config.node_at(packet.to)) send(*to, Frame::of(packet), ctx);
}

bool Host::accepts(const Frame& frame, const HostConfig& config, Ctx& ctx) const {
  if (!frame.is_intact()) return false;
  if (is_running()) return true;
  if (const std::optional<Packet> refusal = refusal_of(frame.packet)) route(*refusal, config, ctx);
  return false;
}

std::string Host::startup_evidence() const {
  if (gaps_.empty()) return evidence();
  return evidence() + "\nOrdain refused these, which most programs do not need: " +
         shortened(join(gaps_, ", "), 400);
}

void Host::write_json(JsonWriter& out, bool initialized) const {
  out.begin_object();
  out.field("initialized", initialized);
  out.field("last_log_lines", tail().lines());
  out.end_object();
}

}  // namespace ordain::cluster
