// Runs one instance of a library step by step, as the driver of a Replayed value.
#pragma once

#include <memory>
#include <string>

#include "protocols/adapter/env.h"

namespace ordain::adapter::detail {

// An instance with its Env. Every call into the instance is guarded against crashes.
class Session {
 public:
  Session(Factory factory, std::shared_ptr<const Boot> boot)
      : factory_(std::move(factory)), env_(std::move(boot)) {}
  Session(const Session&) = delete;
  Session& operator=(const Session&) = delete;
  ~Session();

  // The first input must be the start. Requires that no earlier step has failed.
  StepOutput step(const StepInput& input);
  // Writes the instance's fields into an open object.
  void write_fields(JsonWriter& out) const;

 private:
  void dispatch(const StepInput& input);

  Factory factory_;
  Env env_;
  std::unique_ptr<Instance> instance_;
};

struct SessionDriver {
  using Instance = Session;
  using Input = StepInput;
  using Output = StepOutput;

  Factory factory;
  std::shared_ptr<const Boot> boot;
  StepInput first;

  std::unique_ptr<Session> start(StepOutput& output) const;
  static StepOutput step(Session& session, const StepInput& input) { return session.step(input); }
  static std::unique_ptr<Session> copy(Session& /*session*/) { return nullptr; }
  // Returns one line for each action.
  static std::string describe(const StepOutput& output);
  // Throws NondeterminismError.
  [[noreturn]] void diverged(uint64_t step, const std::string& once,
                             const std::string& again) const;
};

}  // namespace ordain::adapter::detail
