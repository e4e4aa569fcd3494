// Calls that change or map a file's contents. Each change is reported.
#include <fcntl.h>
#include <sys/mman.h>
#include <sys/syscall.h>
#include <sys/uio.h>
#include <unistd.h>

#include <algorithm>
#include <climits>

#include "sim/base/quirks/runner.h"
#include "tools/programs/runner/files/assertion_file.h"
#include "tools/programs/runner/files/direct_io.h"
#include "tools/programs/runner/files/disk_errors.h"
#include "tools/programs/runner/files/durability.h"
#include "tools/programs/runner/files/pacing.h"
#include "tools/programs/runner/files/paths.h"
#include "tools/programs/runner/files/sparse_files.h"
#include "tools/programs/runner/handlers.h"
#include "tools/programs/runner/streams/local_sockets.h"
#include "tools/programs/runner/supervision/host_limits.h"

namespace ordain::runner {
namespace {

// One of the program's descriptors.
struct ContentsFile {
  ContentsFile(Call& call, size_t argument) : file(call.process.file(call.integer(argument))) {
    if (fstat(file.get(), &before) != 0 || !S_ISREG(before.st_mode)) return;
    inode = call.machine.folder.find(before);
    flags = fcntl(file.get(), F_GETFL) | (is_direct(call.machine, file) ? O_DIRECT : 0);
  }
  bool takes_assertions() const { return S_ISCHR(before.st_mode) && is_assertion_file(file); }
  uint64_t position() const { return lseek(file.get(), 0, SEEK_CUR); }
  void seek(uint64_t offset) const { lseek(file.get(), static_cast<off_t>(offset), SEEK_SET); }

  Descriptor file;
  struct stat before {};
  Folder::Inode* inode = nullptr;  // null unless it is a regular file of the node
  int flags = 0;
};

// Reports the `size` bytes that the kernel has written at `offset`, and answers the call. Reads
// them from the file unless `data` holds them.
Outcome answer_written(Call& call, const ContentsFile& target, uint64_t offset, long size,
                       std::string data = {}) {
  if (size <= 0) return call.answer(size);
  Machine& machine = call.machine;
  target.inode->modified = machine.clock.wall();
  target.inode->occupied.add(offset, offset + size);
  machine.note_written(*target.inode, offset, size, size_of(target.file));
  if (target.before.st_nlink > 0 && !machine.has_ended()) {
    if (std::ssize(data) != size) data = read_at(open_to_read(target.file.link()), offset, size);
    machine.folder.report({.inode = target.inode->number,
                           .offset = offset,
                           .data = std::move(data),
                           .time = target.inode->modified});
    if ((target.flags & O_DIRECT) == 0)
      note_buffered_write(machine, {target.inode->number, offset, static_cast<uint64_t>(size)});
  }
  if ((target.flags & O_DSYNC) == 0) return call.answer(size);
  const SyncScope scope{(target.flags & O_SYNC) != O_SYNC, offset, offset + size};
  return answer_after_sync(call, target.file, size, scope);
}

// The kernel rejects the other writes by itself.
bool may_fail(const Call& call, const ContentsFile& target, uint64_t offset) {
  return call.machine.disk.may_fail_writes() && (target.flags & O_ACCMODE) != O_RDONLY &&
         offset < call.machine.limits.disk_file_size;
}

// Returns the data of any kind of write, or nothing if it is unreadable or beyond the limits.
std::string gather_data(const Call& call) {
  std::vector<iovec> parts{{reinterpret_cast<void*>(call.arguments[1]), call.arguments[2]}};
  if (call.number != SYS_write && call.number != SYS_pwrite64) {
    if (call.arguments[2] > IOV_MAX) return {};
    parts.resize(call.arguments[2]);
    if (!call.tracee.read(call.arguments[1], parts.data(), parts.size() * sizeof(iovec))) return {};
  }
  std::string data;
  for (const auto& [address, size] : parts) {
    const size_t at = data.size();
    if (size > call.machine.limits.disk_bytes_per_step - at) return {};
    data.resize(at + size);
    if (size > 0 && !call.tracee.read(reinterpret_cast<uint64_t>(address), &data[at], size))
      return {};
  }
  return data;
}

// Only the total size and the offset count, because the rules for buffers differ between disks.
bool is_unaligned(const Call& call, const ContentsFile& target, uint64_t offset) {
  if ((target.flags & O_DIRECT) == 0 || (target.flags & O_ACCMODE) == O_RDONLY) return false;
  const bool is_plain = call.number == SYS_write || call.number == SYS_pwrite64;
  const uint64_t size = is_plain ? call.arguments[2] : gather_data(call).size();
  return size > 0 && !(is_sector_aligned(offset) && is_sector_aligned(size));
}

// Answers a write that the disk rejects or cuts short. Returns `unknown` for any other.
Outcome fail_write(Call& call, const ContentsFile& target, uint64_t offset, bool has_offset) {
  if (!may_fail(call, target, offset)) return Outcome::unknown;
  std::string data = gather_data(call);
  const long size = admit_write(call.machine, {target.file, *target.inode, offset, data.size()});
  if (size < 0) return answer_disk_error(call, static_cast<int>(-size));
  if (size == std::ssize(data)) return Outcome::unknown;
  data.resize(size);
  write_at(target.file, offset, data);
  if (!has_offset) target.seek(offset + size);
  return answer_written(call, target, offset, size, std::move(data));
}

// Returns the data of a plain write that the runner can make itself, which saves the program a
// second stop. Returns nothing if the kernel might signal the program or write only a part.
std::string data_for_direct_write(const Call& call, uint64_t offset) {
  const uint64_t size = call.arguments[2];
  const bool is_plain = call.number == SYS_write || call.number == SYS_pwrite64;
  if (!is_plain || size > kMebibyte || !allows_file_size(call.process, offset + size)) return {};
  std::string data(size, '\0');
  if (!call.tracee.read(call.arguments[1], data.data(), size)) data.clear();
  return data;
}

long write_directly(const Call& call, const Descriptor& file, const std::string& data) {
  const auto offset = static_cast<off_t>(call.arguments[3]);
  return or_errno(TEMP_FAILURE_RETRY(call.number == SYS_write
                                         ? write(file.get(), data.data(), data.size())
                                         : pwrite(file.get(), data.data(), data.size(), offset)));
}

Outcome write_whole(Call& call, const ContentsFile& target, uint64_t offset) {
  std::string data = data_for_direct_write(call, offset);
  const long size = data.empty() ? call.tracee.call(call.number, call.arguments)
                                 : write_directly(call, target.file, data);
  if (size > 0) check_complete_write(call, offset, size);
  return answer_written(call, target, offset, size, std::move(data));
}

// The watchdog finds any other write that blocks, but only after some real time.
bool is_likely_to_block(const Call& call, const ContentsFile& target) {
  if (call.machine.has(quirk::blocked_writes_restart) ||
      (call.number != SYS_write && call.number != SYS_writev))
    return false;
  if (S_ISSOCK(target.before.st_mode)) return call.arguments[2] > 0;
  return S_ISFIFO(target.before.st_mode) && call.arguments[2] > PIPE_BUF &&
         !call.machine.streams.is_output(target.file);
}

}  // namespace

Outcome write_own_file(Call& call) {
  ContentsFile target(call, 0);
  if (target.takes_assertions()) return write_assertion_file(call);
  const bool has_flags = call.number == SYS_pwritev2;
  if (call.waited || is_likely_to_block(call, target)) return send_locally(call, target.file);
  if (target.inode == nullptr && !has_flags) return call.pass();
  if (target.inode == nullptr)
    return target.file ? call.refuse_quietly(ENOSYS) : call.answer(-EBADF);
  if (has_flags) {
    const int flags = call.integer(5);
    if ((flags & ~(RWF_HIPRI | RWF_DSYNC | RWF_SYNC | RWF_APPEND)) != 0) {
      return call.refuse_quietly(EOPNOTSUPP, "flags " + std::to_string(flags));
    }
    if ((flags & RWF_DSYNC) != 0) target.flags |= O_DSYNC;
    if ((flags & RWF_SYNC) != 0) target.flags |= O_SYNC;
    if ((flags & RWF_APPEND) != 0) target.flags |= O_APPEND;
    call.arguments[5] = flags & RWF_APPEND;
  }
  const bool has_offset =
      call.number != SYS_write && call.number != SYS_writev && call.arguments[3] != ~0UL;
  const uint64_t offset = (target.flags & O_APPEND) != 0 ? target.before.st_size
                          : has_offset                   ? call.arguments[3]
                                                         : target.position();
  if (is_unaligned(call, target, offset)) return call.answer(-EINVAL);
  Outcome outcome = fail_write(call, target, offset, has_offset);
  if (outcome == Outcome::unknown) outcome = write_whole(call, target, offset);
  // A write whose sync fails leaves the position unchanged.
  if (!has_offset && call.result() == -EIO) target.seek(offset);
  return outcome;
}

// Copying between file systems depends on the host, so copy_file_range stays within the folder.
Outcome copy_to_own_file(Call& call) {
  const bool sends = call.number == SYS_sendfile;
  const ContentsFile source(call, sends ? 1 : 0), target(call, sends ? 0 : 2);
  if (!source.file || !target.file) return call.answer(-EBADF);
  if (sends && S_ISSOCK(target.before.st_mode) && S_ISREG(source.before.st_mode) &&
      !call.machine.has(quirk::emulated_local_sockets))
    return send_file_locally(call, target.file);
  if (target.inode == nullptr || !S_ISREG(source.before.st_mode)) return call.answer(-EINVAL);
  if (!sends && source.inode == nullptr) return call.answer(-EXDEV);
  const bool has_offset = !sends && call.arguments[3] != 0;
  const uint64_t offset =
      has_offset ? call.tracee.get<uint64_t>(call.arguments[3]) : target.position();
  if (may_fail(call, target, offset)) {
    const uint64_t pointer = call.arguments[sends ? 2 : 1], end = source.before.st_size;
    const uint64_t from = pointer != 0 ? call.tracee.get<uint64_t>(pointer) : source.position();
    auto& count = call.arguments[sends ? 3 : 4];
    const uint64_t wanted = std::min<uint64_t>(count, end - std::min(from, end));
    const long size = admit_write(call.machine, {target.file, *target.inode, offset, wanted});
    if (size < 0) return answer_disk_error(call, static_cast<int>(-size));
    count = size;
  }
  return answer_written(call, target, offset, call.tracee.call(call.number, call.arguments));
}

Outcome truncate_own_file(Call& call) {
  const ContentsFile target(call, 0);
  if (target.takes_assertions()) return call.answer(0);
  if (target.inode == nullptr) return call.pass();
  const long result = call.tracee.call(call.number, call.arguments);
  if (result == 0) {
    call.machine.folder.note_modified(*target.inode, call.machine.clock.wall());
    call.machine.folder.note_resized(target.before, call.arguments[1]);
  }
  return call.answer(result);
}

// Allocates nothing, so that the space costs nothing and the host's file system does not matter.
Outcome allocate_own_file(Call& call) {
  const ContentsFile target(call, 0);
  if (target.inode == nullptr) return call.pass();
  const int action = call.integer(1) & ~FALLOC_FL_KEEP_SIZE;
  const bool keeps_size = action != call.integer(1);
  const uint64_t offset = call.arguments[2], end = offset + call.arguments[3];
  if (int64_t(offset) < 0 || int64_t(call.arguments[3]) <= 0) return call.answer(-EINVAL);
  const bool zeroes =
      action == FALLOC_FL_ZERO_RANGE || (action == FALLOC_FL_PUNCH_HOLE && keeps_size);
  if (action != 0 && !zeroes)
    return call.refuse_quietly(EOPNOTSUPP, "mode " + std::to_string(action));
  if ((target.flags & O_ACCMODE) == O_RDONLY) return call.answer(-EBADF);
  if (end > call.machine.limits.disk_file_size) return call.answer(-EFBIG);
  if (action != FALLOC_FL_PUNCH_HOLE) {
    const FileRange range{target.file, *target.inode, offset, end - offset};
    if (!admit_allocation(call.machine, range)) return answer_disk_error(call, ENOSPC);
    target.inode->allocated = std::max(target.inode->allocated, end);
  }

  Folder& folder = call.machine.folder;
  const uint64_t size = target.before.st_size;
  const auto report = [&](FileChangeKind kind, uint64_t length) {
    const FileChange change{kind, 0, target.inode->number, offset, length};
    target.inode->occupied.apply(change, size);
    folder.report(change);
  };
  if (zeroes && offset < size) {
    const uint64_t length = std::min(end, size) - offset;
    punch_hole(target.file, offset, length);
    report(FileChangeKind::zero, length);
  }
  if (action != FALLOC_FL_PUNCH_HOLE && !call.machine.has(quirk::forgiving_disk))
    report(FileChangeKind::allocate, end - offset);
  if (!keeps_size && end > size) {
    checked(TEMP_FAILURE_RETRY(ftruncate(target.file.get(), end)), "resize a node's file");
    folder.note_resized(target.before, end);
  }
  folder.note_modified(*target.inode, call.machine.clock.wall());
  return call.answer(0);
}

Outcome map_shared(Call& call) {
  const bool has_file = (call.integer(3) & MAP_ANONYMOUS) == 0;
  if (!has_file || place_of_descriptor(call, call.integer(4)).area != Place::Area::outside) {
    call.process.shares_memory = true;
  }
  if (!has_file) return call.pass();
  const ContentsFile mapped(call, 4);
  if (mapped.inode != nullptr && mapped.before.st_nlink > 0 &&
      (mapped.flags & O_ACCMODE) == O_RDWR) {
    call.machine.folder.change_log().watch(
        mapped.inode->number, mapped.file.link(),
        (call.integer(2) & PROT_WRITE) != 0 &&
            !is_in_shared_memory(call.machine, mapped.file.link()));
  }
  return call.pass();
}

// Standard output and error stay blocking: the runner empties them only when they are full, and a
// program must not notice that. direct_io.h explains O_DIRECT.
Outcome set_status_flags(Call& call) {
  const ContentsFile target(call, 0);
  if (call.machine.streams.is_output(target.file)) return call.answer(0);
  if (target.inode == nullptr || call.number != SYS_fcntl) return call.pass();
  if ((call.arguments[2] & O_DIRECT) != 0) note_direct_use(call.machine, target.file.link());
  set_direct(call, call.integer(0), (call.arguments[2] & O_DIRECT) != 0);
  call.arguments[2] &= ~uint64_t{O_DIRECT};
  return call.answer(call.tracee.call(call.number, call.arguments));
}

}  // namespace ordain::runner
