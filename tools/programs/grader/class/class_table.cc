#include "tools/programs/grader/class/class_table.h"

#include <algorithm>
#include <boost/describe/enum_from_string.hpp>
#include <sstream>

#include "sim/base/strings.h"
#include "sim/base/text_encoding.h"
#include "sim/base/utf8.h"
#include "sim/run/export/event_text.h"

namespace ordain::grader {
namespace {

Value points_value(const std::string& text) { return text.empty() ? Value() : Value::number(text); }

// Students choose file names, and a spreadsheet would run one that looks like a formula.
std::string spreadsheet_cell(const std::string& raw) {
  std::string text = single_line(raw);
  if (trim_white_space(text).find_first_of("=+-@") == 0) text.insert(0, "'");
  if (text.find_first_of(",;\"") == std::string::npos) return text;
  std::string quoted = "\"";
  for (const char c : text) quoted.append(c == '"' ? 2 : 1, c);
  return quoted + '"';
}

std::string spreadsheet_line(std::vector<std::string> cells) {
  for (std::string& cell : cells) cell = spreadsheet_cell(cell);
  return join(cells, ",") + "\r\n";
}

// Reduces the compiler's output, which follows the reason's first line, to its first error.
std::string with_first_error(const std::string& reason) {
  std::istringstream lines(reason);
  std::string heading, place, chosen;
  std::getline(lines, heading);
  for (std::string line; std::getline(lines, line);) {
    const std::string text(without_blanks(line)), lower = lower_case(text);
    if (line.starts_with("  File \"")) place = text + ": ";  // Python's
    // Quoted source is indented, and Go names the package after a "#".
    if (text.empty() || text[0] != line[0] || text[0] == '#') continue;
    const bool is_error =
        lower.find("error:") != lower.npos || lower.find("undefined") != lower.npos;
    if (is_error || chosen.empty()) chosen = text;
    if (is_error) break;
  }
  if (chosen.empty()) return reason;
  return heading + " " + place + chosen;
}

}  // namespace

void ClassRow::set_marks(const Marks& marks) {
  constexpr size_t kLongestNote = 400;
  std::vector<std::string> all = marks.notes;
  std::string cause;
  size_t open = 0;
  status = RowStatus::graded;
  for (const GradedTest& graded : marks.tests) {
    const Finding& finding = graded.finding;
    const bool is_open = finding.status == TestStatus::not_graded;
    open += is_open ? 1 : 0;
    test_scores.push_back(is_open ? "" : hundredths_text(finding.score));
    if (finding.rule.kind == RuleKind::build) status = RowStatus::build_failed;
    if (cause.empty() && (is_open || finding.rule.kind == RuleKind::build)) cause = finding.reason;
  }
  if (open > 0) status = open < marks.tests.size() ? RowStatus::incomplete : RowStatus::not_graded;
  if (status != RowStatus::not_graded) score = hundredths_text(marks.score());
  not_graded = hundredths_text(marks.not_graded());
  std::erase(all, cause);
  if (status == RowStatus::build_failed) cause = with_first_error(cause);
  if (!cause.empty()) all.insert(all.begin(), shortened(single_line(cause), kLongestNote));
  notes = join(all, "; ");
  warning = marks.isolation_warning;
}

Value ClassRow::to_value() const {
  Value tests = Value::array();
  for (const std::string& each : test_scores) tests.items.push_back(points_value(each));
  Value names = Value::array();
  for (const std::string& each : entries) names.items.push_back(Value::string(to_valid_utf8(each)));
  return Value::object()
      .with("name", Value::string(to_valid_utf8(name)))
      .with("submission", Value::string(to_valid_utf8(submission)))
      .with("status", Value::string(std::string(enum_name(status))))
      .with("score", points_value(score))
      .with("not_graded", points_value(not_graded))
      .with("tests", std::move(tests))
      .with("language", Value::string(language))
      .with("notes", Value::string(to_valid_utf8(notes)))
      .with("warning", Value::string(warning))
      .with("reused", Value::boolean(is_reused))
      .with("student", Value::string(to_valid_utf8(student)))
      .with("id", Value::string(to_valid_utf8(id)))
      .with("late", Value::boolean(is_late))
      .with("entries", std::move(names));
}

bool ClassRow::read(const Value& value) {
  const Value own = to_value();
  for (const Key& key : own.keys) {
    if (value.find(key.name) == nullptr) return false;
  }
  if (!boost::describe::enum_from_string(value.find("status")->text.c_str(), status)) return false;
  score = value.find("score")->text;
  not_graded = value.find("not_graded")->text;
  test_scores.clear();
  for (const Value& each : value.find("tests")->items) test_scores.push_back(each.text);
  language = value.find("language")->text;
  notes = value.find("notes")->text;
  warning = value.find("warning")->text;
  is_reused = value.find("reused")->flag;
  return true;
}

bool ClassTable::needs_review() const {
  return !hidden.empty() || (gradebook && !gradebook->report.find("review")->items.empty()) ||
         !std::all_of(rows.begin(), rows.end(), [](const ClassRow& row) { return row.is_final(); });
}

std::string ClassTable::csv() const {
  std::vector<std::string> heading{"name",       "status",   "score",      "max_score",
                                   "not_graded", "language", "submission", "notes"};
  for (const GradedTest& each : blank.tests) {
    heading.push_back(std::to_string(each.test->number) + ". " + each.test->name);
  }
  const size_t end_of_tests = heading.size();
  const bool has_ids = !system.empty() || std::ranges::any_of(rows, [](const ClassRow& row) {
    return !row.id.empty();
  });
  if (has_ids) heading.insert(heading.end(), {"id", "late"});
  std::string out = std::string(kUtf8Mark) + spreadsheet_line(heading);
  const std::string most = hundredths_text(blank.max_score());
  for (const ClassRow& row : rows) {
    std::vector<std::string> cells{row.name,
                                   std::string(enum_name(row.status)),
                                   row.score,
                                   most,
                                   row.score.empty() ? most : row.not_graded,
                                   row.language,
                                   row.submission,
                                   row.notes};
    cells.insert(cells.end(), row.test_scores.begin(), row.test_scores.end());
    cells.resize(end_of_tests);
    if (has_ids) cells.insert(cells.end(), {row.id, row.is_late ? "yes" : ""});
    out += spreadsheet_line(std::move(cells));
  }
  return out;
}

}  // namespace ordain::grader
