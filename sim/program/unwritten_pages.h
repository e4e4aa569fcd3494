// The pages whose write-back has failed. Linux marks them clean, so they stay readable, and reach
// the disk only if the program writes to them again.
#pragma once

#include <cstdint>
#include <map>
#include <set>

#include "sim/core/file_changes.h"

namespace ordain::hosting {

class UnwrittenPages {
 public:
  bool empty() const { return files_.empty(); }
  bool has(uint64_t inode) const { return files_.contains(inode); }

  // Keeps a write in the cache alone.
  void add(const FileChange& change, const FileImage& disk);
  // Applies any change to the disk, along with the pages that it has made dirty again.
  void apply(const FileChange& change, FileImage& disk);
  // Writes the file's pages that overlap the bytes from `begin` to `end`.
  void write(uint64_t inode, uint64_t begin, uint64_t end, FileImage& disk);
  void evict(const FileChange& change, FileImage& disk);
  // Returns the disk's contents of all pages, or of those that were added since the last call.
  enum class Which : uint8_t { all, recent };
  StalePages take_stale(Which which, const FileImage& disk);
  // Gives the files the contents that a program reads.
  void overlay(FileImage& image) const;

 private:
  struct File {
    FileContents cached;
    std::set<uint64_t> pages{};  // those that differ from the disk
    std::set<uint64_t> recent{};
  };

  std::map<uint64_t, File> files_;  // by inode
};

}  // namespace ordain::hosting
