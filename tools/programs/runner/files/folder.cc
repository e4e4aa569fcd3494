#include "tools/programs/runner/files/folder.h"

#include <fcntl.h>
#include <unistd.h>

#include <algorithm>
#include <cstdio>

#include "sim/base/quirks/program_host.h"
#include "sim/base/quirks/runner.h"
#include "sim/core/node_error.h"
#include "tools/programs/runner/files/sparse_files.h"
#include "tools/programs/runner/files/unnamed_files.h"

namespace ordain::runner {
namespace {

Descriptor create_file(const std::string& path, mode_t mode) {
  const int flags = O_WRONLY | O_CREAT | O_EXCL | O_CLOEXEC;
  Descriptor file(checked(open(path.c_str(), flags, mode), "create a node's file"));
  fchmod(file.get(), mode);
  return file;
}

void create_directory(const std::string& path, mode_t mode) {
  checked(mkdir(path.c_str(), mode), "create a node's directory");
  chmod(path.c_str(), mode);  // regardless of Ordain's umask
}

void create_special_file(const std::string& path, mode_t mode) {
  checked(mknod(path.c_str(), mode, 0), "create a node's socket file or FIFO");
  chmod(path.c_str(), mode & ACCESSPERMS);
}

// Throws if a name could lead out of the folder.
void check_inner_path(const std::string& root, const std::string& inner) {
  bool escapes = (inner + "/").find("/../") != inner.npos;
  for (size_t end = 0; !escapes && (end = inner.find('/', end + 1)) != inner.npos;) {
    escapes = !link_target(root + inner.substr(0, end)).empty();
  }
  if (escapes) throw RunAborted("a node's file lies outside its folder: " + inner.substr(1));
}

}  // namespace

bool is_reserved(std::string_view inner) {
  return std::count(std::begin(kReservedDirectories), std::end(kReservedDirectories), inner) != 0;
}

// Delegates, so that the destructor runs if copying throws.
Folder::Folder(const Folder& original) : Folder(original.scratch_) {
  last_number_ = original.last_number_;
  bound_ = original.bound_;
  stores_times_ = original.stores_times_;
  log_ = original.log_;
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
    } else if (S_ISSOCK(status.st_mode) || S_ISFIFO(status.st_mode)) {
      create_special_file(to, status.st_mode);
    } else {
      copy_contents(open_to_read(from), create_file(to, status.st_mode & ALLPERMS));
    }
    const auto known = original.inodes_.find(status.st_ino);
    struct stat copied {};
    lstat(to.c_str(), &copied);
    if (known == original.inodes_.end()) return;
    inodes_[copied.st_ino] = known->second;
    log_.move_watch(known->second.number, to);
  });
}

Folder::~Folder() {
  if (exists()) janitor_->remove_folder(root_);
}

void Folder::restore(const ProgramStart& start, int64_t now) {
  stores_times_ = !start.rules.has(quirk::syncs_commit_everything);
  if (start.disk) restore_image(*start.disk, now);
  log_.stale_pages() = start.stale_pages;
  if (!start.kernel) clear_shared_memory();
  for (auto& [real, inode] : inodes_) {
    if (!start.kernel || !start.kernel->modified.contains(inode.number)) continue;
    inode.modified = start.kernel->modified.at(inode.number);
  }
  for (const auto& [name, contents] : start.files) {
    std::string inner;  // without empty names and ".", which an image must not have
    for (const char letter : "/" + name) {
      if (letter == '/' && inner.ends_with("/.")) inner.pop_back();
      if (letter != '/' || !inner.ends_with('/')) inner += letter;
    }
    check_inner_path(real_path(""), inner);
    make_parents(inner, now);
    bound_.bytes += contents.size();
    ++bound_.entries;
    if (!inner.ends_with('/')) add_initial_file(inner, contents, now);
  }
  if (!start.files.empty()) report({.kind = FileChangeKind::sync_all});
}

void Folder::restore_image(const FileImage& image, int64_t now) {
  last_number_ = image.last_inode;
  std::map<uint64_t, std::string> first_names;
  for (const auto& [name, number] : image.names) {  // a directory precedes its entries
    if (is_unnamed(name)) {
      report({.kind = FileChangeKind::remove, .path = name});
      continue;
    }
    check_inner_path(real_path(""), "/" + name);
    const std::string real = real_path("/" + name);
    const FileImage::Inode& inode = image.inodes.at(number);
    const auto [first, is_first] = first_names.try_emplace(number, real);
    if (!is_first) {
      checked(link(first->second.c_str(), real.c_str()), "link a node's file");
    } else if (S_ISDIR(inode.mode)) {
      create_directory(real, inode.mode & ACCESSPERMS);
    } else if (S_ISLNK(inode.mode)) {
      checked(symlink(inode.target.c_str(), real.c_str()), "link a node's file");
    } else if (S_ISSOCK(inode.mode) || S_ISFIFO(inode.mode)) {
      create_special_file(real, inode.mode);
    } else {
      write_contents(inode.contents, create_file(real, inode.mode & ACCESSPERMS));
    }
    struct stat status {};
    lstat(real.c_str(), &status);
    log_.name_file(number, name);
    const size_t stored = inode.contents.pages.size() * FileContents::kPage;
    Inode& own = inodes_[status.st_ino];
    own = {.number = number,
           .modified = stores_times_ ? inode.modified : now,
           .stored = stored,
           .occupied = inode.occupied};
    for (const auto& [index, page] : inode.contents.pages)
      own.occupied.add(index * FileContents::kPage, (index + 1) * FileContents::kPage);
    bound_ = {bound_.bytes + stored, bound_.entries + 1};
  }
}

// /dev/shm outlives a kill, but not a restart of the machine.
void Folder::clear_shared_memory() {
  std::vector<std::string> entries;
  walk([&](const std::string& inner, const struct stat&) { entries.push_back(inner); }, kInnerShm);
  for (; !entries.empty(); entries.pop_back()) {
    checked(std::remove(real_path(entries.back()).c_str()), "remove a node's file");
    report({.kind = FileChangeKind::remove, .path = entries.back().substr(1)});
  }
}

void Folder::add_initial_file(const std::string& inner, const std::string& contents, int64_t now) {
  const std::string real = real_path(inner);
  if (unlink(real.c_str()) == 0) report({.kind = FileChangeKind::remove, .path = inner.substr(1)});
  write_at(create_file(real, 0644), 0, contents);
  Inode& inode = note_created(real, now);
  inode.stored = contents.size();
  inode.occupied.add(0, contents.size());
  log_.add({.inode = inode.number, .data = contents});
}

// The mode does not depend on the umask with which the project was copied.
void Folder::adopt(const std::string& inner, mode_t mode, const std::string& data) {
  const std::string real = real_path(inner);
  if (S_ISDIR(mode)) {
    create_directory(real, 0755);
  } else if (S_ISLNK(mode)) {
    checked(symlink(data.c_str(), real.c_str()), "link a node's file");
  } else {
    write_at(create_file(real, (mode & S_IXUSR) != 0 ? 0755 : 0644), 0, data);
  }
  struct stat status {};
  lstat(real.c_str(), &status);
  Inode& inode = inodes_[status.st_ino] = {.number = ++last_number_};
  inode.stored = S_ISREG(mode) ? data.size() : 0;
  inode.occupied.add(0, inode.stored);
  report({.kind = FileChangeKind::adopt,
          .mode = status.st_mode & (S_IFMT | ACCESSPERMS),
          .inode = inode.number,
          .path = inner.substr(1),
          .data = data});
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
  uint64_t number = INT32_MAX;  // above those of ordinary files
  for (const char* directory : kReservedDirectories) {
    --number;
    if (!is_within(inner, directory) || !reserved_.insert(directory).second) continue;
    create_directory(root_ + directory, ACCESSPERMS | S_ISVTX);
    struct stat status {};
    stat((root_ + directory).c_str(), &status);
    inodes_[status.st_ino] = {.number = number};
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

uint64_t Folder::number_of(const struct stat& status) {
  const Inode* inode = find(status);
  return inode != nullptr ? inode->number : 0;
}

Folder::Inode& Folder::note_created(const std::string& real, int64_t now) {
  struct stat status {};
  lstat(real.c_str(), &status);
  note_modified(real.substr(0, real.rfind('/')), now);
  report({.kind = FileChangeKind::create,
          .mode = status.st_mode & (S_IFMT | ACCESSPERMS),
          .inode = ++last_number_,
          .path = real.substr(root_.size() + 1),
          .data = S_ISLNK(status.st_mode) ? link_target(real) : "",
          .time = now});
  return inodes_[status.st_ino] = {.number = last_number_, .modified = now};
}

void Folder::note_resized(const struct stat& before, uint64_t size) {
  Inode* inode = find(before);
  if (inode == nullptr || size == static_cast<uint64_t>(before.st_size)) return;
  inode->stored = std::min(inode->stored, size);
  if (size < static_cast<uint64_t>(before.st_size))
    inode->allocated = std::min(inode->allocated, size);
  const FileChange change{.kind = FileChangeKind::resize, .inode = inode->number, .size = size};
  inode->occupied.apply(change, before.st_size);
  report(change);
}

void Folder::note_modified(const std::string& real, int64_t now) {
  struct stat status {};
  if (real == root_ || stat(real.c_str(), &status) != 0) return;  // a copy has a new root
  if (is_reserved(inner_path(real).value_or(""))) return;
  if (Inode* inode = find(status)) note_modified(*inode, now);
}

void Folder::note_modified(Inode& inode, int64_t now) {
  inode.modified = now;
  if (stores_times_) report({.kind = FileChangeKind::touch, .inode = inode.number, .time = now});
}

void Folder::make_parents(const std::string& inner, int64_t now) {
  for (size_t end = 0; (end = inner.find('/', end + 1)) != inner.npos;) {
    const std::string parent = real_path(inner.substr(0, end));
    if (mkdir(parent.c_str(), 0755) != 0) continue;
    chmod(parent.c_str(), 0755);
    note_created(parent, now);
  }
}

std::map<uint64_t, int64_t> Folder::modification_times() const {
  std::map<uint64_t, int64_t> times;
  walk([&](const std::string&, const struct stat& status) {
    const auto found = inodes_.find(status.st_ino);
    if (found != inodes_.end()) times[found->second.number] = found->second.modified;
  });
  return times;
}

Folder::Usage Folder::grow(Usage by, Usage limit) {
  bound_.bytes += by.bytes;
  bound_.entries += by.entries;
  if (bound_.bytes <= limit.bytes && bound_.entries <= limit.entries) return bound_;
  bound_ = {};
  walk([&](const std::string&, const struct stat& status) {
    bound_.bytes += S_ISREG(status.st_mode) ? bytes_in(status) : 0;
    ++bound_.entries;
  });
  return bound_;
}

uint64_t Folder::used_space(EngineRules rules) {
  uint64_t bytes = 0;
  walk([&](const std::string& inner, const struct stat& status) {
    const Inode* inode = find(status);
    if (inode == nullptr || is_within(inner, kInnerShm)) return;
    const bool counts_blocks = !rules.has(quirk::disk_counts_bytes);
    if (counts_blocks && S_ISDIR(status.st_mode)) bytes += FileContents::kPage;
    if (!S_ISREG(status.st_mode)) return;
    const uint64_t written = std::min<uint64_t>(inode->stored, status.st_size);
    const uint64_t space =
        rules.has(quirk::forgiving_disk) ? std::max(written, inode->allocated) : space_of(status);
    bytes += (counts_blocks ? FileContents::round_up(space) : space) / status.st_nlink;
  });
  return bytes;
}

// The last page counts only up to the file's end.
uint64_t Folder::space_of(const struct stat& file) {
  const Inode* inode = find(file);
  if (inode == nullptr) return 0;
  const uint64_t size = file.st_size;
  return std::max(inode->occupied.bytes_between(0, inode->counted_end(size)),
                  std::min(log_.watched_bytes(inode->number), size));
}

uint64_t Folder::Inode::counted_end(uint64_t size) const {
  const uint64_t end = std::max(size, allocated);
  return occupied.last_end() > FileContents::round_up(end) ? occupied.last_end() : end;
}

void Folder::add_stale_pages(const StalePages& added) {
  if (added.files.empty()) return;
  for (const auto& [number, pages] : added.files)
    log_.stale_pages().files[number].insert(pages.begin(), pages.end());
  walk([&](const std::string& inner, const struct stat& status) {
    if (const Inode* inode = find(status); inode != nullptr && inode->is_direct)
      evict(root_ + inner);
  });
}

std::vector<std::string> Folder::evict_all() {
  std::vector<std::string> changed;
  walk([&](const std::string& inner, const struct stat& status) {
    if (!log_.stale_pages().files.contains(number_of(status))) return;
    evict(root_ + inner);
    changed.push_back(root_ + inner);
  });
  log_.stale_pages() = {};  // the others have no name, or lie beyond their file's end
  return changed;
}

void Folder::evict(const std::string& real, uint64_t begin, uint64_t end) {
  struct stat status {};
  stat(real.c_str(), &status);
  const uint64_t number = number_of(status), size = status.st_size;
  const auto& stale = log_.stale_pages().files;
  if (stale.contains(number)) log_.find_stores(number, SIZE_MAX);  // they make pages dirty again
  if (!stale.contains(number)) return;
  const Descriptor file(checked(open(real.c_str(), O_WRONLY | O_CLOEXEC), "open a node's file"));
  const std::map<uint64_t, Bytes> pages = stale.at(number);  // each report removes one
  for (const auto& [index, page] : pages) {
    const uint64_t from = index * FileContents::kPage,
                   to = std::min(from + FileContents::kPage, size);
    if (from < begin || to > end || from >= to) continue;
    std::string data(page.view());
    data.resize(to - from);
    write_at(file, from, data);
    report(
        {.kind = FileChangeKind::evict, .inode = number, .offset = from, .data = std::move(data)});
  }
}

// The real number of blocks would depend on the host's file system.
size_t Folder::bytes_in(const struct stat& status) {
  const Inode* inode = find(status);
  if (inode == nullptr) return status.st_size;
  return std::max(inode->stored, log_.watched_bytes(inode->number)) / status.st_nlink;
}

void Folder::walk(const Visitor& visit, const std::string& inner) const {
  if (!exists()) return;
  for (const std::string& name : names_in(root_ + inner)) {
    const std::string entry = inner + "/" + name;
    struct stat status {};
    if (lstat((root_ + entry).c_str(), &status) != 0) continue;
    if (entry == kInnerSockets) continue;
    if (!is_reserved(entry)) visit(entry, status);
    if (S_ISDIR(status.st_mode)) walk(visit, entry);
  }
}

}  // namespace ordain::runner
