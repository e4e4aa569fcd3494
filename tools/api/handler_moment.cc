#include "tools/api/handler_moment.h"

#include <ordain/replay.h>
#include <sys/wait.h>
#include <unistd.h>
#ifdef __linux__
#include <sys/prctl.h>
#endif

#include <algorithm>
#include <csignal>
#include <cstdio>
#include <cstdlib>
#include <deque>
#include <tuple>

#include "sim/base/error.h"
#include "sim/core/causal_step.h"
#include "sim/core/forwarding_table.h"
#include "sim/core/node_error.h"
#include "sim/explore/campaign/execute.h"
#include "sim/platform/disposable_child.h"
#include "sim/platform/isolated_call.h"
#include "sim/platform/platform.h"
#include "sim/platform/run_ahead.h"
#include "tools/api/run_steps.h"

namespace ordain::api {
namespace {

struct CallListener {
  std::function<void(const platform::HandlerName&)> before;
  // The effects are null if the node has no handler for the call.
  std::function<void(const EffectList*)> after;
};

// Reports the calls of one node. Its construction or recovery and its on_start() are one call.
class ListenedTable final : public ForwardingTable {
 public:
  ListenedTable(std::unique_ptr<NodeTable> table, NodeId node, NodeId self, CallListener listener)
      : ForwardingTable(std::move(table)), node_(node), self_(self), tell_(std::move(listener)) {}

  // A copy of a world has another future.
  std::unique_ptr<NodeTable> clone() const override { return inner().clone(); }

  void boot(uint32_t slot, NodeId self, const Durable* disk) override {
    if (self == self_) tell_.before({"", kind(), disk != nullptr ? "recover" : "on_start", ""});
    inner().boot(slot, self, disk);
  }
  void start(uint32_t slot, const CtxSource& source) override {
    inner().start(slot, source);
    end(source, true);
  }
  bool deliver(uint32_t slot, const Payload& message, NodeId from,
               const CtxSource& source) override {
    begin(source, "on", message.name());
    return end(source, inner().deliver(slot, message, from, source));
  }
  void timer(uint32_t slot, uint8_t timer, uint64_t key, const CtxSource& source) override {
    begin(source, "on_timer", timer_name(timer));
    inner().timer(slot, timer, key, source);
    end(source, true);
  }
  void begin_liveness_phase(uint32_t slot, const CtxSource& source) override {
    begin(source, "on_liveness_phase");
    inner().begin_liveness_phase(slot, source);
    end(source, !source.effects->empty());  // every node gets this call, but few handle it
  }
  bool kill(uint32_t slot, const CtxSource& source) override {
    begin(source, "on_kill");
    return end(source, inner().kill(slot, source));
  }
  void act(uint32_t slot, const ActionCall* call, const CtxSource& source) override {
    begin(source, call != nullptr ? "on_action" : "on_action_timeout");
    inner().act(slot, call, source);
    end(source, true);
  }

 private:
  void begin(const CtxSource& source, std::string_view function, std::string_view argument = "") {
    if (source.node == node_) tell_.before({"", kind(), function, argument});
  }
  bool end(const CtxSource& source, bool is_handled) {
    if (source.node == node_) tell_.after(is_handled ? source.effects : nullptr);
    return is_handled;
  }

  NodeId node_, self_;  // in the world, and in its group
  CallListener tell_;
};

RunResult listened_run(const PreparedRun& prepared, NodeId node, CallListener listener,
                       RunWatch watch = {}) {
  const Groups groups = make_cast(prepared.spec).groups;
  const NodeId self = groups[groups.of(node)].inside(node);
  RunSpec spec = prepared.spec;
  auto& build = spec.groups[groups.of(node)].build;
  bool has_ended = false;  // the verdict may need further runs
  watch.after_steps = [&](const World&) { has_ended = true; };
  build = [&, plain = build] {
    std::vector<std::unique_ptr<NodeTable>> tables = plain();
    for (std::unique_ptr<NodeTable>& table : tables) {
      if (!has_ended)
        table = std::make_unique<ListenedTable>(std::move(table), node, self, listener);
    }
    return tables;
  };
  return drive(prepared.scenario, spec, watch);
}

struct NumberedCall {
  uint64_t number = 0, event = 0;
  Time time{};
  platform::HandlerName name{};  // its texts are static, so they outlive the child
};

// It is in shared memory, and is valid whenever the child dies.
struct HandlerFindings {
  NumberedCall call;
  uint64_t events = 0;  // stays 0 if the run has no end
  platform::FixedText<1024> violation;
  platform::HandlerRecord last_of_any_node;
};

class HandlerFinder {
 public:
  HandlerFinder(NodeId node, std::optional<uint64_t> wanted, HandlerFindings& out)
      : node_(node), wanted_(wanted), out_(out) {}

  void find(const PreparedRun& prepared, const std::function<void()>& note_progress) {
    RunWatch watch;
    watch.on_start = [&](const World& world) { world_ = &world; };
    watch.on_event = [&](const TraceEvent& event, const Scenario&) { add_event(event); };
    watch.before_step = [&](const World&) { note_progress(); };
    watch.stop = [&] { return wanted_ && *wanted_ < sources_.size(); };
    try {
      const RunResult result = listened_run(
          prepared, node_,
          {[&](const auto& name) { begin(name); }, [&](auto* effects) { end(effects); }}, watch);
      out_.events = sources_.size();
      if (!result.violations.empty()) {
        out_.violation.assign({result.violations.front().reason});
        wanted_ = wanted_.value_or(result.violations.front().event);
        out_.events = std::max(out_.events, result.violations.front().event + 1);
      }
    } catch (const Interrupted&) {  // the rest of the run may hang
    }
    const uint64_t event = wanted_.value_or(sources_.size() - 1);
    out_.call = event < sources_.size() && sources_[event] != kNoCall ? calls_[sources_[event]]
                                                                      : last_call_until(event);
  }

 private:
  static constexpr size_t kNoCall = ~size_t{0};
  using EffectKey = std::tuple<EventKind, uint64_t, decltype(Fact::words)>;

  static EffectKey key_of(EventKind kind, const Payload& payload, const Fact* fact) {
    if (kind != EventKind::fact) return {kind, payload.hash(), {}};
    return {kind, fact->type->tag, fact->words};
  }

  void begin(const platform::HandlerName& name) {
    out_.call = {++count_, 0, {}, name};
    if (world_ != nullptr) out_.call = {count_, world_->trace().count() - 1, world_->now(), name};
    calls_.push_back(out_.call);
  }

  void end(const EffectList* list) {
    if (list == nullptr) {
      calls_.pop_back();
      out_.call = calls_.back();
      return;
    }
    for (const Effect& effect : list->effects) {
      const auto await = [&](EventKind kind, const Fact* fact = nullptr) {
        awaited_.emplace_back(key_of(kind, effect.payload, fact), calls_.size() - 1);
      };
      if (effect.kind == EffectKind::send) await(EventKind::send);
      if (effect.kind == EffectKind::operation) await(EventKind::operation);
      if (effect.kind == EffectKind::fact && !list->facts[effect.number].is<CausalStep>())
        await(EventKind::fact, &list->facts[effect.number]);
    }
  }

  // Equal effects appear in the order of their calls.
  void add_event(const TraceEvent& event) {
    sources_.resize(event.number + 1, kNoCall);
    if (event.node != node_) return;
    if (event.kind == EventKind::start && event.a == 0) calls_.front().event = event.number;
    if (event.kind == EventKind::crash)
      std::erase_if(awaited_,
                    [&](const auto& one) { return calls_[one.second].event < event.number; });
    const EffectKey key = key_of(event.kind, event.payload, &event.fact);
    const auto found = std::find_if(awaited_.begin(), awaited_.end(),
                                    [&](const auto& one) { return one.first == key; });
    if (found == awaited_.end()) return;
    sources_.back() = found->second;
    awaited_.erase(found);
  }

  // Of several calls for one event, such as those of a Byzantine server's twin, the first counts.
  NumberedCall last_call_until(uint64_t event) const {
    NumberedCall out = calls_.front();
    for (const NumberedCall& call : calls_) {
      if (call.event <= event && call.event > out.event) out = call;
    }
    return out;
  }

  NodeId node_;
  std::optional<uint64_t> wanted_;
  HandlerFindings& out_;
  const World* world_ = nullptr;  // null while the nodes start
  uint64_t count_ = 0;
  std::vector<NumberedCall> calls_;
  std::deque<std::pair<EffectKey, size_t>>
      awaited_;                  // effects without an event yet, and their calls
  std::vector<size_t> sources_;  // by event: the call whose effect it is
};

HandlerFindings find_in_child(const PreparedRun& prepared, NodeId node,
                              std::optional<uint64_t> event) {
  const bool has_no_end = prepared.scenario.repro() != nullptr && needs_worker(prepared.scenario);
  const char* own_options = std::getenv("UBSAN_OPTIONS");
  const std::string sanitizer_options = own_options != nullptr ? own_options : "";
  const auto work = [&](std::span<std::byte> memory, void (*expect_progress)()) {
    auto& shared = *reinterpret_cast<HandlerFindings*>(memory.data());
    ::setenv("UBSAN_OPTIONS", sanitizer_options.c_str(), 1);  // they decide whether a call crashes
    platform::become_worker(shared.last_of_any_node);
    platform::record_handlers();
    HandlerFinder(node, event, shared).find(prepared, [&] {
      has_no_end ? expect_progress() : platform::expect_progress_within(seconds(600));
    });
  };
  HandlerFindings out;
  platform::call_isolated(std::as_writable_bytes(std::span(&out, 1)), work);
  return out;
}

[[noreturn]] void run_for_debugger(const PreparedRun& prepared, const HandlerMoment& moment) {
  platform::exit_with_parent();
#ifdef __linux__
  prctl(PR_SET_PTRACER, getppid());  // Yama would let only an ancestor attach
#endif
  setpgid(0, 0);  // gdb gives the terminal to this group, and Ctrl-C must not reach Ordain
  platform::HandlerRecord unread;
  platform::become_worker(unread);  // no child runs ahead, and a crash stays a signal
  uint64_t calls = 0;
  const auto before = [&](const platform::HandlerName&) {
    if (++calls == moment.call) raise(SIGSTOP);
  };
  const auto after = [&](const EffectList*) {
    if (calls == moment.call) handler_has_returned();
  };
  try {
    listened_run(prepared, moment.node, {before, after});
  } catch (const std::exception&) {
    _exit(1);
  }
  std::fflush(nullptr);
  _exit(0);
}

}  // namespace

HandlerMoment find_handler(const PreparedRun& prepared, const std::string& node,
                           std::optional<uint64_t> event) {
  const NodeId id = parse_node("--debug", node, make_cast(prepared.spec).groups);
  const auto [call, events, violation, last] = find_in_child(prepared, id, event);
  const std::string failure = last.is_running
                                  ? last.node.str() + " crashes or hangs in " + last.handler.str()
                                  : violation.str();
  if (call.number == 0) {
    throw InputError("--debug",
                     {"", node + " never starts" + (failure.empty() ? "" : ": ") + failure, "",
                      "name another node"});
  }
  if (event && events > 0 && *event >= events) {
    throw InputError("--at",
                     {"", "the run has no event " + std::to_string(*event),
                      "0 to " + std::to_string(events - 1), "list the events with --verbose"});
  }
  platform::HandlerRecord named;
  named.begin(call.name);
  std::vector functions{std::string(call.name.function)};
  if (functions.front() == "recover") functions.emplace_back("on_start");
  return {id, call.number, call.event, call.time, named.handler.str(), functions, failure};
}

StoppedRun::StoppedRun(const PreparedRun& prepared, const HandlerMoment& moment) {
  std::fflush(nullptr);
  id_ = fork();
  if (id_ < 0) throw RunAborted("Ordain cannot start a process for the debugger");
  if (id_ == 0) run_for_debugger(prepared, moment);
  int status = 0;
  while (waitpid(id_, &status, WUNTRACED) < 0 && errno == EINTR) continue;
  if (WIFSTOPPED(status)) return;
  throw NondeterminismError("the protocol is not deterministic: a second run did not reach event " +
                            std::to_string(moment.event) + "; find the cause with `run --verify`");
}

StoppedRun::~StoppedRun() {
  kill(id_, SIGKILL);
  while (waitpid(id_, nullptr, 0) < 0 && errno == EINTR) continue;
}

void handler_has_returned() { std::fflush(nullptr); }

}  // namespace ordain::api
