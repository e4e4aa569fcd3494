// The commits and power losses of engines up to 0.10 (quirk::syncs_commit_everything). Saved runs
// need exactly these random draws to show their violations.
#include <algorithm>
#include <array>
#include <limits>
#include <optional>
#include <set>

#include "sim/base/quirks/program_host.h"
#include "sim/base/quirks/runner.h"
#include "sim/program/page_cache.h"
#include "sim/program/tear_draws.h"

namespace ordain::hosting {
namespace {

// Brings parts of one file's writes to the disk. A sector that has missed one write gets no later
// one, and once an append is lost, the file grows no more.
class ReleasedTearer {
 public:
  ReleasedTearer(FileContents& file, TearDraws& draws) : file_(file), draws_(draws) {
    constexpr std::array<uint64_t, 4> kRates{8, 4, 1, 0};
    lost_in_eight_ = kRates[draws.next(kRates.size())];
  }

  // Chooses a boundary inside one of the writes, if there is one. Then either all parts after it
  // are lost, or only the part before it. A large block is often rewritten with few changes, and
  // only a boundary between those can tear it.
  void aim(const std::vector<const FileChange*>& writes, bool skips_unchanged) {
    FileContents copy = file_;
    ReleasedTearer trial(copy, draws_);
    trial.lost_in_eight_ = 0;
    trial.skips_unchanged_ = skips_unchanged;
    for (const FileChange* change : writes) trial.write(change->offset, change->data);
    if (trial.boundaries_.empty()) return;
    const auto [before, after] = trial.boundaries_[draws_.next(trial.boundaries_.size())];
    const bool leaves_hole = draws_.next(3) == 0;
    first_lost_ = leaves_hole ? before : after;
    end_of_lost_ = leaves_hole ? before + 1 : UINT64_MAX;
    lost_in_eight_ = 0;
  }

  // Returns the number of bytes that are lost.
  uint64_t write(uint64_t offset, std::string_view data) {
    uint64_t lost = 0;
    for (std::optional<uint64_t> previous; !data.empty(); ++parts_) {
      const bool grows = offset + part_of(data, offset, kPage).size() > file_.size;
      const uint64_t unit = grows || file_.page(offset / kPage).empty() ? kPage : kSector;
      const std::string_view part = part_of(data, offset, unit);
      if (!skips_unchanged_ || grows || differs(offset, part)) {
        if (previous) boundaries_.emplace_back(*previous, parts_);
        previous = parts_;
      }
      const uint64_t first = offset / unit * unit / kSector, end = first + unit / kSector;
      const auto stale = stale_sectors_.lower_bound(first);
      if ((grows && !may_grow_) || (stale != stale_sectors_.end() && *stale < end) ||
          (first_lost_ <= parts_ && parts_ < end_of_lost_) || draws_.next(8) < lost_in_eight_) {
        for (uint64_t sector = first; sector < end; ++sector) stale_sectors_.insert(sector);
        may_grow_ = may_grow_ && !grows;
        lost += part.size();
      } else {
        file_.write(offset, part);
      }
      offset += part.size();
      data.remove_prefix(part.size());
    }
    return lost;
  }

 private:
  static constexpr uint64_t kSector = 512, kPage = FileContents::kPage;

  static std::string_view part_of(std::string_view data, uint64_t offset, uint64_t unit) {
    return data.substr(0, unit - offset % unit);
  }

  bool differs(uint64_t offset, std::string_view part) const {
    std::string_view old = file_.page(offset / kPage);
    old = old.substr(std::min<uint64_t>(offset % kPage, old.size()), part.size());
    return FileContents::without_trailing_zeros(old) != FileContents::without_trailing_zeros(part);
  }

  FileContents& file_;
  TearDraws& draws_;
  uint64_t lost_in_eight_ = 0;
  uint64_t parts_ = 0, first_lost_ = 0, end_of_lost_ = 0;  // parts are numbered across writes
  std::vector<std::pair<uint64_t, uint64_t>> boundaries_;  // each between two parts of one write
  std::set<uint64_t> stale_sectors_;
  bool may_grow_ = true, skips_unchanged_ = false;
};

}  // namespace

void PageCache::commit_as_released(uint64_t end) {
  using Kind = FileChangeKind;
  const bool forgives = file_system_ == FileSystem::ext4;
  std::set<uint64_t> due;  // files that were emptied or have lost a name
  for (; !journal_.empty() && journal_.front().number < end; journal_.pop_front()) {
    const auto& [number, at, change] = journal_.front();
    const bool is_rename = change.kind == Kind::rename;
    const auto name = disk_.names.find(is_rename ? change.data : change.path);
    const uint64_t displaced = name == disk_.names.end() ? 0 : name->second;
    const bool replaces = is_rename && displaced != 0 && forgives;
    if (change.kind == Kind::resize || change.kind == Kind::zero || replaces) {
      write_back(take_data(change.inode, number));
    }
    unwritten_.apply(change, disk_);
    if (forgives && change.kind == Kind::resize && change.size == 0) due.insert(change.inode);
    if (displaced != 0 && !disk_.inodes.contains(displaced)) due.insert(displaced);
  }
  for (const uint64_t inode : due) write_back(take_data(inode, end));
}

// Nothing survives of the changes after the journal's last commit, because they may depend on it.
PageCache::Loss PageCache::tear_as_released(uint64_t seed) {
  TearDraws draws(seed);
  const uint64_t first = first_since(std::numeric_limits<int64_t>::min());
  const uint64_t end = draws.next(2) == 0 ? next_ : first + draws.next(next_ - first + 1);
  commit_before(end);
  std::map<uint64_t, uint64_t> torn;
  for (auto& [inode, writes] : dirty_) {
    const auto on_disk = disk_.inodes.find(inode);
    if (on_disk == disk_.inodes.end()) continue;
    FileContents& file = on_disk->second.contents;
    ReleasedTearer tearer(file, draws);
    const uint64_t written_back = draws.next(2) == 0 ? 0 : draws.next(writes.size());
    std::vector<const FileChange*> in_flight;
    size_t count = 0;
    for (; count < writes.size() && writes[count].number < end; ++count) {
      const FileChange& change = writes[count].change;
      count < written_back ? file.apply(change) : in_flight.push_back(&change);
    }
    if (!rules_.has(quirk::independent_tears) && draws.next(4) != 0)
      tearer.aim(in_flight, !rules_.has(quirk::tears_at_any_sector));
    for (const FileChange* change : in_flight) {
      if (const uint64_t lost = tearer.write(change->offset, change->data)) torn[inode] += lost;
    }
    for (size_t i = 0; i < count; ++i) {
      const FileChange& change = writes[i].change;
      on_disk->second.occupied.add(change.offset,
                                   std::min(change.offset + change.data.size(), file.size));
    }
    writes.erase(writes.begin(), writes.begin() + static_cast<int64_t>(count));
  }
  Loss loss = forget_pending();
  for (const auto& [inode, bytes] : torn) loss.bytes[inode] += bytes;
  return loss;
}

}  // namespace ordain::hosting
