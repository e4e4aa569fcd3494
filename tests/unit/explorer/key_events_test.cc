// Checks the bundled facts' declarations, and compares key events with the traces of their runs.
#include <gtest/gtest.h>
#include <ordain/load.h>
#include <ordain/run.h>

#include <map>

#include "protocols/builtin.h"
#include "sim/explore/record/run_record.h"
#include "sim/run/export/narrator.h"
#include "tests/support/paths.h"

namespace ordain {
namespace {

struct TracedRun {
  api::RunOutcome outcome;
  std::vector<TraceEvent> events;  // facts and crashes
};

TracedRun trace_of_keys(const std::string& keys, uint64_t seed) {
  const Registry& registry = builtin_registry();
  std::vector<TraceEvent> events;
  api::RunOptions options;
  options.keep_record = true;
  options.on_event = [&](const TraceEvent& event) {
    if (event.kind == EventKind::fact || event.kind == EventKind::crash) events.push_back(event);
  };
  const Scenario scenario = api::load_text(registry, "{" + keys + "}");
  return {api::run(registry, api::prepare(registry, scenario, seed), options), std::move(events)};
}

TEST(BundledFacts, EachHasASentenceOfItsOwnFields) {
  const Groups groups =
      api::load_text(builtin_registry(), R"({"protocol": "raft", "nodes": 3})").nodes;
  size_t facts = 0;
  for (const Protocol& protocol : builtin_registry().protocols()) {
    for (const FactType* type : protocol.facts) {
      const std::string sentence = declared_predicate({type, {1, 1, 1, 1, 1, 1}}, {groups, 0});
      EXPECT_NE(sentence, "") << protocol.name << " " << type->name;
      EXPECT_EQ(sentence.find_first_of("{}"), std::string::npos) << sentence;
      ++facts;
    }
  }
  EXPECT_GT(facts, 200U);
}

TEST(BundledFacts, ADeclaredRoleLeadsInsteadOfTheUsualOnes) {
  Protocol protocol;
  EXPECT_TRUE(protocol.role_leads("primary"));
  protocol.leading_roles = {"head", "tail"};
  EXPECT_TRUE(protocol.role_leads("tail"));
  EXPECT_FALSE(protocol.role_leads("primary"));
}

// Returns the fact of the same node that this one contradicts or repeats, or null.
const TraceEvent* forgotten_fact(const TraceEvent& fact, const std::vector<TraceEvent>& events) {
  const std::map<std::string_view, std::string_view> earlier_names{
      {"in_doubt", "decided"},
      {"program_started", "program_started"},
      {"round_ended", "round_ended"},
      {"job_ended", "job_ended"},
      {"program_ended", "program_ended"}};
  const bool restarts = fact.fact.type->name == "program_started";  // with a new incarnation
  const auto wanted = earlier_names.find(fact.fact.type->name);
  const TraceEvent* out = nullptr;
  for (const TraceEvent& event : events) {
    if (wanted == earlier_names.end() || event.number >= fact.number) break;
    if (event.kind == EventKind::fact && event.node == fact.node &&
        event.fact.type->name == wanted->second &&
        (restarts || event.fact.words[0] == fact.fact.words[0]))
      out = &event;
  }
  return out;
}

// Returns how many of the shown facts needed a crash.
size_t expect_crashes_shown(const TracedRun& run, const std::vector<KeyEvent>& shown) {
  size_t needed = 0;
  for (const TraceEvent& fact : run.events) {
    const auto is_fact = [&](const KeyEvent& one) { return one.at.event == fact.number; };
    if (fact.kind != EventKind::fact || std::none_of(shown.begin(), shown.end(), is_fact)) continue;
    const TraceEvent* earlier = forgotten_fact(fact, run.events);
    bool has_crashed = false, is_shown = false;
    for (const TraceEvent& crash : run.events) {
      if (earlier == nullptr || crash.kind != EventKind::crash || crash.node != fact.node ||
          crash.number < earlier->number || crash.number > fact.number)
        continue;
      has_crashed = true;
      is_shown |= std::any_of(shown.begin(), shown.end(), [&](const KeyEvent& one) {
        return one.kind == EventKind::crash && one.at.time == crash.time;
      });
    }
    EXPECT_EQ(is_shown, has_crashed) << "event " << fact.number << " of " << shown.size();
    needed += has_crashed ? 1 : 0;
  }
  return needed;
}

TEST(KeyEvents, AFactThatFollowsFromACrashComesWithThatCrash) {
  const uint64_t seeds = test::is_thorough() ? 200 : 6;
  const std::map<std::string, std::string> systems{
      {R"("2pc", "clients": 2)", R"("decided"}, "crash": "all")"},
      {R"("mapreduce")", R"("round_ended"}, "crash": "n1")"},
      {R"("rdd")", R"("job_ended"}, "crash": "n1")"}};
  for (const auto& [system, trigger] : systems) {
    const std::string keys = R"("nodes": 3, "duration": "3s", "protocol": )" + system +
                             R"(, "faults": [{"every": "400ms", "crash": "any", "for": "50ms"},
        {"for": "300ms", "when": {"fact": )" +
                             trigger + "}]";
    size_t needed = 0;
    for (uint64_t seed = 1; seed <= seeds; ++seed) {
      SCOPED_TRACE(system + ", seed " + std::to_string(seed));
      const TracedRun run = trace_of_keys(keys, seed);
      for (size_t most = 0; most <= 40; ++most)
        needed += expect_crashes_shown(run, run.outcome.record->key_events(most));
    }
    EXPECT_GT(needed, 0U) << system;
  }
}

TEST(PendingGoals, NameTheStuckNodeAndItsSubject) {
  const TracedRun run = trace_of_keys(R"("protocol": "2pc", "nodes": 3, "clients": 2,
      "duration": "1s", "mutants": ["tp.no_resolution"], "properties": ["ac5_termination"],
      "faults": [{"when": {"fact": "voted"}, "crash": "all", "for": "50ms"},
                 {"every": "100ms", "crash": "any", "for": "30ms"}])",
                                      3);
  const Violation* violation = run.outcome.violation();
  ASSERT_NE(violation, nullptr);
  ASSERT_NE(violation->subject.fact.type, nullptr);
  std::string last;  // of the stuck node, about that transaction
  for (const TraceEvent& event : run.events) {
    if (event.kind == EventKind::fact && event.node == violation->subject.node &&
        !event.fact.is_bookkeeping() && event.fact.subject() == violation->subject.fact.subject())
      last = event.fact.type->name;
  }
  EXPECT_EQ(last, "in_doubt");
}

}  // namespace
}  // namespace ordain
