#include "tools/programs/clusters/init_command.h"

#include "sim/base/hash.h"
#include "sim/base/interrupted.h"
#include "sim/base/text.h"
#include "sim/program/stderr_tail.h"
#include "tools/process/interrupt.h"

namespace ordain::clusters {
namespace {

constexpr Duration kLongestInit = seconds(300);

// Each node has its own seed and date, so the ids that it stores are unique. The date precedes
// every run.
ProgramStart start_of_init(Node node, const cluster::Layout& layout) {
  ProgramNetwork network{{node.name(), node.role->first_address + node.index - 1}, {}};
  for (const cluster::ServerLayout& server : layout.servers) network.hosts.push_back(server.host);
  const int64_t position = network.self.address - cluster::kFirstServerAddress;
  return {.seed = hash_of(node.name()),
          .wall_offset = (milliseconds(1001) * position - kLongestInit * 2).ns,
          .files = layout.files(node.name()),
          .cold = true,
          .network = std::make_shared<const ProgramNetwork>(std::move(network))};
}

// Passes each output to `take`, with whether it is the last one, and returns that one. `take`
// returns whether to continue.
ProgramOutput run_alone(const ProgramStart& how, ProgramLauncher& launcher,
                        const std::function<bool(const ProgramOutput&, bool)>& take) {
  auto [program, output] = launcher.start(how);
  for (;; output = program->step({output.wake_at, how.wall_offset})) {
    if (interrupted()) throw Interrupted{};
    const bool is_last = output.end != ProgramEnd::running || output.wake_at > kLongestInit.ns;
    if (!take(output, is_last) || is_last) return output;
  }
}

}  // namespace

std::optional<std::string> output_of_node(Node node, const cluster::Layout& layout,
                                          std::string_view until) {
  constexpr size_t kMostKeptBytes = size_t{16} << 20;
  ProgramStart how = start_of_init(node, layout);
  how.node = node.name();
  std::string text;
  const ProgramOutput end = run_alone(how, *layout.launcher, [&](const ProgramOutput& step, bool) {
    if (text.size() > kMostKeptBytes) return true;
    const size_t known = text.size();
    for (const ProgramOutput::Piece& piece : step.pieces) text += piece.text;
    text += step.log;
    return until.empty() || text.find(until, known) == text.npos;
  });
  return end.exit_status == 0 ? std::optional(text) : std::nullopt;
}

std::shared_ptr<const FileImage> run_init(const ClusterFile& file, Node node, const std::string& id,
                                          const cluster::Layout& layout, EngineRules rules) {
  ProgramStart how = start_of_init(node, layout);
  how.node = id;
  how.rules = rules;
  const auto folder = std::make_shared<FileImage>();
  hosting::StderrTail log("log");
  bool has_sent = false;
  const auto take = [&](const ProgramOutput& step, bool is_last) {
    for (const ProgramOutput::Piece& piece : step.pieces) {
      for (const FileChange& change : piece.changes) folder->apply(change);
      log.take(piece.text, false);
      has_sent = has_sent || !piece.packets.empty();
    }
    log.take(step.log, is_last);
    return true;
  };
  const ProgramOutput output = run_alone(how, *layout.launcher, take);
  if (output.exit_status == 0) return folder;
  std::string message = "the init command of " + node.name() + " ";
  message += output.end != ProgramEnd::running
                 ? output.why_ended
                 : "did not exit within " + format_duration(kLongestInit) + " of virtual time";
  if (!output.gaps.empty()) message += " after Ordain had refused " + join(output.gaps, ", ");
  message += has_sent ? R"(; no other node is running yet; use "setup" or "command")"
                      : "; it must prepare the node's folder and exit with 0";
  if (!log.lines().empty()) message += "\n" + log.text();
  throw mistake_in(node.role->init.front(), file, {"", message, "", ""});
}

}  // namespace ordain::clusters
