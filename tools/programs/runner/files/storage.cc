// Calls that sync, lock or control open files.
#include <fcntl.h>
#include <sys/file.h>
#include <sys/mman.h>
#include <sys/syscall.h>

#include <algorithm>
#include <map>
#include <sstream>

#include "tools/programs/runner/files/assertion_file.h"
#include "tools/programs/runner/files/durability.h"
#include "tools/programs/runner/files/paths.h"
#include "tools/programs/runner/files/process_files.h"
#include "tools/programs/runner/files/sparse_files.h"
#include "tools/programs/runner/handlers.h"
#include "tools/programs/runner/processes/signals.h"
#include "tools/programs/runner/time/query_loops.h"

namespace ordain::runner {
namespace {

Outcome nap_until_unlocked(Call& call) {
  return has_deliverable_signal(call.thread) ? call.interrupt() : call.nap();
}

// Tries a lock without blocking, and again after a nap.
Outcome wait_for_lock(Call& call, uint64_t nonblocking_command) {
  const long result =
      call.tracee.call(call.number, {call.arguments[0], nonblocking_command, call.arguments[2]});
  return result == -EAGAIN || result == -EACCES ? nap_until_unlocked(call) : call.answer(result);
}

// Whether a pipe may grow depends on the host. Programs expect EPERM, as above the system's limit.
Outcome resize_pipe(Call& call) {
  const Descriptor file = call.process.file(call.integer(0));
  const Streams& streams = call.machine.streams;
  const bool is_standard = streams.is_output(file) || file.identity() == streams.end(0).identity();
  const bool grows = call.integer(2) > fcntl(file.get(), F_GETPIPE_SZ);
  return is_standard || grows ? call.refuse_quietly(EPERM, "F_SETPIPE_SZ") : call.pass();
}

bool is_open_in_node(const Machine& machine, const Descriptor& file) {
  for (const auto& [id, process] : machine.processes) {
    for (const int number : open_descriptors(process)) {
      if (file.shares_description_with(process.file(number))) return true;
    }
  }
  return false;
}

// A real lock would be shared with other nodes and with the host.
Outcome lock_host_file(Call& call) {
  const int kind = call.integer(1) & ~LOCK_NB;
  if (kind != LOCK_SH && kind != LOCK_EX && kind != LOCK_UN) return call.answer(-EINVAL);
  const Descriptor file = call.process.file(call.integer(0));
  std::erase_if(call.machine.host_locks, [&](const HostFileLock& lock) {
    return lock.file.shares_description_with(file) || !is_open_in_node(call.machine, lock.file);
  });
  if (kind == LOCK_UN) return call.answer(0);
  for (const HostFileLock& lock : call.machine.host_locks) {
    if (lock.file.identity() != file.identity() || (!lock.is_exclusive && kind == LOCK_SH))
      continue;
    return kind == call.integer(1) ? nap_until_unlocked(call) : call.answer(-EWOULDBLOCK);
  }
  call.machine.host_locks.push_back({file, kind == LOCK_EX});
  return call.answer(0);
}

}  // namespace

Outcome sync_everything(Call& call) {
  sync_own_files(call.machine);
  return call.answer(0);
}

Outcome sync_file(Call& call) {
  const Place place = place_of_descriptor(call, call.integer(0));
  if (place.path == kAssertionFile) return call.answer(0);
  if (place.error != 0) return call.answer(-place.error);
  if (place.area == Place::Area::device) return call.answer(-EINVAL);
  const SyncScope scope{.is_data_only = call.number == SYS_fdatasync};
  if (place.area != Place::Area::own) {
    const Place now = current_place(call, place);
    const bool is_adopted = now.area == Place::Area::own;
    return is_adopted ? answer_after_sync(call, open_to_read(now.real), 0, scope) : call.answer(0);
  }
  return answer_after_sync(call, call.process.file(call.integer(0)), 0, scope);
}

// Syncs each file that has a shared mapping in the range, from its first to its last such page.
Outcome sync_mappings(Call& call) {
  const uint64_t begin = call.arguments[0], end = begin + call.arguments[1];
  if (begin % page_size() != 0) return call.answer(-EINVAL);
  if ((call.integer(2) & MS_SYNC) == 0) return call.answer(0);
  std::map<std::string, SyncScope> files;
  std::istringstream maps(contents_of(proc_entry(call.tracee.id(), "maps")));
  for (std::string line; std::getline(maps, line);) {  // "7f00-7f10 rw-s 0000 fe:00 12  /path"
    const uint64_t first = number_after(line, "", 16), last = number_after(line, "-", 16);
    const bool overlaps = first < end && last > begin;
    const size_t slash = line.find('/');
    if (!overlaps || slash == line.npos || line[line.find(' ') + 4] != 's') continue;
    const uint64_t offset = number_after(line, "s ", 16);
    SyncScope& scope =
        files.try_emplace(line.substr(slash), SyncScope{true, UINT64_MAX, 0}).first->second;
    scope.begin = std::min(scope.begin, offset + std::max(begin, first) - first);
    scope.end = std::max(scope.end, offset + std::min(end, last) - first);
  }
  for (const auto& [real, scope] : files) {
    struct stat status {};
    if (!call.machine.folder.inner_path(real) || lstat(real.c_str(), &status) != 0) continue;
    ChangeLog& log = call.machine.folder.change_log();  // mprotect() may have made it writable
    log.watch(call.machine.folder.number_of(status), real, true);
    if (sync_own_file(call, real, scope)) continue;
    call.tracee.skip_call(-EIO);
    return Outcome::resume;
  }
  return call.answer(0);
}

Outcome lock_file(Call& call) {
  note_query(call, call.integer(0));
  const Place place = place_of_descriptor(call, call.integer(0));
  if (place.exists && place.area == Place::Area::outside) return lock_host_file(call);
  if ((call.integer(1) & LOCK_NB) != 0) return call.pass();
  return wait_for_lock(call, call.arguments[1] | LOCK_NB);
}

// The kernel names the owner by its real id. A lock of another node or of the host does not count.
bool answer_lock_query(Machine& machine, Thread& thread) {
  if (thread.last_call != SYS_fcntl) return false;
  Tracee& tracee = thread.tracee;
  const Tracee::Arguments request = tracee.registers().arguments();
  if (const int command = static_cast<int>(request[1]);
      command != F_GETLK && command != F_OFD_GETLK)
    return false;
  auto seen = tracee.get<struct flock>(request[2]);
  const long result = tracee.call(SYS_fcntl, request);
  const auto found = tracee.get<struct flock>(request[2]);
  if (result == 0 && found.l_type != F_UNLCK && found.l_pid >= 0) {
    seen.l_type = F_UNLCK;
    for (const auto& [id, process] : machine.processes) {
      if (process.status || process.real != found.l_pid) continue;
      seen = found;
      seen.l_pid = id;
    }
    tracee.put(request[2], seen);
  }
  tracee.skip_call(result);
  return true;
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
    case F_SET_RW_HINT:
      return call.answer(0);
    case F_SETPIPE_SZ:
      return resize_pipe(call);
    default:
      return call.refuse(EINVAL, "command " + std::to_string(command),
                         "the runner does not support this command");
  }
}

}  // namespace ordain::runner
