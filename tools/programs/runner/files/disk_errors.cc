#include "tools/programs/runner/files/disk_errors.h"

#include <fcntl.h>
#include <sys/syscall.h>

#include <algorithm>
#include <bit>
#include <numeric>
#include <set>

#include "sim/base/quirks/runner.h"
#include "tools/programs/runner/files/description_marks.h"
#include "tools/programs/runner/files/durability.h"
#include "tools/programs/runner/files/pacing.h"
#include "tools/programs/runner/files/paths.h"
#include "tools/programs/runner/files/process_files.h"
#include "tools/programs/runner/files/sparse_files.h"
#include "tools/programs/runner/filter.h"
#include "tools/programs/runner/handlers.h"

namespace ordain::runner {
namespace {

bool samples_error(FailingDisk& disk, Ratio probability) {
  return !probability.zero() && probability.hit(SplitMix(disk.errors.seed + ++disk.samples).next());
}

bool samples_sync_error(FailingDisk& disk) {
  return samples_error(disk, disk.errors.sync_error) ||
         samples_error(disk, disk.errors.write_error);
}

void report_failure(Machine& machine, const std::string& text) {
  machine.disk.has_failed = true;
  std::vector<std::string>& calls = machine.disk.failed_calls;
  if (std::find(calls.begin(), calls.end(), text) == calls.end()) calls.push_back(text);
}

void report_failure(Machine& machine, const char* call, const std::string& real,
                    const char* result) {
  report_failure(machine, call + path_in_folder(machine, real).erase(0, 1) + result);
}

uint64_t in_blocks(const Machine& machine, uint64_t bytes) {
  return machine.has(quirk::disk_counts_bytes) ? bytes : FileContents::round_up(bytes);
}

// A removed file keeps its space while it is open.
uint64_t measure_used_space(Machine& machine) {
  // Each name of a file counts for its share, which may be rounded down.
  uint64_t bytes = in_blocks(machine, machine.folder.used_space(machine.rules));
  if (machine.has(quirk::forgiving_disk)) return bytes;
  std::set<ino_t> removed;
  for (const auto& [id, process] : machine.processes) {
    if (process.status) continue;
    for (const int number : open_descriptors(process)) {
      const std::string link = proc_entry(process.real, "fd/" + std::to_string(number));
      struct stat file {};
      if (stat(link.c_str(), &file) == 0 && file.st_nlink == 0 &&
          !path_in_folder(machine, link).empty() && !is_in_shared_memory(machine, link) &&
          removed.insert(file.st_ino).second)
        bytes += in_blocks(machine, machine.folder.space_of(file));
    }
  }
  return bytes;
}

// Returns the space that the first `size` bytes of the range add to their file.
uint64_t space_needed(Machine& machine, const FileRange& range, uint64_t size) {
  const Folder::Inode& inode = range.inode;
  const uint64_t end = range.offset + size, file_size = size_of(range.file);
  if (machine.has(quirk::forgiving_disk))
    return end - std::min(end, std::max({range.offset, inode.allocated, file_size}));
  const uint64_t counted = in_blocks(machine, inode.counted_end(file_size));
  const uint64_t to =
      std::min(FileContents::round_up(end), std::max(in_blocks(machine, end), counted));
  uint64_t from = FileContents::round_down(range.offset);
  // An unseen store may have filled any hole of a mapped file.
  if (machine.folder.change_log().is_mapped_writable(inode.number))
    from = std::clamp(in_blocks(machine, file_size), from, to);
  return to - from - inode.occupied.bytes_between(from, std::min(to, counted));
}

// Returns the bytes at the range's end for which there is no room.
uint64_t reserve_space(Machine& machine, const FileRange& range) {
  FailingDisk& disk = machine.disk;
  if (!disk.size) return 0;
  const auto fits = [&](uint64_t size) { return space_needed(machine, range, size) <= disk.room; };
  if (!fits(range.size)) disk.room = measure_free_space(machine).value_or(0);
  uint64_t taken = range.size;
  if (!fits(taken)) {
    taken = 0;
    for (uint64_t step = std::bit_floor(range.size); step > 0; step /= 2) {
      if (fits(taken + step)) taken += step;
    }
    if (range.inode.is_direct) taken = FileContents::round_down(taken);
    // A disk that counts bytes can split a record, but not an aligned sector.
    constexpr uint64_t sector_bytes = 512;
    const uint64_t unit = std::gcd(std::gcd(range.offset, range.size), FileContents::kPage);
    if (unit >= sector_bytes && !machine.has(quirk::forgiving_disk)) taken -= taken % unit;
  }
  if (taken > 0) disk.room -= space_needed(machine, range, taken);
  return range.size - taken;
}

// Other runs need no stop at this call.
void trace_advice(Call& call) {
  if (!std::exchange(call.process.traces_advice, true)) add_filter(call, advice_filter());
}

void report_uncached(Machine& machine, const struct stat& file) {
  const uint64_t inode = machine.folder.number_of(file);
  if (inode == 0 || !machine.disk.has_unwritten_pages || !machine.has(quirk::forgiving_disk))
    return;
  machine.folder.report({.kind = FileChangeKind::uncached, .inode = inode});
}

}  // namespace

void set_disk_errors(Machine& machine, const DiskErrors& errors) {
  FailingDisk& disk = machine.disk;
  const DiskErrors before = std::exchange(disk.errors, errors);
  if (errors.capacity == before.capacity && errors.free_bytes == before.free_bytes) return;
  disk.size.reset();
  disk.room = 0;
  if (errors.free_bytes) disk.size = measure_used_space(machine) + *errors.free_bytes;
  if (errors.capacity != 0) disk.size = std::min(errors.capacity, disk.size.value_or(UINT64_MAX));
  if (disk.size && !machine.has(quirk::disk_counts_bytes))
    disk.size = FileContents::round_down(*disk.size);
}

std::optional<uint64_t> measure_free_space(Machine& machine) {
  const std::optional<uint64_t> size = machine.disk.size;
  if (!size) return std::nullopt;
  return *size - std::min(*size, measure_used_space(machine));
}

void note_shown_space(Machine& machine, uint64_t free) {
  constexpr uint64_t kAmpleSpace = uint64_t{64} << 20;
  if (free < kAmpleSpace) report_failure(machine, "statfs shows that the disk is nearly full");
}

long admit_write(Machine& machine, const FileRange& range) {
  const auto size = static_cast<long>(range.size);
  if (size == 0 || is_in_shared_memory(machine, range.file.link())) return size;
  if (samples_error(machine.disk, machine.disk.errors.write_error)) {
    report_failure(machine, "a write to ", range.file.link(), " fails with EIO");
    return -EIO;
  }
  const long taken = size - static_cast<long>(reserve_space(machine, range));
  if (taken == size) return size;
  report_failure(machine, "a write to ", range.file.link(),
                 taken == 0 ? " fails with ENOSPC" : " is cut short by the full disk");
  return taken == 0 ? -ENOSPC : taken;
}

bool admit_allocation(Machine& machine, const FileRange& range) {
  if (!machine.disk.size || is_in_shared_memory(machine, range.file.link())) return true;
  if (reserve_space(machine, range) == 0) return true;
  report_failure(machine, "fallocate of ", range.file.link(), " fails with ENOSPC");
  return false;
}

bool admit_directory(Machine& machine, const std::string& real) {
  FailingDisk& disk = machine.disk;
  if (!disk.size || machine.has(quirk::disk_counts_bytes) || is_in_shared_memory(machine, real))
    return true;
  disk.room = 0;  // the next write measures it again
  if (measure_free_space(machine) >= FileContents::kPage) return true;
  report_failure(machine, "mkdir of ", real, " fails with ENOSPC");
  return false;
}

// A dirty page is in the cache, so its read cannot fail.
bool fails_read(Machine& machine, const Descriptor& file, const struct stat& status,
                uint64_t offset) {
  FailingDisk& disk = machine.disk;
  if (disk.errors.read_error.zero() || offset >= static_cast<uint64_t>(status.st_size) ||
      machine.folder.change_log().is_dirty(machine.folder.number_of(status)) ||
      (fcntl(file.get(), F_GETFL) & O_ACCMODE) == O_WRONLY ||
      is_in_shared_memory(machine, file.link()) || !samples_error(disk, disk.errors.read_error))
    return false;
  report_failure(machine, "a read of ", file.link(), " fails with EIO");
  return true;
}

Outcome sync_unless_directory_fails(Call& call) {
  Machine& machine = call.machine;
  const DiskErrors& errors = machine.disk.errors;
  if (machine.has(quirk::reads_never_fail) || !machine.folder.change_log().has_new_names() ||
      (errors.sync_error.zero() && errors.write_error.zero()))
    return sync_file(call);
  const Place place = place_of_descriptor(call, call.integer(0));
  if (place.area != Place::Area::own || !S_ISDIR(place.status.st_mode) ||
      is_within(place.inner, kInnerShm) || !samples_sync_error(machine.disk))
    return sync_file(call);
  const std::string name = place.inner.empty() ? "its folder" : place.inner.substr(1);
  report_failure(machine, "a sync of " + name + " fails with EIO");
  return answer_disk_error(call, EIO);
}

bool fails_sync(Call& call, const std::string& real, const struct stat& file) {
  Machine& machine = call.machine;
  FailingDisk& disk = machine.disk;
  const uint64_t inode = machine.folder.number_of(file);
  // This process may get the error of another's sync.
  if (disk.has_unwritten_pages && !machine.has(quirk::forgiving_disk)) trace_advice(call);
  if (!machine.folder.change_log().is_dirty(inode)) return false;
  if (!samples_sync_error(disk)) return false;
  report_failure(machine, "a sync of ", real, " fails with EIO");
  disk.has_unwritten_pages = true;
  trace_advice(call);
  for (const auto& [id, process] : machine.processes) {
    if (process.status) continue;
    for (const int number : open_descriptors(process)) {
      const Descriptor open = process.file(number);
      if (open.identity() == std::pair(file.st_dev, file.st_ino))
        set_mark(open, DescriptionMark::sync_error, true);
    }
  }
  return true;
}

bool take_sync_error(Machine& machine, bool is_synced, const Descriptor& file) {
  if (!has_mark(file, DescriptionMark::sync_error)) return false;
  set_mark(file, DescriptionMark::sync_error, false);
  if (is_synced)
    report_failure(machine, "a sync of ", file.link(), " returns the EIO of an earlier sync");
  return true;
}

// A loop that retries without a pause must let time pass, or the fault would never end. Kernel AIO
// makes its writes as pwritev2, and cannot nap.
Outcome answer_disk_error(Call& call, int error) {
  call.tracee.skip_call(-error);
  if (call.number == SYS_pwritev2) return Outcome::resume;
  const std::optional<Deadline> end = count_idle_call(call.machine, call.thread);
  return end ? call.park({.deadline = *end}) : Outcome::resume;
}

// The eviction waits until the program is idle, so that no recovery sees the cache change. It
// counts as a failed call, because a program may stop when it misses the data.
void evict_unwritten_pages(Machine& machine) {
  const auto& stale = machine.folder.change_log().stale_pages().files;
  if (!machine.disk.errors.evicts || stale.empty() || has_paced_thread(machine)) return;
  for (const std::string& real : machine.folder.evict_all())
    report_failure(machine, "the cache drops the data of a failed sync of ", real, "");
}

void note_cache_use(Call& call, const struct stat& opened, int flags) {
  if (!call.machine.disk.has_unwritten_pages || !S_ISREG(opened.st_mode)) return;
  trace_advice(call);
  if ((flags & O_DIRECT) != 0) report_uncached(call.machine, opened);
}

void note_direct_use(Machine& machine, const std::string& real) {
  struct stat file {};
  if (machine.has(quirk::forgiving_disk) || stat(real.c_str(), &file) != 0) return;
  if (Folder::Inode* inode = machine.folder.find(file)) inode->is_direct = true;
  machine.folder.evict(real);
}

Outcome advise_on_file(Call& call) {
  const Descriptor file = call.process.file(call.integer(0));
  struct stat status {};
  if (call.integer(3) != POSIX_FADV_DONTNEED || fstat(file.get(), &status) != 0) return call.pass();
  report_uncached(call.machine, status);
  const uint64_t begin = call.arguments[1], size = call.arguments[2];
  call.machine.folder.evict(file.link(), begin, size == 0 ? UINT64_MAX : begin + size);
  return call.pass();
}

}  // namespace ordain::runner
