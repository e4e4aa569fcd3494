#include "sim/platform/child_ahead.h"

#include <fcntl.h>
#include <poll.h>
#include <sys/mman.h>
#include <sys/stat.h>
#include <sys/wait.h>
#include <unistd.h>

#include <atomic>
#include <cerrno>
#include <csignal>
#include <cstdio>
#include <new>
#include <system_error>

#include "sim/base/step_hook.h"
#include "sim/platform/disposable_child.h"
#include "sim/platform/platform.h"
#include "sim/platform/sanitizer_error.h"
#include "sim/platform/team.h"

namespace ordain::platform {
namespace {

constexpr size_t kMostOutput = size_t{1} << 20;

// A forked process shares the positions in its parent's files.
void use_own_position(int file, int flags) {
  struct stat status {};
  if (::fstat(file, &status) != 0 || !S_ISREG(status.st_mode)) return;
  const int own = ::open(("/proc/self/fd/" + std::to_string(file)).c_str(), flags & O_ACCMODE);
  if (own < 0) return;
  ::lseek(own, ::lseek(file, 0, SEEK_CUR), SEEK_SET);
  ::dup2(own, file);
  ::close(own);
}

// The parent repeats the child's calls, so a handler's log would get each line twice, and its
// input would be gone.
void divert_open_files() {
  const int scratch = make_anonymous_file();
  for (int file = STDERR_FILENO + 1; file < kDivertedDescriptors; ++file) {
    const int flags = ::fcntl(file, F_GETFL);
    if (flags < 0 || file == scratch) continue;
    if ((flags & O_ACCMODE) == O_WRONLY || (flags & O_APPEND) != 0) {
      ::dup2(scratch, file);
    } else {
      use_own_position(file, flags);
    }
  }
}

}  // namespace

// The large arrays stay as mmap() has made them, so that their unused pages cost nothing.
// NOLINTNEXTLINE(cppcoreguidelines-pro-type-member-init)
struct ChildAhead::Shared {
  CrashNote crash;
  std::atomic<uint32_t> count = 0;
  std::array<uint32_t, size_t{1} << 18> marks;
  alignas(std::max_align_t) std::array<std::byte, kNotesSize> notes;
};

ChildAhead::ChildAhead() {
  Team::dismiss_all();
  const std::array<int, 2> pipe = make_pipe();
  void* memory =
      ::mmap(nullptr, sizeof(Shared), PROT_READ | PROT_WRITE, MAP_SHARED | MAP_ANONYMOUS, -1, 0);
  if (memory != MAP_FAILED) {
    shared_ = new (memory) Shared;
    std::fflush(stdout);
    pid_ = ::fork();
  }
  const int error = errno;
  if (is_child()) become_child(pipe[1]);
  ::close(pipe[1]);
  pipe_ = pipe[0];
  if (pid_ >= 0) return;
  ::close(pipe_);
  if (memory != MAP_FAILED) ::munmap(memory, sizeof(Shared));
  throw std::system_error(error, std::generic_category());
}

ChildAhead::~ChildAhead() {
  if (is_child()) ::_exit(0);
  reap();
  ::close(pipe_);
  ::munmap(shared_, sizeof(Shared));
}

void ChildAhead::become_child(int output) {
  note_crash_in(&shared_->crash);
  try {
    for (const int signal : {SIGINT, SIGTERM}) std::signal(signal, SIG_IGN);
    exit_with_parent();
    detach_child(output);
    divert_open_files();
    step_hook = nullptr;
    if (std::get_new_handler() != nullptr) std::set_new_handler(give_up);
    limit_child(kForever);  // an alarm would interrupt a handler's sleep
  } catch (const std::exception&) {
    give_up();
  }
}

std::span<std::byte> ChildAhead::notes() { return shared_->notes; }

void ChildAhead::pass(uint32_t mark) {
  if (is_child()) {
    if (position_ == shared_->marks.size()) give_up();
    shared_->marks[position_] = mark;
    shared_->count.store(position_ + 1, std::memory_order_release);
  }
  ++position_;
}

bool ChildAhead::survives(uint32_t mark,
                          const std::function<bool(const CrashCause&)>& wants_report) {
  constexpr int kWaitsPerLook = 100, kLooksIfBlocked = 20;
  int waits = 0, looks_asleep = 0;
  bool is_reporting = false;  // the child may then wait for a symbolizer
  while (shared_->count.load(std::memory_order_acquire) < position_ + 2) {
    if (has_ended_) return false;
    if (read_output()) {
      is_reporting = !sanitizer_error(output_).empty();
      const std::optional<CrashCause> cause = is_reporting ? reported_cause() : std::nullopt;
      if (cause && !wants_report(*cause)) reap();
    } else if (!has_ended_ && ++waits % kWaitsPerLook == 0) {
      if (const auto usage = process_usage(pid_))
        looks_asleep = usage->asleep ? looks_asleep + 1 : 0;
      was_blocked_ = looks_asleep >= kLooksIfBlocked * (is_reporting ? 15 : 1);
      if (was_blocked_) reap();
    }
  }
  return position_ < shared_->marks.size() && shared_->marks[position_] == mark;
}

// Waits for a millisecond, and returns whether there is new output.
bool ChildAhead::read_output() {
  pollfd wait{pipe_, POLLIN, 0};
  const bool is_readable = ::poll(&wait, 1, 1) > 0;
  std::array<char, 4096> buffer{};
  const ssize_t got = is_readable ? ::read(pipe_, buffer.data(), buffer.size()) : -1;
  if (got > 0) {
    // Only the output of the first call is shown.
    const size_t kept = position_ == 0 ? kMostOutput : buffer.size();
    if (output_.size() > kept) output_.erase(0, output_.size() - kept / 2);
    output_.append(buffer.data(), static_cast<size_t>(got));
    return true;
  }
  // A process that the child has started may keep the pipe open.
  siginfo_t end{};
  const int flags = WEXITED | WNOWAIT | (got == 0 ? 0 : WNOHANG);
  const bool is_gone = ::waitid(P_PID, pid_, &end, flags) == 0 ? end.si_pid != 0 : errno != EINTR;
  if (is_gone && (got == 0 || ::poll(&wait, 1, 0) == 0)) reap();
  return false;
}

void ChildAhead::reap() {
  if (has_ended_) return;
  has_ended_ = true;
  status_ = SIGKILL;  // it stays if the program ignores SIGCHLD
  if (::waitpid(pid_, &status_, WNOHANG) != 0) return;
  ::kill(pid_, SIGKILL);
  while (::waitpid(pid_, &status_, 0) < 0 && errno == EINTR) {
  }
}

// A fault has the same cause with and without a sanitizer, but a sanitizer may itself abort.
std::optional<CrashCause> ChildAhead::reported_cause() const {
  const CrashNote& note = shared_->crash;
  if (note.has_hung) return note.cause();
  if (note.what.empty() || note.signal == SIGABRT) {
    if (const std::string error = sanitizer_error(output_); !error.empty())
      return CrashCause{"failed a sanitizer's check (" + error + ")", ""};
  }
  return note.what.empty() ? std::nullopt : std::optional(note.cause());
}

std::optional<CrashCause> ChildAhead::crash() const {
  if (std::optional<CrashCause> cause = reported_cause()) return cause;
  if (WIFSIGNALED(status_)) {
    const std::string_view name = crash_signal_name(WTERMSIG(status_));
    if (name.empty()) return std::nullopt;
    return CrashCause{"crashed with " + std::string(name), ""};
  }
  if (shared_->crash.has_given_up) return std::nullopt;
  if (output_.find(": runtime error: ") != output_.npos)
    return CrashCause{"failed a sanitizer's check (UndefinedBehaviorSanitizer)", ""};
  return CrashCause{"exited with status " + std::to_string(WEXITSTATUS(status_)), ""};
}

}  // namespace ordain::platform
