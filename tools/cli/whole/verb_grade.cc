#include "tools/cli/whole/verb_grade.h"

#include <algorithm>
#include <memory>

#include "protocols/builtin.h"
#include "tools/api/save_failures.h"
#include "tools/cli/options.h"
#include "tools/cli/options/program_options.h"
#include "tools/cli/options/shared_options.h"
#include "tools/cli/progress.h"
#include "tools/cli/whole/grade_report.h"
#include "tools/process/interrupt.h"
#include "tools/programs/binding.h"
#include "tools/programs/grader/class/grade_class.h"

namespace ordain::cli {
namespace {

constexpr const char* kGradeNotes =
    R"(On one machine, a submission and a secret always give the same marks. Each lost
point gets feedback, with a repro and a page in the folder `feedback`. --class
writes grades/grades.csv and a folder for each student; run it again to resume.

Exit status: 0 full marks, 1 points lost, 2 bad input, 4 no points lost but some
not graded, 130 interrupted. With --class, 0 means that every submission has a
mark, and 4 that some need review.)";

struct GradeArguments {
  std::string lab;
  ProgramOptions program;
  OutputOptions output;
  grader::GradeOptions grading;
  std::vector<std::string> hidden;
  uint32_t budget_factor = 1;
  std::string time_limit;
  std::string class_folder, gradebook, gradebook_column;
};

std::string no_empty_value(const std::string& text) {
  return text.empty() ? "the value is empty" : "";
}

void add_grade_options(CLI::App& verb, GradeArguments& arguments) {
  grader::GradeOptions& grading = arguments.grading;
  const auto add = [&](const char* name, auto& value, const char* word, const char* about) {
    return verb.add_option(name, value, about)
        ->allow_extra_args(false)
        ->check(no_empty_value)
        ->option_text(word);
  };
  verb.add_option("LAB", arguments.lab, "the lab.json, or its folder")->required();
  add_bin_options(verb, arguments.program);
  add("--submission", grading.submission, "PATH",
      "one student's folder, archive or file, which Ordain completes and builds");
  add("--class", arguments.class_folder, "PATH",
      "grade a folder or archive of submissions, as from Canvas or Moodle")
      ->excludes("--bin", "--submission");
  add("--gradebook", arguments.gradebook, "FILE",
      "match the class to this CSV export or roster, and fill the marks into a copy")
      ->needs("--class");
  add("--gradebook-column", arguments.gradebook_column, "NAME",
      "the column for the marks; default: the one that names the lab")
      ->needs("--gradebook");
  add("--part", grading.parts, "NAME", "grade only this part; repeatable");
  add("--test", grading.tests, "NAME", "grade only this test, by name or number; repeatable");
  add("--out", grading.examples.folder, "FOLDER",
      "the folder for repros and pages; default: feedback, grades for --class, and none for "
      "Gradescope");
  add("--secret-file", grading.secret_file, "FILE",
      "the course secret for hidden seeds; default: $ORDAIN_COURSE_SECRET, or a practice secret");
  verb.add_flag("--reveal", grading.reveal, "give full feedback on hidden seeds and tests too");
  verb.add_flag("--no-shrink", grading.examples.no_shrink,
                "give feedback sooner, on longer runs; the marks are the same");
  verb.add_option("--budget-factor", arguments.budget_factor,
                  "multiply the searches and hidden seeds, for a final grading")
      ->check(CLI::Range(1U, grader::kLargestBudgetFactor))
      ->option_text("N");
  add("--user", grading.user, "NAME", "as root, run the program as this user; default: nobody");
  add("--hide", arguments.hidden, "PATH", "hide this file or folder from the program; repeatable");
  add("--time-limit", arguments.time_limit, "DURATION",
      "the real time for a submission (with --class: 30m); the remaining tests are not graded");
  add("--build-log", grading.build_log, "FILE",
      "instead of --bin: the build failed, and this file has the errors")
      ->excludes("--bin", "--class");
  add_jobs_option(verb, grading.jobs);
  add_output_options(verb, arguments.output);
  verb.remove_option(verb.get_option("--format"));
  verb.add_option("--format", arguments.output.format, "text, json, junit or gradescope")
      ->check(CLI::IsMember({"text", "json", "junit", "gradescope"}))
      ->option_text("FORMAT");
}

int grade_class_and_print(const grader::Lab& lab, const GradeArguments& arguments,
                          ProgressDisplay& display) {
  const OutputOptions& output = arguments.output;
  if (output.format != "text" && !output.json()) {
    throw InputError("--format", Problem{"", output.format + " is for one submission",
                                         "with --class: text, json", ""});
  }
  const std::string& out = arguments.grading.examples.folder;
  grader::ClassOptions options{arguments.class_folder, out.empty() ? "grades" : out,
                               arguments.grading};
  options.gradebook = arguments.gradebook;
  options.column = arguments.gradebook_column;
  options.feedback_text = [&](const grader::Marks& marks) {
    return marks_text(lab, marks, Palette());
  };
  options.marks_json = [&](const grader::Marks& marks) { return marks_json(lab, marks); };
  options.on_row = [&](const grader::ClassTable& table, size_t row) {
    if (!output.quiet) display.note(class_row_line(table, row));
  };
  const grader::ClassTable table = grader::grade_class(builtin_registry(), lab, options);
  display.finish();
  write_to(stdout, output.json() ? class_json(lab, table) : class_text(table, output.palette()));
  if (interrupted()) return kInterruptedStatus;
  Conclusion graded;  // lost points are no failure of a class
  if (table.needs_review()) graded.add({VerdictRule::limits});
  return static_cast<int>(graded.status());
}

int grade_and_print(GradeArguments& arguments) {
  const OutputOptions& output = arguments.output;
  grader::GradeOptions& options = arguments.grading;
  grader::Lab lab = grader::read_lab(arguments.lab, builtin_registry());
  grader::multiply_budget(lab, arguments.budget_factor);
  const ProgramOptions& program = arguments.program;
  options.program = programs::program_command(program.bin, program.arguments, program.environment);
  options.jobs = jobs_or_default(options.jobs);
  options.program.hidden_paths = arguments.hidden;
  if (!arguments.time_limit.empty()) {
    options.time_limit = read_duration("--time-limit", arguments.time_limit);
  }
  catch_all_signals();  // the launcher has a folder to remove
  survive_failed_writes();
  ProgressDisplay display(output.quiet);
  options.control = display.control();
  if (!arguments.class_folder.empty()) return grade_class_and_print(lab, arguments, display);
  std::optional<api::ReproFolder> tried;  // a folder that the user has named must be writable
  if (!options.examples.folder.empty()) tried.emplace(options.examples.folder);
  if (!tried && output.format != "gradescope") options.examples.folder = "feedback";
  options.for_student = options.examples.folder.empty();
  options.shows_each_test = output.format != "text";
  const Palette palette = output.palette();
  options.on_verdict = [&](const grader::Marks& scores) {
    if (output.format != "text") return;
    display.finish();
    write_to(stdout, marks_line(lab, scores, palette));
    std::fflush(stdout);
    if (output.quiet || options.examples.no_shrink || interrupted()) return;
    display.note(shrinking_note(scores, palette));
  };
  const grader::Marks marks = grader::grade(builtin_registry(), lab, options);
  display.finish();
  write_to(stdout, output.format == "json"         ? marks_json(lab, marks)
                   : output.format == "junit"      ? marks_junit(lab, marks)
                   : output.format == "gradescope" ? marks_gradescope(marks)
                   : output.quiet                  ? ""
                                                   : marks_details(lab, marks, palette));
  return interrupted() ? kInterruptedStatus : static_cast<int>(marks.status());
}

}  // namespace

void add_grade_verb(CLI::App& app, int& status) {
  CLI::App* verb = app.add_subcommand("grade", "Grade a submission to a lab");
  verb->footer(kGradeNotes);
  auto arguments = std::make_shared<GradeArguments>();
  add_grade_options(*verb, *arguments);
  verb->callback([arguments, &status] { status = grade_and_print(*arguments); });
}

}  // namespace ordain::cli
