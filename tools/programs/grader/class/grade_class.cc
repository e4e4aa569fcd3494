#include "tools/programs/grader/class/grade_class.h"

#include <sys/file.h>

#include <cerrno>
#include <cstdio>
#include <filesystem>

#include "sim/base/hash.h"
#include "sim/base/strings.h"
#include "sim/explore/campaign/worker_pool.h"
#include "sim/platform/platform.h"
#include "tools/files/file_kinds.h"
#include "tools/files/output_file.h"
#include "tools/files/own_files.h"
#include "tools/files/path_claims.h"
#include "tools/files/read_file.h"
#include "tools/process/lies_in.h"
#include "tools/programs/grader/class/class_download.h"
#include "tools/programs/grader/class/earlier_marks.h"
#include "tools/programs/grader/class/gradebook.h"
#include "tools/programs/grader/cluster_tests.h"
#include "tools/programs/grader/feedback/saved_feedback.h"
#include "tools/programs/grader/review.h"
#include "tools/programs/grader/submission/language_versions.h"

namespace ordain::grader {
namespace {

namespace fs = std::filesystem;

constexpr const char* kTableFile = "grades.csv";
constexpr const char* kStateFolder = ".ordain";
constexpr Duration kSubmissionTime = seconds(1'800), kWorkerTime = seconds(86'400);

// For the files of the state folder, which no teacher edits.
void replace_file(const fs::path& path, const std::string& text) {
  OutputFile file("--out", path);
  file.write(text);
  file.close();
}

// Grading replaces subfolders, so it takes only an empty folder or one with this lab's grades.
// Returns the lock that keeps a second grading out.
std::shared_ptr<std::FILE> claim_grades_folder(const Lab& lab, const ClassOptions& options) {
  const auto refuse = [&](const std::string& message) {
    throw InputError("--out " + options.out, Problem{"", message, "", "choose another folder"});
  };
  const fs::path out = resolved_path(options.out), marker = out / kStateFolder / ".lab";
  for (const std::string& input : {options.folder, lab.path, options.gradebook}) {
    if (!input.empty() && lies_in(out, resolved_path(input)))
      refuse("the folder contains " + input);
  }
  std::error_code error;
  if (!fs::exists(marker, error)) {
    if (fs::exists(out, error) && !fs::is_empty(out, error)) refuse("it already has other files");
    fs::create_directories(marker.parent_path(), error);
    if (error) refuse(error.message());
    replace_file(marker, write_value(Value::object().with(lab.name, Value::boolean(true))));
  }
  if (peek_json(marker).find(lab.name) == nullptr) refuse("it has the grades of another lab");
  fs::permissions(out, fs::perms::group_all | fs::perms::others_all, fs::perm_options::remove,
                  error);
  std::FILE* file = std::fopen(marker.c_str(), "r+e");
  if (file == nullptr) refuse("it is not writable");
  std::shared_ptr<std::FILE> lock(file, [](std::FILE* each) { std::fclose(each); });
  if (flock(fileno(file), LOCK_EX | LOCK_NB) != 0 && errno == EWOULDBLOCK) {
    refuse("another `ordain grade` is writing to it");
  }
  return lock;
}

// A student copies the feedback folder into the lab, where it must not replace what tests use.
Files without_test_files(const Lab& lab, Files files) {
  std::vector<std::string> paths = lab.driver_files();
  for (const LabTest& test : lab.tests) {
    if (test.runs_program()) paths.push_back(fs::path(test.scenario_file).lexically_normal());
    if (test.cluster.empty()) continue;
    for (const auto& [path, text] : cluster_files(lab, test)) paths.push_back(path);
  }
  for (const std::string& path : paths) {
    if (!is_listed(path, lab.given_files)) files.erase(path);
  }
  return files;
}

class ClassGrader {
 public:
  ClassGrader(const Registry& registry, const Lab& lab, const ClassOptions& options)
      : registry_(registry),
        lab_(lab),
        options_(options),
        table_{blank_marks(lab, options.each), {}, fs::path(options.out) / kTableFile},
        shared_(options.each.user),
        inputs_{read_file(lab.path, kMaxFileBytes),
                read_course_secret(options.each.secret_file),
                hash_of_file(platform::own_executable()),
                options.each.reveal ? "reveal" : "",
                options.each.user,
                std::to_string(lab.budget_factor)} {
    if (table_.blank.practice) {
      throw InputError("--secret-file",
                       Problem{"", "a class's marks need a course secret", "", kMakeSecret});
    }
    for (const GradedTest& each : table_.blank.tests) {
      inputs_.push_back(each.test->name + write_value_inline(each.test->scenario.tree));
      if (!each.test->cluster.empty())
        inputs_.push_back(hex64(hash_of(cluster_files(lab, *each.test))));
    }
    for (const std::string& path : lab.driver_files())
      inputs_.push_back(hash_of_file(lab.file(path)));
    if (lab_files(lab).empty()) return;
    if (const std::string why = runner::why_unavailable(); !why.empty()) {
      throw InputError("--class", Problem{"", "programs cannot run here: " + why, "", ""});
    }
  }

  ClassTable grade_all() {
    if (!shared_.has_room()) {
      throw InputError("--class", Problem{"", kWorkspaceIsFull, "", "free space, or set TMPDIR"});
    }
    list_class();
    if (gradebook_) gradebook_->fill(table_, members_, "");  // reports its errors early
    const auto lock = claim_grades_folder(lab_, options_);
    require_no_lesser_grading(lab_, table_.blank, options_.out);
    start_table(table_);
    grade_rows();
    write_own_file("--out", table_.path, table_.csv(), warn_);
    drop_redundant_table(table_, warn_);
    for (const Language& each : languages_of(lab_)) {
      const auto uses_it = [&](const ClassRow& row) { return row.language == each.name; };
      if (std::ranges::any_of(table_.rows, uses_it)) warn_of_version(lab_, each, shared_, warn_);
    }
    if (gradebook_ && !options_.each.control.stopped()) {
      const fs::path computed = fs::path(options_.out) / kStateFolder / "gradebook";
      const FilledGradebook& filled =
          table_.gradebook.emplace(gradebook_->fill(table_, members_, computed));
      write_own_file("--out", filled.path, filled.bytes, warn_);
      replace_file(computed, filled.computed);
      if (const size_t selected = table_.blank.tests.size(); selected < lab_.tests.size()) {
        warn_({"the gradebook's marks count only " + std::to_string(selected) + " of the lab's " +
               std::to_string(lab_.tests.size()) +
               " tests; for the whole lab, leave out --test and --part"});
      }
    }
    table_.kept = backups_in(options_.out);
    return table_;
  }

 private:
  void list_class() {
    download_ = read_class_download(
        lab_, options_.folder, {lab_.path, options_.out, options_.each.secret_file}, options_.each);
    if (!options_.gradebook.empty()) {
      gradebook_.emplace(lab_, options_, table_.blank.max_score()).match(download_.entries);
    }
    members_ = group_entries(lab_, download_.entries);
    for (const ClassMember& member : members_) table_.rows.push_back(member.row);
    table_.system = download_.system();
    table_.hidden = download_.hidden;
    table_.place = download_.place;
  }

  void grade_rows() {
    PoolTasks tasks;
    tasks.count = static_cast<uint32_t>(table_.rows.size());
    tasks.work = [&](uint32_t i) { return grade_in_new_process(members_[i]); };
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
  }

  fs::path folder_of(const ClassRow& row) const { return fs::path(options_.out) / row.name; }
  fs::path state_of(const ClassRow& row) const {
    return fs::path(options_.out) / kStateFolder / hex64(hash_of(row.name));
  }

  void enter(size_t number, const WorkResult& result) {
    ClassRow& row = table_.rows[number];
    row.read(read_json(answer_of(row, result), "a worker's result"));
    if (!row.warning.empty() && !std::exchange(has_warned_, true)) warn_({row.warning});
    constexpr size_t kMostUpdates = 50;  // each takes time for all rows
    if (number % (1 + table_.rows.size() / kMostUpdates) == 0) {
      write_own_file("--out", table_.path, table_.csv(), warn_);
    }
    if (options_.on_row) options_.on_row(table_, number);
  }

  std::string answer_of(const ClassRow& row, const WorkResult& result) const {
    if (result.end == WorkResult::End::answered) return result.answer;
    return give_up(row, "the grader's process ended: " + result.answer);
  }

  void forget(const ClassRow& row) const {
    std::error_code ignored;
    fs::remove(state_of(row), ignored);
    remove_own_files(folder_of(row));
    if (!fs::is_directory(fs::symlink_status(folder_of(row), ignored)))
      vacate_path(folder_of(row), warn_);
    fs::create_directory(folder_of(row), ignored);
  }

  std::string give_up(ClassRow row, const std::string& why) const {
    row.status = RowStatus::not_graded;
    row.notes = why;
    try {
      forget(row);
      vacate_path(folder_of(row) / kMarksFile, warn_);
      write_feedback_text(folder_of(row) / kFeedbackFile, "NOT GRADED: " + why + "\n", warn_);
    } catch (const InputError&) {
      row.notes += "; no feedback could be saved";
    }
    return write_value(row.to_value());
  }

  // A worker takes many submissions, but the runner remembers the files of all its programs.
  std::string grade_in_new_process(const ClassMember& member) const {
    const ClassRow& row = member.row;
    if (!member.problem.empty()) return give_up(row, member.problem);
    PoolTasks one;
    one.count = 1;
    one.work = [&](uint32_t) {
      try {
        return write_value(reuse_or_grade(row, member.parts).to_value());
      } catch (const std::exception& error) {
        return give_up(row, error.what());
      }
    };
    return answer_of(row, run_forked(one, {1, kWorkerTime}).at(0));
  }

  std::string hash_of_inputs(const Submission& submission) const {
    std::vector<std::string> all = inputs_;
    all.insert(all.end(), submission.notes.begin(), submission.notes.end());
    all.insert(all.end(), {submission.doubt, listed_files(submission.unread)});
    for (const auto& [path, text] : submission.files) all.insert(all.end(), {path, text});
    if (submission.instead_of_run) all.push_back(submission.instead_of_run->reason);
    if (submission.language != nullptr) {
      for (const std::string& tool : submission.language->tools()) {
        all.push_back(hash_of_file(shared_.find_tool(tool)));
      }
    }
    return hex64(hash_of(all));
  }

  ClassRow reuse_or_grade(ClassRow row, const std::vector<UploadPart>& parts) const {
    GradeOptions each = options_.each;
    const Workspace workspace(each.user, {}, &shared_);
    each.submission = parts.front().path;
    const Submission submission = arrange_submission(lab_, read_upload(lab_, parts, workspace));
    const std::string hash = hash_of_inputs(submission);
    const fs::path folder = folder_of(row);
    const Value state = peek_json(state_of(row));
    const Value* saved = state.find(hash);
    if (saved != nullptr && fs::exists(folder / kFeedbackFile) && row.read(*saved)) {
      row.is_reused = true;
      return row;
    }
    forget(row);
    add_own_files(folder, without_test_files(lab_, submission.files), warn_);
    each.examples.folder = folder / kFeedbackFolder;
    each.private_paths = {options_.folder, options_.out, options_.gradebook};
    each.for_student = true;
    each.jobs = 1;
    each.control = {.warn = warn_};
    each.time_limit =
        each.time_limit.value_or(std::min(kSubmissionTime * lab_.budget_factor, kWorkerTime));
    Marks marks = grade_submission(registry_, lab_, each, submission, workspace);
    hold_doubtful_losses(lab_, submission, marks);
    write_own_file("--out", folder / kMarksFile, options_.marks_json(marks), warn_);
    write_feedback_text(folder / kFeedbackFile, options_.feedback_text(marks), warn_);
    row.set_marks(marks);
    if (submission.language != nullptr) row.language = submission.language->name;
    // A failed build is tried again, since the teacher may have installed a library.
    if (row.status != RowStatus::graded) return row;
    replace_file(state_of(row), write_value(Value::object().with(hash, row.to_value())));
    return row;
  }

  const Registry& registry_;
  const Lab& lab_;
  const ClassOptions& options_;
  const Warn& warn_ = options_.each.control.warn;
  ClassTable table_;
  ClassDownload download_;
  std::optional<Gradebook> gradebook_;
  std::vector<ClassMember> members_;
  Workspace shared_;
  std::vector<std::string> inputs_;  // of every submission's mark
  bool has_warned_ = false;
};

}  // namespace

ClassTable grade_class(const Registry& registry, const Lab& lab, const ClassOptions& options) {
  return ClassGrader(registry, lab, options).grade_all();
}

}  // namespace ordain::grader
