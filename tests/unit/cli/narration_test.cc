// The front ends agree on every sentence. tests/cases/runs/reports covers shrink and explore.
#include <gtest/gtest.h>

#include <algorithm>
#include <set>

#include "protocols/builtin.h"
#include "sim/run/run.h"
#include "sim/scenario/prepared_run.h"
#include "sim/scenario/scenario.h"
#include "tools/cli/whole/live_story.h"
#include "tools/explorer/moment.h"

namespace ordain {
namespace {

std::string without_line_breaks(std::string text) {
  std::replace(text.begin(), text.end(), '\n', ' ');
  const auto both_blank = [](char a, char b) { return a == ' ' && b == ' '; };
  text.erase(std::unique(text.begin(), text.end(), both_blank), text.end());
  return text;
}

TEST(Narration, IsTheSameInTheTerminalInLiveModeAndInTheExplorer) {
  const Registry& registry = builtin_registry();
  const Scenario scenario = load_scenario(R"({
    "name": "x", "protocol": "raft", "nodes": 5, "duration": "1s", "faults": [
      {"at": "300ms", "crash": "n1", "for": "100ms"},
      {"at": "400ms", "partition": {"groups": [["n4"], ["n1", "n2"]]}, "for": "100ms"},
      {"at": "500ms", "clock": {"target": "n2", "freeze": true}, "for": "100ms"},
      {"at": "600ms", "link": {"from": "n1", "to": "n2", "loss": "1%"}, "for": "100ms"}]})",
                                          "x", registry);
  const RunSpec spec = prepare_run(scenario, registry).spec;
  const Names names(make_cast(spec));
  const Teller tell = teller(scenario, registry);
  const explorer::Narrator page(scenario, registry, names);
  Narrator narrator(names, fact_phrases(scenario, registry));
  std::set<EventKind> kinds;
  std::set<TimelinePhase> phases;
  for (const TraceEvent& event : run(spec, 1, {.record_trace = true}).trace) {
    const std::optional<TimelineEntry> entry = narrator.take(event, Importance::notable);
    const std::optional<explorer::Moment> moment = page.moment(event, 0);
    ASSERT_EQ(moment.has_value(), entry.has_value());
    if (!entry || !moment) continue;
    kinds.insert(entry->kind);
    phases.insert(entry->phase);
    EXPECT_EQ(moment->text, entry->text);
    cli::Story story(names, tell, {});
    story.take(event);
    EXPECT_TRUE(without_line_breaks(story.text()).ends_with("s " + entry->text + " "))
        << story.text();
    std::string live;
    cli::LiveStory(names, tell, {}, [&](const std::string& text) { live += text; }).take(event);
    EXPECT_EQ(live, story.text());
  }
  EXPECT_EQ(kinds.size(), 8u);
  EXPECT_EQ(phases.size(), 2u);
}

}  // namespace
}  // namespace ordain
