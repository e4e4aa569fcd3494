// inotify. The kernel watches the node's real files, and queues each event within the call that
// causes it. Only its cookies differ between two runs.
#include <fcntl.h>
#include <sys/inotify.h>
#include <sys/syscall.h>

#include <cstddef>

#include "sim/core/node_error.h"
#include "tools/programs/runner/files/paths.h"
#include "tools/programs/runner/handlers.h"

namespace ordain::runner {

Outcome create_inotify(Call& call) {
  call.machine.uses_inotify = true;
  const long result = call.tracee.call(call.number, call.arguments);
  if (result == -EMFILE) {
    throw RunAborted(
        "the runner cannot create an inotify instance; raise the limit with "
        "`sysctl fs.inotify.max_user_instances`, or use fewer jobs");
  }
  return call.answer(result);
}

// The host's files never change for a node. Reads are not reported, because the runner reads too.
Outcome add_inotify_watch(Call& call) {
  constexpr uint32_t kReads = IN_ACCESS | IN_OPEN | IN_CLOSE_NOWRITE;
  const uint32_t mask = call.arguments[2];
  if (mask == 0) return call.answer(-EINVAL);
  const Links links = (mask & IN_DONT_FOLLOW) != 0 ? Links::keep_last : Links::follow;
  Place place = resolve(call, AT_FDCWD, call.arguments[1], links);
  if (const int error = place.error_if_missing()) return call.answer(-error);
  if (S_ISDIR(place.status.st_mode)) adopt(call, place);
  const bool is_own = place.area == Place::Area::own;
  if (is_own) {  // creates them now, or the watcher would see it later
    for (const char* inner : kReservedDirectories) call.machine.folder.real_path(inner);
  }
  if (is_own && (mask & IN_ALL_EVENTS & ~kReads) == 0)
    return call.refuse(EINVAL, "", "only changes to files can be watched");
  const uint32_t kept = (mask & ~(is_own ? kReads : uint32_t{IN_ALL_EVENTS})) | IN_UNMOUNT;
  const uint64_t path = call.tracee.stage(place.text ? "/" : place.real);
  return call.answer(call.tracee.call(call.number, {call.arguments[0], path, kept}));
}

Outcome read_inotify_events(Call& call) {
  const long size = call.tracee.call(call.number, call.arguments);
  const uint64_t buffer =
      call.number == SYS_readv ? call.tracee.get<uint64_t>(call.arguments[1]) : call.arguments[1];
  std::map<uint32_t, uint32_t>& cookies = call.machine.rename_cookies;
  for (long at = 0; at < size;) {
    const uint64_t address = buffer + at + offsetof(inotify_event, cookie);
    const auto [cookie, name_size] = call.tracee.get<std::array<uint32_t, 2>>(address);
    if (cookie != 0)
      call.tracee.put(address, cookies.try_emplace(cookie, cookies.size() + 1).first->second);
    at += sizeof(inotify_event) + name_size;
  }
  return call.answer(size);
}

}  // namespace ordain::runner
