#include "protocols/maelstrom/server.h"

#include <gtest/gtest.h>

#include "protocols/maelstrom/registration.h"
#include "sim/scenario/prepared_run.h"
#include "sim/scenario/scenario.h"

namespace ordain::maelstrom {
namespace {

// An echo node that tells n1 of each request. n1 takes `init_time` to answer init, and exits if it
// gets a message before that.
class SlowStarter final : public Program {
 public:
  explicit SlowStarter(Duration init_time) : init_time_(init_time) {}

  ProgramOutput step(const ProgramInput& input) override {
    ProgramOutput out{{{}}};
    const auto send = [&](const std::string& to, const std::string& body) {
      out.pieces[0].text +=
          R"({"src":")" + id_ + R"(","dest":")" + to + R"(","body":)" + body + "}\n";
    };
    if (!input.text.empty()) {
      const Message message = Message::parse(input.text);
      if (message.type() == "init") {
        id_ = message.dest();
        ready_at_ = input.now + (id_ == "n1" ? init_time_.ns : 0);
      } else if (!ready_) {
        return {.log = "Error: no id yet\n", .end = ProgramEnd::exited, .why_ended = "exited"};
      } else if (message.type() == "echo") {
        send("n1", R"({"type":"note"})");
        send(message.src(), R"({"type":"echo_ok","echo":)" +
                                write_value_inline(member(message.body(), "echo")) +
                                R"(,"in_reply_to":)" + member(message.body(), "msg_id").text + "}");
      }
    }
    if (!ready_ && input.now >= ready_at_) send("c0", R"({"type":"init_ok","in_reply_to":1})");
    ready_ = input.now >= ready_at_;
    if (!ready_) out.wake_at = ready_at_;
    return out;
  }
  std::unique_ptr<Program> copy() override { return std::make_unique<SlowStarter>(*this); }

 private:
  Duration init_time_;
  std::string id_;
  int64_t ready_at_ = 0;
  bool ready_ = false;
};

struct SlowLauncher final : ProgramLauncher {
  explicit SlowLauncher(Duration time) : init_time(time) {}
  Started start(const ProgramStart& /*how*/) override {
    return {std::make_unique<SlowStarter>(init_time), {}};
  }
  std::string likely_nondeterminism() override { return ""; }
  std::map<std::string, std::string> files_read() override { return {}; }

  Duration init_time;
};

RunResult run_with_init_time(Duration time) {
  Registry registry;
  registry.add(protocol(std::make_shared<SlowLauncher>(time)));
  const char* text = R"({"name": "slow", "protocol": "maelstrom", "nodes": 2, "duration": "2s",
      "liveness": {"bound": "60s"}, "config": {"rate": 50},
      "clients": {"count": 2, "operations": 100, "workload": "echo"}})";
  return prepare_run(load_scenario(text, "slow", registry), registry).run({});
}

TEST(MaelstromServer, HoldsRequestsAndPeersMessagesUntilItHasInitialized) {
  EXPECT_EQ(run_with_init_time(milliseconds(900)).verdict, Verdict::pass);
  EXPECT_EQ(run_with_init_time(milliseconds(1500)).verdict, Verdict::pass);
}

TEST(MaelstromServer, DeliversPeersMessagesToAnInitThatTakesOverNineSeconds) {
  const RunResult result = run_with_init_time(milliseconds(9500));
  ASSERT_EQ(result.violations.size(), 1U);
  EXPECT_EQ(result.violations[0].property, "no_crash");
  EXPECT_GE(result.violations[0].time, Time{seconds(9).ns});
  EXPECT_LT(result.violations[0].time, Time{milliseconds(9020).ns});  // init is up to 20 ms late
  EXPECT_NE(result.violations[0].reason.find("Error: no id yet"), std::string::npos);
}

}  // namespace
}  // namespace ordain::maelstrom
