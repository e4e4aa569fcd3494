#include "tools/programs/grader/grade_class.h"

#include <sys/file.h>

#include <cerrno>
#include <cstdio>
#include <filesystem>
#include <set>

#include "sim/base/hash.h"
#include "sim/explore/campaign/worker_pool.h"
#include "sim/platform/platform.h"
#include "tools/files/file_kinds.h"
#include "tools/files/output_file.h"
#include "tools/files/path_claims.h"
#include "tools/files/read_file.h"
#include "tools/files/warnings.h"
#include "tools/process/lies_in.h"
#include "tools/programs/grader/cluster_tests.h"

namespace ordain::grader {
namespace {

namespace fs = std::filesystem;

constexpr const char* kTableFile = "grades.csv";
constexpr const char* kStateFolder = ".ordain";
constexpr Duration kSubmissionTime = seconds(1'800), kWorkerTime = seconds(86'400);

void replace_file(const fs::path& path, const std::string& text) {
  OutputFile file("--out", path);
  file.write(text);
  file.close();
}

// Returns "alice" for the folder alice, and for the files alice.py and alice.tar.gz.
std::string student_name(const fs::path& entry) {
  std::error_code ignored;
  if (fs::is_directory(entry, ignored)) return entry.filename();
  return entry.stem().extension() == ".tar" ? entry.stem().stem() : entry.stem();
}

std::vector<ClassRow> list_class(const Lab& lab, const ClassOptions& options) {
  std::set<fs::path> entries;
  std::multiset<std::string> names{kTableFile};
  std::error_code error;
  for (fs::directory_iterator each(options.folder, error), end; !error && each != end;
       each.increment(error)) {
    bool is_submission = !is_clutter(each->path().filename());
    for (const std::string& own : {lab.path, options.out, options.each.secret_file}) {
      is_submission &= own.empty() || !lies_in(resolved_path(each->path()), resolved_path(own));
    }
    if (!is_submission || each->path().filename() == kTableFile) continue;
    entries.insert(each->path());
    for (const std::string& name :
         std::set<std::string>{student_name(*each), each->path().filename()}) {
      names.insert(name);
    }
  }
  if (error || entries.empty()) {
    throw InputError("--class " + options.folder,
                     Problem{"", error ? error.message() : "the folder has no submissions", "",
                             "name a folder with one folder, archive or file for each student"});
  }
  std::vector<ClassRow> rows;
  for (const fs::path& entry : entries) {
    const std::string name = student_name(entry), whole = entry.filename();
    rows.push_back({names.count(name) == 1 ? name : whole, whole});
  }
  return rows;
}

// Grading replaces subfolders, so it takes only an empty folder or one with this lab's grades.
// Returns the lock that keeps a second grading out.
std::shared_ptr<std::FILE> claim_grades_folder(const Lab& lab, const ClassOptions& options) {
  const auto refuse = [&](const std::string& message) {
    throw InputError("--out " + options.out, Problem{"", message, "", "choose another folder"});
  };
  const fs::path out = resolved_path(options.out), marker = out / kStateFolder / ".lab";
  for (const std::string& input : {options.folder, lab.path}) {
    if (lies_in(out, resolved_path(input))) refuse("the folder contains " + input);
  }
  std::error_code error;
  if (!fs::exists(marker, error)) {
    if (fs::exists(out, error) && !fs::is_empty(out, error)) refuse("it already has other files");
    fs::create_directories(marker.parent_path(), error);
    if (error) refuse(error.message());
    fs::permissions(marker.parent_path(), fs::perms::owner_all, error);
    replace_file(marker, write_value(Value::object().with(lab.name, Value::boolean(true))));
  }
  if (peek_json(marker).find(lab.name) == nullptr) refuse("it has the grades of another lab");
  std::FILE* file = std::fopen(marker.c_str(), "r+e");
  if (file == nullptr) refuse("it is not writable");
  std::shared_ptr<std::FILE> lock(file, [](std::FILE* each) { std::fclose(each); });
  if (flock(fileno(file), LOCK_EX | LOCK_NB) != 0 && errno == EWOULDBLOCK) {
    refuse("another `ordain grade` is writing to it");
  }
  return lock;
}

class ClassGrader {
 public:
  ClassGrader(const Registry& registry, const Lab& lab, const ClassOptions& options)
      : registry_(registry),
        lab_(lab),
        options_(options),
        table_{blank_marks(lab, options.each), list_class(lab, options),
               fs::path(options.out) / kTableFile},
        shared_(options.each.user),
        inputs_{read_file(lab.path, kMaxFileBytes),
                read_course_secret(options.each.secret_file),
                hash_of_file(platform::own_executable()),
                options.each.reveal ? "reveal" : "",
                options.each.user,
                std::to_string(lab.budget_factor),
                to_json(options.each.program.hidden_paths)} {
    for (const GradedTest& each : table_.blank.tests) {
      inputs_.push_back(each.test->name + write_value_inline(each.test->scenario.tree));
      if (!each.test->cluster.empty())
        inputs_.push_back(hex64(hash_of(cluster_files(lab, *each.test))));
    }
    if (lab_files(lab).empty()) return;
    if (const std::string why = runner::why_unavailable(); !why.empty()) {
      throw InputError("--class", Problem{"", "programs cannot run here: " + why, "", ""});
    }
  }

  ClassTable grade_all() {
    const auto lock = claim_grades_folder(lab_, options_);
    replace_file(table_.path, table_.csv());
    PoolTasks tasks;
    tasks.count = static_cast<uint32_t>(table_.rows.size());
    tasks.work = [&](uint32_t i) { return grade_in_new_process(table_.rows[i]); };
    tasks.stop = options_.each.control.stop;
    tasks.progress = [&](uint32_t done) {
      options_.each.control.report({"submissions", done, table_.rows.size()});
    };
    tasks.is_last = [&, next = size_t{0}](const WorkResult& result) mutable {
      enter(next++, result);
      return false;
    };
    for (const WorkResult& result : run_forked(tasks, {options_.each.jobs, kWorkerTime})) {
      if (table_.rows[result.number].status == RowStatus::pending) enter(result.number, result);
    }
    return table_;
  }

 private:
  fs::path folder_of(const ClassRow& row) const { return fs::path(options_.out) / row.name; }
  fs::path state_of(const ClassRow& row) const {
    return fs::path(options_.out) / kStateFolder / hex64(hash_of(row.name));
  }

  void enter(size_t number, const WorkResult& result) {
    ClassRow& row = table_.rows[number];
    row.read(read_json(answer_of(row, result), "a worker's result"));
    if (!row.warning.empty() && !std::exchange(has_warned_, true)) report_warning(row.warning);
    replace_file(table_.path, table_.csv());
    if (options_.on_row) options_.on_row(table_, number);
  }

  std::string answer_of(const ClassRow& row, const WorkResult& result) const {
    if (result.end == WorkResult::End::answered) return result.answer;
    return give_up(row, "the grader's process ended: " + result.answer);
  }

  void forget(const ClassRow& row) const {
    std::error_code ignored;
    fs::remove(state_of(row), ignored);
    fs::remove_all(folder_of(row), ignored);
  }

  std::string give_up(ClassRow row, const std::string& why) const {
    forget(row);
    row.status = RowStatus::not_graded;
    row.notes = why;
    try {
      write_files(folder_of(row), {{kFeedbackFile, "NOT GRADED: " + why + "\n"}});
    } catch (const InputError&) {
      row.notes += "; no feedback could be saved";
    }
    return write_value(row.to_value());
  }

  // A worker takes many submissions, but the runner remembers the files of all its programs.
  std::string grade_in_new_process(const ClassRow& row) const {
    PoolTasks one;
    one.count = 1;
    one.work = [&](uint32_t) {
      try {
        return write_value(reuse_or_grade(row).to_value());
      } catch (const std::exception& error) {
        return give_up(row, error.what());
      }
    };
    return answer_of(row, run_forked(one, {1, kWorkerTime}).at(0));
  }

  std::string hash_of_inputs(const Submission& submission) const {
    std::vector<std::string> all = inputs_;
    all.insert(all.end(), submission.notes.begin(), submission.notes.end());
    for (const auto& [path, text] : submission.files) all.insert(all.end(), {path, text});
    if (submission.instead_of_run) all.push_back(submission.instead_of_run->reason);
    if (submission.language != nullptr) {
      for (const std::string& tool : submission.language->tools()) {
        all.push_back(hash_of_file(shared_.find_tool(tool)));
      }
    }
    return hex64(hash_of(all));
  }

  ClassRow reuse_or_grade(ClassRow row) const {
    GradeOptions each = options_.each;
    const Workspace workspace(each.user, {}, shared_.folder());
    each.submission = fs::path(options_.folder) / row.submission;
    const Submission submission =
        arrange_submission(lab_, read_upload(lab_, each.submission, workspace));
    const std::string hash = hash_of_inputs(submission);
    const fs::path folder = folder_of(row);
    const Value state = peek_json(state_of(row));
    const Value* saved = state.find(hash);
    if (saved != nullptr && fs::exists(folder / kFeedbackFile) && row.read(*saved)) {
      row.is_reused = true;
      return row;
    }
    forget(row);
    write_files(folder, submission.files);
    fs::create_directories(folder);
    each.examples.folder = folder / kFeedbackFolder;
    std::vector<std::string>& hidden = each.program.hidden_paths;
    hidden.insert(hidden.end(), {options_.folder, options_.out});
    each.for_student = true;
    each.jobs = 1;
    each.control = {};
    each.time_limit = each.time_limit.value_or(kSubmissionTime * lab_.budget_factor);
    const Marks marks = grade_submission(registry_, lab_, each, submission, workspace);
    replace_file(folder / kMarksFile, options_.marks_json(marks));
    replace_file(folder / kFeedbackFile, options_.feedback_text(marks));
    row.set_marks(marks);
    if (submission.language != nullptr) row.language = submission.language->name;
    // A failed build is tried again, since a full disk looks like a compiler's error.
    if (row.status != RowStatus::graded) return row;
    replace_file(state_of(row), write_value(Value::object().with(hash, row.to_value())));
    return row;
  }

  const Registry& registry_;
  const Lab& lab_;
  const ClassOptions& options_;
  ClassTable table_;
  Workspace shared_;
  std::vector<std::string> inputs_;  // of every submission's mark
  bool has_warned_ = false;
};

}  // namespace

ClassTable grade_class(const Registry& registry, const Lab& lab, const ClassOptions& options) {
  return ClassGrader(registry, lab, options).grade_all();
}

}  // namespace ordain::grader
