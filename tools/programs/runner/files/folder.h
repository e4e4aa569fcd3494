// A node's own files.
//
// The program uses real files, in a real folder that is created on first use. The folder logs their
// changes, and the node decides which of those are durable.
//
// An `inner` path is relative to the folder, and is either empty or starts with "/".
#pragma once

#include <sys/stat.h>

#include <functional>
#include <map>
#include <memory>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "sim/core/program.h"
#include "sim/core/volatile_paths.h"
#include "tools/programs/runner/files/change_log.h"
#include "tools/programs/runner/supervision/janitor.h"

namespace ordain::runner {

// Directories in the folder that the program sees elsewhere or not at all. Each is created on first
// use, which is not a change.
inline constexpr char kInnerTmp[] = "/.ordain-tmp", kInnerSockets[] = "/.ordain-sockets";
inline constexpr const char* kReservedDirectories[] = {
    kInnerTmp, kInnerShm, kInnerSockets, "/.ordain-var", "/.ordain-run", "/.ordain-data"};
bool is_reserved(std::string_view inner);

class Folder {
 public:
  // What the program sees in place of the real inode's details.
  struct Inode {
    // Returns `modified`, or the default date for a file that has none.
    int64_t modification_time() const {
      return modified != 0 || is_dated ? modified : kDefaultDate;
    }
    // Returns the offset up to which the occupied pages of a file of this size count.
    uint64_t counted_end(uint64_t size) const;

    uint64_t number = 1;
    int64_t modified = 0;                     // on the wall clock
    size_t stored = 0;                        // an upper bound of its bytes outside holes
    std::optional<int64_t> accessed{};        // by default, the same as `modified`
    std::optional<uint32_t> user{}, group{};  // by default, those of the process that asks
    uint64_t allocated = 0;                   // the end of the space that fallocate() has reserved
    OccupiedPages occupied{};
    bool is_direct = false;        // the program has used it with O_DIRECT
    bool is_dated = false;         // the program has set `modified`, perhaps to 0
    std::optional<mode_t> mode{};  // without the type; by default, that of the real inode
    uint64_t original = 0;         // the number that a project's file has shown before its adoption
  };
  struct Usage {
    size_t bytes = 0, entries = 0;
  };

  explicit Folder(std::string scratch) : scratch_(std::move(scratch)) {}
  Folder(const Folder& original);  // copies the files
  Folder& operator=(const Folder&) = delete;
  ~Folder();

  void restore(const ProgramStart& start, int64_t now);

  bool exists() const { return !root_.empty(); }
  std::string real_path(const std::string& inner);  // creates the folder if necessary
  std::optional<std::string> inner_path(const std::string& real) const;

  Inode* find(const struct stat& status);         // null for a file that is not the node's
  uint64_t number_of(const struct stat& status);  // 0 for such a file
  Inode& note_created(const std::string& real, int64_t now);
  void note_modified(const std::string& real, int64_t now);
  void note_modified(Inode& inode, int64_t now);
  void note_resized(const struct stat& before, uint64_t size);
  void add_initial_file(const std::string& inner, const std::string& contents, int64_t now);
  // Adds a copy of a project's file, directory or link; `data` is as in FileChange.
  void adopt(const std::string& inner, mode_t mode, const std::string& data);
  // Creates the directories above `inner`.
  void make_parents(const std::string& inner, int64_t now);

  ChangeLog& change_log() { return log_; }
  void report(FileChange change) { log_.add(std::move(change)); }
  std::map<uint64_t, int64_t> modification_times() const;  // by Inode::number

  // Adds to an upper bound of the usage, and measures it only if the bound is above `limit`.
  Usage grow(Usage by, Usage limit);
  // In bytes, on the simulated disk: of the files that have a name, and of one file.
  uint64_t used_space(EngineRules rules);
  uint64_t space_of(const struct stat& file);

  // Notes the pages of failed syncs. Evicts them at once if their file bypasses the cache.
  void add_stale_pages(const StalePages& added);
  // Gives the file's stale pages that lie wholly within the range the disk's contents.
  void evict(const std::string& real, uint64_t begin = 0, uint64_t end = UINT64_MAX);
  std::vector<std::string> evict_all();  // returns the real paths of the files that have changed

 private:
  void restore_image(const FileImage& image, int64_t now);
  void clear_shared_memory();
  size_t bytes_in(const struct stat& status);

  using Visitor = std::function<void(const std::string& inner, const struct stat&)>;
  void walk(const Visitor& visit, const std::string& inner = "") const;

  std::string scratch_, root_;
  std::shared_ptr<Janitor> janitor_;
  std::set<std::string> reserved_;  // those that exist
  dev_t device_ = 0;
  std::map<ino_t, Inode> inodes_;
  uint64_t last_number_ = 1;
  Usage bound_;
  bool stores_times_ = false;
  ChangeLog log_;
};

}  // namespace ordain::runner
