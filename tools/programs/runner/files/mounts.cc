#include "tools/programs/runner/files/mounts.h"

namespace ordain::runner {
namespace {

const Mount* innermost_mount(const Mounts& mounts, std::string Mount::*side,
                             const std::string& path) {
  const Mount* out = nullptr;
  for (const Mount& mount : mounts) {
    const std::string& folder = mount.*side;
    if (mount.is_shared && side == &Mount::real) continue;
    if (!path.starts_with(folder) || (path != folder && path[folder.size()] != '/')) continue;
    if (out == nullptr || folder.size() > (out->*side).size()) out = &mount;
  }
  return out;
}

}  // namespace

const Mount* mount_of(const Mounts& mounts, const std::string& seen) {
  return innermost_mount(mounts, &Mount::seen, seen);
}

std::string path_on_host(const Mounts& mounts, const std::string& seen) {
  const Mount* mount = mount_of(mounts, seen);
  if (mount == nullptr) return seen;
  const std::string real = mount->real + seen.substr(mount->seen.size());
  return real.empty() ? "/" : real;
}

std::string path_in_node(const Mounts& mounts, const std::string& real) {
  const Mount* mount = innermost_mount(mounts, &Mount::real, real);
  return mount != nullptr ? mount->seen + real.substr(mount->real.size()) : real;
}

// A virtual environment keeps its caches, without which each start would compile its libraries.
bool is_copied_file(const Mounts& mounts, const std::string& seen) {
  const Mount* mount = mount_of(mounts, seen);
  return mount != nullptr && mount->is_copied && seen.find("/lib/python") == seen.npos;
}

}  // namespace ordain::runner
