#include "tools/programs/runner/copies/file_table.h"

#include <fcntl.h>
#include <poll.h>
#include <sys/epoll.h>
#include <sys/eventfd.h>
#include <sys/file.h>
#include <sys/ioctl.h>
#include <sys/socket.h>
#include <sys/syscall.h>
#include <unistd.h>

#include <algorithm>
#include <cerrno>
#include <cstddef>
#include <cstring>
#include <span>
#include <sstream>
#include <utility>

#include "tools/programs/runner/files/description_marks.h"

namespace ordain::runner {
namespace {

constexpr size_t kMostOpenFiles = 253;  // in one SCM_RIGHTS message
constexpr std::string_view kEpollTarget = "anon_inode:[eventpoll]";

struct OpenFile {
  int number = 0;
  std::string target, info;  // as /proc shows them
  int flags = 0;
  Descriptor old, fresh;
  bool is_duplicate = false;  // of an earlier one
};

ino_t inode_of(const Descriptor& file) { return file.identity().second; }

// Creates the replacements in the runner's process.
class FileCloner {
 public:
  FileCloner(const Machine& original, Machine& copy) : original_(original), copy_(copy) {
    const std::array<Pipe, 3> streams = copy.streams.connect();
    for (int number = 0; number < 3; ++number) {
      pipes_[inode_of(original.streams.end(number))].pipe = streams[number];
    }
    copy.socket_peers.clear();
  }

  // Returns an empty descriptor if the file cannot be copied.
  Descriptor clone(const OpenFile& file) {
    Descriptor fresh;
    if (file.target.starts_with("pipe:")) {
      fresh = clone_pipe(file);
    } else if (file.target.starts_with("socket:")) {
      fresh = clone_socket(file);
    } else if (file.target == "anon_inode:[eventfd]") {
      fresh = clone_eventfd(file);
    } else if (file.target == kEpollTarget) {
      fresh = Descriptor(checked(epoll_create1(EPOLL_CLOEXEC), "create an epoll instance"));
    } else if (file.target.starts_with('/') && !file.target.ends_with(" (deleted)") &&
               !is_within(file.target, "/proc")) {
      fresh = reopen(file);
    }
    fcntl(fresh.get(), F_SETFL, file.flags);
    return fresh;
  }

 private:
  struct NewPipe {
    Pipe pipe;
    bool has_reader = false, has_writer = false;
  };

  Descriptor clone_pipe(const OpenFile& file) {
    NewPipe& made = pipes_[inode_of(file.old)];
    if (!made.pipe.reader) {
      made.pipe = Pipe::open();
      fcntl(made.pipe.reader.get(), F_SETPIPE_SZ, fcntl(file.old.get(), F_GETPIPE_SZ));
    }
    const int mode = file.flags & O_ACCMODE;
    bool& is_taken = mode == O_RDONLY ? made.has_reader : made.has_writer;
    if (mode == O_RDWR || std::exchange(is_taken, true)) {  // it was opened through /dev/fd
      return Descriptor(open(made.pipe.reader.link().c_str(), mode | O_NONBLOCK | O_CLOEXEC));
    }
    if (mode == O_WRONLY) return made.pipe.writer;
    TEMP_FAILURE_RETRY(tee(file.old.get(), made.pipe.writer.get(), kMebibyte, SPLICE_F_NONBLOCK));
    return made.pipe.reader;
  }

  // Copies only placeholders, and empty socket pairs that are open or closed in both directions.
  Descriptor clone_socket(const OpenFile& file) {
    if (original_.processes.at(original_.first_id).emulated.contains(file.number)) {
      return Descriptor(checked(socket(AF_UNIX, SOCK_DGRAM | SOCK_CLOEXEC, 0), "create a socket"));
    }
    const ino_t inode = inode_of(file.old);
    const auto peer = original_.socket_peers.find(inode);
    if (peer == original_.socket_peers.end()) return {};
    int unread = 0;
    ioctl(file.old.get(), FIONREAD, &unread);
    const bool is_closed = unread == 0 && file.old.is_ready(POLLHUP);  // a JVM keeps such a socket
    if (!is_closed && file.old.is_ready(POLLIN)) return {};
    if (!sockets_.contains(inode)) {
      int type = 0, ends[2];
      socklen_t size = sizeof type;
      getsockopt(file.old.get(), SOL_SOCKET, SO_TYPE, &type, &size);
      checked(socketpair(AF_UNIX, type | SOCK_CLOEXEC, 0, ends), "create a socket pair");
      const ino_t first = inode_of(sockets_[inode] = Descriptor(ends[0]));
      const ino_t second = inode_of(sockets_[peer->second] = Descriptor(ends[1]));
      copy_.socket_peers.insert({{first, second}, {second, first}});
    }
    for (const int option : {SO_RCVTIMEO, SO_SNDTIMEO}) {
      timeval timeout{};
      socklen_t size = sizeof timeout;
      getsockopt(file.old.get(), SOL_SOCKET, option, &timeout, &size);
      setsockopt(sockets_[inode].get(), SOL_SOCKET, option, &timeout, size);
    }
    if (is_closed) shutdown(sockets_[inode].get(), SHUT_RDWR);
    return sockets_[inode];
  }

  static Descriptor clone_eventfd(const OpenFile& file) {
    const int kind = number_after(file.info, "eventfd-semaphore:", 10) != 0 ? EFD_SEMAPHORE : 0;
    Descriptor fresh(checked(eventfd(0, kind | EFD_CLOEXEC), "create an eventfd"));
    eventfd_write(fresh.get(), number_after(file.info, "eventfd-count:", 16));
    return fresh;
  }

  Descriptor reopen(const OpenFile& file) {
    if (fcntl(file.old.get(), F_GETPIPE_SZ) >= 0) return {};  // a FIFO
    const std::optional<std::string> inner = original_.folder.inner_path(file.target);
    const std::string path = inner ? copy_.folder.real_path(*inner) : file.target;
    Descriptor fresh(open(path.c_str(), file.flags | O_CLOEXEC));
    lseek(fresh.get(), static_cast<off_t>(number_after(file.info, "pos:", 10)), SEEK_SET);
    if (original_.disk.has_failed || original_.uses_direct_io) copy_marks(file.old, fresh);
    return fresh;
  }

  const Machine& original_;
  Machine& copy_;
  std::map<ino_t, NewPipe> pipes_;  // by the inode that they replace
  std::map<ino_t, Descriptor> sockets_;
};

std::vector<OpenFile> list_open_files(const Process& process) {
  std::vector<OpenFile> files;
  for (const std::string& name : names_in(proc_entry(process.real, "fd"))) {
    if (std::stoi(name) == process.lender.number) continue;
    OpenFile& file = files.emplace_back();
    file.number = std::stoi(name);
    file.old = process.file(file.number);
    file.target = link_target(file.old.link());
    file.info = contents_of(proc_entry(process.real, "fdinfo/" + name));
    file.flags = static_cast<int>(number_after(file.info, "flags:", 8));
  }
  return files;
}

bool clone_all(std::vector<OpenFile>& files, FileCloner cloner) {
  for (auto file = files.begin(); file != files.end(); ++file) {
    const auto same = std::find_if(files.begin(), file, [&](const OpenFile& earlier) {
      return earlier.target == file->target && earlier.old.shares_description_with(file->old);
    });
    file->is_duplicate = same != file;
    file->fresh = file->is_duplicate ? same->fresh : cloner.clone(*file);
    if (!file->fresh) return false;
  }
  return true;
}

// A message with descriptors, laid out so that it can be placed in either process.
struct Envelope {
  void point_into(uint64_t self, size_t count) {
    vector = {reinterpret_cast<void*>(self + offsetof(Envelope, byte)), 1};
    message.msg_iov = reinterpret_cast<iovec*>(self + offsetof(Envelope, vector));
    message.msg_iovlen = 1;
    message.msg_control = reinterpret_cast<void*>(self + offsetof(Envelope, length));
    message.msg_controllen = length = CMSG_LEN(count * sizeof(int));
  }

  msghdr message{};
  iovec vector{};
  uint64_t byte = 0;
  size_t length = 0;  // this and the next two are a cmsghdr
  int level = SOL_SOCKET, type = SCM_RIGHTS;
  std::array<int, kMostOpenFiles> numbers{};
};

// Returns the calls that move the files into place, or nothing if they could not be sent.
std::optional<std::vector<BatchedCall>> send_files(std::span<const OpenFile> files,
                                                   const Process& process, Tracee& tracee) {
  if (tracee.call(SYS_socketpair, {AF_UNIX, SOCK_DGRAM, 0, vdso::kScratch}) != 0) return {};
  const auto [sender, receiver] = tracee.get<std::array<uint32_t, 2>>(vdso::kScratch);
  Envelope envelope;
  for (size_t i = 0; i < files.size(); ++i) envelope.numbers[i] = files[i].fresh.get();
  envelope.point_into(reinterpret_cast<uint64_t>(&envelope), files.size());
  if (sendmsg(process.file(static_cast<int>(sender)).get(), &envelope.message, 0) != 1) return {};
  envelope.point_into(vdso::kScratch, files.size());
  tracee.put(vdso::kScratch, envelope);
  if (tracee.call(SYS_recvmsg, {receiver, vdso::kScratch, MSG_DONTWAIT}) != 1) return {};
  envelope = tracee.get<Envelope>(vdso::kScratch);
  if ((envelope.message.msg_flags & MSG_CTRUNC) != 0) return {};

  std::vector<BatchedCall> calls{{SYS_close, {sender}}, {SYS_close, {receiver}}};
  for (size_t i = 0; i < files.size(); ++i) {
    const uint64_t received = envelope.numbers[i], wanted = files[i].number;
    calls.push_back({SYS_dup3, {received, wanted, uint64_t(files[i].flags & O_CLOEXEC)}});
    calls.push_back({SYS_close, {received}});
  }
  return calls;
}

// The copy must make these calls itself, because an interest belongs to a descriptor number.
// Returns the number of interests.
size_t add_interests(const OpenFile& epoll, std::vector<BatchedCall>& calls) {
  std::map<uint64_t, epoll_event> interests;
  std::string_view rest = epoll.info;
  for (size_t at = 0; (at = rest.find("tfd:")) != rest.npos; rest.remove_prefix(1)) {
    rest.remove_prefix(at);
    interests[number_after(rest, "tfd:", 10)] = {uint32_t(number_after(rest, "events:", 16)),
                                                 {.u64 = number_after(rest, "data:", 16)}};
  }
  for (const auto& [watched, event] : interests) {
    const uint64_t event_at = BatchedCall::data_address(calls.size());
    calls.push_back({SYS_epoll_ctl, {uint64_t(epoll.number), EPOLL_CTL_ADD, watched, event_at}});
    std::memcpy(calls.back().data.data(), &event, sizeof event);
  }
  return interests.size();
}

// The copy must make these calls too, because a POSIX lock belongs to a process.
bool take_locks(const OpenFile& file, Tracee& tracee) {
  const uint64_t number = file.number;
  for (size_t at = 0; (at = file.info.find("\nlock:", at)) != file.info.npos; ++at) {
    std::istringstream line(file.info.substr(at));  // "lock: 1: POSIX ADVISORY READ 7 0:1:9 0 EOF"
    std::string skipped, kind, access, last;
    struct flock range {};
    line >> skipped >> skipped >> kind >> skipped >> access >> skipped >> skipped;
    if (!(line >> range.l_start >> last)) return false;
    if (kind == "FLOCK") {
      const uint64_t operation = (access == "READ" ? LOCK_SH : LOCK_EX) | LOCK_NB;
      if (tracee.call(SYS_flock, {number, operation}) != 0) return false;
      continue;
    }
    range.l_type = access == "READ" ? F_RDLCK : F_WRLCK;
    range.l_len = last == "EOF" ? 0 : std::stoll(last) - range.l_start + 1;
    tracee.put(vdso::kScratch, range);
    const uint64_t command = kind == "POSIX" ? F_SETLK : F_OFD_SETLK;
    if (tracee.call(SYS_fcntl, {number, command, vdso::kScratch}) != 0) return false;
  }
  return true;
}

}  // namespace

bool replace_open_files(const Machine& original, Machine& copy) {
  if (!original.async_contexts.empty() || !original.host_locks.empty()) return false;
  for (const ProcessHandle& handle : original.process_handles) {
    if (!handle.is_closed()) return false;
  }
  const Process& old = original.processes.at(original.first_id);
  Process& process = copy.processes.at(copy.first_id);
  Tracee& tracee = copy.threads.at(copy.first_id).tracee;
  std::vector<OpenFile> files = list_open_files(old);
  if (files.empty()) return false;
  if (!clone_all(files, FileCloner(original, copy))) return false;
  for (ino_t& stream : copy.known_streams) {
    const std::string end = ":[" + std::to_string(stream) + ']';
    const auto open = std::find_if(files.begin(), files.end(), [&](const OpenFile& file) {
      return file.target.ends_with(end);
    });
    stream = open != files.end() ? inode_of(open->fresh) : 0;
  }
  std::optional<std::vector<BatchedCall>> calls;
  for (size_t sent = 0; sent < files.size(); sent += kMostOpenFiles) {
    if (calls && !tracee.call_all(*calls)) return false;
    const size_t count = std::min(kMostOpenFiles, files.size() - sent);
    calls = send_files(std::span(files).subspan(sent, count), process, tracee);
    if (!calls) return false;
  }

  std::vector<Descriptor> idle_epolls;
  for (const OpenFile& file : files) {
    if (file.target != kEpollTarget || file.is_duplicate) continue;
    const size_t interests = add_interests(file, *calls);
    if (!file.old.is_ready(POLLIN)) {
      idle_epolls.push_back(file.fresh);
    } else if (interests > 1) {
      return false;  // the kernel does not show which events are pending, and in which order
    }
  }
  if (!tracee.call_all(std::move(*calls))) return false;
  for (const OpenFile& file : files) {
    if (!take_locks(file, tracee)) return false;
  }
  // The original has already consumed the edges that the new interests report.
  std::vector<epoll_event> edges(files.size());
  for (const Descriptor& epoll : idle_epolls) {
    epoll_wait(epoll.get(), edges.data(), edges.size(), 0);
  }

  for (auto& [number, timer] : process.timer_files) {
    const Descriptor& wanted = timer.file;
    const auto same = std::find_if(files.begin(), files.end(), [&](const OpenFile& file) {
      return wanted.shares_description_with(file.old);
    });
    timer.file = same != files.end() ? same->fresh : Descriptor();
  }
  return true;
}

}  // namespace ordain::runner
