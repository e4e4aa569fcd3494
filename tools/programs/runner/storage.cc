// Calls that sync, lock or control open files.
#include <fcntl.h>
#include <sys/file.h>
#include <sys/mman.h>

#include <set>
#include <sstream>

#include "tools/programs/runner/durability.h"
#include "tools/programs/runner/handlers.h"
#include "tools/programs/runner/paths.h"

namespace ordain::runner {
namespace {

// Tries a lock without blocking, and again after a nap.
Outcome wait_for_lock(Call& call, uint64_t nonblocking_command) {
  const long result =
      call.tracee.call(call.number, {call.arguments[0], nonblocking_command, call.arguments[2]});
  return result == -EAGAIN || result == -EACCES ? call.nap() : call.answer(result);
}

}  // namespace

Outcome sync_everything(Call& call) {
  sync_own_files(call.machine);
  return call.answer(0);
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
    ChangeLog& log = call.machine.folder.change_log();  // mprotect() may have made it writable
    log.watch(call.machine.folder.number_of(status), real, true);
    sync_own_file(call.machine, real);
  }
  return call.answer(0);
}

Outcome lock_file(Call& call) {
  if ((call.integer(1) & LOCK_NB) != 0) return call.pass();
  return wait_for_lock(call, call.arguments[1] | LOCK_NB);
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
      return call.answer(-EPERM);  // as above the system's limit, so programs expect it
    default:
      return call.refuse(EINVAL, "command " + std::to_string(command),
                         "the runner does not support this command");
  }
}

}  // namespace ordain::runner
