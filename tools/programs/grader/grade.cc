#include "tools/programs/grader/grade.h"

#include <unistd.h>

#include <algorithm>
#include <chrono>
#include <filesystem>

#include "protocols/maelstrom/registration.h"
#include "sim/base/utf8.h"
#include "tools/files/path_claims.h"
#include "tools/files/read_file.h"
#include "tools/files/warnings.h"
#include "tools/programs/grader/feedback.h"
#include "tools/programs/grader/run_tests.h"
#include "tools/programs/grader/student_program.h"

namespace ordain::grader {
namespace {

void require_names(const std::string& option, const std::vector<std::string>& given,
                   const std::vector<std::string>& known, const std::string& allowed) {
  for (const std::string& name : given) {
    if (std::count(known.begin(), known.end(), name) > 0) continue;
    throw InputError(option, Problem{"", "the lab has no " + option.substr(2) + " " + to_json(name),
                                     allowed, did_you_mean(name, known)});
  }
}

std::vector<GradedTest> selected_tests(const Lab& lab, const GradeOptions& options) {
  const auto has = [](const std::vector<std::string>& names, const std::string& name) {
    return std::count(names.begin(), names.end(), name) > 0;
  };
  std::vector<std::string> parts, names;
  std::vector<GradedTest> out;
  for (const LabTest& test : lab.tests) {
    if (!test.part.empty() && !has(parts, test.part)) parts.push_back(test.part);
    const std::string number = std::to_string(test.number);
    names.insert(names.end(), {test.name, number});
    const bool all = options.parts.empty() && options.tests.empty();
    if (all || has(options.parts, test.part) || has(options.tests, test.name) ||
        has(options.tests, number)) {
      out.push_back({&test});
    }
  }
  require_names("--part", options.parts, parts,
                parts.empty() ? "it has no parts" : "one of: " + join(parts, ", "));
  require_names("--test", options.tests, names,
                "give a test's name, or a number from 1 to " + std::to_string(lab.tests.size()));
  return out;
}

StudentProgram start_program(const Lab& lab, const GradeOptions& options) {
  if (options.program.bin.empty()) {
    throw InputError(lab.path,
                     Problem{"", "this lab grades a program", "",
                             lab.language == "go"       ? "add --bin node, after `go build -o node`"
                             : lab.language == "python" ? "add --bin node.py"
                                                        : "add --bin PROGRAM"});
  }
  programs::ProgramCommand command = options.program;
  std::error_code ignored;
  if (command.bin == "node" && command.arguments.empty() &&
      !std::filesystem::exists(command.bin, ignored)) {  // PATH would lead to Node.js
    throw InputError("--bin node", Problem{"", "there is no such file", "", "build it first"});
  }
  std::vector<std::string>& hidden = command.hidden_paths;
  for (const LabTest& test : lab.tests) hidden.push_back(lab.file(test.scenario_file));
  if (!options.examples.folder.empty()) hidden.push_back(options.examples.folder);
  for (const std::string& path : {lab.path, options.secret_file, std::string("/dev/stdout")}) {
    if (std::filesystem::is_regular_file(path, ignored)) hidden.push_back(resolved_path(path));
  }
  return prepare_student_program(std::move(command), options.user);
}

std::string isolation_warning(const StudentProgram& program, const std::string& secret_file) {
  if (!program.why_not_isolated.empty()) {
    return "the program runs as your own user, so a hostile one might read the secret or the "
           "hidden tests (" +
           program.why_not_isolated + ")";
  }
  bool is_readable = false;
  if (!secret_file.empty() && !is_stream(secret_file)) {
    const std::string path = resolved_path(secret_file);
    runner::run_as(program.command.user, [&] { is_readable = access(path.c_str(), R_OK) == 0; });
  }
  return is_readable ? "the program's user has permission to read the secret file; run chmod 600"
                     : "";
}

// Compilers report the first error first.
std::string build_error_text(const std::string& file) {
  constexpr size_t kKeptBytes = 2000;
  constexpr int kKeptLines = 9;
  const std::string log = to_valid_utf8(read_file(file, ~uint64_t{0}).substr(0, kKeptBytes));
  std::string out = "the submission could not be built:\n";
  int lines = 0;
  for (size_t i = 0; i < log.size() && lines < kKeptLines; ++i) {
    out += log[i];
    lines += log[i] == '\n' ? 1 : 0;
  }
  return out;
}

api::Control with_time_limit(const GradeOptions& options) {
  api::Control out = options.control;
  if (!options.time_limit) return out;
  using Clock = std::chrono::steady_clock;
  out.stop = [stop = out.stop, limit = options.time_limit->ns, start = Clock::now()] {
    return (stop && stop()) || Clock::now() - start >= std::chrono::nanoseconds(limit);
  };
  return out;
}

void add_feedback(const Grading& grading, const FeedbackContext& context, ExampleOptions options,
                  Marks& marks) {
  options.lists_files = !context.has_course_secret;
  Examples examples(grading, std::move(options));
  for (GradedTest& graded : marks.tests) {
    const Finding& finding = graded.finding;
    if (finding.status == TestStatus::passed) continue;
    grading.control.report({"tests explained", graded.test->number, 0});
    std::optional<Example> example;
    if (!finding.example.empty()) {
      example = examples.make(*graded.test, finding);
      graded.repro = example->repro;
      graded.page = example->page;
    }
    graded.feedback =
        feedback_text(grading, context, *graded.test, finding, example ? &*example : nullptr);
  }
}

template <class Amount>
Hundredths total_of(const std::vector<GradedTest>& tests, Amount amount) {
  Hundredths out = 0;
  for (const GradedTest& graded : tests) out += amount(graded);
  return out;
}

}  // namespace

Hundredths Marks::score() const {
  return total_of(tests, [](const GradedTest& each) { return each.finding.score; });
}

Hundredths Marks::max_score() const {
  return total_of(tests, [](const GradedTest& each) { return each.test->points; });
}

Hundredths Marks::not_graded() const {
  return total_of(tests, [](const GradedTest& each) {
    return each.finding.status == TestStatus::not_graded ? each.test->points : 0;
  });
}

api::Status Marks::status() const {
  api::Status out = api::Status::passed;
  for (const GradedTest& graded : tests) {
    if (graded.finding.status == TestStatus::failed) return api::Status::failed;
    if (graded.finding.status == TestStatus::not_graded) out = api::Status::undecided;
  }
  return out;
}

Marks grade(const Registry& registry, const Lab& lab, const GradeOptions& options) {
  const api::Control control = with_time_limit(options);
  const std::string secret = read_course_secret(options.secret_file);
  Marks marks{selected_tests(lab, options), false, ""};
  bool runs_program = false, has_hidden = !secret.empty();
  for (const GradedTest& graded : marks.tests) {
    runs_program |= graded.test->runs_program();
    has_hidden |= graded.test->visibility != Visibility::visible;
    marks.practice |= secret.empty() && graded.test->uses_secret();
  }
  std::error_code ignored;
  if (!options.submission.empty() && !std::filesystem::is_directory(options.submission, ignored)) {
    throw InputError("--submission", Problem{"", to_json(options.submission) + " is not a folder",
                                             "", "name the folder that has the answers"});
  }
  const auto meter = std::make_shared<ProgramMeter>();
  meter->stop = control.stop;
  FeedbackContext context{"", "", !secret.empty()};
  std::optional<Registry> with_program;
  RunTestsOptions how{options.jobs, "", options.control.stop};
  if (runs_program && !options.build_log.empty()) {
    how.build_error = build_error_text(options.build_log);
  } else if (runs_program) {
    const StudentProgram program = start_program(lab, options);
    with_program.emplace(registry).replace(maelstrom::protocol(metered(program.launcher, meter)));
    context.program_words = program.words();
    context.program_folder = program.folder();
    if (has_hidden) marks.isolation_warning = isolation_warning(program, options.secret_file);
    if (!marks.isolation_warning.empty()) report_warning(marks.isolation_warning);
  } else if (!lab.runs_program() && !options.program.bin.empty()) {
    report_warning("--bin is ignored: this lab grades scenario files");
  }
  const Grading grading{lab,
                        with_program ? *with_program : registry,
                        SecretChoices(secret, lab),
                        *meter,
                        options.submission.empty() ? lab.file(".") : options.submission,
                        options.reveal,
                        control};
  run_tests(grading, how, marks.tests);
  add_feedback(grading, context, options.examples, marks);
  return marks;
}

}  // namespace ordain::grader
