// What a user's program prints and returns when the tested code misbehaves or does nothing.
#include <gtest/gtest.h>
#include <ordain/adapter.h>
#include <ordain/main.h>
#include <ordain/property.h>
#include <ordain/protocol.h>
#include <unistd.h>

#include <cstdlib>

#include "tests/support/paths.h"

namespace ordain {
namespace {

enum class Flaw : uint8_t { none, late_global, exits, idle };
Flaw flaw = Flaw::none;

struct Ticked {
  uint64_t number = 0;
  BOOST_DESCRIBE_CLASS(Ticked, (), (number), (), ())
};

class Ticker : public adapter::Instance {
 public:
  explicit Ticker(adapter::Env& env) : env_(env) { env.set_timer(0, milliseconds(10)); }
  void on_message(NodeId /*from*/, const Payload& /*message*/) override {}
  void on_timer(uint64_t key) override {
    static uint64_t shared = 0;
    env_.set_timer(key, milliseconds(10));
    if (flaw == Flaw::exits) std::exit(0);
    if (flaw == Flaw::idle) return;
    ++ticks_;
    env_.fact(Ticked{flaw == Flaw::late_global && ticks_ > 40 ? ++shared : ticks_});
  }

 private:
  adapter::Env& env_;
  uint64_t ticks_ = 0;
};

struct Positive : Hears<Positive, Ticked> {
  static constexpr PropertyText kText{"positive", "ticks count from 1"};
  void on(const Ticked& tick, const FactEvent& at, Report& report) {
    if (tick.number == 0) report.violated(name(), "a tick is 0", at);
  }
};

// Invokes a read, a cas and a call of its own. If it is idle, it completes only the read.
struct Caller {
  struct Config {};
  using Messages = std::variant<Ticked>;
  Caller(const Config& /*config*/, NodeId /*self*/) {}
  static void on(const Ticked& /*tick*/, NodeId /*from*/, Context<Caller>& /*ctx*/) {}
  void on_start(Context<Caller>& ctx) {
    for (const Function function : {Function::read, Function::cas, Function::call}) {
      OpEvent op = own_operation(OpPhase::invoke, ++number, Ticked{});
      op.function = function;
      ctx.operation(op);
      op.phase = OpPhase::ok;
      op.body = {};
      if (flaw != Flaw::idle || function == Function::read) ctx.operation(op);
    }
  }
  uint64_t number = 0;
  BOOST_DESCRIBE_CLASS(Caller, (), (number), (), ())
};

void register_both(Registry& registry) {
  Protocol ticker = adapter::make_protocol<Ticker>({.name = "ticker", .about = "Ticks."});
  add_property<Positive>(ticker);
  add_fact<Ticked>(ticker);
  registry.add(std::move(ticker));
  Protocol caller = make_protocol<Caller>("caller", "Calls.");
  add_property<Positive>(caller);
  add_fact<Ticked>(caller);
  registry.add(std::move(caller));
}

// Prints everything on stderr, where a death test looks.
[[noreturn]] void be_program(const std::string& protocol, std::vector<std::string> words) {
  ::dup2(STDERR_FILENO, STDOUT_FILENO);
  words.insert(words.begin() + 1, {test::source_dir() + "/tests/unit/adapter/own.json", "--set",
                                   "/protocol=" + protocol});
  words.insert(words.begin(), "own");
  std::vector<char*> argv;
  argv.reserve(words.size());
  for (std::string& word : words) argv.push_back(word.data());
  std::exit(program(static_cast<int>(argv.size()), argv.data(), register_both));
}

void expect_output(const std::string& protocol, const std::vector<std::string>& words, int status,
                   const char* pattern) {
  GTEST_FLAG_SET(death_test_style, "threadsafe");  // a new process, whose registry is not built yet
  EXPECT_EXIT(be_program(protocol, words), testing::ExitedWithCode(status), pattern);
}

TEST(OwnProgram, ANondeterministicRunDoesNotPrintPassed) {
  flaw = Flaw::late_global;
  const char* result = "NONDETERMINISTIC: [^\n]*\nreproduce [^\n]* --verify\n";
  expect_output("ticker", {"run", "--verify"}, 3, result);
  expect_output("ticker", {"run", "--verify", "--runs", "2"}, 3, result);
  expect_output("ticker", {"run", "--verify", "--quiet"}, 3, "NONDETERMINISTIC: ");
}

TEST(OwnProgram, ACallOfExitFails) {
  flaw = Flaw::exits;
  expect_output("ticker", {"run"}, 1, "called exit");
  expect_output("ticker", {"run", "--seeds", "1..3"}, 1, "called exit");
}

TEST(OwnProgram, ACampaignNamesWhatItDidNotCheck) {
  for (const char* verb : {"run", "fuzz"}) {
    const std::vector<std::string> text{verb, "--runs", "2"};
    const std::vector<std::string> json{verb, "--runs", "2", "--format", "json"};
    flaw = Flaw::idle;
    expect_output("ticker", text, 4,
                  "no message was sent.*properties none received a fact or an operation");
    expect_output("ticker", json, 4, R"("properties_had_no_input":true)");
    expect_output("caller", text, 4, "never succeeded: Ticked, cas\n");
    expect_output("caller", json, 4, R"("never_succeeded":."Ticked","cas".*without_effect":\[])");
    expect_output("caller", {verb, "--runs", "10"}, 4, "no Ticked or cas succeeded");
    flaw = Flaw::none;
    expect_output("ticker", text, 0, "seeds 1 to 2[^\n]*\nliveness +not checked[^:]*:[^:]*\nran ");
    // No caller reports the fact that `positive` checks.
    expect_output("caller", text, 4, "had no success\nproperties none");
  }
}

}  // namespace
}  // namespace ordain
