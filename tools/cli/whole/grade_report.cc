#include "tools/cli/whole/grade_report.h"

#include <algorithm>

#include "sim/run/engine_version.h"
#include "sim/run/export/event_text.h"
#include "tools/cli/paragraph.h"
#include "tools/cli/reports/json_report.h"
#include "tools/programs/grader/feedback/failure_groups.h"

namespace ordain::cli {
namespace {

using grader::GradedTest;
using grader::hundredths_text;
using grader::Marks;
using grader::RuleKind;
using grader::TestStatus;

std::string practice_note(const Marks& marks) {
  bool has_seeds = false, has_mutants = false;
  for (const GradedTest& graded : marks.tests) {
    has_seeds |= graded.test->has_hidden_runs();
    has_mutants |= graded.test->catches && graded.test->catches->hidden > 0;
  }
  std::string hidden = has_seeds ? "seeds" : "mutants";
  if (has_seeds && has_mutants) hidden += " and mutants";
  return "The hidden " + hidden + " come from the public practice secret; a course uses its own.";
}

bool is_graded(const GradedTest& graded) { return graded.finding.status != TestStatus::not_graded; }

std::string points_text(const GradedTest& graded) {
  return (is_graded(graded) ? hundredths_text(graded.finding.score) : "?") + "/" +
         hundredths_text(graded.test->points);
}

std::string numbered_name(const GradedTest& graded) {
  return std::to_string(graded.test->number) + ". " + single_line(graded.test->name);
}

std::string total_text(const Marks& marks) {
  const grader::Hundredths open = marks.not_graded();
  return hundredths_text(marks.score()) + " of " + hundredths_text(marks.max_score()) + " points" +
         (open == 0 ? "" : ", with " + hundredths_text(open) + " not graded");
}

// Returns the marks of each part, in the lab's order.
std::vector<std::pair<std::string, Marks>> marks_by_part(const Marks& marks) {
  std::vector<std::pair<std::string, Marks>> out;
  for (const GradedTest& graded : marks.tests) {
    auto part = std::find_if(out.begin(), out.end(),
                             [&](const auto& each) { return each.first == graded.test->part; });
    if (part == out.end()) part = out.emplace(part, graded.test->part, Marks{});
    part->second.tests.push_back(graded);
  }
  return out;
}

std::string test_row(const GradedTest& graded, const Palette& palette) {
  constexpr size_t kNameColumn = 22;
  const TestStatus status = graded.finding.status;
  const std::string word = words(enum_name(status)), points = points_text(graded) + "  ";
  const Colour colour = status == TestStatus::passed   ? Colour::green
                        : status == TestStatus::failed ? Colour::red
                                                       : Colour::yellow;
  const size_t used = std::min(2 + word.size() + points.size(), kNameColumn - 1);
  const std::string note =
      graded.finding.rule.kind == RuleKind::needs ? ": " + graded.finding.reason : "";
  return hanging(palette,
                 "  " + palette.paint(colour, word) + std::string(kNameColumn - used, ' ') + points,
                 numbered_name(graded) + note, kNameColumn);
}

std::string feedback_block(const GradedTest& graded, const Palette& palette) {
  const std::string heading =
      shortened(numbered_name(graded), 56) + " (" + points_text(graded) + ")";
  std::string out = "\n" + palette.paint(Colour::bold, heading) + "\n";
  bool starts_line = true;
  for (const char c : graded.feedback) {
    if (std::exchange(starts_line, c == '\n')) out += "  ";
    out += c;
  }
  return out;
}

// A failed build or an ungraded test has no run that could differ from test to test.
std::string other_tests_line(const Marks& marks, const grader::FailureGroup& group,
                             const Palette& palette) {
  const GradedTest& shown = marks.tests[group.smallest];
  if (group.others.empty() || !is_graded(shown) || shown.finding.rule.kind == RuleKind::build) {
    return "";
  }
  std::vector<std::string> numbers;
  numbers.reserve(group.others.size());
  for (const size_t i : group.others)
    numbers.push_back(std::to_string(marks.tests[i].test->number));
  const std::string label = "  also    ";
  const std::string tests = numbers.size() == 1 ? "test " + numbers.front() + " breaks"
                                                : "tests " + join(numbers, ", ") + " break";
  return hanging(palette, label, tests + " this rule; --test N explains one test", label.size());
}

void write_points(JsonWriter& out, std::string_view key, grader::Hundredths points) {
  out.key(key);
  out.number(hundredths_text(points));
}

void write_graded_test(JsonWriter& out, const GradedTest& graded) {
  const grader::Finding& finding = graded.finding;
  out.begin_object();
  out.field("name", graded.test->name);
  out.field("number", graded.test->number);
  out.field("part", graded.test->part);
  out.key("score");
  is_graded(graded) ? out.number(hundredths_text(finding.score)) : out.null();
  write_points(out, "max_score", graded.test->points);
  out.field("status", finding.status);
  out.field("visibility", graded.test->visibility);
  write_text_or_null(out, "rule", finding.rule.name);
  out.field("seeds_run", finding.visible.run + finding.hidden.run);
  out.field("seeds_failed", finding.visible.failed + finding.hidden.failed);
  out.field("feedback", graded.feedback);
  write_text_or_null(out, "repro", graded.repro);
  write_text_or_null(out, "page", graded.page);
  out.end_object();
}

void write_gradescope_test(JsonWriter& out, const GradedTest& graded) {
  const grader::LabTest& test = *graded.test;
  out.begin_object();
  out.field("name", (test.part.empty() ? "" : test.part + ": ") + test.name +
                        (is_graded(graded) ? "" : " (not graded)"));
  out.field("number", std::to_string(test.number));
  if (is_graded(graded)) {
    write_points(out, "score", graded.finding.score);
    write_points(out, "max_score", test.points);
    out.field("status", graded.finding.status);
  }
  out.field("output", graded.feedback);
  out.field("output_format", "text");
  out.field("visibility", test.visibility);
  out.end_object();
}

std::string gradebook_text(const grader::ClassTable& table, const Palette& palette) {
  if (!table.gradebook) return "";
  const Value& report = table.gradebook->report;
  std::string out;
  for (const Value& each : report.find("review")->items) {
    out += labelled(palette, "review", single_line(each.text));
  }
  for (const Value& each : report.find("missing")->items) {
    out += labelled(palette, "missing", single_line(each.text) + " has no submission");
  }
  const std::string own = hundredths_text(table.blank.max_score());
  const std::string& most = report.find("max_score")->text;
  return out +
         labelled(palette, "filled",
                  count(parse_u64(report.find("filled")->text).value_or(0), "mark") + " in " +
                      to_json(report.find("column")->text) +
                      (most == own ? "" : ", scaled from " + own + " to " + most + " points")) +
         labelled_command(palette, "import", table.gradebook->path);
}

}  // namespace

Conclusion marks_conclusion(const grader::Lab& lab, const Marks& marks) {
  return concluded(marks.status(),
                   fmt::format("{} ({})", total_text(marks), single_line(lab.title)));
}

std::string shrinking_note(const Marks& marks, const Palette& palette) {
  std::vector<std::string> tests;
  for (const grader::FailureGroup& group : grader::group_failures(marks)) {
    const GradedTest& graded = marks.tests[group.smallest];
    if (!graded.finding.worth_shrinking) continue;
    tests.push_back(std::to_string(graded.test->number) + " (" + graded.finding.rule.name + ")");
  }
  if (tests.empty()) return "";
  return wrapped(palette, std::string("Shrinking the ") +
                              (tests.size() == 1 ? "run of test " : "runs of tests ") +
                              join(tests, ", ") +
                              ". For feedback at once, press Ctrl-C or use --no-shrink.");
}

Document marks_document(const grader::Lab& lab, const Marks& marks, const Palette& palette) {
  std::string feedback, table, notes;
  for (const std::string& note : marks.notes) notes += hanging(palette, "note: ", note, 6);
  for (const grader::FailureGroup& group : grader::group_failures(marks)) {
    feedback += feedback_block(marks.tests[group.smallest], palette) +
                other_tests_line(marks, group, palette);
  }
  for (const auto& [name, part] : marks_by_part(marks)) {
    table += "\n";
    if (!name.empty()) table += wrapped(palette, single_line(name) + ": " + total_text(part));
    for (const GradedTest& graded : part.tests) table += test_row(graded, palette);
  }
  if (marks.practice) table += "\n" + wrapped(palette, practice_note(marks));
  Blocks out =
      Blocks(VerdictLine{}).only_in(Medium::file) + Blocks(Drawing{notes + feedback + table});
  return {marks_conclusion(lab, marks), feedback.empty() ? out : out + Gap{} + VerdictLine{}};
}

void write_marks(JsonWriter& out, const grader::Lab& lab, const Marks& marks) {
  out.field("lab", lab.name);
  write_points(out, "score", marks.score());
  write_points(out, "max_score", marks.max_score());
  write_points(out, "not_graded", marks.not_graded());
  out.field("practice", marks.practice);
  if (lab.budget_factor > 1) out.field("budget_factor", lab.budget_factor);
  out.field("notes", marks.notes);
  out.key("tests");
  out.begin_array();
  for (const GradedTest& graded : marks.tests) write_graded_test(out, graded);
  out.end_array();
}

std::vector<JunitSuite> marks_suites(const grader::Lab& lab, const Marks& marks) {
  std::vector<JunitSuite> suites;
  for (const auto& [name, part] : marks_by_part(marks)) {
    JunitSuite suite{name.empty() ? lab.name : name, "lab.json", {}};
    for (const GradedTest& graded : part.tests) {
      JunitCase one{graded.test->name, "", "", ""};
      if (!is_graded(graded)) one.skipped = graded.feedback;
      if (graded.finding.status == TestStatus::failed) {
        one.failure = graded.finding.rule.name + ": " + points_text(graded) + " points";
        one.details = graded.feedback;
      }
      suite.cases.push_back(std::move(one));
    }
    suites.push_back(std::move(suite));
  }
  return suites;
}

// The output at the top is visible at once, so it must not give away the scores of hidden tests.
std::string marks_gradescope(const Marks& marks) {
  const bool complete = std::all_of(marks.tests.begin(), marks.tests.end(), is_graded);
  std::vector<std::string> notes;
  if (!complete) {
    notes.emplace_back(
        "NOT GRADED: some tests could not be run to their end. The total leaves them out, so it is "
        "not a final mark. Submit again, or contact the course staff.");
  }
  for (const std::string& note : marks.notes) notes.push_back("Note: " + note);
  if (!marks.isolation_warning.empty()) notes.push_back("Warning: " + marks.isolation_warning);
  if (marks.practice) notes.push_back(practice_note(marks));
  return json_line([&](JsonWriter& out) {
    write_points(out, "score", marks.score());
    out.field("output", join(notes, "\n"));
    out.field("output_format", "text");
    out.field("stdout_visibility", "hidden");
    out.key("extra_data");
    out.begin_object();
    out.field("complete", complete);
    write_points(out, "not_graded", marks.not_graded());
    out.field("engine", kEngineVersion);
    out.end_object();
    out.key("tests");
    out.begin_array();
    for (const GradedTest& graded : marks.tests) write_gradescope_test(out, graded);
    out.end_array();
  });
}

std::string class_row_line(const grader::ClassTable& table, size_t number) {
  const grader::ClassRow& row = table.rows[number];
  std::vector<std::string> parts;
  if (!row.score.empty())
    parts.push_back(row.score + " of " + hundredths_text(table.blank.max_score()));
  if (row.status != grader::RowStatus::graded) parts.push_back(words(enum_name(row.status)));
  if (row.is_late) parts.emplace_back("late");
  if (row.is_reused) parts.emplace_back("unchanged");
  return "[" + std::to_string(number + 1) + "/" + std::to_string(table.rows.size()) + "] " +
         shortened(single_line(row.name), 36) + ": " + join(parts, ", ") + "\n";
}

std::string class_text(const grader::ClassTable& table, const Palette& palette) {
  size_t marked = 0, reused = 0, pending = 0;
  std::string review;
  for (const grader::ClassRow& row : table.rows) {
    marked += row.is_final() ? 1 : 0;
    reused += row.is_reused ? 1 : 0;
    pending += row.status == grader::RowStatus::pending ? 1 : 0;
    if (row.status == grader::RowStatus::graded || row.status == grader::RowStatus::pending)
      continue;
    review += labelled(palette, row.is_final() ? "build" : "review",
                       single_line(row.name + ": " + row.notes));
  }
  for (const std::string& name : table.hidden) {
    review += labelled(palette, "review", single_line(name) + " is hidden; rename or remove it");
  }
  std::string summary =
      "Graded " + std::to_string(marked) + " of " + count(table.rows.size(), "submission");
  if (!table.system.empty()) summary += " from " + table.system;
  summary += " in " + single_line(table.place);
  if (reused > 0) summary += " (" + std::to_string(reused) + " unchanged)";
  summary += pending > 0 ? ". Run the same command to continue." : ".";
  const std::string folder = table.path.substr(0, table.path.rfind('/'));
  return wrapped(palette, summary) + review + gradebook_text(table, palette) +
         labelled_command(palette, "table", table.path) +
         (table.earlier.empty() ? "" : labelled_command(palette, "earlier", table.earlier)) +
         (table.kept.empty() ? "" : labelled(palette, "kept", grader::listed_files(table.kept))) +
         labelled_command(palette, "feedback", folder + "/NAME/" + grader::kFeedbackFile);
}

Value class_value(const grader::Lab& lab, const grader::ClassTable& table) {
  Value rows = Value::array();
  for (const grader::ClassRow& row : table.rows) rows.items.push_back(row.to_value());
  Value gradebook;
  if (const auto& filled = table.gradebook) {
    gradebook = Value(filled->report).with("path", Value::string(filled->path));
  }
  return Value::object()
      .with("lab", Value::string(lab.name))
      .with("max_score", Value::number(hundredths_text(table.blank.max_score())))
      .with("table", Value::string(table.path))
      .with("submissions", std::move(rows))
      .with("hidden", Value::strings(table.hidden))
      .with("kept", Value::strings(table.kept))
      .with("system", Value::string(table.system))
      .with("gradebook", std::move(gradebook));
}

}  // namespace ordain::cli
