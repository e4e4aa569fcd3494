#include "tools/programs/grader/submission/student_program.h"

#include <pwd.h>
#include <unistd.h>

#include <algorithm>
#include <cstdlib>
#include <filesystem>
#include <fstream>
#include <sstream>

#include "sim/base/error.h"
#include "sim/base/text.h"
#include "tools/files/typed_command.h"
#include "tools/files/variables.h"

namespace ordain::grader {
namespace {

using programs::Account;
using programs::ProgramCommand;

Account find_account(const std::string& user) {
  constexpr uint32_t kNobody = 65534;
  const std::optional<uint64_t> number = parse_u64(user);
  if (number && *number < UINT32_MAX) {
    const auto uid = static_cast<uint32_t>(*number);
    const passwd* entry = getpwuid(uid);
    return {uid, entry != nullptr ? entry->pw_gid : uid};
  }
  if (const passwd* entry = getpwnam(user.c_str())) return {entry->pw_uid, entry->pw_gid};
  if (user == "nobody") return {kNobody, kNobody};
  throw InputError("--user", Problem{"", "there is no user \"" + user + "\"", "",
                                     "give a name from /etc/passwd, or a number"});
}

bool names_regular_file(const std::string& word) {
  std::error_code ignored;
  return std::filesystem::is_regular_file(word, ignored);
}

// Returns "python3" for a script that begins with "#!/usr/bin/env python3", and otherwise "".
std::string searched_interpreter(const std::string& script) {
  std::string line(256, '\0');
  std::ifstream(script).read(line.data(), static_cast<std::streamsize>(line.size()));
  std::istringstream words(line.substr(0, line.find('\n')));
  std::string first, name, more;
  words >> first >> name >> more;
  return first == "#!/usr/bin/env" && more.empty() ? name : "";
}

// Root may have an interpreter of its own, which the user cannot reach. The command then names the
// user's, so that a replay by root gives the same run.
ProgramCommand with_users_interpreter(ProgramCommand command) {
  const bool is_script = names_regular_file(command.bin);
  const std::string name = is_script ? searched_interpreter(command.bin) : command.bin;
  if (name.empty() || name.find('/') != std::string::npos) return command;
  std::string users;
  runner::run_as(command.user, [&] { users = first_in_path(name); });
  if (users.empty() || users == first_in_path(name)) return command;
  if (is_script) command.arguments.insert(command.arguments.begin(), command.bin);
  command.bin = users;
  return command;
}

// The last file among the words: "node.py" of "python3 node.py".
std::string students_file(const ProgramCommand& command) {
  const auto found =
      std::find_if(command.arguments.rbegin(), command.arguments.rend(), names_regular_file);
  return found != command.arguments.rend() ? *found : command.bin;
}

}  // namespace

std::string first_in_path(const std::string& name) {
  const char* path = std::getenv("PATH");
  std::istringstream folders(path != nullptr ? path : "");
  for (std::string folder; std::getline(folders, folder, ':');) {
    std::string file = folder + "/" + name;
    if (names_regular_file(file) && access(file.c_str(), X_OK) == 0) return file;
  }
  return "";
}

StudentAccount student_account(const std::string& user) {
  const Account account = find_account(user.empty() ? "nobody" : user);
  if (account.uid == geteuid()) return {std::nullopt, "that is the chosen user"};
  const std::string why = programs::why_cannot_run_as(account);
  if (why.empty()) return {account, ""};
  if (user.empty()) return {std::nullopt, why};
  throw InputError("--user", Problem{"", "the program cannot run as " + user + ": " + why, "", ""});
}

std::string StudentProgram::words() const {
  std::string out;
  for (const std::string& each : command.environment) out += " " + variable_option("--env", each);
  out += " --bin " + shell_word(command.bin);
  const auto is_option = [](const std::string& word) { return word.starts_with('-'); };
  if (std::any_of(command.arguments.begin(), command.arguments.end(), is_option)) out += " --";
  std::vector<std::string> all = command.arguments;
  all.insert(all.begin(), command.bin);
  all = without_values(std::move(all));
  for (size_t i = 1; i < all.size(); ++i) out += " " + shell_quoted(all[i]);
  return out;
}

std::string StudentProgram::words_in(const std::string& from, const std::string& to,
                                     const std::vector<std::string>& typed) const {
  StudentProgram moved = *this;
  std::vector<std::string>& all = moved.command.arguments;
  all.insert(all.begin(), command.bin);
  for (std::string& word : all) {
    for (size_t at = 0; (at = word.find(from, at)) != std::string::npos; at += to.size()) {
      word.replace(at, from.size() + (word[at + from.size()] == '/' ? 1 : 0), to);
    }
  }
  if (to.empty()) all = typed;
  if (all.front() == first_in_path(typed.front())) all.front() = typed.front();
  moved.command.bin = all.front();
  all.erase(all.begin());
  return moved.words();
}

std::string StudentProgram::file() const {
  return std::filesystem::absolute(students_file(command)).lexically_normal();
}

std::string StudentProgram::folder() const {
  return std::filesystem::path(file()).remove_filename();
}

StudentProgram prepare_student_program(ProgramCommand command, const std::string& user) {
  auto [account, why] = student_account(user);
  if (account) {
    ProgramCommand as_user = command;
    as_user.user = account;
    as_user = with_users_interpreter(std::move(as_user));
    try {
      return {as_user, programs::make_launcher(as_user), ""};
    } catch (const InputError& error) {
      if (!user.empty()) throw;
      why = error.problems().front().text();
    }
  }
  auto launcher = programs::make_launcher(command);
  return {std::move(command), std::move(launcher), why};
}

}  // namespace ordain::grader
