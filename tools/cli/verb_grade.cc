#include "tools/cli/verb_grade.h"

#include <memory>

#include "protocols/builtin.h"
#include "tools/api/save_failures.h"
#include "tools/cli/grade_report.h"
#include "tools/cli/options.h"
#include "tools/cli/page_file.h"
#include "tools/cli/program_options.h"
#include "tools/cli/progress.h"
#include "tools/process/interrupt.h"
#include "tools/programs/binding.h"

namespace ordain::cli {
namespace {

constexpr const char* kGradeExamples = R"(Examples:
  ordain grade lab.json --bin node.py
  ordain grade lab.json --bin node --part election
  ordain grade lab.json --submission alice --format json
  ordain grade lab.json --bin node --secret-file secret.txt --format gradescope

The same submission and secret always give the same output. Each lost point gets
feedback, with a repro and a page in the folder `feedback`.

Exit status: 0 full marks, 1 points lost, 2 bad input, 4 no points lost but some
not graded, 130 interrupted.)";

struct GradeArguments {
  std::string lab;
  ProgramOptions program;
  OutputOptions output;
  grader::GradeOptions grading;
  std::vector<std::string> hidden;
  std::string time_limit;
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
  add("--submission", grading.submission, "FOLDER",
      "where the answers are, if they are scenario files; default: the lab's folder");
  add("--part", grading.parts, "NAME", "grade only this part; repeatable");
  add("--test", grading.tests, "NAME", "grade only this test, by name or number; repeatable");
  add("--out", grading.examples.folder, "FOLDER",
      "the folder for repros and pages; default: feedback, and none for Gradescope");
  add("--secret-file", grading.secret_file, "FILE",
      "the course secret for hidden seeds; default: $ORDAIN_COURSE_SECRET, or a practice secret");
  verb.add_flag("--reveal", grading.reveal, "give full feedback on hidden seeds and tests too");
  add("--user", grading.user, "NAME", "as root, run the program as this user; default: nobody");
  add("--hide", arguments.hidden, "PATH", "hide this file or folder from the program; repeatable");
  add("--time-limit", arguments.time_limit, "DURATION",
      "stop after this much real time; the remaining tests are not graded");
  add("--build-log", grading.build_log, "FILE",
      "instead of --bin: the build failed, and this file has the errors")
      ->excludes("--bin");
  verb.add_option("--jobs,-j", grading.jobs, "worker processes; does not change the result")
      ->check(CLI::Range(1U, 256U))
      ->option_text("N");
  add_output_options(verb, arguments.output);
  verb.remove_option(verb.get_option("--format"));
  verb.add_option("--format", arguments.output.format, "text, json, junit or gradescope")
      ->check(CLI::IsMember({"text", "json", "junit", "gradescope"}))
      ->option_text("FORMAT");
}

// Warns once if the explorer has not been built.
auto feedback_page_maker() {
  return [available = true](const Scenario& scenario, const Registry& registry) mutable {
    try {
      if (!available) return std::string();
      const PageContent content = page_content(scenario, registry);
      return page_of_run(page_template("no page is saved", scenario, content), scenario,
                         scenario.seed, registry, content);
    } catch (const InputError& error) {
      available = false;
      write_lines(stderr, "warning", error.what());
      return std::string();
    }
  };
}

int grade_and_print(GradeArguments& arguments) {
  const OutputOptions& output = arguments.output;
  grader::GradeOptions& options = arguments.grading;
  const grader::Lab lab = grader::read_lab(arguments.lab, builtin_registry());
  const ProgramOptions& program = arguments.program;
  options.program = programs::program_command(program.bin, program.arguments, program.environment);
  options.program.hidden_paths = arguments.hidden;
  if (!arguments.time_limit.empty()) {
    options.time_limit = read_duration("--time-limit", arguments.time_limit);
  }
  std::optional<api::ReproFolder> tried;  // a folder that the user has named must be writable
  if (!options.examples.folder.empty()) tried.emplace(options.examples.folder);
  if (!tried && output.format != "gradescope") options.examples.folder = "feedback";
  options.examples.page = feedback_page_maker();
  catch_all_signals();  // the launcher has a folder to remove
  survive_failed_writes();
  ProgressDisplay display(output.quiet);
  options.control = display.control();
  const grader::Marks marks = grader::grade(builtin_registry(), lab, options);
  display.finish();
  const Palette palette = output.palette();
  write_to(stdout, output.format == "json"         ? marks_json(lab, marks)
                   : output.format == "junit"      ? marks_junit(lab, marks)
                   : output.format == "gradescope" ? marks_gradescope(marks)
                   : output.quiet                  ? marks_line(lab, marks, palette)
                                                   : marks_text(lab, marks, palette));
  return interrupted() ? kInterruptedStatus : static_cast<int>(marks.status());
}

}  // namespace

void add_grade_verb(CLI::App& app, int& status) {
  CLI::App* verb = app.add_subcommand("grade", "Grade a submission to a lab");
  verb->footer(kGradeExamples);
  auto arguments = std::make_shared<GradeArguments>();
  add_grade_options(*verb, *arguments);
  verb->callback([arguments, &status] { status = grade_and_print(*arguments); });
}

}  // namespace ordain::cli
