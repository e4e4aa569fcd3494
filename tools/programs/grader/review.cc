#include "tools/programs/grader/review.h"

#include <algorithm>
#include <filesystem>
#include <set>
#include <sstream>

#include "sim/base/strings.h"
#include "sim/run/export/event_text.h"
#include "tools/programs/grader/submission/language_versions.h"

namespace ordain::grader {
namespace {

// The feedback stays, because it shows the teacher what happened.
void withhold_scores(const std::vector<GradedTest*>& tests, const std::string& why, Marks& marks) {
  for (GradedTest* graded : tests) graded->finding = ungraded(why);
  std::erase(marks.notes, why);
  marks.notes.insert(marks.notes.begin(), why);
}

// Returns a package or header that this machine lacks, or "". The list may be a rule for make.
std::string missing_import(const Submission& submission, const Workspace& workspace,
                           const View& view) {
  const std::vector<std::string>& command = submission.language->list_imports;
  if (command.empty()) return "";
  const ToolResult list = workspace.run_confined(with_sources(command, submission.sources), view);
  if (list.end != ToolResult::End::succeeded) return "";
  std::istringstream names(list.output);
  for (std::string name; names >> name;) {
    if (name == "\\" || name.ends_with(':')) continue;
    for (std::string rest; name.ends_with('\\') && names >> rest;) {
      name.replace(name.size() - 1, 1, " " + rest);
    }
    std::error_code ignored;
    if (!exists(std::filesystem::path(workspace.folder()) / name, ignored)) return name;
  }
  return "";
}

// Returns whether the compiler's line has the phrase because it quotes a line of the submission.
bool quotes_submission(const std::string& line, const char* phrase, const Submission& submission) {
  for (const auto& [name, text] : submission.files) {
    std::istringstream lines(text);
    for (std::string own; std::getline(lines, own);) {
      if (own.find(phrase) != own.npos && line.find(without_blanks(own)) != line.npos) return true;
    }
  }
  return false;
}

// Only its messages show what a lab's own build command lacks. Returns that line, or "".
std::string reported_missing_import(const Submission& submission, const std::string& output) {
  std::istringstream lines(output);
  for (std::string line; std::getline(lines, line);) {
    for (const char* sign : {"No such file", "file not found", "no required module",
                             "cannot find package", " is not in ", " does not exist"}) {
      if (line.find(sign) != line.npos && !quotes_submission(line, sign, submission)) return line;
    }
  }
  return "";
}

bool needs_newer_standard(const Submission& submission, const Workspace& workspace,
                          const View& view) {
  const std::vector<std::string>& command = submission.language->newer_build;
  return !command.empty() &&
         workspace.run_confined(with_sources(command, submission.sources), view).end ==
             ToolResult::End::succeeded;
}

bool failed_to_build(const GradedTest* graded) {
  return graded->finding.rule.kind == RuleKind::build;
}

// Returns "" if any test shows that the program ran. A failure at the start is not worth shrinking.
std::string start_failure(const std::vector<GradedTest*>& failed) {
  std::string reason;
  for (const GradedTest* graded : failed) {
    const Finding& finding = graded->finding;
    if (finding.rule.kind == RuleKind::needs) continue;
    if (!is_listed(finding.rule.name, {"no_crash", "initializes"}) || finding.worth_shrinking)
      return "";
    if (reason.empty()) reason = finding.reason.substr(0, finding.reason.find('\n'));
  }
  return reason.empty() ? "the program may not have started; --reveal shows its error"
                        : "the program did not start: " + single_line(reason);
}

}  // namespace

void explain_losses(const Lab& lab, const Submission& submission, const Workspace& workspace,
                    const View& view, Marks& marks) {
  marks.notes.insert(marks.notes.begin(), submission.notes.begin(), submission.notes.end());
  std::vector<GradedTest*> failed;
  for (GradedTest& graded : marks.tests) {
    if (graded.finding.status == TestStatus::failed) failed.push_back(&graded);
  }
  if (failed.empty()) return;
  if (!submission.unread.empty()) {
    marks.notes.push_back("not read: " + listed_files(submission.unread));
  }
  if (!workspace.has_room()) return withhold_scores(failed, kWorkspaceIsFull, marks);
  if (submission.language == nullptr || submission.instead_of_run) return;
  if (const auto unbuilt = std::ranges::find_if(failed, failed_to_build); unbuilt != failed.end()) {
    if (needs_newer_standard(submission, workspace, view)) {
      return withhold_scores(failed, "the program needs a newer standard than the lab's", marks);
    }
    marks.missing_import = lab.build.empty()
                               ? missing_import(submission, workspace, view)
                               : reported_missing_import(submission, (*unbuilt)->finding.reason);
  }
  std::set<std::string> seen;
  for (const GradedTest* graded : failed) {
    const Finding& finding = graded->finding;
    if (!seen.insert(finding.reason).second) continue;
    const std::string why = version_doubt(lab, *submission.language, workspace, finding.reason,
                                          failed_to_build(graded));
    if (!why.empty()) return withhold_scores(failed, why, marks);
  }
}

void hold_doubtful_losses(const Lab& lab, const Submission& submission, Marks& marks) {
  std::vector<GradedTest*> failed;
  for (GradedTest& graded : marks.tests) {
    if (graded.test->runs_program() != lab.runs_program()) continue;
    if (graded.finding.score > 0 && !submission.may_have_later_version) return;
    if (graded.finding.status == TestStatus::failed) failed.push_back(&graded);
  }
  if (failed.empty()) return;
  if (submission.may_have_later_version) return withhold_scores(failed, submission.doubt, marks);
  const std::string cause = marks.missing_import.empty()
                                ? start_failure(failed)
                                : "the build lacks a library: " + single_line(marks.missing_import);
  for (const std::string& why : {submission.doubt, cause}) {
    if (!why.empty()) withhold_scores(failed, why, marks);
  }
}

}  // namespace ordain::grader
