#include "tools/programs/grader/grade.h"

#include <algorithm>
#include <chrono>
#include <filesystem>

#include "protocols/maelstrom/registration.h"
#include "sim/base/strings.h"
#include "sim/core/node_error.h"
#include "tools/files/read_file.h"
#include "tools/programs/grader/cluster_tests.h"
#include "tools/programs/grader/driver_program.h"
#include "tools/programs/grader/feedback/give_feedback.h"
#include "tools/programs/grader/grading_order.h"
#include "tools/programs/grader/lab/lab_program.h"
#include "tools/programs/grader/review.h"
#include "tools/programs/grader/submission/build_submission.h"
#include "tools/programs/grader/submission/language_versions.h"
#include "tools/programs/grader/submission/student_program.h"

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

StudentProgram start_program(const Lab& lab, const GradeOptions& options, const View& view) {
  if (options.program.bin.empty()) {
    const Language* language = find_language(lab.language);
    std::string advice = "add --bin " + (language != nullptr ? language->program() : "PROGRAM");
    if (language != nullptr && language->is_compiled()) {
      advice += ", after `" + language->typed_build + "`";
    }
    throw InputError(lab.path, Problem{"", "this lab grades a program", "",
                                       advice + "; --submission and --class build it for you"});
  }
  programs::ProgramCommand command = options.program;
  std::error_code ignored;
  if (command.bin == "node" && command.arguments.empty() &&
      !std::filesystem::exists(command.bin, ignored)) {  // PATH would lead to Node.js
    throw InputError("--bin node", Problem{"", "there is no such file", "", "build it first"});
  }
  view.confine(command);
  return prepare_student_program(std::move(command), options.user);
}

std::string isolation_warning(const std::string& why_not_isolated) {
  if (why_not_isolated.empty()) return "";
  return "the program runs as your own user, so a hostile one might read the secret or the "
         "hidden tests (" +
         why_not_isolated + ")";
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

// Returns null, and leaves the tests without a score, if a cluster cannot start.
std::unique_ptr<LabClusters> bind_clusters(const Lab& lab, const GradeOptions& options,
                                           const std::shared_ptr<ProgramMeter>& meter,
                                           Prepared& prepared) {
  if (prepared.built == nullptr) {
    throw InputError("--bin", Problem{"", "this lab's cluster files name the program", "",
                                      "leave it out, or use --submission"});
  }
  auto out = std::make_unique<LabClusters>(lab, options.user, prepared.answers, prepared.view);
  try {
    for (const GradedTest& graded : selected_tests(lab, options)) {
      if (!graded.test->cluster.empty()) out->bind(*graded.test, meter);
    }
    return out;
  } catch (const InputError& error) {
    prepared.instead_of_run =
        ungraded("the cluster cannot start: " + error.problems().front().message);
  } catch (const RunAborted& error) {
    prepared.instead_of_run = ungraded(error.what());
  }
  return nullptr;
}

Marks grade_prepared(const Registry& registry, const Lab& lab, const GradeOptions& options,
                     Prepared prepared) {
  const api::Control control = with_time_limit(options);
  const std::string secret = read_course_secret(options.secret_file);
  Marks marks = blank_marks(lab, options);
  bool runs_program = false, runs_cluster = false, has_hidden = !secret.empty();
  for (const GradedTest& graded : marks.tests) {
    runs_program |= graded.test->runs_program() && graded.test->cluster.empty();
    runs_cluster |= !graded.test->cluster.empty();
    has_hidden |= graded.test->visibility != Visibility::visible;
  }
  const auto meter = std::make_shared<ProgramMeter>();
  meter->stop = control.stop;
  std::optional<StudentProgram> program;
  std::optional<Registry> with_program;
  if (runs_program && !prepared.instead_of_run) {
    program = start_program(lab, options, prepared.view);
    if (prepared.built == nullptr) warn_of_version(lab, *program, control.warn);
    const auto driver =
        lab.driver ? metered(driver_launcher(lab.file(lab.driver->program)), meter) : nullptr;
    with_program.emplace(registry).replace(
        maelstrom::protocol(metered(program->launcher, meter), driver));
  } else if (!lab.runs_program() && !options.program.bin.empty()) {
    throw InputError("--bin", Problem{"", "this lab grades scenario files, and runs no program", "",
                                      "leave it out"});
  }
  std::unique_ptr<LabClusters> bound;
  if (runs_cluster && !prepared.instead_of_run)
    bound = bind_clusters(lab, options, meter, prepared);
  if (has_hidden && (program || bound)) {
    marks.isolation_warning =
        isolation_warning(program ? program->why_not_isolated : bound->account().why_not_isolated);
  }
  if (!marks.isolation_warning.empty()) control.warn({marks.isolation_warning});
  const Grading grading{lab,
                        with_program ? *with_program : registry,
                        SecretChoices(secret, lab),
                        *meter,
                        prepared.answers,
                        options.reveal,
                        control,
                        bound ? &bound->registries() : nullptr};
  run_tests(grading, {options.jobs, prepared.instead_of_run, options.control.stop}, marks.tests);
  for (const GradedTest& graded : marks.tests) {
    if (graded.finding.caveat.empty() || !grading.shows(*graded.test)) continue;
    marks.notes.push_back("the test " + to_json(graded.test->name) + " passed, but " +
                          graded.finding.caveat);
  }
  give_feedback(grading, options, prepared, program, !secret.empty(), marks);
  return marks;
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
  Conclusion out;
  for (const GradedTest& graded : tests) {
    if (graded.finding.status == TestStatus::failed) out.add({VerdictRule::properties});
    if (graded.finding.status == TestStatus::not_graded) out.add({VerdictRule::limits});
  }
  return out.status();
}

Marks blank_marks(const Lab& lab, const GradeOptions& options) {
  Marks out{selected_tests(lab, options), false, ""};
  if (!read_course_secret(options.secret_file).empty()) return out;
  for (const GradedTest& graded : out.tests) out.practice |= graded.test->uses_secret();
  return out;
}

Marks grade(const Registry& registry, const Lab& lab, const GradeOptions& options) {
  const bool is_built = !options.program.bin.empty() || !options.build_log.empty();
  std::string path = options.submission;
  if (path.empty() && !is_built && builds_by_default(lab))
    path = std::filesystem::path(lab.file(".")).lexically_normal();
  std::error_code ignored;
  if (!path.empty() && !is_built && std::filesystem::exists(path, ignored)) {
    GradeOptions timed = options;
    timed.submission = path;
    timed.control = with_time_limit(options);  // the limit includes the build
    const Workspace workspace(options.user, timed.control.stop);
    const Submission submission = arrange_submission(lab, read_upload(lab, {{path}}, workspace));
    if (submission.language != nullptr)
      warn_of_version(lab, *submission.language, workspace, options.control.warn);
    return grade_submission(registry, lab, timed, submission, workspace);
  }
  if (!path.empty() && !std::filesystem::is_directory(path, ignored)) {
    throw InputError(
        "--submission",
        Problem{"", to_json(path) + (is_built ? " is not a folder" : " does not exist"), "",
                "name the folder that has the student's files"});
  }
  Prepared prepared{path.empty() ? lab.file(".") : path, view_of_submission(lab, options, "")};
  if (!options.build_log.empty()) {
    prepared.instead_of_run = build_failure(read_file(options.build_log, ~uint64_t{0}));
  }
  return grade_prepared(registry, lab, options, prepared);
}

Marks grade_submission(const Registry& registry, const Lab& lab, GradeOptions options,
                       const Submission& submission, const Workspace& workspace) {
  workspace.write(submission.files);
  Prepared prepared{workspace.folder(), view_of_submission(lab, options, workspace.folder()),
                    submission.instead_of_run};
  if (const Language* language = submission.language;
      language != nullptr && !prepared.instead_of_run) {
    const std::vector<std::string> sources = workspace.entries();
    prepared.instead_of_run = build_submission(submission, workspace, prepared.view);
    prepared.products = workspace.entries();
    std::erase_if(prepared.products, [&](const auto& name) { return is_listed(name, sources); });
    prepared.built = &submission;
    set_run_command(*language, workspace, options.program);
  }
  Marks marks = grade_prepared(registry, lab, options, prepared);
  explain_losses(lab, submission, workspace, prepared.view, marks);
  return marks;
}

}  // namespace ordain::grader
