#include "tools/programs/grader/grade_class.h"

#include <sys/file.h>

#include <cerrno>
#include <cstdio>
#include <filesystem>

#include "sim/base/hash.h"
#include "sim/explore/campaign/worker_pool.h"
#include "sim/platform/platform.h"
#include "tools/files/file_kinds.h"
#include "tools/files/output_file.h"
#include "tools/files/path_claims.h"
#include "tools/files/read_file.h"
#include "tools/files/warnings.h"
#include "tools/process/lies_in.h"
#include "tools/programs/grader/class_download.h"
#include "tools/programs/grader/cluster_tests.h"
#include "tools/programs/grader/earlier_marks.h"
#include "tools/programs/grader/gradebook.h"
#include "tools/programs/grader/review.h"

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
        table_{blank_marks(lab, options.each), {}, fs::path(options.out) / kTableFile},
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
    const bool has_gradebook = !options_.gradebook.empty();
    if (has_gradebook) fill_gradebook(lab_, options_, table_);  // reports its errors early
    const auto lock = claim_grades_folder(lab_, options_);
    require_no_lesser_grading(lab_, table_.blank, options_.out);
    table_.earlier = set_table_aside(table_.path);
    replace_file(table_.path, table_.csv());
    grade_rows();
    drop_redundant_table(table_);
    if (has_gradebook && !options_.each.control.stopped()) {
      const FilledGradebook& filled =
          table_.gradebook.emplace(fill_gradebook(lab_, options_, table_));
      replace_file(filled.path, filled.bytes);
    }
    return table_;
  }

 private:
  void list_class() {
    download_ = read_class_download(
        lab_, options_.folder, {lab_.path, options_.out, options_.each.secret_file}, options_.each);
    for (const ClassMember& member : download_.members) table_.rows.push_back(member.row);
    table_.system = download_.system;
    table_.place = download_.place;
  }

  void grade_rows() {
    PoolTasks tasks;
    tasks.count = static_cast<uint32_t>(table_.rows.size());
    tasks.work = [&](uint32_t i) { return grade_in_new_process(download_.members[i]); };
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
    const Workspace workspace(each.user, {}, shared_.folder());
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
    write_files(folder, submission.files);
    fs::create_directories(folder);
    each.examples.folder = folder / kFeedbackFolder;
    std::vector<std::string>& hidden = each.program.hidden_paths;
    hidden.insert(hidden.end(), {options_.folder, options_.out});
    if (download_.unpacked) hidden.push_back(download_.unpacked->folder());
    if (!options_.gradebook.empty()) hidden.push_back(options_.gradebook);
    each.for_student = true;
    each.jobs = 1;
    each.control = {};
    each.time_limit =
        each.time_limit.value_or(std::min(kSubmissionTime * lab_.budget_factor, kWorkerTime));
    Marks marks = grade_submission(registry_, lab_, each, submission, workspace);
    hold_unearned_zero(lab_, submission, marks);
    replace_file(folder / kMarksFile, options_.marks_json(marks));
    replace_file(folder / kFeedbackFile, options_.feedback_text(marks));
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
  ClassTable table_;
  ClassDownload download_;
  Workspace shared_;
  std::vector<std::string> inputs_;  // of every submission's mark
  bool has_warned_ = false;
};

}  // namespace

ClassTable grade_class(const Registry& registry, const Lab& lab, const ClassOptions& options) {
  return ClassGrader(registry, lab, options).grade_all();
}

}  // namespace ordain::grader
