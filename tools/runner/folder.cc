#include "tools/runner/folder.h"

#include <fcntl.h>
#include <unistd.h>

#include <set>

#include "sim/core/node_error.h"

namespace ordain::runner {
namespace {

void create_file(const std::string& path, std::string_view contents, mode_t mode) {
  const int flags = O_WRONLY | O_CREAT | O_EXCL | O_CLOEXEC;
  const Descriptor file(checked(open(path.c_str(), flags, mode), "create a node's file"));
  fchmod(file.get(), mode);
  while (!contents.empty()) {
    const long size = TEMP_FAILURE_RETRY(write(file.get(), contents.data(), contents.size()));
    contents.remove_prefix(checked(size, "write a node's file"));
  }
}

void create_directory(const std::string& path, mode_t mode) {
  checked(mkdir(path.c_str(), mode), "create a node's directory");
  chmod(path.c_str(), mode);  // regardless of Ordain's umask
}

}  // namespace

// Delegates, so that the destructor runs if copying throws.
Folder::Folder(const Folder& original) : Folder(original.scratch_) {
  last_number_ = original.last_number_;
  bound_ = original.bound_;
  std::map<ino_t, std::string> copies;
  original.walk([&](const std::string& inner, const struct stat& status) {
    const std::string from = original.root_ + inner, to = real_path(inner);
    const auto [first, is_first] = copies.try_emplace(status.st_ino, to);
    if (!is_first) {
      checked(link(first->second.c_str(), to.c_str()), "link a node's file");
    } else if (S_ISDIR(status.st_mode)) {
      create_directory(to, status.st_mode & ALLPERMS);
    } else if (S_ISLNK(status.st_mode)) {
      checked(symlink(link_target(from).c_str(), to.c_str()), "link a node's file");
    } else {
      create_file(to, contents_of(from), status.st_mode & ALLPERMS);
    }
    const auto known = original.inodes_.find(status.st_ino);
    struct stat copied {};
    lstat(to.c_str(), &copied);
    if (known != original.inodes_.end()) inodes_[copied.st_ino] = known->second;
  });
}

Folder::~Folder() {
  if (exists()) janitor_->remove_folder(root_);
}

void Folder::restore(const ProgramFiles& files, int64_t now) {
  for (const auto& [name, contents] : files) {
    const std::string inner = "/" + name;
    if ((inner + "/").find("/../") != inner.npos) {
      throw RunAborted("a node's file lies outside its folder: " + name);
    }
    make_parents(inner, now);
    bound_.bytes += contents.size();
    ++bound_.entries;
    if (inner.ends_with('/')) continue;
    create_file(real_path(inner), contents, 0644);
    note_created(real_path(inner), now).durable = std::make_shared<std::string>(contents);
  }
}

std::string Folder::real_path(const std::string& inner) {
  if (!exists()) {
    janitor_ = Janitor::of(scratch_);
    root_ = janitor_->make_folder();
    struct stat status {};
    stat(root_.c_str(), &status);
    device_ = status.st_dev;
    inodes_[status.st_ino] = {};
  }
  return root_ + inner;
}

std::optional<std::string> Folder::inner_path(const std::string& real) const {
  if (!exists() || !is_within(real, root_)) return std::nullopt;
  return real.substr(root_.size());
}

Folder::Inode* Folder::find(const struct stat& status) {
  const auto found = inodes_.find(status.st_ino);
  return found == inodes_.end() || status.st_dev != device_ ? nullptr : &found->second;
}

Folder::Inode& Folder::note_created(const std::string& real, int64_t now) {
  struct stat status {};
  lstat(real.c_str(), &status);
  note_modified(real.substr(0, real.rfind('/')), now);
  return inodes_[status.st_ino] = {.number = ++last_number_, .modified = now};
}

void Folder::note_modified(const std::string& real, int64_t now) {
  struct stat status {};
  if (real == root_ || stat(real.c_str(), &status) != 0) return;  // a copy has a new root
  if (Inode* inode = find(status)) inode->modified = now;
}

void Folder::make_parents(const std::string& inner, int64_t now) {
  for (size_t end = 0; (end = inner.find('/', end + 1)) != inner.npos;) {
    const std::string parent = real_path(inner.substr(0, end));
    if (mkdir(parent.c_str(), 0755) != 0) continue;
    chmod(parent.c_str(), 0755);
    note_created(parent, now);
  }
}

void Folder::sync(const std::string& real) {
  struct stat status {};
  if (stat(real.c_str(), &status) != 0 || !S_ISREG(status.st_mode)) return;
  if (Inode* inode = find(status))
    inode->durable = std::make_shared<std::string>(contents_of(real));
}

void Folder::sync_all() {
  walk([&](const std::string& inner, const struct stat& status) {
    if (S_ISREG(status.st_mode)) sync(root_ + inner);
  });
}

ProgramFiles Folder::durable_image() {
  ProgramFiles image;
  std::set<ino_t> named;
  walk([&](const std::string& inner, const struct stat& status) {
    if (S_ISDIR(status.st_mode)) image[inner.substr(1) + "/"];
    Inode* inode = find(status);
    if (!S_ISREG(status.st_mode) || inode == nullptr) return;
    image[inner.substr(1)] = inode->durable ? *inode->durable : "";
    named.insert(status.st_ino);
  });
  for (auto& [real, inode] : inodes_) {
    if (!named.contains(real)) inode.durable.reset();  // it can never get a name again
  }
  return image;
}

Folder::Usage Folder::grow(Usage by, Usage limit) {
  bound_.bytes += by.bytes;
  bound_.entries += by.entries;
  if (bound_.bytes <= limit.bytes && bound_.entries <= limit.entries) return bound_;
  bound_ = {};
  walk([&](const std::string&, const struct stat& status) {
    bound_.bytes += S_ISREG(status.st_mode) ? status.st_size : 0;
    ++bound_.entries;
  });
  return bound_;
}

void Folder::walk(const Visitor& visit, const std::string& inner) const {
  if (!exists()) return;
  for (const std::string& name : names_in(root_ + inner)) {
    const std::string entry = inner + "/" + name;
    struct stat status {};
    if (lstat((root_ + entry).c_str(), &status) != 0) continue;
    visit(entry, status);
    if (S_ISDIR(status.st_mode)) walk(visit, entry);
  }
}

}  // namespace ordain::runner
