#include "tools/programs/grader/review.h"

#include <set>
#include <sstream>

#include "sim/base/strings.h"
#include "sim/run/export/event_text.h"
#include "tools/programs/grader/language_versions.h"

namespace ordain::grader {
namespace {

// The feedback stays, because it shows the teacher what happened.
void withhold_scores(const std::vector<GradedTest*>& tests, const std::string& why, Marks& marks) {
  for (GradedTest* graded : tests) graded->finding = ungraded(why);
  std::erase(marks.notes, why);
  marks.notes.insert(marks.notes.begin(), why);
}

// Returns the compiler's line about a package or header that this machine lacks, or "".
std::string missing_library(const std::string& compiler_output) {
  std::istringstream lines(compiler_output);
  for (std::string line; std::getline(lines, line);) {
    for (const char* sign : {"No such file", "file not found", "no required module",
                             "cannot find package", " is not in ", " does not exist"}) {
      if (line.find(sign) != line.npos) return "the build lacks a library: " + single_line(line);
    }
  }
  return "";
}

// Returns "" if any test shows that the program ran. A failure at the start is not worth shrinking.
std::string start_failure(const std::vector<GradedTest*>& failed) {
  std::string reason;
  for (const GradedTest* graded : failed) {
    const Finding& finding = graded->finding;
    if (finding.rule == "needs") continue;
    if (finding.rule == "build") return missing_library(finding.reason);
    if (!is_listed(finding.rule, {"no_crash", "initializes"}) || finding.worth_shrinking) return "";
    if (reason.empty()) reason = finding.reason.substr(0, finding.reason.find('\n'));
  }
  return reason.empty() ? "the program may not have started; --reveal shows its error"
                        : "the program did not start: " + single_line(reason);
}

}  // namespace

void explain_losses(const Lab& lab, const Submission& submission, const Workspace& workspace,
                    Marks& marks) {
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
  std::set<std::string> seen;
  for (const GradedTest* graded : failed) {
    const Finding& finding = graded->finding;
    if (!seen.insert(finding.reason).second) continue;
    const std::string why = version_doubt(lab, *submission.language, workspace, finding.reason,
                                          finding.rule == "build");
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
  for (const std::string& why : {submission.doubt, start_failure(failed)}) {
    if (!why.empty()) withhold_scores(failed, why, marks);
  }
}

}  // namespace ordain::grader
