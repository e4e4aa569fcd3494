#include "tools/process/spawn.h"

#include <fcntl.h>
#include <spawn.h>
#include <unistd.h>

#include <system_error>

extern char** environ;  // POSIX: no header need declare it

namespace ordain {
namespace {

std::vector<char*> pointers(std::vector<std::string>& words) {
  std::vector<char*> out;
  for (std::string& word : words) out.push_back(word.data());
  out.push_back(nullptr);
  return out;
}

}  // namespace

pid_t spawn(const Command& command) {
  std::vector<std::string> words = command.words, environment = command.environment;
  for (char** entry = environ; *entry != nullptr; ++entry) environment.emplace_back(*entry);
  posix_spawn_file_actions_t files;
  posix_spawn_file_actions_init(&files);
  if (!command.folder.empty()) posix_spawn_file_actions_addchdir_np(&files, command.folder.c_str());
  posix_spawn_file_actions_addopen(&files, 0, "/dev/null", O_RDONLY, 0);
  for (const Command::File& file : command.files) {
    if (file.path.empty()) {
      posix_spawn_file_actions_adddup2(&files, file.from, file.as);
    } else {
      posix_spawn_file_actions_addopen(&files, file.as, file.path.c_str(),
                                       O_WRONLY | O_CREAT | O_TRUNC, 0600);
    }
  }
  posix_spawnattr_t how;
  posix_spawnattr_init(&how);
  posix_spawnattr_setflags(&how, POSIX_SPAWN_SETPGROUP);
  pid_t out = -1;
  const int error = posix_spawnp(&out, command.program.c_str(), &files, &how,
                                 pointers(words).data(), pointers(environment).data());
  posix_spawn_file_actions_destroy(&files);
  posix_spawnattr_destroy(&how);
  if (error != 0) throw std::system_error(error, std::generic_category(), command.program);
  return out;
}

}  // namespace ordain
