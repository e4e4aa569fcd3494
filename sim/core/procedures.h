// The procedures that a node runs (<ordain/procedure.h>), as a value.
//
// No coroutine outlives a handler. A procedure is its function, its arguments and a journal with
// the answer of each step so far. When its wait ends, it is called again: the steps in the journal
// return their answers and have no effect, and the next wait suspends it. Replies and retries
// before that only change the journal, so a procedure is repeated once for each of its waits.
#pragma once

#include <array>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "sim/core/context.h"
#include "sim/core/request.h"

namespace ordain {

namespace detail {

// <ordain/procedure.h> defines these. Only that header names Flow, which could clash with a
// program's own name.
namespace flows {
template <class N>
class Flow;
}
template <auto kFunction>
struct Started;
template <class N, class M>
struct Handling;

class Pass;

// These follow a node's own timers and picks. No enumerator can have such a name.
inline constexpr std::string_view kProcedurePrefix = "procedure-";
enum class ProcedureTimer : uint8_t { retry, timeout, sleep };
inline constexpr std::array<std::string_view, 3> kProcedureTimers{
    "procedure-retry", "procedure-timeout", "procedure-sleep"};
inline constexpr std::string_view kProcedurePick = "procedure-pick";

struct ProcedureType {
  std::string_view name;
  const uint64_t* namesake;      // from next_namesake()
  const std::string_view* node;  // the kNodeType of the node that runs it
  // Calls the function once, and returns whether it has returned.
  bool (*repeat)(Pass& pass, void* node, const void* config);
};

template <auto kFunction>
constexpr bool check_procedure() {
  constexpr bool kIsMethod = std::is_member_pointer_v<decltype(kFunction)>;
  constexpr bool kIsProcedure = requires { &Started<kFunction>::kType; };
  static_assert(!kIsMethod,
                "a procedure is a static or free function, because it is repeated: it reaches its "
                "node through flow.call()");
  static_assert(kIsMethod || kIsProcedure,
                "a procedure is declared as Procedure<> name(Flow<Node>& flow, arguments...)");
  return kIsProcedure;
}

// Numbers a node's procedures of one name from 0, before the program begins. Those of a template
// share a name, and must not share a hash; their full names differ between compilers.
uint64_t next_namesake(const std::string_view* node, std::string_view name);

// A node during one of its handlers.
struct ProcedureHost {
  Ctx& ctx;
  void* node;
  const void* config;
  const std::string_view* type;  // its kNodeType
  uint8_t first_timer;
  uint8_t pick;
};

// One step, as far as a repetition must agree with it. It follows from the procedure's arguments
// and the earlier answers, so it is no part of a state's hash.
struct StepName {
  std::string_view verb;
  std::string_view object;  // the name of a type, or empty
  uint64_t arguments;       // their hash
};

// One request of a wait.
struct Leg {
  NodeId to;
  bool is_answered = false;
  Payload message;  // the request, and then the reply
};

struct Journal {
  struct Step {
    StepName name;
    Payload result;     // of a step that does not wait
    uint32_t legs = 0;  // of a wait: how many of `legs` are its own
    bool has_timed_out = false;
  };
  enum class Stage : uint8_t { ready, waiting, stopped };

  const ProcedureType* type = nullptr;
  uint64_t number = 0;  // the key of its timers
  Stage stage = Stage::ready;
  NodeId asker;  // of a handler, whose message is in `arguments`
  Payload arguments;
  std::vector<Step, BlockAllocator<Step>> steps{};
  std::vector<Leg, BlockAllocator<Leg>> legs{};
  // Of the last step, while it waits.
  uint32_t missing = 0;  // replies
  Duration retry{};
  bool has_deadline = false;
};

// Sends what the handler of `request` has returned, unless that is empty.
void send_reply(const Payload& request, NodeId asker, Payload reply, Ctx& ctx);
// Throws an error about a request that its receiver cannot answer.
[[noreturn]] void refuse_request(const Payload& request, std::string_view node,
                                 const char* problem);

}  // namespace detail

class Procedures {
 public:
  // The procedure begins when the handler returns. The result is for stop().
  template <auto kFunction, class... Arguments>
  uint64_t start(Arguments&&... arguments) {
    if constexpr (detail::check_procedure<kFunction>()) {
      using Started = detail::Started<kFunction>;
      return add(Started::kType, Started::keep(std::forward<Arguments>(arguments)...), kNoNode);
    }
    return 0;
  }
  template <auto kFunction>
  bool is_running() const {
    return has(detail::Started<kFunction>::kType);
  }
  // These end procedures where they wait. One that stops itself goes on until its next wait.
  template <auto kFunction>
  void stop() {
    stop_all(detail::Started<kFunction>::kType);
  }
  void stop(uint64_t number);

  // The rest is for Ordain.
  void boot(uint32_t incarnation);
  void handle(const detail::ProcedureType& type, const Payload& message, NodeId from);
  void take_reply(const Payload& reply, NodeId from, const detail::ProcedureHost& host);
  void fire(detail::ProcedureTimer timer, uint64_t number, const detail::ProcedureHost& host);
  // Runs those that are ready, each until its next wait.
  void advance(const detail::ProcedureHost& host) {
    if (has_work_ || life_ == 0) advance_all(host);
  }
  void encode(Encoder& out) const;
  void write_json(JsonWriter& out) const;

 private:
  friend class detail::Pass;

  uint64_t add(const detail::ProcedureType& type, Payload arguments, NodeId asker);
  bool has(const detail::ProcedureType& type) const;
  void stop_all(const detail::ProcedureType& type);
  detail::Journal* find(uint64_t number);
  void end_wait(detail::Journal& journal, const detail::ProcedureHost& host);
  void advance_all(const detail::ProcedureHost& host);
  void repeat(size_t index, const detail::ProcedureHost& host);

  std::vector<detail::Journal> journals_;  // in the order of their numbers
  uint64_t life_ = 0;                      // the node's incarnation, from 1; 0 before its start
  uint64_t numbers_ = 0;                   // given to procedures and calls
  bool has_work_ = false;                  // a journal does not wait; false between handlers
};

namespace detail {

// One call of a procedure's function, and its place in the journal.
class Pass {
 public:
  Pass(Procedures& owner, Journal& journal, const ProcedureHost& host)
      : procedures(owner), journal_(journal), host_(host) {}

  Ctx& ctx() const { return host_.ctx; }
  uint8_t pick() const { return host_.pick; }
  const Journal& journal() const { return journal_; }
  // Whether the frames are being destroyed at a wait, which is no end of their scopes.
  bool is_unwinding() const { return is_unwinding_; }

  // Takes the next step. Returns its record, or null if it is new: the caller then carries it out,
  // and calls record() or one of the waits.
  const Journal::Step* take(const StepName& name);
  const Payload& record(Payload result);
  // Returns the replies of the wait that take() has just returned.
  std::span<const Leg> replies(const Journal::Step& step) const {
    return {journal_.legs.data() + legs_ - step.legs, step.legs};
  }

  // Several nodes may get one payload, but each call needs a payload of its own.
  Payload new_call(Payload request);
  void ask(NodeId to, const Payload& call);
  // Waits for replies to the calls of this step. Returns its record if it needs none.
  const Journal::Step* await_replies(size_t needed, const Duration* timeout, const Duration* retry);
  void sleep(Duration length);

  // Checks that the function has ended where the journal says. `error` is its exception.
  void finish(bool has_returned, const std::exception_ptr& error);

  Procedures& procedures;

 private:
  [[noreturn]] void fail(const std::string& problem);
  [[noreturn]] void refuse_missing_await();
  void refuse_caught_exception();
  void set_timer(ProcedureTimer timer, Duration after) const;

  Journal& journal_;
  const ProcedureHost& host_;
  size_t steps_ = 0;         // taken so far
  size_t legs_ = 0;          // of those steps
  bool is_in_step_ = false;  // a new step has begun, and has not ended
  bool is_unwinding_ = false;
  std::string problem_;  // kept, because the procedure may catch the exception
};

template <class N>
concept RunsProcedures = std::is_same_v<decltype(N::procedures), Procedures>;

}  // namespace detail
}  // namespace ordain
