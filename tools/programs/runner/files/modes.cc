#include "tools/programs/runner/files/modes.h"

#include <fcntl.h>
#include <sys/syscall.h>
#include <unistd.h>

#include "sim/base/quirks/runner.h"
#include "tools/programs/runner/handlers.h"

namespace ordain::runner {
namespace {

bool obeys_modes(const Call& call) {
  return call.process.user != 0 && !call.machine.has(quirk::sorted_folders);
}

}  // namespace

bool mode_refuses(Call& call, const Place& place, int wanted) {
  const bool is_own = place.area == Place::Area::own;
  if (!obeys_modes(call) || !place.exists || (!is_own && place.area != Place::Area::project))
    return false;
  const Folder::Inode* inode = is_own ? call.machine.folder.find(place.status) : nullptr;
  const mode_t mode = inode != nullptr && inode->mode ? *inode->mode : place.status.st_mode;
  static_assert(R_OK << 6 == S_IRUSR && W_OK << 6 == S_IWUSR && X_OK << 6 == S_IXUSR);
  return (static_cast<mode_t>(wanted) << 6 & S_IRWXU & ~mode) != 0;
}

bool folder_refuses(Call& call, const Place& name) {
  if (!obeys_modes(call) || name.error != 0 || name.inner.empty()) return false;
  return mode_refuses(call, locate(call, name.path.substr(0, name.path.rfind('/'))), W_OK);
}

// The kernel's other errors take precedence.
bool refuses_open(Call& call, const Place& place, int flags) {
  if (place.error != 0 || (flags & O_PATH) != 0) return false;
  const bool creates = (flags & O_CREAT) != 0;
  const int access = flags & O_ACCMODE;
  const bool writes = access != O_RDONLY || (flags & O_TRUNC) != 0;
  if (creates && (flags & O_EXCL) != 0) return false;
  if (S_ISDIR(place.status.st_mode) ? writes || creates : (flags & O_DIRECTORY) != 0) return false;
  return mode_refuses(call, place, (access != O_WRONLY ? R_OK : 0) | (writes ? W_OK : 0));
}

Outcome set_umask(Call& call) {
  const mode_t before = call.process.umask;
  call.process.umask = call.integer(0) & ACCESSPERMS;
  call.tracee.call(SYS_umask, {call.process.umask & ~S_IRWXU});
  return call.answer(before);
}

}  // namespace ordain::runner
