#include "tools/programs/clusters/builds/native_command.h"

#include <fcntl.h>
#include <sys/wait.h>
#include <unistd.h>

#include <array>
#include <cerrno>
#include <csignal>
#include <cstring>
#include <deque>
#include <filesystem>
#include <fstream>
#include <future>

#include "sim/base/text.h"
#include "tools/process/interrupt.h"
#include "tools/process/spawn.h"

namespace ordain::clusters {
namespace {

// The pipe's first line starts the command. The watchdog kills the process group if the pipe closes
// without a second one. The command inherits none of BuildInputs::kShellVariables.
constexpr const char* kWatchedCommand =
    R"(read -r _ <&8 || exit; (read -r _ <&8 || kill -9 0) & unset _ OLDPWD SHLVL; "$@" 8<&-)";
constexpr int kWatchdogDescriptor = 8, kLockDescriptor = 9;

// Owns a descriptor, and moves it above those that a child gets. Throws std::system_error.
class HighDescriptor {
 public:
  explicit HighDescriptor(int low)
      : number_(low < 0 ? low : fcntl(low, F_DUPFD_CLOEXEC, kLockDescriptor + 1)) {
    const int error = errno;
    if (low >= 0) close(low);
    if (number_ < 0) throw std::system_error(error, std::generic_category());
  }
  ~HighDescriptor() { close(number_); }
  HighDescriptor(const HighDescriptor&) = delete;
  HighDescriptor& operator=(const HighDescriptor&) = delete;
  int get() const { return number_; }

 private:
  int number_;
};

std::array<int, 2> open_command_pipe() {
  std::array<int, 2> ends{};
  if (pipe(ends.data()) != 0) throw std::system_error(errno, std::generic_category());
  return ends;
}

int wait_for_command(pid_t child) {
  constexpr useconds_t kLongestPoll = 20'000;
  int status = -1;
  for (useconds_t poll = 500;; poll = std::min(2 * poll, kLongestPoll)) {
    const pid_t found = waitpid(child, &status, WNOHANG);
    if (found < 0 || (found > 0 && !WIFSTOPPED(status))) break;  // a tracer may not have left yet
    if (interrupted()) kill(-child, SIGKILL);
    usleep(poll);
  }
  if (interrupted()) throw Interrupted{};
  return status;
}

int wait_and_trace(pid_t child, const std::function<void()>& release, BuildInputs& inputs) {
  auto tracer = std::async(std::launch::async, [&] {
    return trace_files(child, release, std::bind_front(&BuildInputs::add, &inputs));
  });
  while (tracer.wait_for(std::chrono::milliseconds(20)) != std::future_status::ready) {
    if (interrupted()) kill(-child, SIGKILL);
  }
  if (const std::optional<int> status = tracer.get()) {
    if (interrupted()) throw Interrupted{};
    return *status;
  }
  inputs.mark_incomplete();
  return wait_for_command(child);
}

std::string end_of_file(const std::string& path) {
  constexpr size_t kLines = 20, kLineBytes = 300;
  std::deque<std::string> lines;
  std::ifstream in(path);
  for (std::string line; std::getline(in, line);) {
    lines.push_back("\n  " + shortened(line, kLineBytes));
    if (lines.size() > kLines) lines.pop_front();
  }
  return join({lines.begin(), lines.end()}, "");
}

}  // namespace

CommandEnd run_in_entry(const CacheEntry& entry, const std::vector<std::string>& words,
                        BuildInputs* inputs, const NativeSettings& settings) {
  constexpr int kShellSignalBase = 128;
  try {
    const HighDescriptor lock(dup(entry.require_lock()));
    const HighDescriptor log(
        open((entry.folder() + ".log").c_str(), O_CREAT | O_WRONLY | O_TRUNC | O_CLOEXEC, 0666));
    const std::array<int, 2> ends = open_command_pipe();
    const HighDescriptor reader(ends[0]), writer(ends[1]);
    Command command{
        "/bin/sh", {"sh", "-c", kWatchedCommand, "sh"}, entry.folder(), settings.variables, {}};
    if (!settings.folder.empty()) command.folder = settings.folder;
    command.words.insert(command.words.end(), words.begin(), words.end());
    command.files = {{1, log.get(), ""},
                     {2, log.get(), ""},
                     {kWatchdogDescriptor, reader.get(), ""},
                     {kLockDescriptor, lock.get(), ""}};
    const auto send_line = [&] { return write(writer.get(), "\n", 1) == 1; };
    const pid_t child = spawn(command);
    if (inputs == nullptr) send_line();
    const int status =
        inputs != nullptr ? wait_and_trace(child, send_line, *inputs) : wait_for_command(child);
    const bool exited = WIFEXITED(status) && WEXITSTATUS(status) <= kShellSignalBase;
    if (!exited || !send_line()) return CommandEnd::killed;
    return status == 0 ? CommandEnd::succeeded : CommandEnd::failed;
  } catch (const std::system_error& error) {
    entry.refuse("the command cannot start in " + entry.folder() + ": " + error.what());
  }
}

void refuse_with_output(const CacheEntry& entry, const std::string& failure,
                        const std::string& suggestion) {
  constexpr uintmax_t kLeastFreeBytes = 1 << 20;
  const std::string log = entry.folder() + ".log", end = end_of_file(log);
  const std::string output =
      end.empty() ? " without any output" : "; its output, in " + log + ", ends with:" + end;
  std::error_code ignored;
  const bool is_full = std::filesystem::space(log, ignored).available < kLeastFreeBytes;
  entry.refuse(
      failure + output,
      is_full ? "the cache's disk is full; free some space, or set XDG_CACHE_HOME" : suggestion);
}

QueryResult run_query(const std::vector<std::string>& words, const std::string& folder) {
  try {
    const std::array<int, 2> ends = open_command_pipe();
    const HighDescriptor reader(ends[0]);
    const pid_t child = spawn({words.front(),
                               words,
                               folder,
                               {},
                               {{1, HighDescriptor(ends[1]).get(), ""}, {2, -1, "/dev/null"}}});
    QueryResult out;
    std::array<char, 4096> block{};
    while (!interrupted()) {
      const ssize_t size = read(reader.get(), block.data(), block.size());
      if (size == 0 || (size < 0 && errno != EINTR)) break;
      if (size > 0) out.output.append(block.data(), static_cast<size_t>(size));
    }
    out.succeeded = wait_for_command(child) == 0;
    return out;
  } catch (const std::system_error& error) {
    return {false, error.what()};
  }
}

}  // namespace ordain::clusters
