#include "tools/programs/grader/submission/workspace.h"

#include <fcntl.h>
#include <grp.h>
#include <sys/resource.h>
#include <sys/stat.h>
#include <sys/wait.h>
#include <unistd.h>

#include <array>
#include <cerrno>
#include <chrono>
#include <csignal>
#include <cstdlib>
#include <filesystem>
#include <fstream>
#include <future>

#include "sim/platform/platform.h"
#include "tools/files/path_claims.h"
#include "tools/library/new/project.h"
#include "tools/process/file_text.h"
#include "tools/programs/clusters/builds/file_tracer.h"
#include "tools/programs/grader/lab/bundled_labs.h"
#include "tools/programs/grader/submission/student_program.h"

namespace ordain::grader {
namespace {

constexpr rlim_t kToolSeconds = 300, kToolMemory = rlim_t{2} << 30, kToolFileBytes = 256 << 20;
constexpr int kToolNotStarted = 127;
constexpr const char* kToolLog = "output";
constexpr const char* kGoCache = "/go-cache";

std::vector<char*> word_pointers(std::vector<std::string>& words) {
  std::vector<char*> out(words.size() + 1);
  for (size_t i = 0; i < words.size(); ++i) out[i] = words[i].data();
  return out;
}

bool redirect_stream(int stream, const std::string& path, int flags) {
  const int file = open(path.c_str(), flags | O_CLOEXEC, S_IRUSR | S_IWUSR);
  return file >= 0 && dup2(file, stream) == stream;
}

void wait_for_end_of_pipe(const int* ends) {
  close(ends[1]);
  char byte = 0;
  while (read(ends[0], &byte, 1) < 0 && errno == EINTR) {
  }
  close(ends[0]);
}

// A lower limit that Ordain has inherited stays in force.
void limit_tool() {
  for (const auto& [resource, most] : {std::pair(RLIMIT_CPU, kToolSeconds),
                                       {RLIMIT_DATA, kToolMemory},
                                       {RLIMIT_FSIZE, kToolFileBytes},
                                       {RLIMIT_CORE, 0}}) {
    const rlimit limit{most, most};
    setrlimit(resource, &limit);
  }
}

}  // namespace

Workspace::Workspace(const std::string& user, std::function<bool()> stop, const Workspace* shared)
    : folder_(resolved_path(root_.path()) / "program"),
      home_(resolved_path(root_.path()) / "home"),
      shared_(shared),
      user_(student_account(user).account),
      stop_(std::move(stop)) {
  janitor_ = runner::remove_if_killed(resolved_path(root_.path()));
  bool is_reachable = chmod(root_.path().c_str(), S_IRWXU | S_IXGRP | S_IXOTH) == 0;
  for (const std::string& path : {folder_, home_}) mkdir(path.c_str(), S_IRWXU);
  runner::run_as(user_, [&] { is_reachable &= access(folder_.c_str(), F_OK) == 0; });
  if (!is_reachable && !user.empty()) {
    throw InputError("--user", Problem{"", user + " cannot reach " + folder_, "",
                                       "set TMPDIR to a folder that all users can enter"});
  }
  if (!is_reachable) user_.reset();  // the program then also runs as the caller, with a warning
  for (const std::string& path : {folder_, home_}) give_to_user(path);
}

void Workspace::give_to_user(const std::string& path) const {
  if (!user_ || lchown(path.c_str(), user_->uid, user_->gid) == 0) return;
  throw InputError(path, Problem{"", "cannot change the file's owner", "", "add --user root"});
}

void Workspace::write(const Files& files) const {
  std::vector<ProjectFile> list;
  list.reserve(files.size());
  for (const auto& [path, text] : files) list.push_back({path, text});
  write_new_folder(folder_, list);
  for (const auto& entry : std::filesystem::recursive_directory_iterator(folder_)) {
    give_to_user(entry.path());
  }
}

std::vector<std::string> Workspace::entries() const {
  std::vector<std::string> out;
  std::error_code ignored;
  for (const auto& entry : std::filesystem::directory_iterator(folder_, ignored)) {
    out.push_back(entry.path().filename());
  }
  return out;
}

std::string Workspace::find_tool(const std::string& name) const {
  std::string path;
  runner::run_as(user_, [&] { path = first_in_path(name); });
  return path.empty() ? "" : std::filesystem::absolute(path).string();
}

ToolResult Workspace::run(std::vector<std::string> command, const std::string& input) const {
  if (!command.front().starts_with('/')) command.front() = find_tool(command.front());
  if (command.front().empty()) return {};
  const pid_t child = start(std::move(command), input, nullptr);
  return child < 0 ? ToolResult{ToolResult::End::stopped} : result_of(wait_for(child));
}

ToolResult Workspace::run_confined(std::vector<std::string> command, const View& view) const {
  if (const std::string why = runner::why_unavailable(); !why.empty()) {
    throw InputError("", Problem{"", "programs cannot run here: " + why, "", ""});
  }
  std::vector<std::string> visible = view.visible;
  visible.push_back(home_);
  const runner::Isolation isolation{user_, runner::hide_paths(view.hidden, visible)};
  if (!command.front().starts_with('/')) command.front() = find_tool(command.front());
  if (command.front().empty()) return {};
  clusters::make_children_traceable();
  std::array<int, 2> gate{};
  if (pipe(gate.data()) != 0) return {ToolResult::End::stopped};
  const pid_t child = start(std::move(command), "/dev/null", gate.data());
  const auto release = [&] {
    for (const int end : gate) close(end);
  };
  if (child < 0) {
    release();
    return {ToolResult::End::stopped};
  }
  std::string shortage;
  auto tracer = std::async(std::launch::async, [&] {
    return clusters::trace_confined(child, release, isolation, shortage);
  });
  wait_until(child,
             [&] { return tracer.wait_for(std::chrono::seconds(0)) == std::future_status::ready; });
  const std::optional<int> status = tracer.get();
  ToolResult out = result_of(status ? *status : wait_for(child));
  out.shortage = std::move(shortage);
  return out;
}

void Workspace::copy_cache(const std::vector<std::string>& command) const {
  namespace fs = std::filesystem;
  if (shared_ == nullptr) return;
  shared_->run(command);
  std::error_code ignored;  // Go compiles whatever is missing
  fs::copy(shared_->home_ + kGoCache, home_ + kGoCache,
           fs::copy_options::recursive | fs::copy_options::skip_symlinks, ignored);
  for (const auto& entry : fs::recursive_directory_iterator(home_)) give_to_user(entry.path());
}

int Workspace::start(std::vector<std::string> command, const std::string& input,
                     const int* gate) const {
  std::vector<std::string> variables{
      "HOME=" + home_, "TMPDIR=" + home_,   "GOCACHE=" + home_ + kGoCache,
      "GOPROXY=off",   "GOTOOLCHAIN=local", "GOWORK=off",
      "CGO_ENABLED=0"};
  std::vector<const char*> inherited{"PATH", "PYENV_VERSION"};
  inherited.insert(inherited.end(), kToolFolderVariables.begin(), kToolFolderVariables.end());
  for (const char* name : inherited) {
    if (const char* value = std::getenv(name)) variables.push_back(std::string(name) + "=" + value);
  }
  const std::vector<char*> words = word_pointers(command), environment = word_pointers(variables);
  const std::string log = root_.path() / kToolLog;
  const pid_t child = fork();
  if (child == 0) {
    if (gate != nullptr) wait_for_end_of_pipe(gate);
    if (setsid() >= 0 && redirect_stream(STDOUT_FILENO, log, O_WRONLY | O_CREAT | O_TRUNC) &&
        redirect_stream(STDIN_FILENO, input, O_RDONLY) && dup2(STDOUT_FILENO, STDERR_FILENO) >= 0 &&
        chdir(folder_.c_str()) == 0 &&
        (!user_ ||
         (setgroups(0, nullptr) == 0 && setgid(user_->gid) == 0 && setuid(user_->uid) == 0))) {
      platform::exit_with_parent();
      limit_tool();
      if (gate == nullptr || clusters::stop_at_calls())
        execve(words.front(), words.data(), environment.data());
    }
    _exit(kToolNotStarted);
  }
  return child;
}

ToolResult Workspace::run_script(const std::string& name, std::vector<std::string> arguments,
                                 const std::string& input) const {
  std::string script;
  for (ProjectFile& file : embedded_folder("programs/grader/scripts")) {
    if (file.path == name) script = std::move(file.text);
  }
  arguments.insert(arguments.begin(), {"python3", "-I", "-Xutf8", "-Wignore", "-c", script});
  ToolResult result = run(std::move(arguments), input);
  if (result.end == ToolResult::End::failed && !has_room()) result.output = kWorkspaceIsFull;
  return result;
}

std::string script_error(const ToolResult& result) {
  if (result.end == ToolResult::End::missing) return "reading it needs python3";
  if (result.end == ToolResult::End::stopped) return "reading it did not finish";
  return shortened(std::string(trim_white_space(result.output)), 2'000);
}

// Only a write also notices quotas and a lack of inodes.
bool Workspace::has_room() const {
  constexpr size_t kSpareBytes = 1 << 20;
  const std::string path = root_.path() / "spare";
  std::ofstream file(path);
  file << std::string(kSpareBytes, ' ');
  file.close();
  unlink(path.c_str());
  return file.good();
}

void Workspace::lock_out_user() const { chmod(root_.path().c_str(), S_IRWXU); }

void Workspace::wait_until(int child, const std::function<bool()>& has_ended) const {
  constexpr useconds_t kPollInterval = 10'000;
  const auto deadline = std::chrono::steady_clock::now() + std::chrono::seconds(kToolSeconds);
  while (!has_ended()) {
    if ((stop_ && stop_()) || std::chrono::steady_clock::now() > deadline) kill(-child, SIGKILL);
    usleep(kPollInterval);
  }
}

int Workspace::wait_for(int child) const {
  int status = SIGKILL;  // in case waitpid() fails
  wait_until(child, [&] {
    const pid_t found = waitpid(child, &status, WNOHANG);
    return found < 0 || (found > 0 && !WIFSTOPPED(status));  // a tracer may not have left yet
  });
  return status;
}

ToolResult Workspace::result_of(int status) const {
  if (!WIFEXITED(status) || WEXITSTATUS(status) == kToolNotStarted)
    return {ToolResult::End::stopped};
  return {WEXITSTATUS(status) == 0 ? ToolResult::End::succeeded : ToolResult::End::failed,
          read_bytes(root_.path() / kToolLog, kToolFileBytes)};
}

}  // namespace ordain::grader
