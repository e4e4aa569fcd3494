#include "sim/platform/run_ahead.h"

#include <unistd.h>

#include <cstdio>
#include <set>
#include <system_error>
#include <utility>

#include "sim/base/assert.h"
#include "sim/platform/child_ahead.h"
#include "sim/platform/handler_output.h"
#include "sim/platform/supervisor.h"
#include "sim/platform/watchdog.h"

namespace ordain::platform {
namespace {

std::atomic<bool> expects_crashes = false, is_worker = false;
// Describes the first crash in this process itself. It is never freed.
std::atomic<const std::string*> first_own_crash = nullptr;

// These have no destructors, which a handler's exit() would run.
thread_local int scope_depth = 0;
thread_local ChildAhead* child_ahead = nullptr;

thread_local std::set<std::string> shown_crashes;
using HandlerKey = std::array<const void*, 3>;
thread_local std::set<HandlerKey> blocked_handlers;  // in a child
// The marks of the calls that have hung. Their repetitions need not wait for the whole limit.
thread_local std::set<uint32_t> hung_calls;

void end_child_ahead() { delete std::exchange(child_ahead, nullptr); }

// The names of handlers are static, so they have the same addresses in the child. 0 is no call.
uint32_t mark_of(const HandlerName& name, int64_t time) {
  uint64_t sum = std::hash<std::string_view>{}(name.node);
  for (const uint64_t part :
       {static_cast<uint64_t>(time), uint64_t{reinterpret_cast<uintptr_t>(name.function.data())},
        uint64_t{reinterpret_cast<uintptr_t>(name.argument.data())}})
    sum = (sum + part) * 0x9E3779B97F4A7C15;
  return static_cast<uint32_t>(sum >> 32) | 1U;
}

bool start_child_ahead() {
  SIM_ASSERT(child_ahead == nullptr);
  try {
    child_ahead = new ChildAhead();
  } catch (const std::system_error&) {
    return false;
  }
  if (child_ahead->is_child()) share_handler_record(nullptr);
  return true;
}

// The first crash of each kind prints the handler's output, such as a sanitizer's report.
bool is_to_be_shown(const CrashCause& cause) {
  return !is_worker && !shown_crashes.contains(handler_record().handler.str() + cause.what);
}

// The names are static, and their addresses also tell equal names of two protocols apart.
HandlerKey key_of(const HandlerName& name) {
  return {name.kind.data(), name.function.data(), name.argument.data()};
}

// After a crash in this process, the handler probably waits for a lock. Otherwise it may need a
// thread, which no child has, so it is called here.
std::optional<CallOutcome> outcome_if_blocked() {
  if (first_own_crash == nullptr) return std::nullopt;
  return CallOutcome{CallOutcome::End::blocked, {*first_own_crash, ""}};
}

// Requires that a new child has not survived the call. Returns nothing if it is to be made here.
std::optional<CallOutcome> outcome_in_child() {
  const std::string handler = handler_record().handler.str();
  const std::optional<CrashCause> cause = child_ahead->crash();
  if (!cause) return std::nullopt;
  if (is_to_be_shown(*cause)) {
    shown_crashes.insert(handler + cause->what);
    if (is_under_debugger()) return std::nullopt;  // which must stop at the fault
    if (!take_shown_crash(child_ahead->output()))
      std::fputs(child_ahead->output().c_str(), own_stream(stderr));
  }
  expect_handler_crashes();
  note_repeated_crash();
  ++handler_record().crashes;
  const std::span<std::byte> notes = child_ahead->notes();
  return CallOutcome{CallOutcome::End::crashed_in_child, *cause, {notes.begin(), notes.end()}};
}

bool child_survives(uint32_t mark, const std::function<bool(const CrashCause&)>& wants_report) {
  if (child_ahead->survives(mark, wants_report)) return true;
  if (child_ahead->crash().value_or(CrashCause{}).is_hang) hung_calls.insert(mark);
  return false;
}

// Returns the outcome of a call that this process must skip. It also returns in a new child.
std::optional<CallOutcome> ask_child_ahead(const HandlerName& name, uint32_t mark) {
  if (blocked_handlers.contains(key_of(name))) {
    end_child_ahead();
    return outcome_if_blocked();
  }
  if (hung_calls.contains(mark)) end_child_ahead();  // one wait is enough
  if (child_ahead != nullptr) {
    if (child_survives(mark, [](const CrashCause&) { return false; })) return std::nullopt;
    end_child_ahead();
  }
  if (!start_child_ahead()) return std::nullopt;
  if (child_ahead->is_child() || child_survives(mark, is_to_be_shown)) return std::nullopt;
  std::optional<CallOutcome> out = outcome_in_child();
  if (!out && child_ahead->was_blocked()) {
    blocked_handlers.insert(key_of(name));
    out = outcome_if_blocked();
  }
  end_child_ahead();
  return out;
}

class MarkedCall {
 public:
  explicit MarkedCall(uint32_t mark) {
    if (child_ahead != nullptr) child_ahead->pass(mark);
    if (is_child_ahead()) expect_hang(hung_calls.contains(mark));
  }
  MarkedCall(const MarkedCall&) = delete;
  MarkedCall& operator=(const MarkedCall&) = delete;
  ~MarkedCall() {
    if (child_ahead != nullptr) child_ahead->pass(0);
    handler_record().is_running = false;
  }
};

}  // namespace

RunAheadScope::RunAheadScope() {
  if (scope_depth++ == 0) begin_shown_run();
}

RunAheadScope::~RunAheadScope() {
  if (--scope_depth > 0) return;
  end_child_ahead();
  end_shown_run();
}

bool is_child_ahead() { return child_ahead != nullptr && child_ahead->is_child(); }

void exit_if_child_ahead() {
  if (is_child_ahead()) give_up();
}

void expect_handler_crashes() {
  if (!expects_crashes.exchange(true)) record_handlers();
}

bool expects_handler_crashes() { return expects_crashes; }

bool has_blocked_handler() { return first_own_crash != nullptr && !blocked_handlers.empty(); }

void become_worker(HandlerRecord& record) {
  leave_supervision();
  forget_handler_output();
  disable_handler_guard();
  is_worker = true;
  expects_crashes = false;
  handler_watchers = scope_depth = 0;
  child_ahead = nullptr;  // it belongs to the parent
  share_handler_record(&record);
}

void record_handlers() { ++handler_watchers; }

CallOutcome call_watched(const HandlerName& name, int64_t time, const WatchedCall& call) {
  const RunAheadScope scope;
  handler_record().begin(name);
  const uint32_t mark = mark_of(name, time);
  std::span<std::byte> notes;
  std::optional<CallOutcome> skipped;
  if (expects_crashes && !is_child_ahead()) {
    skipped = ask_child_ahead(name, mark);
    if (is_child_ahead()) notes = child_ahead->notes();
  }
  const MarkedCall marked(mark);
  if (skipped) return std::move(*skipped);
  if (returns([&] { call(notes); })) return {};
  return {CallOutcome::End::crashed_here, record_crash_here(name)};
}

CrashCause record_crash_here(const HandlerName& name) {
  HandlerRecord& record = handler_record();
  record.begin(name);
  ++record.crashes;
  expect_handler_crashes();
  CrashCause cause = last_crash();
  shown_crashes.insert(record.handler.str() + cause.what);
  if (first_own_crash == nullptr) {
    first_own_crash = new std::string(record.node.str() + " " + cause.what + cause.place + " in " +
                                      record.handler.str());
  }
  record.is_running = false;
  return cause;
}

}  // namespace ordain::platform
