// Formats a run's timeline for the terminal. The narrator (sim/run/export/narrator.h) words the
// entries, and the condenser (timeline_summary.h) chooses the rows.
#pragma once

#include <deque>
#include <set>
#include <string>

#include "sim/explore/counterexample/headline.h"
#include "sim/explore/counterexample/idle_step_downs.h"
#include "sim/run/export/timeline_summary.h"
#include "tools/cli/terminal.h"

namespace ordain::cli {

class Story {
 public:
  using Tell = FactPhrases::Phrase;

  // With `shows_messages` (FactPhrases), the last entries are never summarised. Of real servers,
  // it shows operations and log lines only just before a violation.
  Story(const Names& names, Tell tell, Palette palette, bool shows_messages = false)
      : names_(names),
        narrator_(names, {std::move(tell), nullptr, nullptr, shows_messages,
                          names.groups().is_cluster_file(), shows_messages}),
        palette_(palette),
        has_real_servers_(names.groups().is_cluster_file()),
        shows_messages_(shows_messages && !has_real_servers_) {}

  void take(const TraceEvent& event);
  // The lines, indented. Call once, after the last event.
  std::string text(const Violation* violation = nullptr) const;

 private:
  const Names& names_;
  Headline headline_;
  IdleStepDowns idle_step_downs_;
  Narrator narrator_;
  TimelineCondenser condenser_;
  Palette palette_;
  bool has_real_servers_;
  bool shows_messages_;
  std::deque<TraceEvent> recent_;  // the latest completed operations and log lines
  std::set<std::string> remarks_;
  std::set<std::string, std::less<>> message_names_;  // the topics that outlive their messages
  std::deque<TimelineEntry> last_;
};

Colour colour_of(EventKind kind, bool liveness_stop = false);
std::string entry_lines(const TimelineEntry& entry, const Palette& palette);
// Returns "" for an empty summary.
std::string summary_lines(const RoutineSummary& summary, const Palette& palette);

// One event of a verbose story, with a line's end.
std::string verbose_line(const TraceEvent& event, const Names& names, const Story::Tell& tell,
                         const Palette& palette);

}  // namespace ordain::cli
