#include "tools/programs/clusters/builds/surroundings.h"

#include <set>
#include <string>

namespace ordain::clusters {

namespace fs = std::filesystem;

namespace {

// Even `git status` rewrites the index, so the files at the top of a repository are private.
void share_repository(const fs::path& original, const fs::path& copy) {
  std::error_code error, ignored;
  if (!fs::is_directory(original, error)) return;
  fs::remove_all(copy);
  fs::create_directory(copy);
  for (fs::directory_iterator at(original, error), end; at != end; at.increment(error)) {
    const fs::path path = copy / at->path().filename();
    if (at->is_directory(ignored)) {
      fs::create_symlink(at->path(), path);
    } else if (at->is_regular_file(ignored)) {
      fs::copy_file(at->path(), path, ignored);
    }
  }
}

// A file that the build has put here stays, unless it would hide a real one.
void link_entries(const fs::path& original, const fs::path& copy, const std::string& except) {
  std::set<std::string> missing;
  std::error_code error;
  for (fs::directory_iterator at(original, error), end; at != end; at.increment(error))
    missing.insert(at->path().filename());
  missing.erase(except);
  for (const fs::directory_entry& entry : fs::directory_iterator(copy)) {
    if (entry.is_symlink() && missing.erase(entry.path().filename()) == 0) fs::remove(entry);
  }
  for (const std::string& name : missing) {
    fs::remove_all(copy / name);
    fs::create_symlink(original / name, copy / name);
  }
}

}  // namespace

fs::path place_of_copy(const fs::path& folder, const fs::path& project) {
  return folder / ".root" / project.relative_path();
}

void link_surroundings(const fs::path& folder, const fs::path& project) {
  fs::path original = project.root_path(), copy = place_of_copy(folder, original);
  fs::create_directory(copy);
  for (const fs::path& name : project.relative_path()) {
    link_entries(original, copy, name);
    if (name != ".git") share_repository(original / ".git", copy / ".git");
    original /= name;
    copy /= name;
    fs::create_directory(copy);
  }
  share_repository(original / ".git", copy / ".git");
}

}  // namespace ordain::clusters
