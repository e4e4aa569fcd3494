// Runs a Maelstrom scenario whose programs are a function, so that no process starts.
#pragma once

#include <cstdio>
#include <cstdlib>
#include <functional>

#include "protocols/maelstrom/message.h"
#include "protocols/maelstrom/registration.h"
#include "sim/core/program.h"
#include "sim/scenario/prepared_run.h"

namespace ordain::test {

using FakeHandler = std::function<void(const maelstrom::Message&, ProgramOutput&)>;

// Answers `init` and `topology`, and passes every message to the handler.
class FakeNode final : public Program {
 public:
  explicit FakeNode(FakeHandler handler) : handler_(std::move(handler)) {}

  ProgramOutput step(const ProgramInput& input) override {
    ProgramOutput out{{{}}};
    if (input.text.empty()) return out;
    const auto message = maelstrom::Message::parse(input.text);
    if (message.src() == "c0") {
      const Value body = Value::object()
                             .with("type", Value::string(message.type() + "_ok"))
                             .with("in_reply_to", maelstrom::member(message.body(), "msg_id"));
      out.pieces[0].text = maelstrom::Message(message.dest(), "c0", body).line() + '\n';
    }
    handler_(message, out);
    out.pieces[0].log_end = out.log.size();
    return out;
  }
  std::unique_ptr<Program> copy() override { return std::make_unique<FakeNode>(*this); }

 private:
  FakeHandler handler_;
};

struct FakeLauncher final : ProgramLauncher {
  Started start(const ProgramStart& /*how*/) override {
    return {std::make_unique<FakeNode>(handler), {}};
  }
  std::string likely_nondeterminism() override { return ""; }
  std::map<std::string, std::string> files_read() override { return {}; }

  FakeHandler handler;
};

// The engine turns its own assertions and exceptions into violations. They abort here.
inline void run_fake_nodes(const std::string& text, FakeHandler handler) {
  const auto launcher = std::make_shared<FakeLauncher>();
  launcher->handler = std::move(handler);
  Registry registry;
  registry.add(maelstrom::protocol(launcher));
  RunOptions options;
  options.stop_at_violation = false;
  const RunResult result =
      prepare_run(load_scenario(text, "fuzz", registry), registry).run(options);
  for (const Violation& violation : result.violations) {
    if (violation.kind != ViolationKind::assertion && violation.property != "no_exception")
      continue;
    std::fprintf(stderr, "%s\n", violation.reason.c_str());
    std::abort();
  }
}

}  // namespace ordain::test
