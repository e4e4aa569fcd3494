// Calls that wait for files: read, poll, select and epoll_wait.
//
// The kernel gets such a call only when a file is ready, and therefore never blocks in it. The
// runner answers it instead if simulated sockets are among the files.
#include <fcntl.h>
#include <poll.h>
#include <sys/select.h>
#include <sys/socket.h>
#include <sys/syscall.h>
#include <sys/sysmacros.h>
#include <sys/uio.h>
#include <unistd.h>

#include <algorithm>

#include "sim/base/quirks/runner.h"
#include "tools/programs/runner/files/disk_errors.h"
#include "tools/programs/runner/handlers.h"
#include "tools/programs/runner/network/readiness.h"
#include "tools/programs/runner/network/socket_call.h"
#include "tools/programs/runner/streams/local_sockets.h"
#include "tools/programs/runner/time/query_loops.h"
#include "tools/programs/runner/time/timers.h"

namespace ordain::runner {
namespace {

struct PollRequest {
  std::vector<WatchedFile> files{};
  int64_t timeout = -1;       // negative: none
  uint64_t mask_address = 0;  // of the signal mask for the wait
};

// Polls the runner's copies of the files, so the thread need not run. An epoll instance loses no
// event by that. A closed descriptor counts as ready: the kernel then reports the error.
bool any_ready(const Process& process, std::vector<WatchedFile>& files) {
  for (WatchedFile& watched : files) {
    if (!watched.file) watched.file = process.file(watched.number);
    if (!watched.file || watched.file.is_ready(watched.events)) return true;
  }
  return false;
}

bool is_random_device(const struct stat& status) {
  return S_ISCHR(status.st_mode) &&
         (status.st_rdev == makedev(1, 8) || status.st_rdev == makedev(1, 9));
}

Outcome read_random_device(Call& call) {
  iovec buffer{reinterpret_cast<void*>(call.arguments[1]), call.arguments[2]};
  if (call.number == SYS_readv) buffer = call.tracee.get<iovec>(call.arguments[1]);
  const std::string bytes = call.machine.random.bytes(std::min(buffer.iov_len, kMebibyte));
  const bool stored = call.tracee.write(reinterpret_cast<uint64_t>(buffer.iov_base), bytes);
  return call.answer(stored ? static_cast<long>(bytes.size()) : -EFAULT);
}

Outcome read_ready_file(Call& call, const Descriptor& file, const struct stat& status) {
  if (is_random_device(status)) return read_random_device(call);
  if (call.machine.uses_inotify && link_target(file.link()) == "anon_inode:inotify")
    return read_inotify_events(call);
  if (const uint64_t inode = call.machine.folder.number_of(status);
      inode != 0 && S_ISREG(status.st_mode)) {
    const uint64_t offset =
        call.number == SYS_pread64 ? call.arguments[3] : lseek(file.get(), 0, SEEK_CUR);
    if (fails_read(call.machine, file, status, offset)) return answer_disk_error(call, EIO);
    note_query(call, (inode << 42) + offset);
  }
  return pass_descriptors(call);
}

std::vector<pollfd> poll_entries(const Call& call) {
  std::vector<pollfd> entries(std::min<uint32_t>(call.arguments[1], kMostDescriptors));
  call.tracee.read(call.arguments[0], entries.data(), entries.size() * sizeof(pollfd));
  return entries;
}

size_t select_set_size(const Call& call) {
  return (std::clamp(call.integer(0), 0, FD_SETSIZE) + 7) / 8;
}

std::vector<WatchedFile> selected_files(const Call& call) {
  std::vector<WatchedFile> files;
  size_t argument = 1;
  for (const short events : std::array<short, 3>{POLLIN, POLLOUT, POLLPRI}) {
    fd_set set{};
    const uint64_t address = call.arguments[argument++];
    if (address == 0 || !call.tracee.read(address, &set, select_set_size(call))) continue;
    for (int number = 0; number < std::min(call.integer(0), FD_SETSIZE); ++number) {
      if (FD_ISSET(number, &set)) files.push_back({number, events});
    }
  }
  return files;
}

PollRequest decode_poll(const Call& call) {
  const auto timeout_at = [&](size_t index, int64_t unit) {
    const uint64_t address = call.arguments[index];
    return address == 0 ? -1 : std::max<int64_t>(call.duration_at(address, unit), 0);
  };
  switch (call.number) {
    case SYS_select:
      return {selected_files(call), timeout_at(4, 1000)};
    case SYS_pselect6:
      return {selected_files(call), timeout_at(4, 1),
              call.arguments[5] == 0 ? 0 : call.tracee.get<uint64_t>(call.arguments[5])};
    case SYS_poll:
    case SYS_ppoll: {
      PollRequest request{.timeout = call.integer(2) * kMillisecond};
      if (call.number == SYS_ppoll) request = {{}, timeout_at(2, 1), call.arguments[3]};
      for (const pollfd& entry : poll_entries(call)) {
        if (entry.fd >= 0) request.files.push_back({entry.fd, entry.events});
      }
      return request;
    }
    default:
      return {{{call.integer(0), POLLIN}},
              call.number == kEpollPwait2 ? timeout_at(3, 1) : call.integer(3) * kMillisecond,
              call.number == SYS_epoll_wait ? 0 : call.arguments[4]};
  }
}

Outcome answer_nothing_ready(Call& call) {
  if (call.number == SYS_poll || call.number == SYS_ppoll) {
    std::vector<pollfd> entries = poll_entries(call);
    for (pollfd& entry : entries) entry.revents = 0;
    call.tracee.write(call.arguments[0], {reinterpret_cast<const char*>(entries.data()),
                                          entries.size() * sizeof(pollfd)});
  } else if (call.number == SYS_select || call.number == SYS_pselect6) {
    const std::string none(select_set_size(call), '\0');
    for (size_t set = 1; set <= 3; ++set) {
      if (call.arguments[set] != 0) call.tracee.write(call.arguments[set], none);
    }
    call.put_duration(call.arguments[4], 0);
  }
  return call.answer(0);
}

bool is_select(const Call& call) {
  return call.number == SYS_select || call.number == SYS_pselect6;
}

bool is_poll(const Call& call) { return call.number == SYS_poll || call.number == SYS_ppoll; }

// Returns the events that count for a file that is watched for `events`.
short counted_events(const Call& call, short events) {
  const bool counts_hangup = !is_select(call) || events == POLLIN;
  const bool counts_error = !is_select(call) || events != POLLPRI;
  return static_cast<short>(events | (counts_hangup ? POLLHUP : 0) | (counts_error ? POLLERR : 0));
}

// Removes the simulated sockets from `files`. An epoll instance is both real and simulated.
std::vector<WatchedSocket> take_sockets(const Call& call, std::vector<WatchedFile>& files) {
  std::vector<WatchedSocket> sockets;
  if (!call.machine.network) return sockets;
  const Network& network = *call.machine.network;
  std::erase_if(files, [&](const WatchedFile& file) {
    const EmulatedId id = emulated_file(call.process, file.number);
    const bool is_socket = network.sockets.contains(id);
    if (network.epolls.contains(id) || (is_socket && (is_select(call) || is_poll(call)))) {
      sockets.push_back({id, counted_events(call, file.events)});
      return is_socket;
    }
    return false;
  });
  return sockets;
}

short current_events(const Call& call, int number, short events) {
  const Network& network = *call.machine.network;
  const EmulatedId id = emulated_file(call.process, number);
  int found = id == 0 ? 0 : emulated_events(network, id);
  if (!network.sockets.contains(id)) {
    const Descriptor file = call.process.file(number);
    pollfd entry{file.get(), events, 0};
    if (!file) return POLLNVAL;
    TEMP_FAILURE_RETRY(poll(&entry, 1, 0));
    found |= entry.revents;
  }
  return static_cast<short>(found & counted_events(call, events));
}

Outcome answer_poll(Call& call) {
  std::vector<pollfd> entries = poll_entries(call);
  long count = 0;
  for (pollfd& entry : entries) {
    entry.revents = entry.fd < 0 ? short{0} : current_events(call, entry.fd, entry.events);
    if (entry.revents != 0) ++count;
  }
  call.tracee.write(call.arguments[0], {reinterpret_cast<const char*>(entries.data()),
                                        entries.size() * sizeof(pollfd)});
  return call.answer(count);
}

Outcome answer_select(Call& call) {
  std::array<fd_set, 3> sets{};
  long count = 0;
  for (const WatchedFile& file : selected_files(call)) {
    const short events = current_events(call, file.number, file.events);
    if (events == POLLNVAL) return call.answer(-EBADF);
    if (events == 0) continue;
    FD_SET(file.number, &sets[file.events == POLLIN ? 0 : file.events == POLLOUT ? 1 : 2]);
    ++count;
  }
  for (size_t set = 0; set < sets.size(); ++set) {
    if (call.arguments[set + 1] == 0) continue;
    call.tracee.write(call.arguments[set + 1],
                      bytes_of(sets[set]).substr(0, select_set_size(call)));
  }
  return call.answer(count);
}

// Returns the index of the timeout in which the call leaves the remaining time, or 0.
size_t updated_timeout(const Call& call) {
  const size_t index = is_select(call) ? 4 : call.number == SYS_ppoll ? 2 : 0;
  return call.arguments[index] != 0 ? index : 0;
}

void store_time_left(const Call& call, Deadline end) {
  const size_t index = updated_timeout(call);
  if (index == 0 || call.machine.has(quirk::timeouts_not_updated)) return;
  const int64_t unit = call.number == SYS_select ? 1000 : 1;
  const int64_t left = std::min(end.at - call.machine.clock.now - vdso::kLead,
                                call.duration_at(call.arguments[index], unit));
  call.put_duration(call.arguments[index], std::max<int64_t>(left, 0), unit);
}

// The kernel gets a copy of the timeout, because it would write real time into it.
Outcome pass_ready_poll(Call& call) {
  const size_t index = updated_timeout(call);
  if (index == 0) return call.pass();
  call.tracee.put(vdso::kScratch, timespec{});
  call.arguments[index] = vdso::kScratch;
  return call.answer(call.tracee.call(call.number, call.arguments));
}

// Requires that a real file or one of the sockets is ready.
Outcome answer_ready(Call& call, const std::vector<WatchedSocket>& sockets) {
  if (sockets.empty()) return pass_ready_poll(call);
  if (is_poll(call)) return answer_poll(call);
  if (is_select(call)) return answer_select(call);
  return has_ready_socket(call.machine, sockets) ? report_epoll_events(call, sockets[0].id)
                                                 : call.pass();
}

// Only the kernel can run a handler under the temporary mask. It returns at once. It would find a
// placeholder writable, and so gets no files if the call waits for that.
Outcome pass_for_signal(Call& call, const Wait& wait) {
  call.thread.queued |= call.thread.raised & ~wait.mask.value_or(0);
  if (const size_t index = updated_timeout(call)) {
    call.thread.kept_timeout = {call.arguments[index],
                                call.tracee.get<timespec>(call.arguments[index])};
  }
  if (std::any_of(wait.sockets.begin(), wait.sockets.end(),
                  [](const WatchedSocket& socket) { return (socket.events & POLLOUT) != 0; })) {
    call.tracee.edit_registers().set_argument(is_select(call) ? 0 : 1, 0);
  }
  return call.pass();
}

}  // namespace

Outcome read_when_ready(Call& call) {
  const int number = call.integer(0);
  if (number == 0) {
    call.machine.input_reader = call.thread.id;
    call.thread.first_spin.reset();
  }
  const bool has_file = call.waited && !call.waited->files.empty() && call.waited->files[0].file;
  const Descriptor file = has_file ? call.waited->files[0].file : call.process.file(number);
  struct stat details {};
  fstat(file.get(), &details);
  if (S_ISSOCK(details.st_mode) && call.number != SYS_pread64 &&
      !call.machine.has(quirk::emulated_local_sockets))
    return receive_locally(call, file);
  if (call.waited)
    return call.waited->has_ready_file ? read_ready_file(call, file, details) : call.interrupt();
  call.machine.streams.feed();
  std::vector<WatchedFile> files{{number, POLLIN, file}};
  if (any_ready(call.process, files)) return read_ready_file(call, file, details);
  const int status = fcntl(files[0].file.get(), F_GETFL);
  const int flags = call.number == SYS_recvfrom  ? call.integer(3)
                    : call.number == SYS_recvmsg ? call.integer(2)
                                                 : 0;
  if ((status & O_NONBLOCK) != 0 || (flags & MSG_DONTWAIT) != 0) return call.answer_idle(-EAGAIN);
  const bool is_empty_read = call.number == SYS_read && call.arguments[2] == 0;
  if (is_empty_read || call.number == SYS_pread64 || (status & O_ACCMODE) == O_WRONLY)
    return call.pass();
  call.thread.idle_calls = 0;
  return call.park({.what = Wait::For::files, .deadline = {}, .files = std::move(files)});
}

Outcome poll_when_ready(Call& call) {
  if (call.waited) {
    store_time_left(call, call.waited->deadline);
    if (call.waited->has_ready_file || has_ready_socket(call.machine, call.waited->sockets)) {
      return answer_ready(call, call.waited->sockets);
    }
    if (call.has_timed_out()) return answer_nothing_ready(call);
    return call.waited->mask ? pass_for_signal(call, *call.waited) : call.answer(-EINTR);
  }
  call.machine.streams.feed();
  follow_closed_timers(call.machine, call.process);
  PollRequest request = decode_poll(call);
  std::vector<WatchedSocket> sockets = take_sockets(call, request.files);
  if (has_ready_socket(call.machine, sockets) || any_ready(call.process, request.files)) {
    return answer_ready(call, sockets);
  }
  Wait wait{.what = Wait::For::files,
            .deadline = {},
            .files = std::move(request.files),
            .sockets = std::move(sockets)};
  if (request.mask_address != 0) wait.mask = call.tracee.get<SignalSet>(request.mask_address);
  if (request.timeout == 0) {
    // Unlike epoll, ppoll and pselect look for signals even if they may not wait.
    const SignalSet due = (call.thread.queued | call.thread.raised) & ~wait.mask.value_or(~0UL);
    if (due != 0 && updated_timeout(call) != 0 && !call.machine.has(quirk::unrelated_processes))
      return pass_for_signal(call, wait);
    const std::optional<Deadline> nap = count_idle_call(call.machine, call.thread);
    if (!nap) return answer_nothing_ready(call);
    wait.deadline = *nap;
    wait.is_polling = true;
  } else {
    call.thread.idle_calls = 0;
    call.thread.first_spin.reset();
    if (request.timeout > 0) wait.deadline = call.machine.clock.after(request.timeout);
  }
  return call.park(std::move(wait));
}

}  // namespace ordain::runner
