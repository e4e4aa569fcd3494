#include "tools/cli/reports/run_overview.h"

#include <algorithm>
#include <numeric>
#include <set>

#include "sim/base/strings.h"
#include "sim/base/text.h"
#include "sim/run/export/event_sentence.h"
#include "sim/run/export/event_text.h"
#include "sim/run/export/narrator.h"
#include "sim/scenario/systems.h"
#include "tools/cli/paragraph.h"
#include "tools/cli/reports/lane_chart.h"
#include "tools/cli/run_report.h"
#include "tools/cli/story.h"

namespace ordain::cli {
namespace {

constexpr size_t kScreenLines = 40, kFewestOverviewLines = 18;
constexpr size_t kMostLanes = 10, kLinesBesideLanes = 13;
constexpr size_t kMostKeyEvents = 14;
constexpr size_t kEventsBesideStory = 6;

// Describes the start of the liveness phase; "" if it changes nothing.
std::string healing_sentence(const api::RunOutcome& run) {
  const bool has_faults = !run.result.faults.empty() || run.result.messages.lost > 0;
  return liveness_sentence(run.result.core, has_faults, run.names);
}

std::string crash_loop_remark(const KeyEvent& event, const api::RunOutcome& run) {
  constexpr ptrdiff_t kFewestCrashes = 8;
  const std::vector<FaultSpan>& faults = run.record->faults;
  const ptrdiff_t crashes =
      std::count_if(faults.begin(), faults.end(), [&](const FaultSpan& fault) {
        return fault.kind == FaultSpan::crash && fault.node == event.node &&
               !fault.is_liveness_stop;
      });
  if (crashes < kFewestCrashes) return "";
  return "; " + run.names.node(event.node) + " has " + std::to_string(crashes) + " crashes in all";
}

// Returns the events that are worth printing, with their final texts.
std::vector<KeyEvent> key_event_rows(const api::RunOutcome& run, size_t most, Time end,
                                     const FactType* tabulated) {
  const std::vector<KeyEvent> events = run.record->key_events(most);
  std::vector<KeyEvent> out;
  std::set<NodeId> crashed;
  for (size_t i = 0; i < events.size(); ++i) {
    const KeyEvent& event = events[i];
    if (event.kind == EventKind::fact && event.fact == tabulated) continue;
    std::string text = event.text;
    if (event.kind == EventKind::phase) text = event.at.time > end ? "" : healing_sentence(run);
    // The end of a story's entry may repeat all that its beginning says.
    const bool is_redundant = event.story_entry > 0 && i + 1 < events.size() &&
                              events[i + 1].story_entry == event.story_entry &&
                              events[i + 1].text != text && events[i + 1].text.starts_with(text);
    if (text.empty() || is_redundant || event.topic == kLivenessStopTopic) continue;
    if (event.until) {
      const std::string length = approximate_duration(*event.until - event.at.time);
      text.ends_with(')') ? text.replace(text.size() - 1, 1, "; ") : text.append(" (");
      const bool is_crash = event.kind == EventKind::crash;
      text += (is_crash ? "down for " : "for ") + length +
              (is_crash && crashed.insert(event.node).second ? crash_loop_remark(event, run) : "") +
              ")";
    }
    out.emplace_back(event).text = std::move(text);
  }
  return out;
}

// Counts the omitted events before, between and after the rows. A row also stands for the similar
// events of its step, and for the end of its fault.
std::vector<size_t> gaps_between(const std::vector<KeyEvent>& rows, const RunRecord& record,
                                 const FactType* tabulated) {
  std::vector<size_t> out(rows.size() + 1);
  size_t place = 0;
  for (const KeyEvent& event : record.events) {
    while (place < rows.size() && rows[place].at.event < event.at.event) ++place;
    const auto stands_for_it = [&](const KeyEvent& row) {
      return (row.step == event.step && row.kind == event.kind && row.topic == event.topic) ||
             (event.fact == nullptr && row.until == event.at.time);
    };
    if (event.kind == EventKind::phase || event.topic == kLivenessStopTopic ||
        event.story_entry > 0 || (event.fact != nullptr && event.fact == tabulated))
      continue;
    if (std::none_of(rows.begin(), rows.end(), stands_for_it)) ++out[place];
  }
  return out;
}

// A story reads as complete, so each of its gaps has a mark. A sample of a long run has gaps
// everywhere, and says so once.
std::string rows_text(const std::vector<KeyEvent>& rows, const api::RunOutcome& run,
                      const FactType* tabulated, const Palette& palette) {
  const std::vector<size_t> gaps = gaps_between(rows, *run.record, tabulated);
  const size_t omitted = std::accumulate(gaps.begin(), gaps.end(), size_t{0});
  const bool is_sample = !run.scenario.story && omitted > rows.size();
  const std::string legend = is_sample     ? "most events are omitted; "
                             : omitted > 0 ? "[...] marks omitted ones; "
                                           : "";
  const std::string heading =
      "Key events (" + legend + "--timeline shows more, and --verbose all):";
  std::string out = wrapped(palette, palette.paint(Colour::dim, heading));
  for (size_t i = 0; i < rows.size(); ++i) {
    const Colour colour = rows[i].kind == EventKind::log ? Colour::bold : colour_of(rows[i].kind);
    const std::string time = format_seconds(rows[i].at.time.ns, kLabel - 2) + "  ";
    std::string text = palette.paint(colour, rows[i].text);
    if (!is_sample && i == 0 && gaps[0] > 0) text.insert(0, palette.paint(Colour::dim, "[...] "));
    if (!is_sample && gaps[i + 1] > 0) text += palette.paint(Colour::dim, " [...]");
    out += hanging_list(palette, palette.paint(Colour::dim, time), text, kLabel);
  }
  return out;
}

std::string key_events_text(const api::RunOutcome& run, size_t room, Time end,
                            const FactType* tabulated, const Palette& palette) {
  const size_t required = run.record->key_events(0).size();
  const size_t fewest = run.scenario.story ? required + kEventsBesideStory : 0;
  size_t most = kMostKeyEvents + (run.scenario.story ? required : 0);
  std::vector<KeyEvent> rows = key_event_rows(run, most, end, tabulated);
  const auto overflows = [&] {  // the heading has its own line
    return line_count(rows_text(rows, run, tabulated, palette)) > room + 1;
  };
  while (most > fewest && overflows()) rows = key_event_rows(run, --most, end, tabulated);
  while (!run.scenario.story && !rows.empty() && overflows())
    rows.erase(rows.begin() + static_cast<ptrdiff_t>(rows.size() / 2));
  if (rows.empty()) return "";
  return rows_text(rows, run, tabulated, palette);
}

}  // namespace

bool needs_timeline(const api::RunOutcome& run) {
  return run.scenario.nodes.subject() != TestSubject::protocol && !run.scenario.story &&
         (run.violation() != nullptr || !run.conclusion.passed());
}

Blocks late_crashes_row(const api::RunOutcome& run, const std::vector<SummaryBar>& tasks) {
  if (tasks.empty() || !run.scenario.swarm.empty()) return {};  // a swarm's row of faults says it
  const Time end = chart_end(*run.record, tasks);
  bool has_early = false;
  std::set<NodeId> late;
  for (const FaultSpan& fault : run.record->faults) {
    if (fault.kind != FaultSpan::crash || fault.is_liveness_stop) continue;
    has_early |= fault.from.time <= end;
    if (fault.from.time > end) late.insert(fault.node);
  }
  if (late.empty()) return {};
  return row("note", (has_early ? "" : "no crash hit a task: ") +
                         node_list({late.begin(), late.end()}, run.names, ", ") +
                         " crashed after the last task, which ended at " + format_seconds(end.ns));
}

Blocks stress_row(const api::RunOutcome& run) {
  const Scenario& scenario = run.scenario;
  const BundledSystem* system = bundled_system(scenario.protocol);
  if (system == nullptr || !is_listed(scenario.name, listed_words(system->names)) ||
      scenario.repro() != nullptr || scenario.story || run.result.swarm.on.empty() ||
      2 * run.result.operations.ok >= run.result.operations.invoked)
    return {};
  return row("note", "this run is a stress test; --faults none shows the normal case");
}

std::string overview_text(const api::RunOutcome& run, const std::vector<SummaryBar>& tasks,
                          const ordain::detail::BundledSummary* summary, const std::string& rest,
                          const Palette& palette) {
  // The overview of a swarm's run has no table.
  const FactType* tabulated =
      summary == nullptr || has_swarm(run.scenario) ? nullptr : summary->tabulated_fact();
  std::string preface = summary == nullptr ? "" : summary->preface(run.scenario.group().plan);
  if (!preface.empty())
    preface = wrapped(palette, run.names.inside(0).sentence(preface), "  ") + "\n";
  size_t room =
      kScreenLines - std::min(line_count(preface + rest), kScreenLines - kFewestOverviewLines);
  const size_t lanes = std::min(kMostLanes, room - kLinesBesideLanes);
  const std::string chart = lane_chart(*run.record, tasks, run.names, lanes, palette);
  room -= std::min(room, line_count(chart) + 2);  // with the events' heading
  const std::string events =
      key_events_text(run, room, chart_end(*run.record, tasks), tabulated, palette);
  return preface + chart + (chart.empty() || events.empty() ? "" : "\n") + events;
}

}  // namespace ordain::cli
