#include "sim/program/node_files.h"

#include <algorithm>
#include <array>
#include <map>
#include <set>
#include <string>
#include <utility>

#include "sim/base/quirks/program_host.h"
#include "sim/base/quirks/runner.h"
#include "sim/base/rng.h"
#include "sim/base/text.h"
#include "sim/core/machine_assert.h"
#include "sim/disk/disk_effect.h"
#include "sim/program/cut_write.h"
#include "sim/program/file_damage.h"
#include "sim/program/file_losses.h"
#include "sim/program/host_resources.h"
#include "sim/run/export/event_text.h"

namespace ordain::hosting {
namespace {

// A checkpoint shares the files' pages, so it is cheap. It bounds the log's memory and its replay.
constexpr uint64_t kBytesPerCheckpoint = uint64_t{8} << 20, kBytesPerFileChange = 256;

// By the value of the pick.
enum class UnsyncedFate : uint8_t { drop, keep, tear };
constexpr std::array<UnsyncedFate, 6> kUnsyncedFates{UnsyncedFate::drop, UnsyncedFate::keep,
                                                     UnsyncedFate::tear, UnsyncedFate::tear,
                                                     UnsyncedFate::tear, UnsyncedFate::drop};
constexpr uint64_t kTearSeeds = uint64_t{1} << 16;

// Faults keep the run's own seed even during a shared boot.
FileSystem file_system_of_run(const Ctx& ctx) {
  const uint64_t bits = ctx.source().choices->bits(Stream::fault, UINT32_MAX, UINT32_MAX, 0);
  return below(bits, 2) == 0 ? FileSystem::ext4 : FileSystem::xfs;
}

FileChange mount_as(FileSystem file_system) {
  return {.kind = FileChangeKind::mount, .mode = static_cast<uint32_t>(file_system)};
}

// The times of another run could lie in this run's future.
FileImage without_times(FileImage files) {
  for (auto& [number, inode] : files.inodes) inode.modified = 0;
  return files;
}

// Returns the paths of the files that fulfil the condition.
template <class Condition>
std::string paths_where(const std::vector<FileLoss>& files, Condition condition) {
  std::vector<std::string> paths;
  for (const FileLoss& file : files) {
    if (condition(file)) paths.push_back(file.path);
  }
  return shortened(join(paths, ", "), 160);
}

// A user expects neither of these two effects, and the count of lost bytes does not show them.
void remark_on_zeros_and_times(const std::vector<FileLoss>& files, Ctx& ctx) {
  const std::string zeros = paths_where(files, [](const FileLoss& file) {
    return std::any_of(file.ranges.begin(), file.ranges.end(),
                       [](const LostRange& range) { return range.kind == LostBytes::zeros; });
  });
  const std::string times = paths_where(
      files, [](const FileLoss& file) { return file.has_earlier_time && file.ranges.empty(); });
  if (!zeros.empty()) ctx.remark(Remark::note, "lost data now reads as zeros in " + zeros);
  if (!times.empty())
    ctx.remark(Remark::note, "the unsynced modification time is lost for " + times);
}

// Returns a clause that names the files with data, the largest first.
std::string list_data_files(const FileImage& all) {
  const FileImage files = without_volatile_files(all);
  std::multimap<size_t, std::string, std::greater<>> by_pages;
  for (const auto& [path, inode] : files.names) {
    by_pages.emplace(files.inodes.at(inode).contents.pages.size(), path);
  }
  std::vector<std::string> paths;
  for (const auto& [pages, path] : by_pages) {
    if (pages > 0) paths.push_back(path);
  }
  return paths.empty() ? "" : "; these have data: " + shortened(join(paths, ", "), 400);
}

// Returns the paths of the files in which the changes evict the data of a failed sync.
std::vector<std::string> evicted_files(const std::vector<FileChange>& changes,
                                       const FileImage& files) {
  std::set<uint64_t> inodes;
  for (const FileChange& change : changes) {
    if (change.kind == FileChangeKind::evict) inodes.insert(change.inode);
  }
  if (inodes.empty()) return {};
  std::vector<std::string> paths;
  for (const auto& [path, inode] : files.names) {
    if (inodes.contains(inode)) paths.push_back(path);
  }
  return paths;
}

}  // namespace

NodeFiles::NodeFiles(const HostSettings& settings, const FileImage* initial)
    : settings_(settings),
      state_{PageCache(settings, initial != nullptr ? without_times(*initial) : FileImage{}),
             initial != nullptr} {}

NodeFiles NodeFiles::recover(const Durable& disk, const HostSettings& settings,
                             const FileImage* initial) {
  NodeFiles out(settings, initial);
  out.loss_seed_ = disk.loss_seed();
  if (const auto* whole = disk.find<Checkpoint>(HostArea::files)) out.state_ = *whole;
  out.restart_ = disk.after_kill() ? Restart::after_kill : Restart::after_power_loss;
  const DurableArea& area = disk.area(static_cast<uint8_t>(HostArea::files));
  out.next_index_ = area.first_index;
  for (const Record& record : with_cut_writes(area.log)) {
    if (record.torn) break;  // its write never completed
    if (record.value.is<LongWrite>() && disk.after_kill()) out.restart_ = Restart::after_cut_write;
    if (record.value.is<Checkpoint>()) out.state_ = record.value.as<Checkpoint>();
    if (record.value.is<FileChangeRecord>()) {
      out.apply(record.value.as<FileChangeRecord>(), record.value.hash());
    }
    out.rotten_ += record.rotten ? 1 : 0;
    ++out.next_index_;
  }
  return out;
}

std::shared_ptr<const FileImage> NodeFiles::start(Ctx& ctx, const ProgramFiles& given) {
  if (state_.cache.file_system() == FileSystem::ext4_or_xfs) {
    state_.cache.apply({0, {mount_as(file_system_of_run(ctx))}});
    must_log_mount_ = true;
  }
  if (restart_ == Restart::after_power_loss) lose_power(ctx);
  if (restart_ == Restart::after_kill) ctx.remark(Remark::note, "the kill lost no write to files");
  if (restart_ == Restart::after_exit) ctx.remark(Remark::note, "the exit lost no write to files");
  if (rotten_ > 0) {
    state_.is_damaged = true;
    ctx.remark(Remark::data_loss, "bit rot flips " + count(rotten_, "bit") + " in files");
  }
  for (; rotten_ > 0; --rotten_) state_.cache.flip_bit(state_.hash + rotten_);
  for (const FileDamage& damage : ctx.program_machine().damage) damage_file(damage, given, ctx);
  if (std::exchange(restart_, Restart::none) != Restart::none && !has_one_record()) {
    // A second power loss must not decide anew what the first has kept.
    ctx.truncate_from(HostArea::files, next_index_);
    write_checkpoint(ctx);
  }
  return std::make_shared<const FileImage>(state_.cache.visible());
}

void NodeFiles::damage_file(const FileDamage& damage, const ProgramFiles& given, Ctx& ctx) {
  const PlannedDamage plan = plan_damage(damage, state_.cache.visible(), given);
  if (plan.changes.empty()) {
    return ctx.remark(Remark::warning, "nothing was damaged, because no file with data matches " +
                                           shortened(damage.file, 80) +
                                           list_data_files(state_.cache.visible()));
  }
  state_.cache.sync_all();
  for (const FileChange& change : plan.changes) state_.cache.overwrite(change);
  state_.is_damaged = true;
  state_.hash = mix64(state_.hash + hash_of(plan.changes));
  ctx.remark(Remark::data_loss, "the fault " + plan.description);
  ctx.order(Payload::make(DiskEffect{damage.file, true}));
}

void NodeFiles::lose_power(Ctx& ctx) {
  PageCache& cache = state_.cache;
  PowerLoss loss{cache.file_system()};
  if (cache.is_clean() && !cache.has_unwritten_pages()) {
    remark_on_clean_disk(ctx);
    return ctx.order(Payload::make(std::move(loss)));
  }
  const FileImage before = cache.visible();
  const std::vector<std::string> unwritten = cache.drop_unwritten();
  if (!unwritten.empty()) {
    state_.is_damaged = true;
    ctx.remark(Remark::data_loss, "the power loss dropped the data of a failed sync: " +
                                      shortened(join(unwritten, ", "), 160));
  }
  const bool has_data = cache.has_more_than_times();
  if (!has_data && unwritten.empty()) remark_on_clean_disk(ctx);
  if (!cache.is_clean()) {
    const std::string lost = lose_unsynced(unwritten.empty() ? before : cache.visible(), ctx);
    if (!lost.empty()) {
      ctx.remark(Remark::data_loss, "the power loss dropped unsynced data: " + lost);
    } else if (has_data) {
      ctx.remark(Remark::note, "the unsynced writes survived the power loss");
    }
  }
  loss.files = compare_files(before, cache.on_disk());
  if (!settings_.rules.has(quirk::syncs_commit_everything))
    remark_on_zeros_and_times(loss.files, ctx);
  ctx.order(Payload::make(std::move(loss)));
}

void NodeFiles::remark_on_clean_disk(Ctx& ctx) const {
  ctx.remark(Remark::note, state_.cache.on_disk().names.empty()
                               ? "the node restarts with an empty folder"
                               : "after the power loss, the files are as of their last sync");
}

std::string NodeFiles::lose_unsynced(const FileImage& before, Ctx& ctx) {
  PageCache& cache = state_.cache;
  uint64_t fate = 0, seed = loss_seed_;
  const bool may_keep = orders_of(cache.file_system()).writes_back;
  if (may_keep && loss_seed_ != 0) {
    fate = (loss_seed_ - 1) % kUnsyncedFates.size();
  } else if (may_keep) {
    fate = ctx.pick(HostPick::unsynced_write, kUnsyncedFates.size());
    seed = ctx.pick(HostPick::unsynced_write, kTearSeeds);
  }
  if (kUnsyncedFates.at(fate) == UnsyncedFate::keep) cache.sync_all();
  const bool tears = kUnsyncedFates.at(fate) == UnsyncedFate::tear;
  PageCache::Loss loss = tears ? cache.tear_unsynced(seed) : cache.drop_unsynced();
  state_.hash = mix64(state_.hash + fate * kTearSeeds + (tears ? seed : 0));
  return describe_loss(std::move(loss), before, cache.on_disk(), settings_.rules);
}

void NodeFiles::record(const std::vector<FileChange>& changes, Ctx& ctx) {
  const int64_t now = ctx.monotonic().ns;
  // A checkpoint must not include a write that a kill at this instant can still cut.
  const bool may_cut = !settings_.rules.has(quirk::kills_cut_no_write);
  if (may_cut && std::exchange(recorded_at_, now) != now && log_bytes_ > kBytesPerCheckpoint)
    write_checkpoint(ctx);
  if (changes.empty() && state_.cache.is_writeback_due(now)) append({now}, ctx);
  const std::vector<std::string> paths = evicted_files(changes, state_.cache.on_disk());
  if (!paths.empty() && ctx.program_machine().errors.evicts) {
    // The runner has reported it. As after a power loss, the program may refuse its files.
    if (!std::exchange(state_.is_damaged, true)) write_checkpoint(ctx);
  } else if (!paths.empty()) {
    ctx.remark(Remark::data_loss,
               "the program drops or bypasses the cache, and loses the data of a failed sync: " +
                   shortened(join(paths, ", "), 160));
  }
  for (auto first = changes.begin(); first != changes.end();) {
    const auto sync = std::find_if(first, changes.end(),
                                   [](const FileChange& change) { return change.is_sync(); });
    const auto last = sync == first ? sync + 1 : sync;
    sync == first ? begin_sync(*sync, ctx) : append({now, {first, last}}, ctx);
    first = last;
  }
  if (!may_cut && log_bytes_ > kBytesPerCheckpoint) write_checkpoint(ctx);
}

void NodeFiles::cut_write(const LongWrite& write, Ctx& ctx) {
  ctx.append(HostArea::files, next_index_++, write);
}

void NodeFiles::begin_sync(const FileChange& sync, Ctx& ctx) {
  if (settings_.rules.has(quirk::sync_returns_at_once))
    return append({ctx.monotonic().ns, {sync}}, ctx);
  syncs_.push_back({sync, state_.cache.changes()});
  ctx.append(HostArea::files, next_index_++, PageCacheFlush{});
  ctx.set_timer_after_writes(HostTimer::synced, syncs_done_ + syncs_.size());
  // A failure takes time even on an instant disk, or a loop of retries would never end.
  if (sync.kind == FileChangeKind::failed_sync) {
    ctx.source().effects->effects.back().delay = milliseconds(1);
  }
}

void NodeFiles::complete_syncs(uint64_t up_to, Ctx& ctx) {
  MACHINE_ASSERT(up_to <= syncs_done_ + syncs_.size());
  for (; syncs_done_ < up_to; ++syncs_done_, syncs_.pop_front()) {
    FileChange& sync = syncs_.front().change;
    sync.size = state_.cache.changes() - syncs_.front().covers;
    append({ctx.monotonic().ns, {sync}}, ctx);
  }
}

StalePages NodeFiles::take_stale_pages(UnwrittenPages::Which which) {
  if (settings_.rules.has(quirk::forgiving_disk)) return {};
  return state_.cache.take_stale_pages(which);
}

void NodeFiles::outlive_program(Ctx& ctx) {
  for (PendingSync& sync : syncs_) {
    if (sync.change.kind == FileChangeKind::failed_sync) sync.change.kind = FileChangeKind::sync;
  }
  complete_syncs(syncs_done_ + syncs_.size(), ctx);
  if (has_one_record()) ctx.put(HostArea::files, state_);
}

void NodeFiles::apply(const FileChangeRecord& record, uint64_t hash) {
  state_.cache.apply(record);
  state_.hash = mix64(state_.hash + hash);
  if (!record.changes.empty() && record.changes.back().is_sync()) state_.has_synced = true;
}

void NodeFiles::append(FileChangeRecord record, Ctx& ctx) {
  if (std::exchange(must_log_mount_, false))  // recover() has no seed
    record.changes.insert(record.changes.begin(), mount_as(state_.cache.file_system()));
  apply(record, hash_of(record));
  const bool is_forced = settings_.rules.has(quirk::sync_returns_at_once) &&
                         !record.changes.empty() && record.changes.back().is_sync();
  if (has_one_record()) {
    if (is_forced) ctx.put(HostArea::files, state_);
    return;
  }
  for (const FileChange& change : record.changes) {
    log_bytes_ += kBytesPerFileChange + change.data.size();
  }
  if (is_forced) {
    ctx.append(HostArea::files, next_index_++, std::move(record));
  } else {
    ctx.append_unforced(HostArea::files, next_index_++, std::move(record));
  }
}

void NodeFiles::write_checkpoint(Ctx& ctx) {
  ctx.append(HostArea::files, next_index_, state_);
  ctx.truncate_before(HostArea::files, next_index_++);
  if (!settings_.rules.has(quirk::sync_returns_at_once))
    ctx.append(HostArea::files, next_index_++, PageCacheFlush{});
  log_bytes_ = 0;
}

void NodeFiles::write_json(JsonWriter& out) const { state_.write_json(out); }

void NodeFiles::Checkpoint::write_json(JsonWriter& out) const {
  const FileImage& image = cache.on_disk();
  out.begin_object();
  for (const auto& [path, inode] : image.names) {
    const uint64_t size = image.inodes.at(inode).contents.size;
    if (size > 0) out.field(path, size);
  }
  out.end_object();
}

}  // namespace ordain::hosting
