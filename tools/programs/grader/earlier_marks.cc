#include "tools/programs/grader/earlier_marks.h"

#include <algorithm>
#include <filesystem>
#include <fstream>

#include "tools/files/file_kinds.h"

namespace ordain::grader {
namespace {

namespace fs = std::filesystem;

// Returns the marks of one student's marks.json that this grading cannot replace, or "".
std::string marks_at_risk(const Lab& lab, const Marks& blank, const Value& saved) {
  const Value *tests = saved.find("tests"), *practice = saved.find("practice");
  if (tests == nullptr || practice == nullptr) return "";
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
    if (blank.practice && !practice->flag && test.uses_secret()) {
      return "marks from a course secret, and this grading has no --secret-file";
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

std::string set_table_aside(const std::string& path) {
  std::error_code error;
  if (!fs::is_regular_file(path, error)) return "";
  fs::path aside = path;
  for (int i = 1; fs::exists(aside, error); ++i) {
    aside.replace_filename("earlier-" + std::to_string(i) + ".csv");
  }
  fs::rename(path, aside, error);
  if (error) throw InputError(path, Problem{"", error.message(), "", "choose another --out"});
  return aside;
}

void drop_redundant_table(ClassTable& table) {
  const std::string now = "\n" + table.csv();
  std::ifstream earlier(table.earlier);
  if (!earlier) return;
  for (std::string line; std::getline(earlier, line);) {
    if (has_score(line) && now.find("\n" + line + "\n") == now.npos) return;
  }
  std::error_code ignored;
  fs::remove(std::exchange(table.earlier, ""), ignored);
}

}  // namespace ordain::grader
