#include <gtest/gtest.h>

#include <sstream>

#include "protocols/maelstrom/message.h"
#include "protocols/maelstrom/registration.h"
#include "sim/core/program.h"
#include "sim/scenario/prepared_run.h"
#include "sim/scenario/scenario.h"

namespace ordain::maelstrom {
namespace {

// The n-th line of a script happens at 100 + n * 10 ms: "n1 elected 2", "n0 appended 1 2 a". Parts
// that a semicolon separates happen in one step. "fsync", "send" (to n2) and "to n1" are parts too.
using Script = std::vector<std::string>;

std::string fact_line(const std::string& part) {
  static const std::map<std::string, std::vector<std::string>> kKeys{
      {"term", {"term"}},
      {"voted", {"term", "for"}},
      {"elected", {"term"}},
      {"appended", {"index", "term", "entry"}},
      {"truncated", {"from"}},
      {"promised", {"ballot"}},
      {"accepted", {"ballot", "value"}},
      {"chosen", {"ballot", "value"}},
      {"moved", {"to", "kind", "last"}},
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
      out += ",\"" + key +
             "\":" + (word[0] >= 'a' && word[0] <= 'z' && word != "true" ? to_json(word) : word);
  }
  return out + "}\n";
}

class ScriptedProgram final : public Program {
 public:
  explicit ScriptedProgram(const Script* script) : script_(script) {}

  ProgramOutput step(const ProgramInput& input) override {
    ProgramOutput out{{{}}};
    const int64_t time = input.now + input.wall_offset - ProgramLauncher::kHeadStart - kStart;
    if (!input.text.empty() && id_.empty()) {
      id_ = Message::parse(input.text).dest();
      send(out, "c0", R"({"type":"init_ok","in_reply_to":1})");
      next_ = static_cast<size_t>(std::max<int64_t>(time, 0) / kGap);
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
  // Every server has had its init by then, and no clock's offset changes a line's millisecond.
  static constexpr int64_t kStart = 100'100'000;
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
    if (part.starts_with("to "))
      return send(out, part.substr(3), R"({"type":"read","key":1,"msg_id":1})");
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

// Returns the first violation as "property: reason", or "undecided: ..." for "rule", or "".
std::string violation_of(Script script, const std::string& more = R"("faults": [])") {
  Registry registry;
  registry.add(protocol(std::make_shared<ScriptedLauncher>(std::move(script))));
  const std::string text = R"({"name": "facts", "protocol": "maelstrom", "nodes": 3,
      "duration": "1100ms", "disk": {"latency": "4ms"}, "clients": {"count": 0},
      "network": {"delay": "1ms"}, )" +
                           more + "}";
  const RunResult result = prepare_run(load_scenario(text, "facts", registry), registry).run({});
  if (result.undecided_cause.property == "rule") return "undecided: " + result.undecided;
  if (result.violations.empty()) return "";
  return result.violations[0].property + ": " + result.violations[0].reason;
}

Script after_commit(const Script& more) {
  Script out{"n0 elected 1", "n0 appended 1 1 a", "n1 appended 1 1 a", "n0 committed 1"};
  out.insert(out.end(), more.begin(), more.end());
  return out;
}

// n0 crashes 2 ms after the script's first line, in the middle of an fsync.
constexpr const char* kEarlyCrash = R"("faults": [{"at": "112ms", "crash": "n0", "for": "1ms"}])";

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
  const Script committed{"n0 term 1; to n1", "n1 term 1; to n0",
                         "n0 elected 1; appended 1 1 a; to n1", "n1 appended 1 1 a; to n0",
                         "n0 committed 1; to n1; to n2"};
  Script script = committed;
  script.insert(script.end(), {"n0 applied 1", "n1 committed 1; applied 1"});
  EXPECT_TRUE(violation_of(script, raft).starts_with("logs_converge"));
  script.emplace_back("n2 appended 1 1 a; committed 1; applied 1");
  EXPECT_EQ(violation_of(script, raft), "");
  // A leader without a no-op need not learn what its predecessor has committed.
  script = committed;
  script.insert(script.end(),
                {"n2 appended 1 1 a; term 2; to n1", "n1 term 2; to n2", "n2 elected 2"});
  EXPECT_EQ(violation_of(script, raft), "");
}

// Each script has the beginning of its violation, or "" if it must pass.
using Cases = std::vector<std::pair<Script, std::string>>;

void expect_all(const std::string& more, const Cases& cases) {
  for (const auto& [script, expected] : cases) {
    const size_t compared = expected.empty() ? std::string::npos : expected.size();
    EXPECT_EQ(violation_of(script, more).substr(0, compared), expected) << join(script, " | ");
  }
}

std::string reporting(const std::string& protocol, const std::string& faults = R"("faults": [])") {
  return R"("liveness": false, "config": {"reports": ")" + protocol + "\"}, " + faults;
}

std::string crash_of(const std::string& node, const std::string& at) {
  return R"("faults": [{"for": "1ms", "crash": ")" + node + R"(", "at": ")" + at + "\"}]";
}

Script after_votes(Script more) {
  more.insert(more.begin(), {"n0 voted 1 n0; to n1; to n2", "n1 voted 1 n0; to n0"});
  return more;
}

TEST(ReportedFacts, RaftFactsNeedMessages) {
  const std::string lead = "n0 elected 1; appended 1 1 a; to n1; to n2";
  const std::string no_vote = "election_safety: n0 became the leader of term 1, but no message";
  expect_all(reporting("raft"),
             {{{"n0 elected 1"}, no_vote},
              {{"n1 voted 1 n0"}, "election_safety: n1 voted for n0 in term 1, but no message"},
              {{"n0 to n1", "n0 voted 1 n0", "n1 voted 1 n0"}, "election_safety: n1 voted"},
              {{"n0 voted 1 n0; to n1", "n1 to n0", "n1 voted 1 n0", "n0 elected 1"}, no_vote},
              {{"n1 to n0", "n0 elected 1", "n0 elected 2"},
               "election_safety: n0 became the leader of term 2"},
              {after_votes({"n0 elected 1; to n1", "n0 appended 1 1 a", "n1 appended 1 1 a"}),
               "log_matching: n1 appended entry 1 of term 1, but it was not the leader"},
              {after_votes({lead, "n1 appended 1 1 a", "n0 committed 1"}),
               "commit_truth: n0 committed entry 1 of term 1, but no message can have shown it "
               "that n1 or"},
              {after_votes({"n0 elected 1; appended 1 1 a; to n1", "n1 appended 1 1 a; to n0",
                            "n0 committed 1", "n2 snapshot 1 1"}),
               "commit_truth: n2 has a snapshot"}});
  expect_all(reporting("raft", R"("faults": [{"at": "115ms", "partition": {"isolate": "n0"}}])"),
             {{after_votes({"n0 elected 1"}), no_vote}});
  expect_all(reporting("raft", kEarlyCrash), {{{"n0 term 1", "n0 snapshot 60 1"}, "commit_truth"}});
}

TEST(ReportedFacts, AnyChainOfMessagesSuffices) {
  expect_all(
      reporting("raft"),
      {{{"n0 voted 1 n0; to n2", "n2 to n1", "n1 voted 1 n0; to n2", "n2 to n0", "n0 elected 1"},
        ""},
       {{"n0 voted 1 n0; to lin-kv", "n1 to lin-kv", "n1 voted 1 n0"}, ""},
       {{"n0 to n1; voted 1 n0", "n1 to n0; voted 1 n0", "n0 elected 1"}, ""},
       {{"n0 to n1", "n1 voted 1 n0; to n0", "n0 elected 1"}, ""},
       {after_votes({"n0 appended 1 1 a; elected 1; appended 2 1 b; to n1",
                     "n1 appended 1 1 a; appended 2 1 b; to n0", "n0 committed 2; to n2",
                     "n2 snapshot 2 1; committed 2"}),
        ""}});
}

TEST(ReportedFacts, AReportThatACrashLostAccusesNoServer) {
  expect_all(
      reporting("raft", crash_of("n1", "122ms")),
      {{{"n0 voted 1 n0; to n1", "n1 voted 1 n0; fsync", "n1 term 1; to n0", "n0 elected 1"}, ""}});
  expect_all(
      reporting("raft", crash_of("n0", "132ms")),
      {{after_votes({"n0 elected 1; appended 1 1 a; fsync", "n0 term 1; appended 1 1 a"}), ""},
       {after_votes({"n0 elected 1; to n1; fsync; appended 1 1 a", "n1 appended 1 1 a"}), ""}});
}

TEST(ReportedFacts, AWinnerThatOmitsItsOwnVoteStillNeedsAMajority) {
  EXPECT_EQ(
      violation_of({"n1 voted 1 n2", "n0 elected 1"}),
      "election_safety: n0 became the leader of term 1 with the votes of only 1 of 3 servers");
}

TEST(ReportedFacts, CommitFactsNeedMessages) {
  const std::string began = R"(n0 began t ["n1"])", prepare = began + "; to n1";
  const std::string yes = "n1 prepared t yes; to n0";
  expect_all(
      reporting("commit"),
      {{{began, yes}, "ac3_unanimity: n1 voted yes"},
       {{yes, prepare}, "ac3_unanimity: n0 began"},
       {{prepare, "n1 prepared t yes", "n0 decided t commit"}, "ac3_unanimity: n0 committed"},
       {{prepare, yes, "n0 decided t commit", "n2 decided t commit"}, "ac3_unanimity: n2"},
       {{prepare, yes, "n0 decided t abort", "n1 decided t abort"}, "ac1_agreement: n1 aborted"},
       {{prepare, yes, "n0 decided t commit; to n1", "n1 decided t commit"}, ""},
       {{prepare, yes, "n0 to n1", "n1 decided t abort"}, ""},
       {{prepare, yes, "n2 to n1", "n1 decided t abort"}, ""},
       {{prepare + "; decided t abort", yes, "n1 decided t abort"}, ""},
       {{began, "n1 prepared t no; decided t abort"}, ""}});
}

TEST(ReportedFacts, ALeaderIsNotBlamedForWhatItMayHaveRemovedAsAFollower) {
  expect_all(
      R"("faults": [])",
      {{{"n1 appended 1 1 a", "n1 elected 2; appended 1 2 b"}, ""},
       {after_commit({"n1 elected 2; appended 1 2 b"}),
        "committed_kept: n1 removed entry 1 of term 1, which was committed, at some time since"},
       {after_commit({"n1 truncated 1"}), "committed_kept: n1 removed entry 1"},
       {after_commit({"n1 truncated 1; appended 1 1 a"}), ""},
       {{"n1 appended 1 1 a", "n1 elected 2; truncated 1"}, "leader_append_only"},
       {{"n1 appended 1 1 a", "n1 elected 3; appended 1 2 b"}, "leader_append_only"}});
}

std::string declaring(const std::string& rule, const std::string& faults = R"("faults": [])") {
  return faults + R"(, "config": {"facts": {"promised": {"ballot": "integer"},
      "accepted": {"ballot": "integer", "value": "json"},
      "chosen": {"ballot": "integer", "value": "json"},
      "moved": {"to": "server", "kind": ["copy", "own"], "last": "boolean"}},
      "invariants": {"rule": {)" +
         rule + "}}}";
}

TEST(DeclaredFacts, AKeyHasOneValue) {
  expect_all(
      declaring(R"("fact": "chosen", "one": "value", "per": "ballot")"),
      {{{"n0 chosen 1 a", "n1 chosen 2 b; chosen 1 a"}, ""},
       {{R"(n0 chosen 1 {"a":1,"b":2})", R"(n1 chosen 1 {"b":2,"a":1.0})"}, ""},
       {{"n0 chosen 1 7", R"(n1 chosen 1 "7")"},
        "rule: n1 reported chosen (ballot 1, value \"7\") at 0.120s, but n0 had reported chosen "
        "(ballot 1, value 7) at 0.110s"},
       {{"n0 chosen 1"}, "well_formed"},
       {{"n0 chosen a a"}, "well_formed"},
       {{"n0 moved n3 own true"}, "well_formed"},
       {{"n0 moved n1 lend true"}, "well_formed"},
       {{"n0 moved n1 own 1"}, "well_formed"}});
}

TEST(DeclaredFacts, AnOrderHoldsAcrossACrashThatAFactTriggers) {
  const std::string rule = R"("fact": "promised", "never_decreases": "ballot", "per": "node")";
  const std::string crash = R"("faults": [{"when": {"fact": "promised", "where": {"ballot": 2}},
                                           "crash": "reporter", "for": "1ms"}])";
  const Script forgets{"n0 promised 2", "n0 promised 1"};
  expect_all(declaring(rule, crash),
             {{forgets,
               "rule: n0 reported promised (ballot 1) at 0.120s, but it had reported "
               "promised (ballot 2) at 0.110s, before it crashed"},
              {{"n0 promised 2", "n0 promised 2", "n1 promised 1"}, ""}});
  expect_all(declaring(rule + R"(, "forget_at_crash": true)", crash),
             {{forgets, ""}, {{"n0 promised 3; promised 1"}, "rule"}});
  expect_all(declaring(R"("fact": "promised", "increases": "ballot")"),
             {{{"n0 promised 1", "n1 promised 1"}, "rule"}, {{"n0 promised 1; promised 2"}, ""}});
}

TEST(DeclaredFacts, AMajorityCountsEachServerOnceAndOnlyIfItsMessageArrived) {
  const std::string chosen = "n0 accepted 1 a; chosen 1 a";
  const std::string but = R"(rule: n0 reported chosen (ballot 1, value "a") at 0.130s, but )";
  expect_all(
      declaring(R"("fact": "chosen", "needs": {"fact": "accepted",
      "same": ["ballot", "value"], "from": "majority", "delivered": true})"),
      {{{"n1 accepted 1 a; to n2", "n2 to n0", "n1 accepted 1 a", chosen}, ""},
       {{"n1 to n0", "n1 accepted 1 a", chosen}, but + "no message can have shown it that n1"},
       {{"n1 accepted 1 b; to n0", "n0 accepted 1 a", chosen},
        but +
            R"(only n0 had reported accepted (ballot 1, value "a"); 2 servers are needed; )"
            R"(the closest match is that n1 reported accepted (ballot 1, value "b") at 0.110s)"}});
}

TEST(DeclaredFacts, RelationsSelectTheEarlierFact) {
  expect_all(declaring(R"("fact": "accepted",
      "forbids": {"fact": "promised", "same": "node", "match": {"ballot": "> ballot - 1"}})"),
             {{{"n0 promised 0; accepted 0 a"}, "rule"},
              {{"n1 promised 3", "n0 promised 1; accepted 2 a"}, ""}});
  expect_all(
      declaring(R"("fact": "promised", "where": {"ballot": {">": 1}}, "needs": [
      {"fact": "promised", "same": "node", "match": {"ballot": "ballot - 1"}},
      {"fact": "moved", "match": {"to": "node"}, "where": {"kind": "own", "last": true}}])"),
      {{{"n0 promised 1; promised 2; moved n1 own true", "n1 promised 5"}, ""},
       {{"n0 promised 1; moved n1 copy true", "n1 promised 2"},
        "rule: n1 reported promised (ballot 2) at 0.120s, but it had not reported promised (ballot "
        "1), and no server had reported moved (kind \"own\", last true, to n1)"}});
}

std::string eventually(const std::string& keys) {
  return R"("fact": "accepted", "eventually": {"fact": "chosen", "same": "ballot")" + keys + "}";
}

// The faults end at the 100th line.
Script with_late_line(Script script, size_t number, const std::string& line) {
  script.resize(number);
  script.back() = line;
  return script;
}

TEST(DeclaredFacts, ADeadlineCountsFromHealing) {
  const Script open{"n0 accepted 1 a"};
  const std::string fact = R"(n0 reported accepted (ballot 1, value "a") at 0.110s, but )";
  expect_all(
      declaring(eventually(R"(, "within": "55ms")")),
      {{with_late_line(open, 105, "n1 chosen 1 a"), ""},
       {with_late_line(open, 106, "n1 chosen 1 a"),
        "rule: " + fact + "55ms after healing no server had"},
       {{"n1 chosen 1 a", "n0 accepted 1 a"}, ""},
       {{"n0 accepted 1 a; accepted 2 a; chosen 1 a"}, "rule: n0 reported accepted (ballot 2"}});
  expect_all(declaring(eventually(R"(, "from": "majority")")),
             {{{"n0 accepted 1 a; chosen 1 a"}, "rule: still pending: " + fact + "only n0"},
              {{"n0 accepted 1 a; chosen 1 a", "n2 chosen 1 a"}, ""}});
  expect_all(declaring(eventually(R"(, "within": "1s")"),
                       R"("liveness": {"bound": "1ms", "grace": "0s"})"),
             {{with_late_line(open, 150, "n1 chosen 1 a"), ""}, {open, "rule"}});
}

TEST(DeclaredFacts, ADeadlineMayApplyDuringFaults) {
  const std::string rule = eventually(R"(, "within": "25ms", "during_faults": true)");
  const std::string crash = R"("faults": [{"at": "115ms", "crash": "n0"}])";
  const Script open{"n0 accepted 1 a"}, late = with_late_line({}, 99, open[0]);
  expect_all(declaring(rule, crash), {{with_late_line(open, 3, "n1 chosen 1 a"), ""},
                                      {with_late_line(open, 4, "n1 chosen 1 a"), "rule"}});
  expect_all(declaring(rule, R"("liveness": false)"), {{late, "undecided"}});
  expect_all(declaring(rule), {{with_late_line(late, 101, "n1 chosen 1 a"), "undecided"}});
  expect_all(declaring(rule + R"(, "forget_at_crash": true)", crash),
             {{open, ""}, {{"n1 accepted 1 a"}, "rule"}});
}

TEST(DeclaredFacts, CountsApplyToEachGroup) {
  expect_all(
      declaring(R"("fact": "promised", "at_most": 2, "distinct": "ballot", "per": "node")"),
      {{{"n0 promised 1; promised 2; promised 1", "n1 promised 3"}, ""},
       {{"n0 promised 1; promised 2", "n0 promised 3"},
        "rule: n0 reported promised (ballot 3) at 0.120s, which makes 3 values of ballot for node "
        "n0, and the limit is 2; before that, n0 reported promised (ballot 2) at 0.110s"}});
  expect_all(declaring(R"("fact": "promised", "at_most": 1)"),
             {{{"n0 promised 1; promised 1"}, "rule"}});
  expect_all(declaring(R"("fact": "promised", "at_least": 1, "per": "node")"),
             {{{"n0 promised 1", "n2 promised 1"},
               "rule: still pending: the fact promised has 0 reports for node n1"}});
  const std::string copies =
      R"("fact": "promised", "at_least": 2, "distinct": "node", "per": "ballot")";
  const std::string crash = R"("faults": [{"at": "115ms", "crash": "n0"}])";
  const Script twice{"n0 promised 1", "n1 promised 1"};
  expect_all(declaring(copies, crash),
             {{twice, ""}, {{}, "rule"}, {{"n0 promised 1; promised 1"}, "rule"}});
  expect_all(declaring(copies + R"(, "forget_at_crash": true)", crash), {{twice, "rule"}});
}

}  // namespace
}  // namespace ordain::maelstrom
