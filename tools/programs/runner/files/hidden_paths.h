// Files and folders of the host that look absent to a program.
//
// A file is recognised by its device and inode, so links and mounts do not reveal it, and also by
// its canonical path, so it may be created or replaced later. The innermost listed path decides,
// and a path in both lists is visible. A hidden folder above a visible path can be entered, but
// shows only the way to that path, which need not exist.
#pragma once

#include <sys/stat.h>

#include <set>
#include <string>
#include <utility>
#include <vector>

namespace ordain::runner {

class HiddenPaths {
 public:
  HiddenPaths(const std::vector<std::string>& hidden, const std::vector<std::string>& visible);

  // A folder of the host, examined once for all its entries.
  struct Parent {
    std::string path;  // canonical, and empty for the root
    bool is_hidden = false;
  };
  Parent parent(const std::string& folder) const;
  // `status` is the entry's own, as from lstat().
  bool hides(const Parent& folder, const std::string& name, const struct stat& status) const;
  // Returns whether opening the absolute `path` meets a hidden file, or a link to one.
  bool hides_target(const std::string& path) const;

 private:
  using Identity = std::pair<dev_t, ino_t>;

  void add_tree(const std::string& path, dev_t device);
  bool is_covered(bool parent_is_hidden, const std::string& path, const struct stat& status) const;

  std::set<std::string> hidden_names_;
  std::set<Identity> hidden_, visible_, above_visible_;
};

}  // namespace ordain::runner
