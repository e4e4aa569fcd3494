// The file system as a program sees it.
//
// The node's folder appears at kHome, which is the first working directory, and two directories in
// it at /tmp and /dev/shm. A name that is missing from /tmp may be borrowed (host_tmp.h). /proc and
// /sys are simulated (host_files.h). Most of /dev is hidden, as are the command's hidden paths.
// The host's /var, /run and /data show through private folders (project_view.h).
// Everything else is the host's, and read-only. The runner resolves each path itself, one name at a
// time, so that neither links nor ".." lead a change out of the folder.
#pragma once

#include <sys/stat.h>

#include <set>
#include <string>

#include "tools/programs/runner/call.h"

namespace ordain::runner {

struct Place {
  enum class Area : uint8_t {
    own,
    borrowed,  // in the real /tmp; creating the name shadows it
    project,   // see project_view.h
    outside,
    device,  // /dev/null and the like, or one of the program's pipes
    hidden,
  };
  // Returns the reason why there is no file here, or 0.
  int error_if_missing() const { return error != 0 ? error : exists ? 0 : ENOENT; }
  bool is_on_host() const {
    return area == Area::outside || area == Area::borrowed || area == Area::project;
  }

  int error = 0;  // if the path leads nowhere, not even to a free name
  Area area = Area::outside;
  std::string path{};   // canonical, as the program sees it
  std::string inner{};  // in the folder, if own, borrowed or the project's
  std::string real{};   // if it exists
  bool exists = false;
  bool is_direct = false;  // the kernel would resolve the program's path to the same file
  struct stat status {};
  std::optional<std::string> text{};  // of a file of host_files.h, which has no real path
  bool has_final_slash = false;
  // What rmdir() answers if the path ends with ".", ".." or a link and a slash, and so is no name.
  int error_as_name = 0;
  uint64_t socket_inode = 0;  // of a simulated socket
};

enum class Links : uint8_t { follow, keep_last };
Links links_for(int at_flags);  // by AT_SYMLINK_NOFOLLOW

// Resolves the path at `address`, relative to the descriptor `directory`.
Place resolve(Call& call, int directory, uint64_t address, Links links);
// Looks up a canonical path, in which no directory is a link.
Place locate(Call& call, const std::string& path);
// Returns the place of an open file, or of the working directory for AT_FDCWD.
Place place_of_descriptor(Call& call, int number);
// Like resolve(), but honours AT_EMPTY_PATH and AT_SYMLINK_NOFOLLOW.
Place resolve_at(Call& call, int directory, uint64_t address, int at_flags);
// Returns the path by which the program knows a file in its folder.
std::string own_path_as_seen(const Machine& machine, const std::string& inner);
// Returns the target of the link at `place`, as the program sees it.
std::string read_link(const Call& call, const Place& place);
// Returns the number of a host's file, which is above those of the node's own.
uint64_t inode_of_path(const std::string& path);

// The end of the path of an open file or a working directory that has been removed, as in /proc.
inline constexpr std::string_view kDeleted = " (deleted)";
// Lets the working directories within `from` follow it, and for an exchange those within `to`.
void move_working_directories(Machine& machine, const std::string& from, const std::string& to,
                              bool exchanges = false);

// Record a file for files_opened(), if it is a readable, regular file outside the folder.
void note_opened(Machine& machine, const Place& place);
void note_opened_outside(const std::string& path);
const std::set<std::string>& opened_outside();

}  // namespace ordain::runner
