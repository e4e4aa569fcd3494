#include "tools/programs/grader/saved_feedback.h"

#include <algorithm>
#include <filesystem>
#include <set>

#include "sim/base/hash.h"
#include "tools/files/file_kinds.h"
#include "tools/files/output_file.h"
#include "tools/files/warnings.h"

namespace ordain::grader {
namespace {

// The folder may be a student's, so the index must not lead the grader to any other file.
bool is_example_name(const std::string& name) {
  return name.find_first_of(std::string("/\0", 2)) == std::string::npos &&
         name.find_first_of("123456789") == 0 &&
         (name.ends_with(".json") || name.ends_with(".html"));
}

// A relative path stays valid if the student moves or copies the lab's folder.
std::string owner_of(const std::string& folder, const std::string& lab,
                     const std::string& submission) {
  std::error_code ignored;
  return lab + std::filesystem::proximate(submission, std::filesystem::absolute(folder), ignored)
                   .string();
}

}  // namespace

std::string program_copy(const std::string& folder, const std::string& lab,
                         const std::string& submission) {
  return std::filesystem::path(folder) /
         ("." + hex64(hash_of(owner_of(folder, lab, submission))).substr(0, 8));
}

void replace_program_copy(const std::string& path, const Files& files) {
  std::error_code ignored;
  std::filesystem::remove_all(path, ignored);
  try {
    if (!files.empty()) write_files(path, files);
  } catch (const InputError& error) {
    report_warning(error.what());
  }
}

void remove_stale_feedback(const std::string& folder, const std::string& lab,
                           const std::string& submission, const std::vector<GradedTest>& tests) {
  const std::string index = folder + "/.saved.json";
  const Value before = peek_json(index);
  std::map<std::string, std::set<std::string>> users;  // hashes of an owner and a test, by file
  for (size_t i = 0; i < before.keys.size(); ++i) {
    if (!is_example_name(before.keys[i].name)) continue;
    for (const Value& user : before.items[i].items) users[before.keys[i].name].insert(user.text);
  }
  std::error_code ignored;
  const std::string owner = owner_of(folder, lab, submission);
  for (const GradedTest& graded : tests) {
    const std::string user = hex64(hash_of(std::vector{owner, graded.test->name}));
    for (const std::filesystem::path path : {graded.repro, graded.page}) {
      if (!path.empty()) users[path.filename()].insert(user);
    }
    if (graded.finding.status != TestStatus::passed) continue;
    // Release 0.8 recorded the absolute path.
    const std::string old_user = hex64(hash_of(std::vector{lab + submission, graded.test->name}));
    for (auto& [name, each] : users) {
      each.erase(user);
      each.erase(old_user);
    }
  }
  if (users.empty()) return;
  Value after = Value::object();
  for (const auto& [name, each] : users) {
    const std::string path = folder + "/" + name;
    if (each.empty()) std::filesystem::remove(path, ignored);
    if (!std::filesystem::exists(path, ignored)) continue;
    after.set(name, Value::strings({each.begin(), each.end()}));
  }
  std::filesystem::remove(index, ignored);  // it may be a link
  if (after.keys.empty()) return;
  try {
    OutputFile file("--out", index);
    file.write(write_value(after));
    file.close();
  } catch (const InputError& error) {
    report_warning(error.what());
  }
}

}  // namespace ordain::grader
