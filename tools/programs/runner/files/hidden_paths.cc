#include "tools/programs/runner/files/hidden_paths.h"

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

// Visits each existing prefix of an absolute path, from the root down.
template <class Visitor>
void for_each_prefix(const std::filesystem::path& path, const Visitor& visit) {
  std::filesystem::path prefix;
  for (const std::filesystem::path& name : path) {
    struct stat status {};
    if (lstat((prefix /= name).c_str(), &status) != 0) return;
    visit(prefix.string(), status);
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
    for_each_prefix(std::filesystem::absolute(path), add_above);
    for_each_prefix(without_links(path), add_above);
  }
  for (const std::string& path : hidden) {
    if (path.empty()) continue;
    const std::string target = without_links(path).string();
    hidden_names_.insert(target);
    if (target == "/") continue;  // its tree is too large to list
    if (lstat(target.c_str(), &status) == 0) add_tree(target, status.st_dev);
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
  Parent out{without_links(folder + "/").string()};
  for_each_prefix(out.path, [&](const std::string& prefix, const struct stat& status) {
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
  const auto check = [&](const std::string& prefix, const struct stat& status) {
    const size_t slash = prefix.rfind('/');
    const std::string name = prefix.substr(slash + 1);
    if (name.empty() || name == "." || name == "..") return;
    found = found || hides(parent(prefix.substr(0, slash)), name, status);
  };
  for_each_prefix(path, check);
  for_each_prefix(without_links(path), check);
  return found;
}

}  // namespace ordain::runner
