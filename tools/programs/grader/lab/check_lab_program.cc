#include "sim/base/strings.h"
#include "tools/files/path_claims.h"
#include "tools/process/lies_in.h"
#include "tools/programs/clusters/codecs.h"
#include "tools/programs/grader/lab/lab_checks.h"
#include "tools/programs/grader/submission/language_versions.h"
#include "tools/programs/grader/submission/languages.h"

namespace ordain::grader {
namespace {

class LabProgramChecker : LabChecker {
 public:
  using LabChecker::LabChecker;

  void check() {
    lab_.own_language = define_language(lab_);
    check_commands();
    check_versions();
    check_source_files();
    check_started_files();
  }

 private:
  void check_commands() {
    for (const auto& [at, words] : {std::pair("/build", &lab_.build), {"/run", &lab_.run}}) {
      if (!has(at, Value::Kind::array)) continue;
      if (words->empty() || words->front().empty() ||
          words->front().find(' ') != std::string::npos) {
        problem(at, "expected a program and its arguments, each as an element of the list");
      }
    }
    if (!lab_.build.empty() && lab_.build.front().find('/') != std::string::npos) {
      problem("/build/0", "expected a program in PATH", "",
              R"(for a script, write ["sh", "build.sh"])");
    }
    for (size_t i = 0; i < lab_.packages.size(); ++i) {
      if (clusters::is_word(lab_.packages[i], "+.-")) continue;
      problem("/packages/" + std::to_string(i), R"(expected a name for apt, such as "rustc")");
    }
    const Language* own = lab_.own_language.get();
    if (lab_.student_files.empty() &&
        (lab_.has_clusters() || (own != nullptr && own->sources.empty()))) {
      problem("", "the lab does not name the students' files", "", R"(add "student_files")");
    } else if (own != nullptr && own->run.empty() && lab_.needs_run_command()) {
      problem("", "the lab does not say how the program starts", "", R"(add "run")");
    } else if (!lab_.run.empty() && !lab_.needs_run_command()) {
      problem("/run", R"(only a test with a "scenario" uses this command)", "", "remove this key");
    }
  }

  void check_versions() {
    std::vector<std::string> names = language_names();
    if (lab_.own_language && !is_listed(lab_.own_language->name, names)) {
      names.push_back(lab_.own_language->name);
    }
    for (const auto& [name, version] : lab_.versions) {
      const std::string at = "/versions" + pointer_step(name);
      if (!is_listed(name, names)) {
        problem(at, "the lab has no such language", "one of: " + join(names, ", "),
                did_you_mean(name, names));
      } else if (name == "cpp") {
        problem(at, "the build command selects the version of C++", "", "remove this key");
      } else if (has(at, Value::Kind::string) && !is_version(version)) {
        problem(at, R"(expected a version such as "3.11")");
      }
    }
  }

  void check_source_files() {
    const std::vector<std::string>& students = lab_.student_files;
    for (size_t i = 0; i < students.size(); ++i) {
      const std::string at = "/student_files/" + std::to_string(i);
      const auto has_it = [&](const Language& each) {
        return each.is_source_or_header(students[i]);
      };
      if (!check_path(at)) continue;
      const std::filesystem::path path = students[i];
      if (path.has_parent_path() || !path.has_extension() ||
          !clusters::is_word(path.extension().string().substr(1), "+")) {
        problem(at, R"(expected a file without a folder, with a lower-case extension: "node.py")");
      } else if (!lab_.own_language && tree_.find("run") == nullptr &&
                 std::ranges::none_of(languages(), has_it)) {
        problem(at, "expected a Python, Go or C++ file", "",
                R"(for another language, add "run" and perhaps "build" to the lab)");
      }
    }
    for (size_t i = 0; i < lab_.given_files.size(); ++i) {
      check_teachers_file("/given_files/" + std::to_string(i), lab_.given_files[i]);
    }
    if (!lab_.driver) return;
    LabDriver& driver = *lab_.driver;
    check_teachers_file("/driver/program", driver.program);
    for (size_t i = 0; i < driver.files.size(); ++i) {
      check_teachers_file("/driver/files/" + std::to_string(i), driver.files[i]);
    }
  }

  // Only a build can create a source file that neither the students nor the lab supply.
  void check_started_files() {
    if (lab_.run.empty() || !lab_.build.empty() || lab_.student_files.empty()) return;
    const Language& language = *lab_.own_language;
    for (size_t i = 0; i < lab_.run.size(); ++i) {
      const std::string name = std::filesystem::path(lab_.run[i]).lexically_normal();
      if (!language.is_source(name) || name.find_first_of("/= ") != std::string::npos ||
          name == language.main_file || is_listed(name, lab_.student_files) ||
          is_listed(name, lab_.given_files)) {
        continue;
      }
      problem("/run/" + std::to_string(i), "a submission has no file " + to_json(name), "",
              R"(name one of "student_files", or add it to "given_files")");
    }
  }

  void check_teachers_file(const std::string& at, std::string& name) {
    if (!check_path(at)) return;
    name = std::filesystem::path(name).lexically_normal();
    const std::filesystem::path path = resolved_path(lab_.file(name));
    std::error_code ignored;
    if (is_listed(name, lab_.student_files)) {
      problem(at, R"(the file is also in "student_files")");
    } else if (!is_regular_file(path, ignored) || !lies_in(resolved_path(lab_.file(".")), path)) {
      problem(at, "the lab's folder has no such file", "", "copy the file into it");
    }
  }
};

}  // namespace

void check_lab_program(const Value& tree, Lab& lab, Reading& reading) {
  LabProgramChecker(tree, lab, reading).check();
}

}  // namespace ordain::grader
