#include "sim/world/handler_call.h"

#include "sim/base/interrupted.h"
#include "sim/base/quirks/simulator.h"
#include "sim/core/choice_hook.h"
#include "sim/core/disk_misuse.h"
#include "sim/core/node_error.h"
#include "sim/core/node_undecided.h"
#include "sim/core/sanitizer_error.h"
#include "sim/platform/watchdog.h"
#include "sim/world/unknown_receiver.h"

namespace ordain {
namespace {

// Replaces an exception that has no meaning for the engine.
struct HandlerException : std::runtime_error {
  enum class Kind : uint8_t { standard, assertion, foreign };

  HandlerException(Kind thrown, const std::string& text, std::string in_handler)
      : std::runtime_error(text), kind(thrown), handler(std::move(in_handler)) {}

  Kind kind;
  std::string handler;
};

using detail::is_exception;

// The other handlers host a program, and are Ordain's own.
bool is_of_protocol(const HandlerCall& call) {
  return call.source.groups == nullptr || call.source.groups->subject() == TestSubject::protocol;
}

std::string name_of_node(const HandlerCall& call) {
  return call.source.groups != nullptr ? call.source.groups->name(call.source.node) : "a server";
}

std::string name_of_handler(const HandlerCall& call, std::string_view function,
                            std::string_view argument) {
  std::string out(call.table.kind());
  return out.append("::").append(function).append("(").append(argument).append(")");
}

NodeId own_id(const HandlerCall& call) {
  const CtxSource& source = call.source;
  return source.groups != nullptr ? (*source.groups)[source.group].inside(source.node) : kNoNode;
}

// Leaves the same state as NodeTable::abandon(), which a digest covers, but leaks nothing.
void replace_with_placeholder(NodeTable& table, uint32_t slot, NodeId self) {
  const_cast<NodeTable&>(table.inner_table(self)).boot(slot, kNoNode, nullptr);
}

NodeError crash_error(const std::string& node, const std::string& handler,
                      const platform::CrashCause& cause) {
  std::string reason = node + " " + cause.what + cause.place + " in " + handler;
  if (cause.is_hang) reason += platform::kHangAdvice;
  return {cause.is_hang ? "no_hang" : "no_crash", reason, handler + " " + cause.what};
}

#ifndef __wasi__
// The random choices that a handler has made in a child. If it crashes there, this process makes
// them again, because a repro needs their answers, and the model checker their alternatives.
struct HandlerChoices {
  std::array<uint32_t, 256> picks;  // as CtxSource::picks
  size_t count;
  std::array<AskedChoice, 1024> asked;
};
static_assert(sizeof(HandlerChoices) <= platform::kNotesSize);

size_t pick_count_of(const HandlerCall& call) {
  return call.source.picks != nullptr ? call.table.pick_count() : 0;
}

class ChoiceNotes {
 public:
  ChoiceNotes(const HandlerCall& call, std::span<std::byte> memory)
      : call_(call), source_(call.source) {
    notes = reinterpret_cast<HandlerChoices*>(memory.data());
    source_.picks = notes->picks.data();
    std::copy_n(call.source.picks, pick_count_of(call), source_.picks);
    choice_hook = [](const AskedChoice& choice) {
      if (notes->count < notes->asked.size()) notes->asked[notes->count++] = choice;
    };
  }
  ChoiceNotes(const ChoiceNotes&) = delete;
  ChoiceNotes& operator=(const ChoiceNotes&) = delete;
  ~ChoiceNotes() {
    choice_hook = nullptr;
    std::copy_n(source_.picks, pick_count_of(call_), call_.source.picks);
  }

  const CtxSource& source() const { return source_; }

  static void repeat(const HandlerCall& call, std::span<const std::byte> memory) {
    const auto& made = *reinterpret_cast<const HandlerChoices*>(memory.data());
    std::copy_n(made.picks.data(), pick_count_of(call), call.source.picks);
    for (size_t i = 0; i < std::min(made.count, made.asked.size()); ++i)
      made.asked[i].ask_again(*call.source.choices);
  }

 private:
  static inline HandlerChoices* notes = nullptr;
  const HandlerCall& call_;
  CtxSource source_;
};

[[noreturn]] void throw_outcome(const HandlerCall& call, const platform::HandlerName& name,
                                const platform::CallOutcome& outcome) {
  using End = platform::CallOutcome::End;
  const std::string node(name.node), handler = name_of_handler(call, name.function, name.argument);
  if (outcome.end == End::blocked) {
    throw NodeUndecided(handler + " no longer returns, perhaps because a lock is held since " +
                        outcome.cause.what + "; use a new process");
  }
  if (outcome.end == End::crashed_here) {
    call.table.abandon(call.slot);
  } else {
    ChoiceNotes::repeat(call, outcome.notes);
    replace_with_placeholder(call.table, call.slot, own_id(call));
  }
  // Their number may depend on the size of the stack.
  if (call.source.effects != nullptr) call.source.effects->clear();
  if (is_of_protocol(call)) throw crash_error(node, handler, outcome.cause);
  throw RunAborted(std::string("internal error: the host of ") +
                   crash_error(node, handler, outcome.cause).what());
}

void invoke_watched(const HandlerCall& call, std::string_view function, std::string_view argument,
                    const HandlerCall::Handler& handler) {
  const std::string node = name_of_node(call);
  const platform::HandlerName name{node, call.table.kind(), function, argument};
  const platform::CallOutcome outcome =
      platform::call_watched(name, call.source.now.ns, [&](std::span<std::byte> notes) {
        notes.empty() ? handler(call.source) : handler(ChoiceNotes(call, notes).source());
      });
  if (outcome.end != platform::CallOutcome::End::returned) throw_outcome(call, name, outcome);
}
#endif

}  // namespace

void HandlerCall::invoke(std::string_view function, std::string_view argument,
                         const Handler& handler) const {
  try {
#ifndef __wasi__
    if (platform::are_handlers_watched() && is_of_protocol(*this))
      return invoke_watched(*this, function, argument, handler);
#endif
    if (platform::returns([&] { handler(source); })) return;
  } catch (...) {
    rethrow(*this, function, argument);
  }
  throw_crash(*this, function, argument);
}

void HandlerCall::boot(const Durable* disk) const {
  const bool has_limit = source.groups != nullptr && is_of_protocol(*this);
  platform::limit_handler_calls(has_limit ? source.groups->handler_time() : kForever);
  if (is_of_protocol(*this)) platform::prepare_handler_guard();
  const NodeId self = own_id(*this);
  invoke(disk != nullptr ? "recover" : table.kind(), {},
         [&](const CtxSource&) { table.boot(slot, self, disk); });
  invoke("on_start", {}, [&](const CtxSource& ctx) { table.start(slot, ctx); });
}

bool HandlerCall::deliver_watched(HandlerCall call, const Payload& message, NodeId from) {
  bool handled = false;
  const auto handler = [&](const CtxSource& ctx) {
    handled = call.table.deliver(call.slot, message, from, ctx);
  };
  call.invoke("on", message.name(), std::cref(handler));
  return handled;
}

void HandlerCall::timer_watched(HandlerCall call, uint8_t name, uint64_t key) {
  const auto handler = [&](const CtxSource& ctx) { call.table.timer(call.slot, name, key, ctx); };
  call.invoke("on_timer", call.table.timer_name(name), std::cref(handler));
}

bool HandlerCall::kill() const {
  bool handled = false;
  invoke("on_kill", {}, [&](const CtxSource& ctx) { handled = table.kill(slot, ctx); });
  return handled;
}

void HandlerCall::act(const ActionCall* call) const {
  invoke(call != nullptr ? "on_action" : "on_action_timeout", {},
         [&](const CtxSource& ctx) { table.act(slot, call, ctx); });
}

void HandlerCall::begin_liveness_phase() const {
  invoke("on_liveness_phase", {},
         [&](const CtxSource& ctx) { table.begin_liveness_phase(slot, ctx); });
}

bool HandlerCall::survives(const Handler& handler) const {
#ifndef __wasi__
  struct OuterGuard {
    platform::HandlerExit saved = platform::handler_exit;
    ~OuterGuard() { platform::handler_exit = saved; }
  } const outer;
#endif
  try {
    invoke("on", "...", handler);
    return true;
  } catch (const std::bad_alloc&) {
    throw;
  } catch (const RunAborted&) {
    throw;
  } catch (const std::exception&) {
    return false;
  }
}

void HandlerCall::rethrow(HandlerCall call, std::string_view function, std::string_view argument) {
  using Kind = HandlerException::Kind;
  if (!is_of_protocol(call)) throw;
  Kind kind = Kind::foreign;
  std::string text;
  try {
    throw;
  } catch (const Interrupted&) {
    throw;
  } catch (const std::exception& error) {
    if (is_exception<std::bad_alloc, RunAborted, NodeError, NodeUndecided, DiskMisuse>(error))
      throw;
    kind = is_exception<AssertionError>(error) ? Kind::assertion : Kind::standard;
    text = error.what();
  } catch (const char* thrown) {
    text = thrown != nullptr ? thrown : "a null pointer";
  } catch (const std::string& thrown) {
    text = thrown;
  } catch (...) {
    text = "a value that is not a std::exception";
  }
  throw HandlerException(kind, text, name_of_handler(call, function, argument));
}

void HandlerCall::throw_crash([[maybe_unused]] HandlerCall call,
                              [[maybe_unused]] std::string_view function,
                              [[maybe_unused]] std::string_view argument) {
#ifdef __wasi__
  __builtin_trap();  // no crash is survived
#else
  const std::string node = name_of_node(call);
  const platform::HandlerName name{node, call.table.kind(), function, argument};
  throw_outcome(call, name,
                {platform::CallOutcome::End::crashed_here, platform::record_crash_here(name)});
#endif
}

bool counts_as_abort(const std::exception& error, EngineRules rules) {
  const auto* thrown = dynamic_cast<const HandlerException*>(&error);
  return thrown != nullptr && thrown->kind == HandlerException::Kind::foreign &&
         rules.has(quirk::foreign_exceptions_abort);
}

NodeFailure failure_of(const std::exception& error, NodeId node, const NodeTable& table,
                       const Groups& groups, Time time, uint64_t event, EngineRules rules) {
  NodeFailure out{node, error.what(), time, event};
  const auto take = [&out](const NodeError& named) {
    out.what = named.what();
    out.property = named.property();
    out.signature = named.signature();
  };
  if (const auto* named = dynamic_cast<const NodeError*>(&error)) {
    take(*named);
    out.is_assertion = is_exception<SanitizerError>(error);
  } else if (const auto* misuse = dynamic_cast<const DiskMisuse*>(&error)) {
    const std::optional<uint8_t> area = misuse->area();
    out.what = misuse->text(groups.name(node), area ? table.area_name(*area) : "");
  } else if (const auto* thrown = dynamic_cast<const HandlerException*>(&error)) {
    out.signature = out.what.empty() ? thrown->handler : out.what;
    out.is_assertion = thrown->kind == HandlerException::Kind::assertion;
    // The shrinker keeps an assertion's reason, but may move the failure to another node.
    out.what += out.is_assertion ? " (in " : " (thrown by " + groups.name(node) + " in ";
    out.what += thrown->handler + ")";
    if (counts_as_abort(error, rules))
      take(crash_error(groups.name(node), thrown->handler, {"crashed with SIGABRT", ""}));
  } else if (const auto* unknown = dynamic_cast<const UnknownReceiver*>(&error)) {
    const NodeId id = groups[unknown->channel].inside(unknown->to);
    out.signature = out.what;
    out.is_assertion = true;
    out.what += ": " + (id.valid() ? "NodeId(" + std::to_string(id.value) + ")" : "kNoNode") +
                " (in " + std::string(table.kind()) + ")";
  } else {
    out.is_assertion = is_exception<AssertionError>(error);
  }
  return out;
}

}  // namespace ordain
