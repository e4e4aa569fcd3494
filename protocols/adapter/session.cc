#include "protocols/adapter/session.h"

#include <algorithm>
#include <utility>

#include "sim/base/text.h"
#include "sim/check/by_node.h"
#include "sim/core/node_error.h"
#include "sim/platform/crash_guard.h"

namespace ordain::adapter::detail {
namespace {

thread_local Env* running_env = nullptr;

// Sets current_env() for its lifetime, which must enclose run_guarded(): a crash skips destructors.
class EnvScope {
 public:
  explicit EnvScope(Env& env) : outer_(std::exchange(running_env, &env)) {}
  EnvScope(const EnvScope&) = delete;
  EnvScope& operator=(const EnvScope&) = delete;
  ~EnvScope() { running_env = outer_; }

 private:
  Env* outer_;
};

std::string action_text(const Action& action) {
  using Kind = Action::Kind;
  switch (action.kind) {
    case Kind::send:
      return "sent " + std::string(action.payload.name()) + " with the hash " +
             hex64(action.payload.hash()) + " to node " + std::to_string(action.to.value + 1);
    case Kind::set_timer:
      return "set timer " + std::to_string(action.number) + " to " +
             std::to_string(action.delay.ns) + " ns";
    case Kind::cancel_timer:
      return "cancelled timer " + std::to_string(action.number);
    case Kind::record:
      return "wrote a record with the hash " + hex64(action.payload.hash());
    case Kind::sync:
      return "began a sync";
    case Kind::block:
      return "waited for a sync";
    case Kind::fact:
    case Kind::durable_fact:
      return "reported " + std::string(action.fact.type->name) + " with the hash " +
             hex64(hash_of(action.fact.words));
    case Kind::log:
      break;
  }
  return "logged " + to_json(action.line);
}

std::string line_at(const std::string& text, size_t offset) {
  const size_t begin = offset == 0 ? 0 : text.rfind('\n', offset - 1) + 1;
  const std::string line = text.substr(begin, text.find('\n', begin) - begin);
  return line.empty() ? "did nothing more" : shortened(line, 200);
}

}  // namespace

// The run has no place for a failure while closing: the simulated process has already ended.
Session::~Session() {
  env_.input_.samples = nullptr;
  Instance* closing = instance_.release();
  const EnvScope scope(env_);
  platform::run_guarded([closing] { delete closing; });
}

StepOutput Session::step(const StepInput& input) {
  env_.input_ = input;
  env_.output_ = {};
  const EnvScope scope(env_);
  std::string crash = platform::run_guarded([&] {
    try {
      dispatch(input);
    } catch (const std::exception&) {
      throw;
    } catch (...) {  // the engine catches only std::exception
      throw std::runtime_error("the library threw an exception that is not a std::exception");
    }
  });
  if (!crash.empty()) {
    platform::abandon(instance_.release());
    env_.violate(kNoCrash, std::move(crash));
  }
  return std::move(env_.output_);
}

void Session::dispatch(const StepInput& input) {
  switch (input.kind) {
    case StepInput::Kind::start:
      instance_ = factory_(env_);
      break;
    case StepInput::Kind::message:
      instance_->route(input.from, input.message);
      break;
    case StepInput::Kind::timer:
      instance_->on_timer(input.number);
      break;
    case StepInput::Kind::synced:
      env_.complete_syncs(input.number);
      break;
  }
  do {
    env_.run_deferred();
    if (!env_.output_.failure) instance_->end_step();
  } while (!env_.deferred_.empty());
}

void Session::write_fields(JsonWriter& out) const {
  if (instance_) instance_->write_fields(out);
}

std::unique_ptr<Session> SessionDriver::start(StepOutput& output) const {
  auto session = std::make_unique<Session>(factory, boot);
  output = session->step(first);
  return session;
}

std::string SessionDriver::describe(const StepOutput& output) {
  std::string out;
  for (const Action& action : output.actions) out.append(action_text(action)).push_back('\n');
  if (output.samples > 0) out += "took " + std::to_string(output.samples) + " random samples\n";
  return output.failure ? out + output.failure->reason : out;
}

void SessionDriver::diverged(uint64_t step, const std::string& once,
                             const std::string& again) const {
  const auto differs = std::mismatch(once.begin(), once.end(), again.begin(), again.end());
  const auto offset = static_cast<size_t>(differs.first - once.begin());
  throw NondeterminismError(
      "the library is not deterministic: with the same inputs, two instances of " +
      name_of(boot->self) + " differed " +
      (step == 0 ? "at their start" : "in step " + std::to_string(step)) + "\n  the first " +
      line_at(once, offset) + "\n  the second " + line_at(again, offset) +
      "\nLook for a global or static variable, uninitialised memory, an address, or a clock or "
      "random generator that does not come from adapter::Env. If the library calls rand, compile "
      "it with -Drand=ordain_rand");
}

}  // namespace ordain::adapter::detail

ordain::adapter::Env* ordain::adapter::current_env() { return detail::running_env; }

int ordain_rand() noexcept {
  ordain::adapter::Env* env = ordain::adapter::current_env();
  return env == nullptr ? 0 : static_cast<int>(env->random(uint64_t{1} << 31));
}

long ordain_random() noexcept { return ordain_rand(); }
