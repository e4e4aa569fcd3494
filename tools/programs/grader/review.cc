#include "tools/programs/grader/review.h"

#include "sim/base/strings.h"
#include "sim/run/export/event_text.h"

namespace ordain::grader {
namespace {

// The feedback stays, because it shows the teacher what happened.
void withhold_scores(const std::vector<GradedTest*>& tests, const std::string& why, Marks& marks) {
  for (GradedTest* graded : tests) graded->finding = ungraded(why);
  std::erase(marks.notes, why);
  marks.notes.insert(marks.notes.begin(), why);
}

// Returns "" if any test shows that the program ran. A failure at the start is not worth shrinking.
std::string start_failure(const std::vector<GradedTest*>& failed) {
  std::string reason;
  for (const GradedTest* graded : failed) {
    const Finding& finding = graded->finding;
    if (finding.rule == "needs") continue;
    if (!is_listed(finding.rule, {"no_crash", "initializes"}) || finding.worth_shrinking) return "";
    if (reason.empty()) reason = finding.reason.substr(0, finding.reason.find('\n'));
  }
  return reason.empty() ? "the program may not have started; --reveal shows its error"
                        : "the program did not start: " + single_line(reason);
}

}  // namespace

void explain_losses(const Submission& submission, const Workspace& workspace, Marks& marks) {
  marks.notes = submission.notes;
  std::vector<GradedTest*> failed;
  for (GradedTest& graded : marks.tests) {
    if (graded.finding.status == TestStatus::failed) failed.push_back(&graded);
  }
  if (failed.empty()) return;
  if (!submission.unread.empty()) {
    marks.notes.push_back("not read: " + listed_files(submission.unread));
  }
  if (!workspace.has_room()) withhold_scores(failed, kWorkspaceIsFull, marks);
}

void hold_unearned_zero(const Lab& lab, const Submission& submission, Marks& marks) {
  std::vector<GradedTest*> failed;
  for (GradedTest& graded : marks.tests) {
    if (graded.test->runs_program() != lab.runs_program()) continue;
    if (graded.finding.score > 0) return;
    if (graded.finding.status == TestStatus::failed) failed.push_back(&graded);
  }
  if (failed.empty()) return;
  for (const std::string& why : {submission.doubt, start_failure(failed)}) {
    if (!why.empty()) withhold_scores(failed, why, marks);
  }
}

}  // namespace ordain::grader
