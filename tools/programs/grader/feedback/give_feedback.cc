#include "tools/programs/grader/feedback/give_feedback.h"

#include <filesystem>
#include <map>

#include "tools/files/path_claims.h"
#include "tools/files/typed_command.h"
#include "tools/programs/grader/cluster_tests.h"
#include "tools/programs/grader/feedback/failure_groups.h"
#include "tools/programs/grader/feedback/feedback.h"
#include "tools/programs/grader/feedback/saved_feedback.h"

namespace ordain::grader {
namespace {

// The tests share a budget, so the smallest failure of each rule comes first.
std::vector<size_t> shrinking_order(const GradeOptions& options, const Marks& marks) {
  std::vector<size_t> out, others;
  for (const FailureGroup& group : group_failures(marks)) {
    out.push_back(group.smallest);
    others.insert(others.end(), group.others.begin(), group.others.end());
  }
  if (options.shows_each_test) out.insert(out.end(), others.begin(), others.end());
  return out;
}

// Every failure gets its trace before any is shrunk, so that an interrupt loses no feedback.
void add_feedback(const Grading& grading, const FeedbackContext& context,
                  const GradeOptions& options, Marks& marks) {
  ExampleOptions how = options.examples;
  how.lists_files = !context.has_course_secret;
  Examples examples(grading, context, std::move(how));
  std::map<size_t, Example> made;  // by index of the test
  for (size_t i = 0; i < marks.tests.size(); ++i) {
    GradedTest& graded = marks.tests[i];
    if (graded.finding.example.empty()) continue;
    grading.control.report({"tests explained", i, marks.tests.size()});
    made[i] = examples.make(*graded.test, graded.finding);
    graded.steps = made[i].steps;
  }
  if (options.on_verdict) options.on_verdict(marks);
  const std::vector<size_t> order = shrinking_order(options, marks);
  uint64_t done = 0;
  for (const size_t i : order) {
    grading.control.report({"failures shrunk", done++, order.size()});
    if (made.contains(i))
      examples.finish(*marks.tests[i].test, marks.tests[i].finding, true, made[i]);
  }
  for (size_t i = 0; i < marks.tests.size(); ++i) {
    GradedTest& graded = marks.tests[i];
    if (graded.finding.status == TestStatus::passed) continue;
    Example* example = made.contains(i) ? &made[i] : nullptr;
    if (example != nullptr) {
      if (example->run) examples.finish(*graded.test, graded.finding, false, *example);
      graded.repro = example->repro;
      graded.page = example->page;
    }
    graded.feedback = feedback_text(grading, context, *graded.test, graded.finding, example);
  }
}

bool is_same_entry(const std::string& one, const std::string& other) {
  std::error_code ignored;
  return std::filesystem::equivalent(one, other, ignored);
}

// Returns whether building the lab's folder gives the program that was graded.
bool grades_lab_folder(const Lab& lab, const GradeOptions& options) {
  const programs::ProgramCommand& command = options.program;
  if (!is_same_entry(lab.path, lab.file("lab.json")) || !command.environment.empty()) return false;
  if (!options.submission.empty()) return is_same_entry(options.submission, lab.file("."));
  const Language* language = find_language(lab.language);
  return language != nullptr && command.arguments.empty() &&
         is_same_entry(command.bin, lab.file(language->program()));
}

std::optional<std::string> lab_words(const Lab& lab, const GradeOptions& options) {
  if (options.for_student) return "";
  if (!grades_lab_folder(lab, options)) return std::nullopt;
  if (is_same_entry(".", lab.file("."))) return "";
  return " --lab " + shell_word(std::filesystem::path(lab.path).parent_path().string());
}

// Returns the folder, with its slash, from which a replay can run a program that the grader has
// built.
std::string replay_folder(const Lab& lab, const GradeOptions& options) {
  if (options.for_student || options.examples.folder.empty()) return "";
  if (is_same_entry(options.submission, lab.file("."))) return lab.file("");
  return program_copy(options.examples.folder, lab.name, resolved_path(options.submission)) + "/";
}

FeedbackContext feedback_context(const Lab& lab, const GradeOptions& options,
                                 const Prepared& prepared,
                                 const std::optional<StudentProgram>& program) {
  FeedbackContext out;
  out.for_student = options.for_student;
  out.lab_words = lab_words(lab, options);
  if (program) {
    out.program_folder = program->folder();
    out.program_words = program->words();
  }
  if (prepared.built != nullptr) {
    const Language& language = *prepared.built->language;
    out.program_folder = prepared.answers + "/";
    const std::string& folder = out.replay_folder = replay_folder(lab, options);
    if (program) out.program_words = program->words_in(prepared.answers, folder, language.run);
    out.build_command = folder.empty() || folder == "./" || !language.is_compiled()
                            ? language.typed_build
                            : "(cd " + shell_word(folder) + " && " + language.typed_build + ")";
  }
  const bool needs_bin =
      prepared.built == nullptr || (options.for_student && !builds_by_default(lab));
  const std::string bin = needs_bin ? out.program_words : "";
  if (lab.driver) {
    const std::string& driver = lab.driver->program;
    out.program_words.insert(
        0, " --driver " + shell_word(options.for_student ? driver : lab.file(driver)));
  }
  if (options.for_student) {
    out.grade_words = bin;
    return out;
  }
  if (!options.submission.empty())
    out.grade_words = " --submission " + shell_word(options.submission);
  if (options.reveal) out.grade_words += " --reveal";
  if (options.reveal && !options.secret_file.empty()) {
    out.grade_words += " --secret-file " + shell_word(options.secret_file);
  }
  if (options.reveal && lab.budget_factor > 1) {
    out.grade_words += " --budget-factor " + std::to_string(lab.budget_factor);
  }
  if (options.examples.no_shrink) out.grade_words += " --no-shrink";
  out.grade_words += bin;
  return out;
}

// The workspace is temporary, so the feedback's commands need a copy of the program.
void save_for_replay(const Lab& lab, const std::string& folder, const Prepared& prepared,
                     const Marks& marks, const Warn& warn) {
  if (folder == lab.file("")) return;
  const Submission& submission = *prepared.built;
  Files files;
  bool is_needed = false;
  for (const GradedTest& graded : marks.tests) {
    if (graded.repro.empty()) continue;
    is_needed = true;
    if (!graded.test->cluster.empty()) files.merge(cluster_files(lab, *graded.test));
  }
  if (is_needed) files.insert(submission.files.begin(), submission.files.end());
  replace_program_copy(std::filesystem::path(folder).parent_path(), files, prepared.products, warn);
}

}  // namespace

void give_feedback(const Grading& grading, const GradeOptions& options, const Prepared& prepared,
                   const std::optional<StudentProgram>& program, bool has_course_secret,
                   Marks& marks) {
  const Lab& lab = grading.lab;
  FeedbackContext context = feedback_context(lab, options, prepared, program);
  context.has_course_secret = has_course_secret;
  add_feedback(grading, context, options, marks);
  if (options.examples.folder.empty() || options.for_student) return;
  if (prepared.built != nullptr)
    save_for_replay(lab, context.replay_folder, prepared, marks, grading.control.warn);
  std::string owner = options.submission;
  if (owner.empty()) owner = program ? program->file() : prepared.answers;
  remove_stale_feedback(options.examples.folder, lab.name, resolved_path(owner).string(),
                        marks.tests, grading.control.warn);
}

}  // namespace ordain::grader
