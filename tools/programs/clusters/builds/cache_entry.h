// The folders of builds and packages in the user's cache, which concurrent commands share.
#pragma once

#include <memory>
#include <string>

#include "tools/process/cache_folder.h"
#include "tools/programs/clusters/cluster_file.h"

namespace ordain::clusters {

// Locks one folder, which need not exist, so that one process at a time checks or changes it.
class CacheEntry {
 public:
  // Waits for the lock. `place` is for errors. Throws InputError and Interrupted.
  CacheEntry(const ClusterFile& file, Template place, const std::string& name, uint64_t hash);

  const std::string& folder() const { return folder_; }
  // Returns the lock's descriptor. Throws InputError if the cache is read-only.
  int require_lock() const;
  // Records a use. While the result exists, nothing changes or prunes the folder.
  std::shared_ptr<const void> lease() const;
  bool is_leased() const;
  // Leaves an empty folder.
  void clear() const;
  void remove_unless_leased() const;
  [[noreturn]] void refuse(const std::string& message, const std::string& suggestion = "") const;
  [[noreturn]] void refuse_writing(const std::string& cause) const;

  // The file that a folder of packages gets last, and loses first.
  static constexpr const char* kManifest = "/.ordain-built";

 private:
  const ClusterFile& file_;
  Template place_;
  std::string folder_;
  std::shared_ptr<const int> lock_;  // null: `lock_error_` says why
  int lock_error_ = 0;
};

// Removes the entries that have been unused for ORDAIN_CACHE_DAYS. By default it keeps all
// packages, because a repro may need a version that its source no longer offers.
void prune_cache();

}  // namespace ordain::clusters
