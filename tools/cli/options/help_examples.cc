#include "tools/cli/options/help_examples.h"

#include <sstream>

#include "sim/scenario/systems.h"
#include "tools/cli/paragraph.h"
#include "tools/files/typed_command.h"

namespace ordain::cli {
namespace {

struct HelpExamples {
  const char* subcommand;
  const char* common_options;
  const char* lines;
};

constexpr HelpExamples kHelpExamples[] = {
    {"ordain", "", R"(
  ordain run raft/put_crash_get             follow a short story of one crash
  ordain new story.json --story             write a story of your own
  ordain run raft --seed 7                  replay one run under random faults
  ordain fuzz 2pc                           search for failures
  ordain fuzz raft --mutant rf.no_uptodate  find and shrink a known bug
  ordain serve sharding                     take a lesson in a browser
  ordain list raft                          see settings, mutants and stories
  ordain test -w echo --bin ./node          test your own program
)"},
    {"run", "--seed --runs --nodes --faults --loss --duration --set --mutant --timeline --why",
     R"(
  ordain run raft --seed 7                     a system under random faults
  ordain run 2pc --faults crash,partition      only these faults
  ordain run raft/put_crash_get --nodes 5      a bundled story, changed
  ordain run story.json --seeds 1..100         your own story, with many seeds
  ordain run raft/leader_crash --compare raft,multi_paxos
  ordain run rdd/crash mapreduce/lost_worker   several scenarios, a line each
  ordain run mutants/raft/fig8 --why           the steps that explain a failure
  ordain run raft --state n3 --at 2s           a node's state at a time
  ordain run raft --report run.html            plots of latency and throughput
  ordain run raft/leader_crash --sweep /network/loss=1%,5%,20%
)"},
    {"fuzz", "--runs --time --seed --faults --mutant --until-failure --set --jobs --out --report",
     R"(
  ordain fuzz story.json --faults auto       your story under random faults
  ordain fuzz raft                           all of Raft's swarms and scenarios
  ordain fuzz 2pc 3pc --time 5m --jobs 2     two systems, on two cores
  ordain fuzz raft --seed random --time 10m  a nightly job, with new seeds
  ordain fuzz paxos --mutant px.ignore_accepted --until-failure
  ordain fuzz raft --faults partition,crash --report report.html
  ordain fuzz my_scenario.json --junit fuzz.xml
  ordain fuzz raft --runs 1000000 --resume raft.campaign
  ordain fuzz raft --runs 80000 --shard 3/8 --report out/
)"},
    {"test", "--bin --workload --cluster --node-count --time-limit --faults --seed --runs", R"(
  ordain test -w echo --bin ./node --node-count 1 --time-limit 10
  ordain test -w lin-kv --bin ./node --faults partition,crash --runs 50
  ordain test -w g-counter --bin python3 node.py --set /network/loss=5%
  ordain test -w kafka --bin ./node --seed 7 --log-stderr -- --node-option
  ordain test --cluster cluster.json --faults partition,crash --runs 20
  ordain test --runs 500 -- go test -run Figure8
)"},
    {"replay", "--why --timeline --state --at --expect-pass --set --bin --cluster", R"(
  ordain run ping/corrupted --save-repro repro.json
  ordain replay repro.json
  ordain replay ordain-failures              the failures that `fuzz` saved
  ordain replay repro.json --why             the steps to check first
  ordain replay repro.json --state n1        n1's state at the violation
  ordain replay repro.json --html page.html  step through it in a browser
  ordain replay repro.json --lenient         after a code change
  ordain replay repro.json --expect-pass     exits with 1 until fixed
)"},
    {"shrink", "--out --seed --time --report", R"(
  ordain shrink repro.json --out small.json
  ordain shrink repro.json --time 5s --replays 200 --jobs 2
  ordain shrink story.json --seed 1   the entries that a failing story needs
  ordain shrink mutants/raft/fig8 --seed 7 --diagram
)"},
    {"explore", "--faults --mutant --time --crashes --depth --save-repro", R"(
  ordain explore raft/put_crash_get           every single fault in a story
  ordain explore 2pc/short_story --faults 2   and every pair of faults
  ordain explore raft                         every schedule of two elections
  ordain explore raft --crashes 1 --depth 12  the same with a crash
  ordain explore mutants/raft/revote --nodes 3
)"},
    {"list", "--long --format", R"(
  ordain list raft                  a system's settings, mutants and more
  ordain list 2pc stories           one of these lists, with descriptions
  ordain list scenarios raft lease  the scenarios that match both words
  ordain list leader_completeness   what a property or a mutant means
  ordain list faults --format json
)"},
    {"validate", "--print --set --quiet", R"(
  ordain validate story.json
  ordain validate raft/leader_crash --nodes 3 --print
  ordain validate scenarios/*/*.json --quiet
  ordain validate scenarios/lessons/election.md
)"},
    {"new", "--story --protocol --cluster", R"(
  ordain new commit.json --story --protocol 2pc
  ordain new story.json --story         a story for Raft
  ordain new mine.json --protocol raft  a scenario with random faults
  ordain new my_kv                      a C++ project for your own protocol
  ordain new my_db --cluster            a test of your own server
)"},
    {"serve", "--port --write", R"(
  ordain serve                        all lessons and scenarios
  ordain serve sharding               a system's lesson
  ordain serve story.json             step through a story or a failure
  ordain serve my_course --port 8000  your own folder
  ordain serve --listen 0.0.0.0       share on the network; only you can save
  ordain serve store --bin ./node     open the runs of `ordain test`
  ordain serve my_lab                 play your solution of a lab
  ordain serve -w echo --bin ./node   play your own program
  ordain serve --write public         write static files for any web host
  ordain serve --write course.html    write one file that opens from disk
)"},
    {"lab", "--lang --out", R"(
  ordain lab list                    list the labs that come with Ordain
  ordain lab new raft --lang go      write a handout, a skeleton and lab.json
  ordain lab package raft/lab.json --secret-file secret.txt
)"},
    {"grade", "--bin --submission --class --part --test", R"(
  ordain grade lab.json --bin node.py
  ordain grade lab.json --bin node --part election
  ordain grade lab.json --submission alice.zip --format json
  ordain grade lab.json --class submissions --secret-file secret.txt --jobs 4
)"},
    {"merge", "--report --out", R"(
  ordain fuzz raft --runs 8000 --shard 0/2 --report out/
  ordain fuzz raft --runs 8000 --shard 1/2 --report out/
  ordain merge out
)"},
    {"live", "--seed --by-hand --record --compare", R"(
  ordain live raft/leader_crash
  ordain live raft/leader_crash --history run.edn
  ordain live raft/leader_crash --compare
  ordain live raft/happy_path --by-hand    type `crash leader`
  ordain live raft/leader_crash --record run
  ordain replay run --state n2 --at 500
)"},
    {"check", "--model --property --initial --report", R"(
  ordain check history.edn --model register
  ordain check jepsen.log --report why.html
  ordain check store/ more/*.edn    one line for each file
  ordain check history.ndjson --property sequential --format json
  ordain check history.edn --property workload --model bank --initial 100
  zstd -dc history.edn.zst | ordain check -
)"},
};

std::string example_with(const HelpExamples& examples, const std::string& text) {
  std::istringstream lines(examples.lines);
  for (std::string line; std::getline(lines >> std::ws, line);) {
    line = line.substr(0, line.find("  "));
    if (line.find(text) != line.npos && line.find(examples.subcommand) != line.npos) return line;
  }
  return "";
}

}  // namespace

std::string help_examples(const std::string& subcommand) {
  for (const HelpExamples& examples : kHelpExamples) {
    if (subcommand == examples.subcommand) return std::string("Examples:") + examples.lines;
  }
  return "";
}

std::string command_guide(const std::string& subcommand, const std::string& text) {
  const bool is_named = subcommand != "ordain" && !help_examples(subcommand).empty();
  std::string example;
  for (const std::string& wanted : {text, std::string()}) {
    for (const HelpExamples& each : kHelpExamples) {
      if (example.empty() && (!is_named || subcommand == each.subcommand))
        example = example_with(each, wanted);
    }
  }
  return "For example: `" + example + "`\n`" + command_of(is_named ? subcommand : "") +
         "-h` lists the " + (is_named ? "common options." : "subcommands.");
}

std::string with_guide(const std::string& errors, const std::string& guide) {
  if (guide.empty()) return errors;
  const std::string lines = message_lines(stderr, "", guide);
  return is_terminal(stderr) ? lines + "\n" + errors : errors + "\n" + lines;
}

std::vector<std::string> common_options(const std::string& subcommand) {
  for (const HelpExamples& examples : kHelpExamples) {
    if (subcommand == examples.subcommand) return listed_words(examples.common_options);
  }
  return {};
}

}  // namespace ordain::cli
