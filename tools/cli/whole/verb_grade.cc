// `ordain grade`: marks a submission to a lab.
#include <algorithm>

#include "protocols/builtin.h"
#include "sim/run/engine_version.h"
#include "tools/api/save_failures.h"
#include "tools/cli/options.h"
#include "tools/cli/options/program_options.h"
#include "tools/cli/options/shared_options.h"
#include "tools/cli/progress.h"
#include "tools/cli/reports/summary_files.h"
#include "tools/cli/whole/entry.h"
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

struct GradeCommand : Command {
  std::string lab;
  grader::GradeOptions grading;
  uint32_t budget_factor = 1;
  std::optional<Duration> time_limit;
  std::string class_folder, gradebook, gradebook_column;
};

void add_grade_options(CLI::App& verb, GradeCommand& arguments) {
  grader::GradeOptions& grading = arguments.grading;
  const auto add = [&](const char* name, auto& value, const char* word, const char* about) {
    return verb.add_option(name, value, about)->allow_extra_args(false)->option_text(word);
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
      "the course secret for hidden seeds; default: $ORDAIN_COURSE_SECRET, or without "
      "--class a practice secret");
  verb.add_flag("--reveal", grading.reveal, "give full feedback on hidden seeds and tests too");
  verb.add_flag("--no-shrink", grading.examples.no_shrink,
                "give feedback sooner, on longer runs; the marks are the same");
  verb.add_option("--budget-factor", arguments.budget_factor,
                  "multiply the searches and hidden seeds, for a final grading")
      ->check(CLI::Range(1U, grader::kLargestBudgetFactor))
      ->option_text("N");
  add("--user", grading.user, "NAME", "as root, run the program as this user; default: nobody");
  add_time(verb, "--time-limit", arguments.time_limit,
           "the real time for a submission (with --class: 30m); the remaining tests are not graded")
      ->option_text("DURATION");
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

Report grade_class(const Job& job, const grader::Lab& lab, const GradeCommand& arguments,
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
    return text_of(marks_document(lab, marks, {}), {}, Medium::file);
  };
  options.marks_json = [&](const grader::Marks& marks) {
    return json_line([&](JsonWriter& json) {
      write_marks(json, lab, marks);
      json.field("engine", kEngineVersion);
    });
  };
  options.on_row = [&](const grader::ClassTable& table, size_t row) {
    if (!output.quiet) display.note(class_row_line(table, row));
  };
  const grader::ClassTable table = grader::grade_class(builtin_registry(), lab, options);
  display.finish();
  Conclusion graded;  // lost points are no failure of a class
  if (table.needs_review()) graded.add({VerdictRule::limits});
  return make_report(output, interrupted() ? kInterruptedStatus : static_cast<int>(graded.status()),
                     class_text(table, job.palette), members_of(class_value(lab, table)));
}

Report grade(const Job& job, GradeCommand& arguments) {
  const OutputOptions& output = arguments.output;
  grader::GradeOptions& options = arguments.grading;
  grader::Lab lab = grader::read_lab(arguments.lab, builtin_registry(), job.warn);
  grader::multiply_budget(lab, arguments.budget_factor);
  const ProgramOptions& program = arguments.program;
  options.program = programs::program_command(program.bin, program.arguments, program.environment);
  options.jobs = jobs_or_default(options.jobs);
  if (arguments.time_limit) options.time_limit = *arguments.time_limit;
  catch_all_signals();  // the launcher has a folder to remove
  survive_failed_writes();
  ProgressDisplay display(output.quiet, job.warn);
  options.control = display.control();
  if (!arguments.class_folder.empty()) return grade_class(job, lab, arguments, display);
  std::optional<api::ReproFolder> tried;  // a folder that the user has named must be writable
  if (!options.examples.folder.empty()) tried.emplace(options.examples.folder);
  if (!tried && output.format != "gradescope") options.examples.folder = "feedback";
  options.for_student = options.examples.folder.empty();
  options.shows_each_test = output.format != "text";
  options.on_verdict = [&](const grader::Marks& scores) {
    if (output.format != "text" || output.quiet) return;
    display.finish();
    job.printer.stream(text_of(Document{marks_conclusion(lab, scores)}, job.palette));
    if (options.examples.no_shrink || interrupted()) return;
    display.note(shrinking_note(scores, job.palette));
  };
  const grader::Marks marks = grader::grade(builtin_registry(), lab, options);
  display.finish();
  Document document = marks_document(lab, marks, output.format == "text" ? job.palette : Palette());
  if (interrupted())
    document.conclusion.add({VerdictRule::completion, document.conclusion.summary});
  const Report out = job.report(document, [&](JsonWriter& json) { write_marks(json, lab, marks); });
  if (output.format == "junit")
    return {out.status, junit_of(job.printer.completed(out), lab.name, marks_suites(lab, marks))};
  return output.format == "gradescope" ? Report{out.status, marks_gradescope(marks)} : out;
}

}  // namespace

void add_grade_verb(Parser& parser) {
  auto [verb, command] =
      parser.add<PlainJob<grade, GradeCommand>>("grade", "Grade a submission to a lab");
  verb.footer(kGradeNotes);
  add_grade_options(verb, command);
}

}  // namespace ordain::cli
