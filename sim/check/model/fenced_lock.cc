#include "sim/check/model/fenced_lock.h"

#include "sim/check/model/verb_spec.h"

namespace ordain::check {
namespace {

enum class Held : uint8_t { No, ForEver, ForALease };

struct FencedLock {
  int64_t token = 0;  // of the last grant
  Held held = Held::No;
  int64_t written = 0;  // the highest token that a write has shown
  Value value;          // of the register

  static FencedLock of(const Value& state) {
    const std::vector<Value>& parts = state.items();
    return {parts[0].number(), static_cast<Held>(parts[1].number()), parts[2].number(), parts[3]};
  }
  Value state() const { return Value::vector({token, static_cast<int64_t>(held), written, value}); }
};

class FencedLockSpec final : public VerbSpec {
 public:
  explicit FencedLockSpec(Value initial)
      : VerbSpec(Model::FencedLock, {Verb::Acquire, Verb::Release, Verb::Write, Verb::Read}),
        initial_(std::move(initial)) {}

  Value initial() const override { return FencedLock{0, Held::No, 0, initial_}.state(); }

  std::string misfit(const Call& call) const override {
    if (verb_of(call.f) == Verb::Release && !call.argument.is_int())
      return "a release of this lock names its token, got " + call.argument.edn();
    return VerbSpec::misfit(call);
  }

  std::optional<Step> apply(const Value& state, const Call& call) const override {
    const FencedLock lock = FencedLock::of(state);
    switch (verb_of(call.f)) {
      case Verb::Acquire:
        return acquire(lock, call.argument);
      case Verb::Release:
        return release(lock, call.argument.number());
      case Verb::Write:
        return write(lock, call.argument);
      default:
        return same(state, lock.value);
    }
  }

  bool pure(const Call& call, const Value& response) const override {
    return observer(call) || response.is_false();
  }

  std::optional<Value> recorded(const Call& call, const Value& result) const override {
    if (observer(call)) return result;
    if (result.is_false()) return result;
    if (verb_of(call.f) != Verb::Acquire) return Value::boolean(true);
    if (result.is_int()) return result;
    return std::nullopt;
  }

 private:
  static Step refused(const FencedLock& lock) { return {lock.state(), Value::boolean(false)}; }

  static Step acquire(FencedLock lock, const Value& lease) {
    if (lock.held == Held::ForEver) return refused(lock);
    ++lock.token;
    lock.held = lease.is_int() && lease.number() > 0 ? Held::ForALease : Held::ForEver;
    return {lock.state(), lock.token};
  }

  static Step release(FencedLock lock, int64_t token) {
    if (lock.held == Held::No || lock.token != token) return refused(lock);
    lock.held = Held::No;
    return {lock.state(), Value::boolean(true)};
  }

  static Step write(FencedLock lock, const Value& argument) {
    const bool guarded = argument.kind() == Value::Kind::Vector && argument.items().size() == 2;
    if (!guarded) {
      lock.value = argument;
      return {lock.state(), Value::boolean(true)};
    }
    const int64_t token = argument.items()[1].number();
    if (token < lock.written) return refused(lock);
    lock.written = token;
    lock.value = argument.items()[0];
    return {lock.state(), Value::boolean(true)};
  }

  Value initial_;
};

}  // namespace

std::string fenced_lock_objection(const Call& call, const Value& result, const Value& state) {
  const FencedLock lock = FencedLock::of(state);
  const std::string key =
      call.key.is_nil() ? "" : (call.key.is_int() ? " k" : " ") + call.key.edn();
  const std::string outcome = result.is_false() ? " was refused" : " succeeded";
  const std::string holder =
      (lock.held == Held::No ? ", but the lock was free, and its last token was "
                             : ", but the lock was held with token ") +
      std::to_string(lock.token);
  const Value& argument = call.argument;
  switch (verb_of(call.f)) {
    case Verb::Acquire:
      return "acquire" + key + (result.is_int() ? " returned token " + result.edn() : outcome) +
             holder;
    case Verb::Release:
      return "release" + key + " with token " + argument.edn() + outcome + holder;
    case Verb::Write:
      if (argument.kind() != Value::Kind::Vector || argument.items().size() != 2)
        return "write" + key + " = " + argument.edn() + outcome + ", but it needs no token";
      return "write" + key + " = " + argument.items()[0].edn() + " with token " +
             argument.items()[1].edn() + outcome +
             ", but the highest token of an earlier write was " + std::to_string(lock.written);
    default:
      return "read" + key + " returned " + result.edn() + ", but the value was " + lock.value.edn();
  }
}

std::unique_ptr<Spec> make_fenced_lock_spec(const Value& initial) {
  return std::make_unique<FencedLockSpec>(initial);
}

}  // namespace ordain::check
