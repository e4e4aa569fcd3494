#include "tools/programs/runner/files/hidden_paths.h"

#include <algorithm>
#include <filesystem>

#include "tools/programs/runner/os.h"

namespace ordain::runner {
namespace {

// Resolves the links in as much of the path as exists.
std::filesystem::path without_links(const std::filesystem::path& path) {
  std::error_code error;
  const std::filesystem::path full = std::filesystem::absolute(path, error);
  std::filesystem::path out = std::filesystem::weakly_canonical(full, error);
  if (error) out = full.lexically_normal();
  return out.has_filename() ? out : out.parent_path();
}

// Visits the canonical path of each entry that the kernel meets on an absolute path, with links.
template <class Visitor>
void for_each_step(const std::filesystem::path& path, const Visitor& visit) {
  std::vector<std::filesystem::path> names(path.begin(), path.end());
  std::string folder;
  size_t links_left = 40;  // as in Linux
  for (size_t i = 0; i < names.size(); ++i) {
    const std::string name = names[i], entry = folder + "/" + name;
    if (name == "/") folder.clear();
    if (name == "..") folder.resize(folder.empty() ? 0 : folder.rfind('/'));
    if (name.empty() || name == "/" || name == "." || name == "..") continue;
    struct stat status {};
    if (lstat(entry.c_str(), &status) != 0) return;
    visit(entry, status);
    if (S_ISLNK(status.st_mode)) {
      if (links_left-- == 0) return;
      const std::filesystem::path target = link_target(entry);
      names.insert(names.begin() + std::ptrdiff_t(i + 1), target.begin(), target.end());
    } else {
      folder = entry;
    }
  }
}

}  // namespace

HiddenPaths::HiddenPaths(const std::vector<std::string>& hidden,
                         const std::vector<std::string>& visible) {
  const auto add_above = [&](const std::string&, const struct stat& status) {
    above_visible_.emplace(status.st_dev, status.st_ino);
  };
  struct stat status {};
  for (const std::string& path : visible) {
    if (stat(path.c_str(), &status) == 0) visible_.emplace(status.st_dev, status.st_ino);
    for_each_step(std::filesystem::absolute(path), add_above);
  }
  for (const std::string& path : hidden) {
    if (path.empty()) continue;
    const std::string target = without_links(path).string();
    const bool exists = lstat(target.c_str(), &status) == 0;
    if (exists && visible_.contains({status.st_dev, status.st_ino})) continue;
    hidden_names_.insert(target);
    if (exists && target != "/") add_tree(target, status.st_dev);  // the root's is too large
    if (lstat(path.c_str(), &status) == 0) hidden_.emplace(status.st_dev, status.st_ino);
  }
}

// Hard links elsewhere may lead to any file in a folder.
void HiddenPaths::add_tree(const std::string& path, dev_t device) {
  struct stat status {};
  if (lstat(path.c_str(), &status) != 0 || status.st_dev != device) return;
  const Identity identity{status.st_dev, status.st_ino};
  if (visible_.contains(identity)) return;
  if (!hidden_.insert(identity).second || !S_ISDIR(status.st_mode)) return;
  for (const std::string& name : names_in(path)) add_tree(path + "/" + name, device);
}

bool HiddenPaths::is_covered(bool parent_is_hidden, const std::string& path,
                             const struct stat& status) const {
  const Identity identity{status.st_dev, status.st_ino};
  if (visible_.contains(identity)) return false;
  return parent_is_hidden || hidden_.contains(identity) || hidden_names_.contains(path);
}

HiddenPaths::Parent HiddenPaths::parent(const std::string& folder) const {
  Parent out{without_links(folder + "/").string(), hidden_names_.contains("/")};
  for_each_step(out.path, [&](const std::string& prefix, const struct stat& status) {
    out.is_hidden = is_covered(out.is_hidden, prefix, status);
  });
  if (out.path == "/") out.path.clear();
  return out;
}

bool HiddenPaths::hides(const Parent& folder, const std::string& name,
                        const struct stat& status) const {
  return is_covered(folder.is_hidden, folder.path + "/" + name, status) &&
         !above_visible_.contains({status.st_dev, status.st_ino});
}

bool HiddenPaths::hides_target(const std::string& path) const {
  bool found = false;
  std::vector<Parent> folders{{"", hidden_names_.contains("/")}};
  for_each_step(path, [&](const std::string& entry, const struct stat& status) {
    folders.resize(std::ranges::count(entry, '/'));
    found = found || hides(folders.back(), std::string(after_last_slash(entry)), status);
    folders.push_back({entry, is_covered(folders.back().is_hidden, entry, status)});
  });
  return found;
}

}  // namespace ordain::runner
