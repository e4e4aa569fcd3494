#include "tools/programs/grader/class/earlier_marks.h"

#include <algorithm>
#include <filesystem>
#include <fstream>
#include <set>
#include <sstream>

#include "sim/base/utf8.h"
#include "tools/files/file_kinds.h"
#include "tools/files/own_files.h"
#include "tools/process/file_hash.h"

namespace ordain::grader {
namespace {

namespace fs = std::filesystem;

// Returns the marks of one student's marks.json that this grading cannot replace, or "".
std::string marks_at_risk(const Lab& lab, const Marks& blank, const Value& saved) {
  const Value* tests = saved.find("tests");
  if (tests == nullptr) return "";
  for (const LabTest& test : lab.tests) {
    const bool has_mark = std::any_of(tests->items.begin(), tests->items.end(), [&](auto& each) {
      const Value *name = each.find("name"), *score = each.find("score");
      return name != nullptr && name->text == test.name && score != nullptr && !score->text.empty();
    });
    if (!has_mark) continue;
    if (std::none_of(blank.tests.begin(), blank.tests.end(),
                     [&](const GradedTest& each) { return each.test == &test; })) {
      return "marks for the test " + to_json(test.name) + ", which this grading leaves out";
    }
    const Value* factor = saved.find("budget_factor");
    if (factor != nullptr && parse_u64(factor->text).value_or(1) > lab.budget_factor) {
      return "marks from --budget-factor " + factor->text + ", and this grading has a smaller one";
    }
  }
  return "";
}

// Returns whether a line of ClassTable::csv() has a cell in the column "score". A cell has no line
// break. A line of another form counts as a score, so that its table is kept.
bool has_score(std::string_view line) {
  constexpr size_t kScoreColumn = 2;
  std::vector<std::string> cells(1);
  bool is_quoted = false;
  for (const char c : line) {
    if (c == '"') {
      is_quoted = !is_quoted;
    } else if (c == ',' && !is_quoted) {
      cells.emplace_back();
    } else {
      cells.back() += c;
    }
  }
  return cells.size() <= kScoreColumn || !cells[kScoreColumn].empty();
}

}  // namespace

void require_no_lesser_grading(const Lab& lab, const Marks& blank, const std::string& folder) {
  std::error_code error;
  for (fs::directory_iterator each(folder, error), end; !error && each != end;
       each.increment(error)) {
    const std::string marks = marks_at_risk(lab, blank, peek_json(each->path() / kMarksFile));
    if (marks.empty()) continue;
    throw InputError("--out " + folder, Problem{"", "the folder has " + marks, "",
                                                "choose another folder, such as --out trial"});
  }
}

void start_table(ClassTable& table) {
  OutputFile file("--out", table.path);
  file.write(table.csv());
  file.flush();
  if (std::error_code ignored; fs::is_regular_file(table.path, ignored)) {
    fs::path copy = table.path;
    for (int i = 1; !copy_as_backup(table.path, copy); ++i) {
      copy.replace_filename("earlier-" + std::to_string(i) + ".csv");
    }
    if (is_own_file(table.path)) stamp_as_own(copy);
    table.earlier = copy;
  }
  file.close();
  stamp_as_own(table.path);
}

void drop_redundant_table(ClassTable& table, const Warn& warn) {
  if (table.earlier.empty()) return;
  if (hash_of_file(table.earlier) == hash_of_file(table.path)) stamp_as_own(table.earlier);
  if (!is_own_file(table.earlier)) return warn(backup_warning(table.path, table.earlier));
  std::set<std::string> lines;
  std::istringstream now(table.csv().substr(kUtf8Mark.size()));
  for (std::string line; std::getline(now, line);) lines.insert(line);
  std::ifstream earlier(table.earlier);
  for (std::string line; std::getline(earlier, line);) {
    if (line.starts_with(kUtf8Mark)) line.erase(0, kUtf8Mark.size());
    if (has_score(line) && !lines.contains(line)) return;
  }
  if (remove_if_own(table.earlier)) table.earlier.clear();
}

void write_feedback_text(const std::string& path, const std::string& text, const Warn& warn) {
  std::error_code ignored;
  bool is_annotated = fs::is_regular_file(path, ignored) && !is_own_file(path);
  std::ifstream saved(is_annotated ? path : "");
  std::istringstream lines(text);
  for (std::string line, old; is_annotated && std::getline(lines, line);) {
    is_annotated = false;
    while (!is_annotated && std::getline(saved, old)) is_annotated = old.starts_with(line);
  }
  if (!is_annotated || fs::file_size(path, ignored) == text.size())
    write_own_file("--out", path, text, warn);
}

std::vector<std::string> backups_in(const std::string& folder) {
  std::vector<std::string> out;
  std::error_code error;
  for (fs::recursive_directory_iterator at(folder, error), end; !error && at != end;
       at.increment(error)) {
    if (is_backup_name(at->path())) out.push_back(to_valid_utf8(at->path().string()));
  }
  std::sort(out.begin(), out.end());
  return out;
}

}  // namespace ordain::grader
