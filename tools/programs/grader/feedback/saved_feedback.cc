#include "tools/programs/grader/feedback/saved_feedback.h"

#include <algorithm>
#include <filesystem>
#include <set>

#include "sim/base/hash.h"
#include "tools/files/file_kinds.h"
#include "tools/files/output_file.h"
#include "tools/files/own_files.h"
#include "tools/library/new/project.h"
#include "tools/process/file_text.h"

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

void add_own_files(const std::string& folder, const Files& files, const Warn& warn) {
  namespace fs = std::filesystem;
  std::error_code ignored;
  for (const auto& [name, text] : files) {
    fs::path path = folder;
    for (const fs::path& part : fs::path(name)) {
      if (!fs::is_directory(fs::symlink_status(path, ignored))) vacate_path(path, warn);
      path /= part;
    }
    if (fs::is_symlink(path, ignored) || fs::file_size(path, ignored) != text.size() ||
        read_bytes(path, text.size() + 1) != text) {
      vacate_path(path, warn);
      write_new_file({path, text});
    }
    stamp_as_own(path);
  }
}

void replace_program_copy(const std::string& path, const Files& files,
                          const std::vector<std::string>& built, const Warn& warn) {
  std::error_code ignored;
  if (!std::filesystem::is_symlink(path, ignored)) {
    for (const std::string& name : built) std::filesystem::remove_all(path + "/" + name, ignored);
  }
  remove_own_files(path);
  try {
    add_own_files(path, files, warn);
  } catch (const InputError& error) {
    warn({error.what()});
  }
}

void remove_stale_feedback(const std::string& folder, const std::string& lab,
                           const std::string& submission, const std::vector<GradedTest>& tests,
                           const Warn& warn) {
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
    for (auto& [name, each] : users) each.erase(user);
  }
  if (users.empty()) return;
  Value after = Value::object();
  for (const auto& [name, each] : users) {
    const std::string path = folder + "/" + name;
    if (each.empty()) remove_if_own(path);
    if (each.empty() || !std::filesystem::exists(path, ignored)) continue;
    after.set(name, Value::strings({each.begin(), each.end()}));
  }
  std::filesystem::remove(index, ignored);  // it may be a link
  if (after.keys.empty()) return;
  try {
    OutputFile file("--out", index);
    file.write(write_value(after));
    file.close();
  } catch (const InputError& error) {
    warn({error.what()});
  }
}

}  // namespace ordain::grader
