#include "sim/core/procedures.h"

#include <algorithm>
#include <exception>
#include <map>

#include "sim/core/node_undecided.h"

namespace ordain {
namespace {

using detail::Journal;
using detail::Leg;
using detail::ProcedureHost;
using detail::ProcedureTimer;
using Stage = Journal::Stage;

// Each fills the largest block of the payloads' pool, so a short procedure allocates nothing.
constexpr size_t kPooledBytes = size_t{detail::kBlockClasses} * detail::kBlockClassBytes;
constexpr size_t kFewSteps = kPooledBytes / sizeof(Journal::Step);
constexpr size_t kFewLegs = kPooledBytes / sizeof(Leg);

// A procedure of this length has been repeated for millions of steps, and is nearly always a loop
// that never ends.
constexpr size_t kMostSteps = 5000;

uint8_t timer_of(ProcedureTimer timer, const ProcedureHost& host) {
  return static_cast<uint8_t>(host.first_timer + static_cast<uint8_t>(timer));
}

template <class AnyJournal>
auto last_legs(AnyJournal& journal) {
  return std::span(journal.legs).last(journal.steps.back().legs);
}

bool is_armed(ProcedureTimer timer, const Journal& journal) {
  if (timer == ProcedureTimer::retry) return journal.retry.ns > 0;
  return journal.has_deadline && (journal.missing > 0) == (timer == ProcedureTimer::timeout);
}

void cancel_timers_of_wait(Journal& journal, const ProcedureHost& host) {
  using enum ProcedureTimer;
  for (const ProcedureTimer timer : {retry, timeout, sleep}) {
    if (is_armed(timer, journal)) host.ctx.cancel_timer(timer_of(timer, host), journal.number);
  }
  journal.retry = {};
  journal.has_deadline = false;
  journal.missing = 0;
}

// A repetition nearly always has the same literals, so their addresses decide.
bool is_same(const detail::StepName& a, const detail::StepName& b) {
  const auto is_equal = [](std::string_view x, std::string_view y) {
    return x.size() == y.size() && (x.data() == y.data() || x == y);
  };
  return a.arguments == b.arguments && is_equal(a.verb, b.verb) && is_equal(a.object, b.object);
}

std::string words_of(const detail::StepName& step) {
  return std::string(step.verb) + (step.object.empty() ? "" : " ") + std::string(step.object);
}

void write_journal(const Journal& journal, JsonWriter& out) {
  out.begin_object();
  out.field("name", journal.type->name);
  if (journal.stage == Stage::waiting) {
    out.field("waits_in", words_of(journal.steps.back().name));
    std::vector<NodeId> silent;
    for (const Leg& leg : last_legs(journal)) {
      if (!leg.is_answered) silent.push_back(leg.to);
    }
    if (!silent.empty()) out.field("unanswered", silent);
    out.field("step", journal.steps.size());
  }
  out.field("number", journal.number);
  if (journal.asker.valid()) out.field("from", journal.asker);
  if (journal.arguments) out.field("arguments", journal.arguments);
  out.end_object();
}

}  // namespace

uint64_t detail::next_namesake(const std::string_view* node, std::string_view name) {
  static std::map<std::pair<std::string_view, std::string_view>, uint64_t> counts;
  return counts[{*node, name}]++;
}

void detail::send_reply(const Payload& request, NodeId asker, Payload reply, Ctx& ctx) {
  if (!reply) return;
  if (request.call() != 0) reply.set_call(request.call() | kReplyBit);
  ctx.send_payload(asker, std::move(reply));
}

void detail::refuse_request(const Payload& request, std::string_view node, const char* problem) {
  throw AssertionError("a procedure awaits the reply to " + std::string(request.name()) + ", but " +
                       std::string(node) + problem);
}

void Procedures::boot(uint32_t incarnation) { life_ = uint64_t{incarnation} + 1; }

uint64_t Procedures::add(const detail::ProcedureType& type, Payload arguments, NodeId asker) {
  if (life_ == 0) {
    throw AssertionError("the procedure " + std::string(type.name) +
                         " would never run: start it in a handler, such as on_start, from the "
                         "node's own member named `procedures`");
  }
  has_work_ = true;
  journals_.push_back({&type, ++numbers_, Stage::ready, asker, std::move(arguments)});
  return numbers_;
}

bool Procedures::has(const detail::ProcedureType& type) const {
  return std::any_of(journals_.begin(), journals_.end(), [&](const Journal& journal) {
    return journal.type == &type && journal.stage != Stage::stopped;
  });
}

Journal* Procedures::find(uint64_t number) {
  const auto found = std::partition_point(journals_.begin(), journals_.end(),
                                          [&](const Journal& j) { return j.number < number; });
  return found != journals_.end() && found->number == number ? &*found : nullptr;
}

void Procedures::stop(uint64_t number) {
  if (Journal* journal = find(number)) {
    journal->stage = Stage::stopped;
    has_work_ = true;
  }
}

void Procedures::stop_all(const detail::ProcedureType& type) {
  for (const Journal& journal : journals_) {
    if (journal.type == &type) stop(journal.number);
  }
}

void Procedures::handle(const detail::ProcedureType& type, const Payload& message, NodeId from) {
  const auto answers_it = [&](const Journal& journal) {
    return journal.asker == from && journal.arguments.call() == message.call();
  };
  if (message.call() == 0 || std::none_of(journals_.begin(), journals_.end(), answers_it))
    add(type, message, from);
}

void Procedures::take_reply(const Payload& reply, NodeId from, const ProcedureHost& host) {
  const uint64_t call = reply.call() & ~detail::kReplyBit;
  for (Journal& journal : journals_) {
    SIM_ASSERT(journal.stage == Stage::waiting);
    for (Leg& leg : last_legs(journal)) {
      if (leg.is_answered || leg.to != from || leg.message.call() != call) continue;
      leg = {from, true, reply};
      if (journal.missing == 1) return end_wait(journal, host);
      --journal.missing;
      return;
    }
  }
}

void Procedures::fire(ProcedureTimer timer, uint64_t number, const ProcedureHost& host) {
  Journal* journal = find(number);
  // The twins of a Byzantine server get each other's timers.
  if (journal == nullptr || !is_armed(timer, *journal)) return;
  if (timer != ProcedureTimer::retry) {
    journal->has_deadline = false;
    journal->steps.back().has_timed_out = timer == ProcedureTimer::timeout;
    return end_wait(*journal, host);
  }
  for (const Leg& leg : last_legs(*journal)) {
    if (!leg.is_answered) host.ctx.send_payload(leg.to, leg.message);
  }
  host.ctx.set_timer(timer_of(timer, host), journal->retry, number);
}

// The journal keeps only what the procedure will see, so that fewer states differ.
void Procedures::end_wait(Journal& journal, const ProcedureHost& host) {
  cancel_timers_of_wait(journal, host);
  Journal::Step& step = journal.steps.back();
  const auto first = journal.legs.end() - step.legs;
  const auto last = std::remove_if(first, journal.legs.end(), [&](const Leg& leg) {
    return step.has_timed_out || !leg.is_answered;
  });
  step.legs = static_cast<uint32_t>(last - first);
  journal.legs.erase(last, journal.legs.end());
  journal.stage = Stage::ready;
  has_work_ = true;
}

void Procedures::advance_all(const ProcedureHost& host) {
  for (size_t index = 0;;) {
    if (life_ == 0) {
      throw AssertionError("a handler of " + std::string(*host.type) +
                           " has overwritten `procedures`: end them with stop() instead");
    }
    // A procedure can stop an earlier one.
    if (std::exchange(has_work_, false)) index = 0;
    if (index == journals_.size()) return;
    Journal& journal = journals_[index];
    if (journal.stage == Stage::waiting) {
      ++index;
    } else if (journal.stage == Stage::ready) {
      repeat(index, host);
    } else {
      cancel_timers_of_wait(journal, host);
      journals_.erase(journals_.begin() + static_cast<ptrdiff_t>(index));
    }
  }
}

// The journal is moved out meanwhile, because the procedure may start others.
void Procedures::repeat(size_t index, const ProcedureHost& host) {
  Journal journal = std::move(journals_[index]);
  const detail::ProcedureType& type = *journal.type;
  if (type.node != host.type) {
    throw AssertionError("the procedure " + std::string(type.name) + " takes a Flow<" +
                         std::string(*type.node) + ">, but a " + std::string(*host.type) +
                         " has started it");
  }
  journals_[index].asker = kNoNode;  // it has no arguments now
  detail::Pass pass(*this, journal, host);
  const bool has_returned = type.repeat(pass, host.node, host.config);
  if (Journal* place = find(journal.number)) {
    if (has_returned || place->stage == Stage::stopped) journal.stage = Stage::stopped;
    *place = std::move(journal);
  }
}

void Procedures::encode(Encoder& out) const {
  out.word(life_);
  out.word(numbers_);
  out.word(journals_.size());
  for (const Journal& journal : journals_) {
    out.bytes(journal.type->name);
    out.word(*journal.type->namesake);
    out.word(journal.number);
    out.node(journal.asker);
    journal.arguments.encode(out);
    out.word(journal.steps.size());
    for (const Journal::Step& step : journal.steps) {
      out.word(uint64_t{step.legs} * 2 + (step.has_timed_out ? 1 : 0));
      step.result.encode(out);
    }
    for (const Leg& leg : journal.legs) {
      out.node(leg.to);
      leg.message.encode(out);
    }
  }
}

void Procedures::write_json(JsonWriter& out) const {
  for (size_t i = out.begin_list(journals_.size()); i < journals_.size(); ++i)
    write_journal(journals_[i], out);
  out.end_array();
}

namespace detail {

void Pass::fail(const std::string& problem) {
  if (problem_.empty())
    problem_ = "the procedure " + std::string(journal_.type->name) + " " + problem;
  throw AssertionError(problem_);
}

void Pass::refuse_missing_await() {
  fail("goes on without co_await after step " + std::to_string(steps_) + " (" +
       words_of(journal_.steps.back().name) +
       "): await each wait and each inner procedure at once, and use all() or start() for several");
}

void Pass::refuse_caught_exception() {
  if (!is_in_step_) return;
  fail("catches an exception from step " + std::to_string(steps_) + " (" +
       words_of(journal_.steps.back().name) +
       "), which a repetition would not throw: let the step return its error");
}

const Journal::Step* Pass::take(const StepName& name) {
  if (is_unwinding_) fail("needs the result of " + words_of(name) + " in a destructor");
  refuse_caught_exception();
  if (journal_.stage == Stage::waiting) refuse_missing_await();
  if (steps_ == journal_.steps.size()) {
    if (steps_ == kMostSteps) {
      const std::string own(journal_.type->name);
      throw NodeUndecided("the procedure " + own + " has reached the limit of " +
                          std::to_string(kMostSteps) + " steps: replace its loop with flow.start<" +
                          own + ">() at the end of each round");
    }
    if (steps_ == 0) journal_.steps.reserve(kFewSteps);
    journal_.steps.push_back({name, {}});
    ++steps_;
    is_in_step_ = true;
    return nullptr;
  }
  const Journal::Step& step = journal_.steps[steps_++];
  if (!is_same(step.name, name)) {
    const std::string before = words_of(step.name);
    const std::string now = words_of(name);
    fail("differs when it is repeated: step " + std::to_string(steps_) + " was " + before +
         (now == before ? ", and now has other arguments" : ", and is now " + now) +
         "; it may depend only on its arguments and on the results of its steps");
  }
  legs_ += step.legs;
  return &step;
}

const Payload& Pass::record(Payload result) {
  is_in_step_ = false;
  return journal_.steps.back().result = std::move(result);
}

Payload Pass::new_call(Payload request) {
  request.set_call(procedures.life_ << kIncarnationShift | ++procedures.numbers_ * 2);
  return request;
}

void Pass::ask(NodeId to, const Payload& call) {
  if (journal_.legs.empty()) journal_.legs.reserve(kFewLegs);
  journal_.legs.push_back({to, false, call});
  ++journal_.steps.back().legs;
  ++legs_;
  host_.ctx.send_payload(to, call);
}

const Journal::Step* Pass::await_replies(size_t needed, const Duration* timeout,
                                         const Duration* retry) {
  is_in_step_ = false;
  Journal::Step& step = journal_.steps.back();
  const auto refuse = [&](const std::string& problem) {
    fail(problem + " in step " + std::to_string(steps_) + " (" + words_of(step.name) + ")");
  };
  if (needed > step.legs) {
    refuse("needs " + std::to_string(needed) + " replies from " + std::to_string(step.legs) +
           " nodes");
  }
  if (retry != nullptr && retry->ns <= 0) refuse("has no time between its retries");
  if (timeout != nullptr && timeout->ns <= 0) refuse("has no time to wait");
  if (needed == 0) {
    journal_.legs.resize(legs_ -= std::exchange(step.legs, 0));
    return &step;
  }
  journal_.stage = Stage::waiting;
  journal_.missing = static_cast<uint32_t>(needed);
  journal_.has_deadline = timeout != nullptr;
  if (timeout != nullptr) set_timer(ProcedureTimer::timeout, *timeout);
  if (retry != nullptr) set_timer(ProcedureTimer::retry, journal_.retry = *retry);
  return nullptr;
}

void Pass::sleep(Duration length) {
  is_in_step_ = false;
  journal_.stage = Stage::waiting;
  journal_.has_deadline = true;
  set_timer(ProcedureTimer::sleep, length);
}

void Pass::set_timer(ProcedureTimer timer, Duration after) const {
  host_.ctx.set_timer(timer_of(timer, host_), after, journal_.number);
}

void Pass::finish(bool has_returned, const std::exception_ptr& error) {
  is_unwinding_ = true;
  if (!problem_.empty()) throw AssertionError(problem_);
  if (error) std::rethrow_exception(error);
  refuse_caught_exception();
  const bool waits = journal_.stage == Stage::waiting;
  if (has_returned && waits) refuse_missing_await();
  if (!has_returned && !waits) fail("awaits something that is neither a step nor a procedure");
  if (steps_ < journal_.steps.size()) {
    fail("differs when it is repeated: it now ends before step " + std::to_string(steps_ + 1) +
         " (" + words_of(journal_.steps[steps_].name) + ")");
  }
}

}  // namespace detail
}  // namespace ordain
