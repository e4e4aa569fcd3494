#include "tools/cli/story_report.h"

#include "sim/base/json_writer.h"
#include "sim/base/text.h"
#include "sim/scenario/story_swarm.h"
#include "sim/story/story.h"
#include "tools/api/cancelled_checks.h"
#include "tools/cli/paragraph.h"

namespace ordain::cli {
namespace {

constexpr std::pair<const char*, StoryNote::Kind> kReportedNotes[] = {
    {"excused", StoryNote::Kind::excused}, {"skipped", StoryNote::Kind::missed}};

// In an undisturbed run, a missed entry is the reason of the verdict instead.
std::vector<StoryNote> reported_notes(const RunReport& report, StoryNote::Kind kind) {
  if (kind == StoryNote::Kind::missed && !report.scenario.story->is_workload) return {};
  std::vector<StoryNote> out = report.result.story_notes;
  std::erase_if(out, [&](const StoryNote& note) { return note.kind != kind; });
  return out;
}

}  // namespace

std::string story_rows(const RunReport& report, const Palette& palette) {
  if (!report.scenario.story) return "";
  std::string out;
  if (report.scenario.leaves_out_swarm) {
    out = labelled(palette, "story", "this seed has no random faults, so the expectations apply");
  } else if (report.scenario.story->is_workload) {
    out = labelled(palette, "story", "other faults disturb it, so only the properties apply");
  }
  if (const auto cancelled = api::cancelled_checks(report.scenario, report.result);
      !cancelled.empty())
    out +=
        labelled(palette, "continued", "so the verdict does not cover " + join(cancelled, " or "));
  for (const auto& [label, kind] : kReportedNotes) {
    for (const StoryNote& note : reported_notes(report, kind))
      out += labelled(palette, label, note.text);
  }
  return out;
}

std::string story_rows(const StoryEvidence& story, const Palette& palette) {
  std::string out, ignored;
  for (const auto& [index, check] : story.checks) {
    if (!check.ignored_event.empty())
      ignored += labelled(palette, "ignored", "in at least one run, " + check.ignored_event);
    if (check.excused == 0) continue;
    out += labelled(palette, out.empty() ? "excused" : "",
                    check.label + " in " + count(check.excused, "run") + "; it held in " +
                        std::to_string(check.held));
  }
  if (out.empty() && story.disturbed == 0) return ignored;
  std::string text =
      std::to_string(story.as_written) + " of " + count(story.runs, "run") + " went as written";
  if (story.disturbed > 0)
    text += "; " + std::to_string(story.runs - story.disturbed) + " had no random faults";
  return labelled(palette, "story", text) + out + ignored;
}

void write_story(JsonWriter& out, const RunReport& report) {
  if (const auto cancelled = api::cancelled_checks(report.scenario, report.result);
      !cancelled.empty())
    out.field("cancelled_checks", cancelled);
  if (!can_be_workload(report.scenario)) return;
  out.key("story");
  out.begin_object();
  out.field("disturbed", report.scenario.story->is_workload);
  const auto write_notes = [&](const char* key, StoryNote::Kind kind) {
    out.key(key);
    out.begin_array();
    for (const StoryNote& note : reported_notes(report, kind)) {
      out.begin_object();
      out.field("entry", note.entry);
      out.field("text", note.text);
      out.end_object();
    }
    out.end_array();
  };
  for (const auto& [key, kind] : kReportedNotes) write_notes(key, kind);
  write_notes("ignored_events", StoryNote::Kind::ignored_event);  // the text has them as warnings
  out.end_object();
}

void write_story(JsonWriter& out, const StoryEvidence& story) {
  if (story.runs == 0) return;
  out.key("story");
  out.begin_object();
  out.field("runs_counted", story.runs);
  out.field("disturbed_runs", story.disturbed);
  out.field("runs_as_written", story.as_written);
  out.key("expectations");
  out.begin_array();
  for (const auto& [index, check] : story.checks) {
    out.begin_object();
    out.field("entry", index);
    out.field("text", check.label);
    out.field("held", check.held);
    out.field("excused", check.excused);
    if (!check.ignored_event.empty()) out.field("ignored_event", check.ignored_event);
    out.end_object();
  }
  out.end_array();
  out.end_object();
}

}  // namespace ordain::cli
