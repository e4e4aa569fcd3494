// A user's program executes its command once, in a supervised child.
#include <fcntl.h>
#include <gtest/gtest.h>
#include <ordain/protocol.h>

#include <csignal>
#include <cstdio>
#include <ctime>
#include <fstream>
#include <thread>

#include "tests/unit/engines/user_program.h"

namespace ordain {
namespace supervised {

BOOST_DEFINE_ENUM_CLASS(Does, nothing, fail, crash, crash_in_property, crash_in_invariant,
                        crash_in_configuration, crash_when_shrunk, crash_once, crash_in_assumption,
                        abort_from_outside, exit_77, exit_121, interrupt, interrupt_group,
                        interrupt_twice, work_in_handler, work_in_property, hang_when_shrunk,
                        terminate, terminate_when_shrunk, fail_slowly)
BOOST_DEFINE_ENUM_CLASS(BeatTimer, tick)

struct Settings {
  Does does = Does::nothing;
};
struct Beat {
  uint64_t number = 0;
};
BOOST_DESCRIBE_STRUCT(Beat, (), (number))
struct Heard {
  uint64_t number = 0;
  Does does = Does::nothing;
  uint32_t servers = 0;
};
BOOST_DESCRIBE_STRUCT(Heard, (), (number, does, servers))

pid_t program_process = 0;
Duration default_handler_time = kHandlerTime;
int open_log = -1, open_input = -1;
void crash() { std::raise(SIGSEGV); }

void compute_for(Duration time) {
  const std::clock_t end = std::clock() + time.ns / (seconds(1).ns / CLOCKS_PER_SEC);
  while (std::clock() < end) {
    for (volatile int i = 0; i < 100'000;) i = i + 1;
  }
}

// These loops end, so that a test fails instead of hanging.
void take_time(Does does, uint32_t servers) {
  const bool is_shrunk = servers < 3;
  if (does == Does::work_in_handler) compute_for(milliseconds(400));
  if (does == Does::fail_slowly) compute_for(milliseconds(120));
  if (does == Does::hang_when_shrunk && is_shrunk) compute_for(seconds(20));
  if (does != Does::terminate && !(does == Does::terminate_when_shrunk && is_shrunk)) return;
  kill(program_process, SIGTERM);
  compute_for(seconds(20));
  std::ofstream("returned") << "x";
}

// n1 sends three beats to n2, which prints a line and writes one to the file `calls` for each.
struct Drummer {
  using Config = Settings;
  using Messages = std::variant<Beat>;
  using Timer = BeatTimer;
  uint64_t beats = 0;
  bool breaks_invariant = false;

  Drummer(const Config& /*config*/, NodeId /*self*/) {}
  static Drummer recover(const Config& config, NodeId self, const Durable& /*disk*/) {
    return {config, self};
  }
  void on_start(Context<Drummer>& ctx) {
    if (ctx.self() == NodeId(0)) ctx.set_timer(Timer::tick, milliseconds(10));
  }
  void on_timer(Timer /*timer*/, Context<Drummer>& ctx) {
    ctx.send(NodeId(1), Beat{++beats});
    if (beats < 3) on_start(ctx);
  }
  void on(const Beat& beat, NodeId /*from*/, Context<Drummer>& ctx) {
    const Does does = ctx.config().does;
    std::printf("BEAT\n");
    std::ofstream("calls", std::ios::app) << "x";
    if (char letter = '?'; open_log >= 0 && read(open_input, &letter, 1) >= 0)
      dprintf(open_log, "%c", letter);
    ctx.fact(Heard{beat.number, does, ctx.servers()});
    if (beat.number < 3) return;
    breaks_invariant = does == Does::crash_in_invariant;
    if (does == Does::crash || (does == Does::crash_once && unlink("marker") == 0)) crash();
    if (does == Does::abort_from_outside && kill(program_process, SIGABRT) == 0) pause();
    if (does == Does::exit_77 || does == Does::exit_121) _exit(does == Does::exit_77 ? 77 : 121);
    take_time(does, ctx.servers());
    if (does == Does::interrupt || does == Does::interrupt_twice) interrupt(program_process);
    if (does == Does::interrupt_group || does == Does::interrupt_twice) interrupt(-program_process);
  }
  static void interrupt(pid_t target) {
    kill(target, SIGINT);
    for (int i = 0; i < 5; ++i) usleep(20'000);  // for each process to pass the signal on
  }
};
BOOST_DESCRIBE_STRUCT(Drummer, (), (beats, breaks_invariant))

struct FewBeats : Hears<FewBeats, Heard> {
  static constexpr PropertyText kText{"few_beats", "there are few beats"};
  void on(const Heard& heard, const FactEvent& at, Report& report) {
    if (heard.does == Does::crash_when_shrunk && heard.servers < 3) crash();
    if (heard.number < 3) return;
    if (heard.does == Does::crash_in_property) crash();
    if (heard.does == Does::work_in_property) compute_for(milliseconds(400));
    if (heard.does == Does::fail || heard.does == Does::crash_when_shrunk ||
        heard.does == Does::hang_when_shrunk || heard.does == Does::terminate_when_shrunk ||
        heard.does == Does::fail_slowly)
      report.violated(name(), "a third beat", at);
  }
};

void register_drums(Registry& registry) {
  Protocol drums = make_protocol<Drummer>(
      "drums", "Beats.", Table<Settings>("drums").field("does", &Settings::does, "the mistake"));
  drums.handler_time = default_handler_time;
  add_property<FewBeats>(drums);
  add_invariant(drums, {"intact", "nothing is broken"}, [](const NodeStates& nodes) {
    for (const auto& [id, drummer] : nodes.running<Drummer>()) {
      if (drummer.breaks_invariant) crash();
    }
    return true;
  });
  drums.assumes_synchrony = [](const ClusterPlan& plan) {
    if (plan.config_as<Settings>().does == Does::crash_in_assumption) crash();
    return false;
  };
  drums.build = [build = drums.build](const ClusterPlan& plan) {
    if (plan.config_as<Settings>().does == Does::crash_in_configuration) crash();
    return build(plan);
  };
  registry.add(drums);
}

void open_files() {
  open_input = open("input", O_RDONLY);
  open_log = open("log", O_WRONLY | O_APPEND);
}

}  // namespace supervised

namespace {

class Supervision : public UserProgram {
 protected:
  void drums(const std::string& does) {
    use_protocol(supervised::register_drums);
    write_file("s.json", R"({"protocol": "drums", "nodes": 3, "seed": 1, "duration": "100ms",
        "network": {"delay": "1ms"}, "explore": {"timeouts": 3}, "config": {"does": ")" +
                             does + "\"}}");
  }
  static size_t occurrences(const std::string& text, const std::string& part) {
    size_t out = 0;
    for (size_t at = 0; (at = text.find(part, at)) != text.npos; ++at) ++out;
    return out;
  }
  // Requires that stdout is one JSON object, and returns the text of its first reason.
  std::string json_reason(const std::string& command, int status) {
    before_each_command([] { dup2(creat("errors", 0600), STDERR_FILENO); });
    output(command + " --format json", status);
    const Value report = read_json(test::read_text(path("out")), command);
    const Value* text = report.at_pointer("/reasons/0/text");
    return text == nullptr ? "" : text->text;
  }
};

TEST_F(Supervision, EachHandlerIsCalledOnceUntilOneCrashes) {
  drums("nothing");
  output("run s.json", 0);
  EXPECT_EQ(test::read_text(path("calls")), "xxx");
}

TEST_F(Supervision, ACrashRepeatsNoLineOfALogAndSkipsNoInput) {
  drums("crash");
  write_file("input", "abcdefghijklmnopqrstuvwxyz");
  const auto log_of_run = [&] {
    write_file("log", "earlier ");
    expect_says("run s.json", 1, "n2 crashed with SIGSEGV in Drummer::on(Beat)");
    return test::read_text(path("log"));
  };
  before_each_command([] {
    std::thread(pause).detach();  // such a program is never executed again
    supervised::open_files();
  });
  const std::string once = log_of_run();
  EXPECT_TRUE(once.starts_with("earlier ab")) << once;
  before_each_command(supervised::open_files);
  EXPECT_EQ(log_of_run(), once);
  before_each_command([] {});
  use_protocol([](Registry& registry) {
    supervised::open_files();
    supervised::register_drums(registry);
  });
  EXPECT_EQ(log_of_run(), once);
}

TEST_F(Supervision, NeitherALeakedFileNorOrdainsOwnDoublesTheCalls) {
  drums("nothing");
  const std::ofstream leaked(path("leaked"));
  output("run s.json --junit r.xml --trace t.ndjson", 0);
  EXPECT_EQ(test::read_text(path("calls")), "xxx");
}

TEST_F(Supervision, MainCanWaitForItsEarlierSubprocess) {
  before_each_command([] {
    if (fork() == 0) _exit(7);
    std::atexit([] {
      int status = 0;
      _exit(wait(&status) > 0 ? WEXITSTATUS(status) : 8);
    });
  });
  exit_as_main_does();
  drums("crash");
  expect_says("run s.json", 7, "n2 crashed with SIGSEGV in Drummer::on(Beat)");
}

TEST_F(Supervision, AHandlersOutputAndTheReportAppearOnce) {
  for (const char* does : {"fail", "crash"}) {
    drums(does);
    for (const auto& [command, status] : {std::pair{"run s.json --save-repro r.json", 1},
                                          {"run s.json --why --verify --report page.html", 1},
                                          {"run s.json --verbose", 1},
                                          {"replay r.json --why", 0},
                                          {"replay r.json --expect-pass", 1}}) {
      const std::string text = output(command, status);
      EXPECT_EQ(occurrences(text, "BEAT"), 3U) << does << ": " << command;
      EXPECT_EQ(occurrences(text, "3 servers, seed 1"), 1U) << does << ": " << command;
    }
    EXPECT_EQ(occurrences(output("run s.json --verbose", 1), "send Beat to n2: number=1"), 1U)
        << does;
  }
}

TEST_F(Supervision, RepetitionsAreSilent) {
  drums("fail");
  output("run s.json --save-repro r.json", 1);
  for (const auto& [command, status] : {std::pair{"shrink r.json --report page.html --jobs 2", 0},
                                        {"fuzz s.json --runs 2", 1},
                                        {"explore s.json --report page.html", 1},
                                        {"run s.json --runs 2 --jobs 1", 1}})
    EXPECT_EQ(occurrences(output(command, status), "BEAT"), 0U) << command;
  EXPECT_LE(occurrences(output("replay r.json --state n2", 0), "BEAT"), 3U);
}

TEST_F(Supervision, AnOutputFileMayBeStdout) {
  drums("fail");
  ASSERT_EQ(symlink("/dev/stdout", path("link.xml").c_str()), 0);
  for (const std::string file : {"/dev/stdout", "link.xml"})
    EXPECT_EQ(occurrences(output("run s.json --junit " + file, 1), "</testsuites>"), 1U) << file;
}

TEST_F(Supervision, AHandlersOutputLeavesJsonValid) {
  drums("fail");
  EXPECT_EQ(json_reason("run s.json", 1), "a third beat");
  EXPECT_EQ(occurrences(test::read_text(path("errors")), "BEAT"), 3U);
  EXPECT_EQ(json_reason("fuzz s.json --runs 2", 1), "a third beat");
}

TEST_F(Supervision, ACrashInAnyOfTheUsersCodeHasAReport) {
  for (const auto& [does, reason] :
       {std::pair{"crash_in_property", "the property few_beats crashed with SIGSEGV"},
        {"crash_in_invariant", "the invariant intact crashed with SIGSEGV"},
        {"crash_in_configuration",
         "a configuration function or a node's constructor crashed with SIGSEGV"}}) {
    drums(does);
    EXPECT_EQ(json_reason("run s.json", 1), reason);
    EXPECT_EQ(json_reason("explore s.json", 1), reason);
    expect_says("run s.json", 1, std::string("no_crash: ") + reason);
  }
}

TEST_F(Supervision, ACampaignNamesThePropertyThatCrashed) {
  drums("crash_in_property");
  expect_says("fuzz s.json --runs 1", 1, ", in the property few_beats)");
}

TEST_F(Supervision, ARunThatCrashesInAPropertyIsSavedAndReplays) {
  drums("crash_in_property");
  output("run s.json --save-repro r.json --junit r.xml", 1);
  expect_says("replay r.json", 0, "REPRODUCED");
  EXPECT_PRED_FORMAT2(testing::IsSubstring, "few_beats crashed", test::read_text(path("r.xml")));
}

TEST_F(Supervision, AFailureIsReportedIfShrinkingItCrashes) {
  drums("crash_when_shrunk");
  for (const char* command : {"fuzz s.json --runs 2", "run s.json --why"}) {
    const std::string text = output(command, 1);
    EXPECT_PRED_FORMAT2(testing::IsSubstring, "violated few_beats", text);
    EXPECT_EQ(occurrences(text, "repeated or shrunk, the property few_beats"), 1U) << text;
  }
}

TEST_F(Supervision, NoExitStatusOfAHandlerHasAnotherMeaning) {
  for (const std::string status : {"77", "121"}) {
    drums("exit_" + status);
    for (const char* command : {"run s.json", "fuzz s.json --runs 1 --no-shrink"})
      expect_says(command, 1, "n2 exited with status " + status + " in Drummer::on(Beat)");
    EXPECT_EQ(occurrences(output("run s.json", 1), "BEAT"), 3U);
  }
}

TEST_F(Supervision, ACrashThatDoesNotRecurStillFails) {
  drums("crash_once");
  write_file("marker", "");
  expect_says("run s.json", 1, "SIGSEGV (but not when the command was repeated)");
}

TEST_F(Supervision, ACrashSignalFromOutsideEndsTheCommand) {
  before_each_command([] { supervised::program_process = getpid(); });
  drums("abort_from_outside");
  output("run s.json", -SIGABRT);
  EXPECT_EQ(test::read_text(path("calls")), "xxx");
}

TEST_F(Supervision, AFailureAfterMainKeepsItsStatus) {
  before_each_command([] { std::atexit([] { _exit(9); }); });
  exit_as_main_does();
  drums("nothing");
  expect_says("run s.json", 9, "PASSED");
}

TEST_F(Supervision, AProgramWithAThreadStillSurvivesAHandlersExit) {
  before_each_command([] { std::thread(pause).detach(); });
  drums("exit_77");
  expect_says("run s.json", 1, "n2 exited with status 77 in Drummer::on(Beat)");
}

TEST_F(Supervision, ACrashBeforeACampaignsFirstRunIsNotOrdains) {
  drums("crash_in_assumption");
  write_file("swarm.json", R"({"protocol": "drums", "nodes": 3, "swarm": "default",
      "config": {"does": "crash_in_assumption"}})");
  expect_says("fuzz swarm.json --runs 2", 1, "no_crash");
}

TEST_F(Supervision, ACrashInAPropertysConstructorIsNotOrdains) {
  drums("nothing");
  use_protocol([](Registry& registry) {
    Protocol drums = make_protocol<supervised::Drummer>("drums", "Beats.");
    add_property<supervised::FewBeats>(drums);
    drums.properties.back().make = [](const ClusterPlan&) -> std::unique_ptr<Property> { abort(); };
    registry.add(drums);
  });
  write_file("s.json", R"({"protocol": "drums", "nodes": 3})");
  EXPECT_EQ(json_reason("run s.json", 1), "a property's constructor crashed with SIGABRT");
}

TEST_F(Supervision, OnlyAHandlerHasALimitAndItCanBeRaised) {
  const std::string run = "run s.json --set /limits/handler_time=";
  drums("work_in_handler");
  expect_says(run + "40ms", 1, "raise /limits/handler_time");
  output(run + "1s", 0);
  drums("work_in_property");
  output(run + "40ms", 0);
}

TEST_F(Supervision, ASlowHandlerHidesNoFailureOfAnOlderEngine) {
  before_each_command([] { supervised::default_handler_time = milliseconds(40); });
  drums("fail_slowly");
  expect_says("run s.json", 1, "no_hang");
  output("run s.json --set /limits/handler_time=1m --save-repro old.json", 1);
  Value repro = read_json(test::read_text(path("old.json")), "old.json");
  repro.erase("limits");
  repro.find("repro")->set("engine", Value::string("0.14"));
  write_file("old.json", write_value(repro));
  expect_says("replay old.json", 0, "few_beats");
}

TEST_F(Supervision, TheShrinkerRejectsACandidateThatHangs) {
  drums("hang_when_shrunk");
  const std::string text =
      output("fuzz s.json --runs 1 --set /limits/handler_time=20ms --shrink-replays 8", 1);
  EXPECT_PRED_FORMAT2(testing::IsSubstring, "violated few_beats", text);
  EXPECT_PRED_FORMAT2(testing::IsSubstring, "(6 steps; shrunk)", text);
  EXPECT_PRED_FORMAT2(testing::IsNotSubstring, "as it was found", text);
}

TEST_F(Supervision, SigtermEndsALoopingHandlerAndKeepsWhatWasFound) {
  before_each_command([] { supervised::program_process = getpid(); });
  const std::string patient = " s.json --set /limits/handler_time=60s";
  drums("terminate");
  expect_says("run" + patient, 130, "interrupted");
  drums("terminate_when_shrunk");
  expect_says("fuzz" + patient + " --runs 1", 130, "violated few_beats");
  EXPECT_NE(access(path("returned").c_str(), F_OK), 0);
}

TEST_F(Supervision, OneInterruptEndsTheCommandCleanly) {
  before_each_command([] {
    setpgid(0, 0);
    supervised::program_process = getpid();
  });
  for (const char* does : {"interrupt", "interrupt_group", "interrupt_twice"}) {
    drums(does);
    expect_says("run s.json", 130, "interrupted");
  }
}

}  // namespace
}  // namespace ordain
