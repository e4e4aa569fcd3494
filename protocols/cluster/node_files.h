// Keeps a program's files on its node's disk, through kills and power losses.
//
// The disk holds a log: a checkpoint of the whole file system, then the changes since. A sync is a
// forced write, so later packets wait for it; other changes are unforced. page_cache.h has the
// rules of a power loss. A rotten record flips one bit in the files' data.
#pragma once

#include <cstdint>
#include <memory>
#include <vector>

#include "protocols/cluster/page_cache.h"
#include "sim/core/context.h"
#include "sim/core/durable.h"
#include "sim/core/file_changes.h"

namespace ordain::cluster {

class NodeFiles {
 public:
  NodeFiles() = default;  // for a node's first start
  static NodeFiles recover(const Durable& disk);

  // Returns the folder with which the program starts. After a power loss, first decides which
  // unsynced changes survive, and logs what is lost.
  std::shared_ptr<const FileImage> start(Ctx& ctx);
  // Returns whether no sync has ever completed: at the first start, after a wipe, or after a power
  // loss during the first sync. The program then needs its initial files, ProgramStart::files.
  bool is_blank() const { return !state_.has_synced; }
  // Stores the changes of a piece of output. A call without changes lets old ones reach the disk.
  void record(const std::vector<FileChange>& changes, Ctx& ctx);

  void encode(Encoder& out) const { out.word(next_index_); }
  void write_json(JsonWriter& out) const;  // the size of each file on the disk

  // The log's first record.
  struct Checkpoint {
    void encode(Encoder& out) const { out.word(hash); }
    void write_json(JsonWriter& out) const;

    PageCache cache{};
    bool has_synced = false;
    uint64_t hash = 0;  // of the earlier records
  };

 private:
  enum class Restart : uint8_t { none, after_kill, after_power_loss };

  void apply(const FileChangeRecord& record, uint64_t hash);
  void append(FileChangeRecord record, Ctx& ctx);
  void write_checkpoint(Ctx& ctx);
  void lose_power(Ctx& ctx);

  Checkpoint state_;
  Restart restart_ = Restart::none;
  uint64_t next_index_ = 1;
  uint64_t log_bytes_ = 0;  // since the checkpoint
  uint64_t rotten_ = 0;     // records, at recovery
};

}  // namespace ordain::cluster
