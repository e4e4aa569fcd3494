// Folders of the host that a program also sees at paths that are the same on any host.
// Their real paths keep working, because programs embed them.
#pragma once

#include <string>
#include <vector>

namespace ordain::runner {

// The path of a node's own folder. A mount there shows through it; see project_view.h.
inline constexpr char kHome[] = "/ordain-node";

struct Mount {
  std::string seen, real;  // both are canonical; the root is empty
  bool is_shared = false;  // it also holds unrelated files, which keep their real paths
  bool is_copied = false;  // its dates and caches differ between two users' copies
};
using Mounts = std::vector<Mount>;

// Returns the innermost mount that holds a program's path, or null.
const Mount* mount_of(const Mounts& mounts, const std::string& seen);

// Both return other paths unchanged.
std::string path_on_host(const Mounts& mounts, const std::string& seen);
std::string path_in_node(const Mounts& mounts, const std::string& real);

// Returns whether the program must see neither the real date of this file nor its Python cache.
bool is_copied_file(const Mounts& mounts, const std::string& seen);

}  // namespace ordain::runner
