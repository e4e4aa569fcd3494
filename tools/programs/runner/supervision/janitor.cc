#include "tools/programs/runner/supervision/janitor.h"

#include <fcntl.h>
#include <spawn.h>
#include <sys/stat.h>
#include <sys/wait.h>
#include <unistd.h>

#include <cerrno>
#include <climits>
#include <csignal>
#include <cstdlib>
#include <map>

namespace ordain::runner {
namespace {

// Works with relative names, because a program can build paths that are longer than PATH_MAX.
void remove_tree(int parent, const std::string& name) {
  if (unlinkat(parent, name.c_str(), 0) == 0 || unlinkat(parent, name.c_str(), AT_REMOVEDIR) == 0) {
    return;
  }
  const Descriptor directory(
      openat(parent, name.c_str(), O_RDONLY | O_DIRECTORY | O_NOFOLLOW | O_CLOEXEC));
  if (!directory) return;
  for (const std::string& entry : names_in(directory.link())) remove_tree(directory.get(), entry);
  unlinkat(parent, name.c_str(), AT_REMOVEDIR);
}

// Returns 0 if there is no shell. Folders are then removed only on a normal exit.
pid_t start_shell(const Descriptor& input, const std::string& directory) {
  posix_spawn_file_actions_t actions;
  posix_spawn_file_actions_init(&actions);
  posix_spawn_file_actions_adddup2(&actions, input.get(), 0);
  posix_spawn_file_actions_addopen(&actions, 1, "/dev/null", O_WRONLY, 0);
  posix_spawn_file_actions_adddup2(&actions, 1, 2);
  // The shell must not hold Ordain's own pipes open.
  for (const std::string& name : names_in("/proc/self/fd")) {
    const int number = std::atoi(name.c_str());
    if (number > 2 && fcntl(number, F_GETFD) == 0) {
      posix_spawn_file_actions_addclose(&actions, number);
    }
  }
  posix_spawnattr_t attributes;
  posix_spawnattr_init(&attributes);
  posix_spawnattr_setflags(&attributes, POSIX_SPAWN_SETSID);
  const char* arguments[] = {"sh", "-c", "read -r _; rm -rf -- \"$0\"", directory.c_str(), nullptr};
  // The shell may run as the program's user, who must not see Ordain's environment.
  const char* folders = std::getenv("PATH");
  std::string path = std::string("PATH=") + (folders != nullptr ? folders : "/usr/bin:/bin");
  char* const environment[] = {path.data(), nullptr};
  pid_t shell = 0;
  const int error = posix_spawn(&shell, "/bin/sh", &actions, &attributes,
                                const_cast<char* const*>(arguments), environment);
  posix_spawnattr_destroy(&attributes);
  posix_spawn_file_actions_destroy(&actions);
  return error == 0 ? shell : 0;
}

std::string make_directory_in(const std::string& scratch) {
  std::string directory;
  char canonical[PATH_MAX];
  if (realpath(scratch.c_str(), canonical) != nullptr) {
    directory = std::string(canonical) + "/ordain-nodes-XXXXXX";
  }
  if (directory.empty() || mkdtemp(directory.data()) == nullptr) {
    const int error = errno;
    const std::string action = "create a folder in " + scratch;
    errno = error;
    checked(-1, action.c_str());
  }
  return directory;
}

}  // namespace

std::shared_ptr<Janitor> Janitor::of(const std::string& scratch) {
  thread_local std::map<std::string, std::weak_ptr<Janitor>> janitors;
  std::shared_ptr<Janitor> janitor = janitors[scratch].lock();
  if (!janitor || janitor->owner_ != getpid()) {
    janitors[scratch] = janitor = std::make_shared<Janitor>(make_directory_in(scratch));
  }
  return janitor;
}

Janitor::Janitor(std::string directory) : owner_(getpid()), directory_(std::move(directory)) {
  const Pipe pipe = Pipe::open();
  lifeline_ = pipe.writer;
  shell_ = start_shell(pipe.reader, directory_);
}

Janitor::~Janitor() {
  if (owner_ != getpid()) return;
  remove_tree(AT_FDCWD, directory_);
  if (shell_ == 0) return;
  kill(shell_, SIGKILL);
  TEMP_FAILURE_RETRY(waitpid(shell_, nullptr, 0));
}

std::string Janitor::make_folder() {
  std::string path = directory_ + "/" + std::to_string(++folders_made_);
  checked(mkdir(path.c_str(), S_IRWXU), "create a node's folder");
  return path;
}

void Janitor::remove_folder(const std::string& path) const {
  if (owner_ == getpid()) remove_tree(AT_FDCWD, path);
}

}  // namespace ordain::runner
