#include "tools/cli/reports/variation_report.h"

#include "sim/base/strings.h"
#include "sim/base/text.h"
#include "sim/check/conclusion/account_text.h"
#include "sim/explore/counterexample/record_steps.h"
#include "sim/run/export/event_text.h"
#include "tools/cli/reports/counterexample_text.h"
#include "tools/cli/reports/failure_report.h"
#include "tools/cli/reports/json_report.h"
#include "tools/cli/reports/result_line.h"
#include "tools/cli/reports/story_report.h"
#include "tools/cli/run_report.h"
#include "tools/files/command_line.h"

namespace ordain::cli {
namespace {

std::string rows_under(std::string label, const std::vector<std::string>& rows,
                       const Palette& palette) {
  std::string out;
  for (const std::string& row : rows) out += labelled(palette, std::exchange(label, ""), row);
  return out;
}

std::string failed_variation_text(const api::StoryFailure& failure, const Palette& palette) {
  std::string where = "with " + count(failure.faults.size(), "placed fault");
  if (failure.faults.empty())
    where = failure.is_as_written ? "when run as written" : "without a placed fault";
  std::string out = failure.violations.empty()
                        ? rows_under("undecided", {where, failure.undecided}, palette)
                        : violated_rows(failure.violations.front(), where, failure.steps, palette);
  const bool shows_other_run = failure.run && is_shrunk(*failure.run);
  if (!failure.steps.empty())
    out +=
        "\n" + counterexample_text(failure.steps, shows_other_run ? "shrunk" : "", palette) + "\n";
  std::vector<std::string> placed = failure.faults;
  if (shows_other_run && !placed.empty()) placed.back() += " (in the run before shrinking)";
  return out + rows_under("placed", placed, palette);
}

std::string search_scope_text(const StoryCoverage& coverage, const Palette& palette) {
  return labelled(palette, "faults", replace_all(join(coverage.kinds, ", "), "_", " ")) +
         labelled(palette, "",
                  "first faults are placed until " + format_seconds(coverage.last_point.ns) +
                      "; outages and delays last " + format_duration(coverage.fault_length)) +
         labelled(palette, "liveness",
                  coverage.checks_liveness
                      ? "each run ended with the liveness phase"
                      : "not checked: it is off, or no such property is selected");
}

void write_failed_variation(JsonWriter& out, const api::StoryFailure& failure) {
  out.field("faults", failure.faults);
  out.field("as_written", failure.is_as_written);
  out.key("repro");
  failure.repro.empty() ? out.null() : out.string(failure.repro);
  if (!failure.shrunk_story.empty()) out.field("shrunk_story", failure.shrunk_story);
}

void write_levels(JsonWriter& out, const StoryCoverage& coverage) {
  out.key("placements");
  out.begin_array();
  uint64_t faults = 0;
  for (const StoryCoverage::Level& level : coverage.levels) {
    out.begin_object();
    out.field("faults", ++faults);
    out.field("total", level.placements);
    out.field("tried", level.tried);
    out.end_object();
  }
  out.end_array();
}

}  // namespace

std::string variations_text(const Registry& registry, const api::ExploreStoryOutcome& outcome,
                            const Palette& palette) {
  const StoryCoverage& coverage = outcome.coverage;
  const auto& failure = outcome.failure;
  std::string out = result_line(outcome.conclusion, palette);
  if (failure) out += failed_variation_text(*failure, palette);
  if (!coverage.levels.empty()) {
    if (failure || !outcome.conclusion.passed()) out += labelled(palette, "tried", coverage.text());
    out += account_lines(outcome.conclusion.evidence.story, palette);
    if (!failure) out += search_scope_text(coverage, palette);
  }
  if (failure && !failure->shrunk_story.empty())
    out += labelled_command(palette, "story", failure->shrunk_story);
  if (failure && !failure->repro.empty()) {
    out += labelled_command(palette, "reproduce",
                            suggested_command(registry, "replay", failure->repro).text());
  }
  if (failure || !outcome.conclusion.passed() || coverage.cut_by == StoryCoverage::End::none)
    return out;
  const uint32_t more = coverage.complete_faults + 1;
  return out + labelled(palette, "next",
                        "--faults " + std::to_string(more) + " tries every placement of " +
                            count(more, "fault") + ", and --seed another run");
}

std::string variations_json(const Scenario& story, const api::ExploreStoryOutcome& outcome) {
  const StoryCoverage& coverage = outcome.coverage;
  const api::StoryFailure failure = outcome.failure.value_or(api::StoryFailure{});
  return report_line([&](JsonWriter& out) {
    out.field("scenario", story.name);
    out.field("protocol", story.protocol);
    out.field("seed", std::to_string(story.seed));
    out.field("expected", outcome.conclusion.passed());
    outcome.conclusion.write_members(out);
    write_levels(out, coverage);
    out.field("complete_faults", coverage.complete_faults);
    out.field("cut_by", coverage.cut_by);
    out.field("runs", coverage.runs());
    out.field("events", outcome.events);
    out.field("kinds", coverage.kinds);
    out.field("fault_length_ns", coverage.fault_length.ns);
    out.field("last_point_ns", coverage.last_point.ns);
    out.field("checks_liveness", coverage.checks_liveness);
    out.field("skipped_entries", coverage.skipped_entries);
    if (const auto& account = outcome.conclusion.evidence.story.account)
      write_account(out, *account, AccountOf::campaign);
    out.key("violations");
    out.begin_array();
    for (const Violation& violation : failure.violations) {
      out.begin_object();
      write_members(out, violation, outcome.names);
      write_failed_variation(out, failure);
      out.end_object();
    }
    out.end_array();
    if (!failure.undecided.empty()) {
      out.key("undecided_run");
      out.begin_object();
      out.field("reason", failure.undecided);
      write_failed_variation(out, failure);
      out.end_object();
    }
    out.field("wall_ms", outcome.wall_ms);
  });
}

}  // namespace ordain::cli
