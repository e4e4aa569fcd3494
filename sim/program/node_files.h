// Keeps a program's files on its node's disk, through kills and power losses.
//
// The disk holds a log: a checkpoint of the whole file system, then the changes since, which are
// unforced. A sync waits for a forced write, and enters the log when that is complete. page_cache.h
// has the rules of a power loss. A rotten record flips one bit in the files' data.
#pragma once

#include <cstdint>
#include <deque>
#include <memory>
#include <string>
#include <vector>

#include "sim/base/quirks/program_host.h"
#include "sim/core/context.h"
#include "sim/core/durable.h"
#include "sim/core/file_changes.h"
#include "sim/core/program.h"
#include "sim/program/page_cache.h"

namespace ordain::hosting {

class NodeFiles {
 public:
  NodeFiles() = default;
  // For a node's first start. The files `initial` are durable, and precede the log.
  explicit NodeFiles(const HostSettings& settings, const FileImage* initial = nullptr);
  static NodeFiles recover(const Durable& disk, const HostSettings& settings = {},
                           const FileImage* initial = nullptr);
  // Records, before start(), that the last program was not killed but has exited.
  void note_exit() { restart_ = Restart::after_exit; }

  // Returns the folder with which the program starts. After a power loss, first decides which
  // unsynced changes survive, and logs what is lost. Then applies the damage of faults;
  // file_damage.h explains `given`.
  std::shared_ptr<const FileImage> start(Ctx& ctx, const ProgramFiles& given = {});
  // Returns whether a fault has ever changed stored data, or the data of a failed sync was lost.
  bool is_damaged() const { return state_.is_damaged; }
  bool has_unwritten_pages() const { return state_.cache.has_unwritten_pages(); }
  StalePages take_stale_pages(UnwrittenPages::Which which);
  // Returns whether no sync has ever completed: at the first start, after a wipe, or after a power
  // loss during the first sync. The program then needs its initial files, ProgramStart::files.
  bool is_blank() const { return !state_.has_synced; }
  // Stores the changes of a piece of output. A call without changes lets old ones reach the disk.
  // Each sync sets the timer `synced`, whose key is the sync's number, from 1.
  void record(const std::vector<FileChange>& changes, Ctx& ctx);
  void complete_syncs(uint64_t up_to, Ctx& ctx);
  FileImage visible() const { return state_.cache.visible(); }
  uint64_t syncs_done() const { return syncs_done_; }
  bool is_syncing() const { return !syncs_.empty(); }
  // Completes the syncs that a killed program has begun. None fails, because Linux would report
  // the unseen error to the next program.
  void outlive_program(Ctx& ctx);
  // Lets the next start find only a part of a write of this instant; see cut_write.h.
  void cut_write(const LongWrite& write, Ctx& ctx);

  void encode(Encoder& out) const { out.word(next_index_); }
  void write_json(JsonWriter& out) const;  // the size of each file on the disk

  // The log's first record.
  struct Checkpoint {
    void encode(Encoder& out) const { out.word(hash); }
    void write_json(JsonWriter& out) const;

    PageCache cache{};
    bool has_synced = false;
    uint64_t hash = 0;  // of the earlier records
    bool is_damaged = false;
  };

 private:
  enum class Restart : uint8_t { none, after_kill, after_cut_write, after_exit, after_power_loss };

  struct PendingSync {
    FileChange change;
    uint64_t covers = 0;  // PageCache::changes() at its start
  };

  bool has_one_record() const {
    return settings_.rules.has(quirk::only_synced_files_survive) &&
           settings_.file_system == FileSystem::only_synced;
  }
  void begin_sync(const FileChange& sync, Ctx& ctx);
  void apply(const FileChangeRecord& record, uint64_t hash);
  void append(FileChangeRecord record, Ctx& ctx);
  void write_checkpoint(Ctx& ctx);
  void lose_power(Ctx& ctx);
  void remark_on_clean_disk(Ctx& ctx) const;
  std::string lose_unsynced(const FileImage& before, Ctx& ctx);  // returns describe_loss()
  void damage_file(const FileDamage& damage, const ProgramFiles& given, Ctx& ctx);

  HostSettings settings_;
  Checkpoint state_;
  std::deque<PendingSync> syncs_;
  uint64_t syncs_done_ = 0;
  uint32_t loss_seed_ = 0;
  bool must_log_mount_ = false;
  Restart restart_ = Restart::none;
  uint64_t next_index_ = 1;
  uint64_t log_bytes_ = 0;  // since the checkpoint
  int64_t recorded_at_ = 0;
  uint64_t rotten_ = 0;  // records, at recovery
};

}  // namespace ordain::hosting
