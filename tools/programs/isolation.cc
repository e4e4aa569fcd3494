#include "tools/programs/isolation.h"

#include <sys/stat.h>
#include <unistd.h>

#include <filesystem>

#include "sim/base/error.h"
#include "tools/programs/executable.h"

namespace ordain::programs {
namespace {

std::string user_label(const Account& user) { return "user " + std::to_string(user.uid); }

// Returns the first folder above the absolute `path` that the current user cannot enter, or "".
std::string closed_folder_above(const std::filesystem::path& path) {
  std::filesystem::path folder;
  for (const std::filesystem::path& name : path.parent_path()) {
    if (access((folder /= name).c_str(), X_OK) != 0) return folder.string();
  }
  return "";
}

void require_access(const ProgramCommand& command, const Account& user, const std::string& path,
                    int mode) {
  const auto refuse = [&](const std::string& what, const std::string& suggestion) {
    throw InputError("--bin " + command.bin,
                     Problem{"", "the program runs as " + user_label(user) + ", who cannot " + what,
                             "", suggestion});
  };
  std::error_code ignored;
  const std::filesystem::path target = std::filesystem::canonical(path, ignored);
  runner::run_as(user, [&] {
    if (access(path.c_str(), mode) == 0) return;
    std::string folder = closed_folder_above(path);
    if (folder.empty()) folder = closed_folder_above(target);
    if (!folder.empty()) {
      refuse("enter " + folder, "move " + path + " to a folder that all users can read");
    }
    refuse((access(path.c_str(), R_OK) != 0 ? "read " : "execute ") + path,
           "run chmod a+rX " + path);
  });
}

void give_scratch_to(const Account& user, const std::string& scratch) {
  // The user may not list it, so that a program cannot find the nodes of another test.
  bool is_usable = chmod(scratch.c_str(), S_IWUSR | S_IXUSR) == 0 &&
                   chown(scratch.c_str(), user.uid, user.gid) == 0;
  runner::run_as(user, [&] { is_usable = is_usable && access(scratch.c_str(), W_OK) == 0; });
  if (is_usable) return;
  throw InputError(std::filesystem::path(scratch).parent_path().string(),
                   Problem{"", user_label(user) + " cannot use a temporary folder here", "",
                           "set TMPDIR to a folder that all users can enter, such as /tmp"});
}

}  // namespace

runner::Isolation prepare_isolation(const ProgramCommand& command, const std::string& scratch) {
  runner::Isolation out{.user = command.user};
  if (!out.user && command.hidden_paths.empty()) return out;
  if (out.user) {
    if (const std::string why = runner::why_cannot_run_as(*out.user); !why.empty()) {
      throw InputError(
          "--bin " + command.bin,
          Problem{"", "the program cannot run as " + user_label(*out.user) + ": " + why, "", ""});
    }
    give_scratch_to(*out.user, scratch);
  }
  std::vector<std::string> hidden = command.hidden_paths;
  hidden.push_back(scratch);
  out.hidden = runner::hide_paths(hidden, command.visible_paths);
  return out;
}

std::vector<std::string> isolated_arguments(const ProgramCommand& command,
                                            const runner::Isolation& isolation) {
  std::vector<std::string> arguments = absolute_arguments(command);
  const auto names_file = [](const std::string& word) { return access(word.c_str(), F_OK) == 0; };
  if (const std::optional<Account>& user = isolation.user) {
    if (names_file(command.bin)) require_access(command, *user, arguments[0], R_OK | X_OK);
    for (size_t i = 1; i < arguments.size(); ++i) {
      if (arguments[i].starts_with('/') && names_file(arguments[i])) {
        require_access(command, *user, arguments[i], R_OK);
      }
    }
    try {
      runner::run_as(user, [&] { arguments[0] = absolute_arguments(command)[0]; });
    } catch (const InputError&) {
      throw InputError("--bin " + command.bin,
                       Problem{"",
                               "the program runs as " + user_label(*user) +
                                   ", who cannot execute it or the interpreter of its #! line",
                               "", "install the interpreter for all users, as in /usr/bin"});
    }
    require_access(command, *user, arguments[0], R_OK | X_OK);
  }
  for (const std::string& word : arguments) {
    if (!word.starts_with('/') || !runner::is_hidden(isolation, word)) continue;
    throw InputError("--bin " + command.bin,
                     Problem{"", word + " is among the files that are hidden from the program", "",
                             "move the program to a folder of its own"});
  }
  return arguments;
}

}  // namespace ordain::programs
