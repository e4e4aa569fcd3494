// Calls on open files that matter for durability or limits: write, fsync, truncate and locks.
#include <fcntl.h>
#include <sys/file.h>
#include <sys/mman.h>
#include <sys/syscall.h>

#include <algorithm>
#include <set>
#include <sstream>

#include "tools/runner/durability.h"
#include "tools/runner/handlers.h"
#include "tools/runner/paths.h"

namespace ordain::runner {
namespace {

Outcome change_contents(Call& call) {
  Machine& machine = call.machine;
  const Descriptor file = call.process.file(call.integer(0));
  struct stat before {};
  if (fstat(file.get(), &before) != 0 || !S_ISREG(before.st_mode)) return call.pass();
  Folder::Inode* inode = machine.folder.find(before);
  if (inode == nullptr) return call.pass();  // fails: other files are open only for reading
  if (call.number == SYS_fallocate && call.integer(1) != 0) return call.answer(-EOPNOTSUPP);
  const long result = call.tracee.call(call.number, call.arguments);
  if (result < 0) return call.answer(result);
  inode->modified = machine.clock.wall();
  struct stat after {};
  fstat(file.get(), &after);
  machine.note_growth({.bytes = size_t(std::max<long>(result, after.st_size - before.st_size))});
  if (result > 0 && (fcntl(file.get(), F_GETFL) & O_DSYNC) != 0) {  // O_SYNC includes this bit
    sync_own_file(machine, file.link());
  }
  return call.answer(result);
}

Outcome sync_file(Call& call) {
  const Place place = place_of_descriptor(call, call.integer(0));
  if (place.error != 0) return call.answer(-place.error);
  if (place.area == Place::Area::device) return call.answer(-EINVAL);
  if (place.area == Place::Area::own) sync_own_file(call.machine, place.real);
  return call.answer(0);
}

// Syncs the whole of each file that has a shared mapping in the range.
Outcome sync_mappings(Call& call) {
  const uint64_t begin = call.arguments[0], end = begin + call.arguments[1];
  if (begin % FileContents::kPage != 0) return call.answer(-EINVAL);
  if ((call.integer(2) & MS_SYNC) == 0) return call.answer(0);
  std::set<std::string> files;
  std::istringstream maps(contents_of(proc_entry(call.tracee.id(), "maps")));
  for (std::string line; std::getline(maps, line);) {  // "7f00-7f10 rw-s 0000 fe:00 12  /path"
    const bool overlaps = number_after(line, "", 16) < end && number_after(line, "-", 16) > begin;
    const size_t slash = line.find('/');
    if (!overlaps || slash == line.npos || line[line.find(' ') + 4] != 's') continue;
    files.insert(line.substr(slash));
  }
  for (const std::string& real : files) {
    struct stat status {};
    if (!call.machine.folder.inner_path(real) || lstat(real.c_str(), &status) != 0) continue;
    ChangeLog* log = call.machine.folder.change_log();  // mprotect() may have made it writable
    if (log != nullptr) log->watch(call.machine.folder.number_of(status), real, true);
    sync_own_file(call.machine, real);
  }
  return call.answer(0);
}

// Tries a lock without blocking, and again after a nap.
Outcome wait_for_lock(Call& call, uint64_t nonblocking_command) {
  const long result =
      call.tracee.call(call.number, {call.arguments[0], nonblocking_command, call.arguments[2]});
  return result == -EAGAIN || result == -EACCES ? call.nap() : call.answer(result);
}

// Standard output and error stay blocking. The runner empties them only when they are full, and a
// program must not notice that.
Outcome set_status_flags(Call& call) {
  const bool is_output = call.machine.streams.is_output(call.process.file(call.integer(0)));
  return is_output ? call.answer(0) : call.pass();
}

// The filter passes the harmless commands.
Outcome control_file(Call& call) {
  switch (const int command = call.integer(1)) {
    case F_SETFL:
      return set_status_flags(call);
    case F_SETLKW:
      return wait_for_lock(call, F_SETLK);
    case F_OFD_SETLKW:
      return wait_for_lock(call, F_OFD_SETLK);
    case F_SETPIPE_SZ:
      return call.answer(-EPERM);  // as above the system's limit, so programs expect it
    default:
      return call.refuse(EINVAL, "command " + std::to_string(command),
                         "the runner does not support this command");
  }
}

Outcome map_shared(Call& call) {
  const bool is_constant = (call.integer(3) & MAP_ANONYMOUS) == 0 &&
                           place_of_descriptor(call, call.integer(4)).area == Place::Area::outside;
  if (!is_constant) call.process.shares_memory = true;
  return call.pass();
}

}  // namespace

Outcome handle_storage_call(Call& call) {
  switch (call.number) {
    case SYS_write:
    case SYS_writev:
    case SYS_pwrite64:
    case SYS_pwritev:
    case SYS_ftruncate:
    case SYS_fallocate:
      return change_contents(call);
    case SYS_fsync:
    case SYS_fdatasync:
      return sync_file(call);
    case SYS_sync:
    case SYS_syncfs:
      sync_own_files(call.machine);
      return call.answer(0);
    case SYS_msync:
      return sync_mappings(call);
    case SYS_flock:
      if ((call.integer(1) & LOCK_NB) != 0) return call.pass();
      return wait_for_lock(call, call.arguments[1] | LOCK_NB);
    case SYS_fcntl:
      return control_file(call);
    case SYS_ioctl:  // only FIONBIO is traced
      return set_status_flags(call);
    case SYS_mmap:
      return map_shared(call);
    default:
      return Outcome::unknown;
  }
}

}  // namespace ordain::runner
