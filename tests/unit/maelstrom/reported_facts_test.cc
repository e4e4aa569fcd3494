#include <gtest/gtest.h>

#include <sstream>

#include "protocols/maelstrom/message.h"
#include "protocols/maelstrom/registration.h"
#include "sim/core/program.h"
#include "sim/scenario/prepared_run.h"
#include "sim/scenario/scenario.h"

namespace ordain::maelstrom {
namespace {

// The n-th line of a script happens at n * 10 ms: "n1 elected 2", "n0 appended 1 2 a". Parts that
// a semicolon separates happen in one step, and "fsync" and "send" are parts too.
using Script = std::vector<std::string>;

std::string fact_line(const std::string& part) {
  static const std::map<std::string, std::vector<std::string>> kKeys{
      {"term", {"term"}},
      {"voted", {"term", "for"}},
      {"elected", {"term"}},
      {"appended", {"index", "term", "entry"}},
      {"committed", {"index"}},
      {"applied", {"index", "entry"}},
      {"snapshot", {"index", "term"}},
      {"began", {"txn", "participants"}},
      {"prepared", {"txn", "vote"}},
      {"decided", {"txn", "outcome"}}};
  std::istringstream words(part);
  std::string name, word;
  words >> name;
  if (!kKeys.contains(name)) return "ordain-fact " + name + '\n';
  std::string out = R"(ordain-fact {"fact":")" + name + '"';
  for (const std::string& key : kKeys.at(name)) {
    if (words >> word)
      out += ",\"" + key + "\":" + (word[0] >= 'a' && word[0] <= 'z' ? to_json(word) : word);
  }
  return out + "}\n";
}

class ScriptedProgram final : public Program {
 public:
  explicit ScriptedProgram(const Script* script) : script_(script) {}

  ProgramOutput step(const ProgramInput& input) override {
    ProgramOutput out{{{}}};
    const int64_t time = input.now + input.wall_offset - ProgramLauncher::kHeadStart;
    if (!input.text.empty() && id_.empty()) {
      id_ = Message::parse(input.text).dest();
      send(out, "c0", R"({"type":"init_ok","in_reply_to":1})");
      next_ = static_cast<size_t>(time / kGap);
    }
    for (; next_ < script_->size() && due() <= time; ++next_) {
      if (!(*script_)[next_].starts_with(id_)) continue;
      std::istringstream parts((*script_)[next_].substr(id_.size() + 1));
      for (std::string part; std::getline(parts >> std::ws, part, ';');) act(part, out);
    }
    if (next_ < script_->size()) out.wake_at = input.now + due() - time;
    out.pieces.back().log_end = out.log.size();
    return out;
  }
  std::unique_ptr<Program> copy() override { return std::make_unique<ScriptedProgram>(*this); }

 private:
  static constexpr int64_t kGap = 10'000'000;
  int64_t due() const { return static_cast<int64_t>(next_ + 1) * kGap; }
  void send(ProgramOutput& out, const std::string& to, const std::string& body) const {
    out.pieces.back().text +=
        R"({"src":")" + id_ + R"(","dest":")" + to + R"(","body":)" + body + "}\n";
  }
  void act(const std::string& part, ProgramOutput& out) const {
    // After an fsync, only another thread runs. No test lets the fsync complete.
    if (part == "other thread sends") return send(out, "n2", "{}");
    if (out.is_busy) return;
    if (part == "send") return send(out, "n2", "{}");
    if (part != "fsync") return static_cast<void>(out.log += fact_line(part));
    out.pieces.back().changes = {{.kind = FileChangeKind::sync_all}};
    out.is_busy = true;
    out.pieces.back().log_end = out.log.size();
    out.pieces.emplace_back();
  }

  const Script* script_;
  std::string id_;
  size_t next_ = 0;
};

struct ScriptedLauncher final : ProgramLauncher {
  explicit ScriptedLauncher(Script lines) : script(std::move(lines)) {}
  Started start(const ProgramStart& /*how*/) override {
    return {std::make_unique<ScriptedProgram>(&script), {}};
  }
  std::string likely_nondeterminism() override { return ""; }
  std::map<std::string, std::string> files_read() override { return {}; }

  Script script;
};

// Returns the first violation as "property: reason", or "".
std::string violation_of(Script script, const std::string& more = R"("faults": [])") {
  Registry registry;
  registry.add(protocol(std::make_shared<ScriptedLauncher>(std::move(script))));
  const std::string text = R"({"name": "facts", "protocol": "maelstrom", "nodes": 3,
      "duration": "1s", "disk": {"latency": "4ms"}, "clients": {"count": 0}, )" +
                           more + "}";
  const RunResult result = prepare_run(load_scenario(text, "facts", registry), registry).run({});
  if (result.violations.empty()) return "";
  return result.violations[0].property + ": " + result.violations[0].reason;
}

Script after_commit(const Script& more) {
  Script out{"n0 elected 1", "n0 appended 1 1 a", "n1 appended 1 1 a", "n0 committed 1"};
  out.insert(out.end(), more.begin(), more.end());
  return out;
}

// n0 crashes 2 ms after the script's first line, in the middle of an fsync.
constexpr const char* kEarlyCrash = R"("faults": [{"at": "12ms", "crash": "n0", "for": "1ms"}])";

TEST(ReportedFacts, EachBrokenRuleIsNamed) {
  const std::vector<std::pair<Script, std::string>> cases{
      {{"n0 elected 1", "n1 elected 1"}, "election_safety: n1 and n0 were both elected in term 1"},
      {{"n0 voted 1 n1", "n0 voted 1 n2"}, "vote_once: n0 voted for n1 and for n2"},
      {{"n0 voted 1 n0", "n1 voted 1 n2", "n0 elected 1"}, "election_safety: n0 became"},
      {{"n0 term 2", "n0 term 1"}, "term_monotonic"},
      {{"n0 elected 1; appended 1 1 a", "n0 appended 1 1 b"}, "leader_append_only"},
      {{"n0 appended 1 1 a", "n1 appended 1 1 b"}, "log_matching"},
      {{"n0 appended 1 1 a; appended 2 3 c", "n1 appended 1 2 b; appended 2 3 c"}, "log_matching"},
      {{"n0 appended 9000000000000000000 1 a"}, "log_matching"},
      {after_commit({"n2 elected 2"}), "leader_completeness"},
      {{"n0 elected 1; appended 1 1 a; committed 1"}, "commit_truth"},
      {after_commit({"n2 committed 1"}), "commit_truth"},
      {after_commit({"n2 appended 1 2 b; committed 1"}), "commit_truth"},
      {{"n0 appended 1 1 a; elected 2", "n1 appended 1 1 a", "n0 committed 1"}, "commit_own_term"},
      {after_commit({"n0 committed 0"}), "commit_monotonic"},
      {after_commit(
           {"n0 appended 2 1 b", "n1 appended 2 1 b", "n0 committed 2", "n1 appended 1 1 a"}),
       "committed_kept: n1 removed entry 2 of term 1"},
      {after_commit({"n0 applied 1 b"}), "state_machine_safety"},
      {after_commit({"n2 snapshot 9000000000000000000 1"}), "state_machine_safety"},
      {after_commit({"n0 applied 1 a; applied 1 a"}), "applied_in_order"},
      {after_commit({"n1 applied 1 a"}), "applied_in_order"},
      {{"n0 decided 7 abort", "n1 decided 7 commit"},
       "ac1_agreement: n1 committed transaction \"7\", but n0 aborted it"},
      {{"n0 decided t abort; decided t commit"}, "ac2_irrevocable"},
      {{"n1 prepared t no", "n0 decided t commit"}, "ac3_unanimity"},
      {{R"(n0 began t ["n1","n2"])", "n1 prepared t yes", "n0 decided t commit"},
       "ac3_unanimity: n0 committed transaction \"t\" without a vote from n2"},
      {{"n0 {"}, "well_formed"},
      {{"n0 [1]"}, "well_formed"},
      {{"n0 elected -1"}, "well_formed"},
      {{"n0 voted 1 c1"}, "well_formed"}};
  for (const auto& [script, expected] : cases)
    EXPECT_EQ(violation_of(script).substr(0, expected.size()), expected) << script.back();
}

TEST(ReportedFacts, LegalHistoriesPass) {
  const std::vector<Script> cases{
      // A deposed leader that reports no terms gets an entry of an older term.
      {"n1 elected 1; appended 1 1 a", "n0 elected 2; appended 1 2 b", "n1 elected 3",
       "n0 appended 1 1 a", "n1 appended 2 3 c", "n2 appended 1 1 a; appended 2 3 c",
       "n1 committed 2", "n0 committed 1"},
      // A stale leader overwrites a copy of an entry that a later leader has committed.
      {"n0 elected 1; appended 1 1 a", "n1 appended 1 1 a", "n2 appended 1 1 a",
       "n0 elected 3; appended 2 3 c", "n1 appended 2 3 c", "n0 committed 2", "n2 appended 1 2 b"},
      {"n0 voted 1 n0", "n1 voted 1 n0; voted 1 n0", "n0 elected 1; elected 1"},
      // A late vote elects the leader of an old term.
      {"n0 elected 2; appended 1 2 a", "n1 appended 1 2 a", "n0 committed 1", "n2 elected 1"},
      after_commit({"n0 appended 2 1 b", "n1 appended 2 1 b", "n0 committed 2",
                    "n1 appended 1 1 a; appended 2 1 b"}),
      after_commit({"n0 applied 1 a; snapshot 1 1; appended 2 1 b",
                    "n2 snapshot 1 1; appended 2 1 b", "n0 committed 2; applied 2",
                    "n2 committed 2; applied 2 b; elected 2"}),
      {R"(n0 appended 1 1 {"a":1,"b":2})", R"(n1 appended 1 1 {"b":2,"a":1.0})"},
      {"n0 decided a-name-of-more-than-twenty-four-bytes-1 abort",
       "n0 decided a-name-of-more-than-twenty-four-bytes-2 commit"}};
  for (const Script& script : cases) EXPECT_EQ(violation_of(script), "") << script.back();
}

TEST(ReportedFacts, ACrashInAnFsyncLosesAVoteUnlessItWasSent) {
  EXPECT_EQ(
      violation_of({"n0 voted 1 n1; fsync; other thread sends", "n0 voted 1 n2"}, kEarlyCrash), "");
  EXPECT_EQ(violation_of({"n0 voted 1 n1; fsync; send", "n0 voted 1 n2"}, kEarlyCrash), "");
  EXPECT_EQ(violation_of({"n0 voted 1 n1; send; fsync", "n0 voted 1 n2"}, kEarlyCrash),
            "vote_once: n0 voted for n1 and for n2 in term 1");
}

TEST(ReportedFacts, ARestartMayLoseATermButNotOneWithAVote) {
  EXPECT_EQ(violation_of({"n0 term 2", "n0 term 0"}, kEarlyCrash), "");
  EXPECT_TRUE(violation_of({"n0 voted 2 n1", "n0 term 0"}, kEarlyCrash).starts_with("term_mono"));
}

TEST(ReportedFacts, GoalsApplyOnlyIfTheScenarioExpectsTheFacts) {
  const std::string raft = R"("config": {"reports": "raft"})";
  const std::string commit = R"("config": {"reports": "commit"})";
  EXPECT_EQ(violation_of({"n0 prepared t yes"}), "");
  EXPECT_TRUE(violation_of({"n0 prepared t yes"}, commit).starts_with("ac5_termination"));
  EXPECT_EQ(violation_of({"n0 prepared t yes", "n0 decided t abort"}, commit), "");
  EXPECT_TRUE(violation_of({"n0 term 1"}, raft).starts_with("leader_elected"));
  Script script = after_commit({"n0 applied 1", "n1 committed 1; applied 1"});
  EXPECT_TRUE(violation_of(script, raft).starts_with("logs_converge"));
  script.emplace_back("n2 appended 1 1 a; committed 1; applied 1");
  EXPECT_EQ(violation_of(script, raft), "");
  // A leader without a no-op need not learn what its predecessor has committed.
  EXPECT_EQ(violation_of(after_commit({"n2 appended 1 1 a; elected 2"}), raft), "");
}

}  // namespace
}  // namespace ordain::maelstrom
