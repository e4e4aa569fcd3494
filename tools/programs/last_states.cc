#include "tools/programs/last_states.h"

#include <algorithm>
#include <deque>
#include <exception>
#include <map>
#include <set>

#include "protocols/cluster/jobs/lone_command.h"
#include "sim/base/interrupted.h"
#include "sim/base/text.h"
#include "sim/core/output.h"
#include "sim/explore/campaign/execute.h"
#include "sim/run/export/event_text.h"
#include "sim/run/signature.h"
#include "tools/programs/debuggers.h"
#include "tools/programs/server_errors.h"

namespace ordain::programs {
namespace {

class LogDigest {
 public:
  void add(Time time, const std::string& text) {
    constexpr size_t kLastLines = 3, kLongestLine = 160, kMostKinds = 10'000;
    const std::string line = single_line(shortened(text, kLongestLine));
    if (line.find_first_not_of(' ') == std::string::npos) return;
    const std::string words = failure_signature(line);  // without dates and other numbers
    if (!last_.empty() && last_words_ == words) last_.pop_back();
    last_.push_back(format_seconds(time.ns) + "  " + line);
    last_words_ = words;
    if (last_.size() > kLastLines) last_.pop_front();
    if (kinds_.size() == kMostKinds && !kinds_.contains(words)) return;
    Kind& kind = kinds_[words];
    kind = {kind.times + 1, line};
    if (kind.times >= commonest_.times) commonest_ = kind;
  }

  api::NodeExcerpt excerpt(const std::string& node) const {
    api::NodeExcerpt out{node,
                         "log",
                         "the log of " + node + (last_.empty() ? " is empty" : " ends with"),
                         {last_.begin(), last_.end()}};
    if (commonest_.times > 2) {
      out.lines.push_back("most frequent, " + count(commonest_.times, "time") + ": " +
                          commonest_.latest);
    }
    return out;
  }

 private:
  struct Kind {
    uint64_t times = 0;
    std::string latest{};
  };

  std::deque<std::string> last_;  // of similar lines in a row, only the latest
  std::string last_words_;
  std::map<std::string, Kind> kinds_;
  Kind commonest_;
};

// Threads with the same stack are shown once. Those that wait for a lock come first, and those that
// run only a library's code last.
std::vector<api::NodeExcerpt> group_threads(const std::string& node,
                                            const std::vector<StackFrames>& stacks) {
  constexpr size_t kMostGroups = 5, kShownFrames = 5;
  struct ThreadGroup {
    StackFrames frames;
    bool is_own = false;
    uint64_t threads = 0;
  };
  std::vector<ThreadGroup> groups;
  for (const StackFrames& stack : stacks) {
    StackFrames frames = folded_stack(stack);
    std::erase_if(frames, [](const StackFrame& frame) { return frame.function == "??"; });
    if (frames.empty()) continue;
    frames.resize(std::min(frames.size(), kShownFrames));
    for (StackFrame& frame : frames) {
      if (frame.place.starts_with('/')) frame.place.erase(0, frame.place.rfind('/') + 1);
    }
    auto known = std::ranges::find(groups, frames, &ThreadGroup::frames);
    if (known == groups.end())
      known = groups.insert(known, {frames, std::ranges::any_of(stack, &StackFrame::is_own)});
    ++known->threads;
  }
  std::ranges::stable_sort(groups, {}, [](const ThreadGroup& group) {
    return std::pair(!group.frames.front().takes_lock(), !group.is_own);
  });
  groups.resize(std::min(groups.size(), kMostGroups));
  std::vector<api::NodeExcerpt> out;
  out.reserve(groups.size());
  for (const ThreadGroup& group : groups) {
    out.push_back({node, "stack", node + " has " + count(group.threads, "thread") + " in",
                   stack_texts(group.frames)});
  }
  return out;
}

}  // namespace

std::vector<api::NodeExcerpt> last_states(PreparedRun prepared, const api::SavedFailure& saved,
                                          const api::Control& control) {
  constexpr size_t kMostProcesses = 3;  // of each server; a debugger takes about a second
  const Violation& violation = saved.failure.violation;
  const bool is_overdue = violation.property == cluster::kExitsWith0 &&
                          violation.time - Time{} >= prepared.scenario.duration;
  const bool is_stuck = saved.failure.is_undecided()
                            ? saved.shrunk.has_value()
                            : violation.property == "recovers" || is_overdue;
  const Groups& nodes = prepared.scenario.nodes;
  if (!is_stuck || !nodes.is_cluster_file()) return {};
  std::map<std::string, LogDigest> logs;
  for (const NodeId server : nodes.servers()) logs[nodes.name(server)];
  const std::vector<std::string>& services = nodes[0].naming.services;  // the last is the set-up
  for (size_t i = 0; i + 1 < services.size(); ++i) logs[services[i]];

  std::map<std::string, std::vector<StackFrames>> stacks;
  std::map<std::string, size_t> processes;
  std::set<std::string> troubles;
  bool has_ended = false;
  runner::Inspection inspection([&](const runner::Stop& stop) {
    if (!has_ended || !logs.contains(stop.node) || control.stopped()) return;
    try {
      if (++processes[stop.node] > kMostProcesses) return;
      for (auto& frames : stacks_of_all_threads(stop)) stacks[stop.node].push_back(frames);
    } catch (const Interrupted&) {
      has_ended = false;  // a destructor calls this listener
    } catch (const std::exception& error) {
      if (!troubles.insert(error.what()).second) return;
      control.warn({"the stacks of " + stop.node + " cannot be read: " + error.what()});
    }
  });
  ServerErrors errors;
  RunWatch watch{.stop = control.stop};
  watch.on_event = [&](const TraceEvent& event, const Scenario& /*sampled*/) {
    if (event.kind == EventKind::operation) errors.take(event.op);
    if (event.kind != EventKind::log) return;
    const auto log = logs.find(nodes.name(event.node));
    const auto& line = event.payload.as<LogLine>();
    if (log != logs.end() && line.remark == Remark::none) log->second.add(event.time, line.text);
  };
  if (has_any_debugger()) {
    prepared.spec.group().build = prepared.spec.group().build_cold;
    watch.on_end = [&](const RunResult&) { inspection.reports_discarded = has_ended = true; };
  }
  drive(prepared.scenario, prepared.spec, watch);

  std::vector<api::NodeExcerpt> out;
  for (const auto& [node, log] : logs) {
    if (std::vector<std::string> texts = errors.texts(node); !texts.empty())
      out.push_back({node, "errors", "the last requests to " + node + " failed", std::move(texts)});
    for (auto& group : group_threads(node, stacks[node])) out.push_back(std::move(group));
    out.push_back(log.excerpt(node));
  }
  return out;
}

}  // namespace ordain::programs
