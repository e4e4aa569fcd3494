#include "tools/cli/reports/story_report.h"

#include "sim/base/json_writer.h"
#include "sim/base/text.h"
#include "sim/check/conclusion/account_text.h"
#include "sim/scenario/swarm/story_swarm.h"
#include "sim/story/story.h"
#include "tools/api/cancelled_checks.h"
#include "tools/cli/paragraph.h"
#include "tools/cli/reports/json_report.h"

namespace ordain::cli {
namespace {

Blocks labelled_account(const StoryAccount* account, AccountOf scope) {
  if (account == nullptr) return {};
  Blocks out;
  std::string previous;
  for (const auto& [label, text] : account_rows(*account, scope))
    out += row(std::exchange(previous, label) == label ? "" : label, text);
  return out;
}

}  // namespace

Blocks story_rows(const RunReport& report) {
  if (!report.scenario.story) return {};
  Blocks out;
  if (report.scenario.leaves_out_swarm) {
    out = row("story", "this seed has no random faults, so the expectations apply");
  } else if (report.scenario.story->is_workload) {
    const std::string more =
        report.scenario.story->has_required_checks() ? " and required expectations" : "";
    out = row("story", "other faults disturb it, so only the properties" + more + " apply");
  }
  if (const auto cancelled = api::cancelled_checks(report.scenario, report.result);
      !cancelled.empty())
    out += row("continued", "so the verdict does not cover " + join(cancelled, " or "));
  return out + labelled_account(report.result.story_account.get(), AccountOf::run);
}

Blocks account_lines(const StoryEvidence& story) {
  return labelled_account(story.account.get(), AccountOf::campaign);
}

Blocks story_rows(const StoryEvidence& story) {
  Blocks out = account_lines(story);
  if (story.disturbed == 0 && (out.empty() || story.as_written == story.runs)) return out;
  std::string text =
      fmt::format("{} of {} went as written", story.as_written, count(story.runs, "run"));
  if (story.disturbed > 0)
    text += fmt::format("; {} had no random faults", story.runs - story.disturbed);
  return row("story", text) + out;
}

void write_story(JsonWriter& out, const RunReport& report) {
  if (const auto cancelled = api::cancelled_checks(report.scenario, report.result);
      !cancelled.empty())
    out.field("cancelled_checks", cancelled);
  if (const auto& account = report.result.story_account)
    write_account(out, *account, AccountOf::run);
  if (!can_be_workload(report.scenario)) return;
  out.key("story");
  out.begin_object();
  out.field("disturbed", report.scenario.story->is_workload);
  std::vector<StoryNote> ignored = report.result.story_notes;
  std::erase_if(ignored,
                [](const StoryNote& note) { return note.kind != StoryNote::Kind::ignored_event; });
  write_objects(out, "ignored_events", ignored, [&](const StoryNote& note) {
    out.field("entry", note.entry);
    out.field("text", note.text);
  });
  out.end_object();
}

void write_story(JsonWriter& out, const StoryEvidence& story) {
  if (story.account) write_account(out, *story.account, AccountOf::campaign);
  if (story.runs == 0) return;
  out.key("story");
  out.begin_object();
  out.field("runs_counted", story.runs);
  out.field("disturbed_runs", story.disturbed);
  out.field("runs_as_written", story.as_written);
  out.end_object();
}

}  // namespace ordain::cli
