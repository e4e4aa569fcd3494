// The files that describe a machine with a network: /etc/hosts and a few others.
//
// A program finds them by their absolute paths, and reads each from a new file in memory.
#include <arpa/inet.h>
#include <fcntl.h>
#include <sys/mman.h>
#include <sys/stat.h>
#include <sys/syscall.h>
#include <unistd.h>

#include "tools/runner/network/socket_call.h"

namespace ordain::runner {
namespace {

std::string hosts_file(const ProgramNetwork& place) {
  std::string text = "127.0.0.1 localhost\n::1 ip6-localhost\n";
  for (const HostEntry& host : place.hosts) {
    char dotted[INET_ADDRSTRLEN] = "";
    const in_addr address{htonl(host.address)};
    inet_ntop(AF_INET, &address, dotted, sizeof dotted);
    text += dotted + (" " + host.name) + "\n";
  }
  return text;
}

// Every process shows the same use of memory, 16 MiB, and no use of the processor.
std::optional<std::string> process_file(const Process& process, const std::string& path) {
  const std::string id = std::to_string(process.id);
  const auto is = [&](const char* name) {
    return path == std::string("/proc/self/") + name || path == "/proc/" + id + "/" + name;
  };
  if (is("statm")) return "4096 4096 0 0 0 0 0\n";
  if (is("status")) return "Name:\tnode\nPid:\t" + id + "\nVmSize:\t16384 kB\nVmRSS:\t16384 kB\n";
  if (!is("stat")) return std::nullopt;
  std::string text = id + " (node) R 1 1 1 0 -1 0 0 0 0 0 0 0 0 0 20 0 1 0 100000 16777216 4096";
  for (int field = 25; field <= 52; ++field) text += " 0";
  return text + "\n";
}

std::optional<std::string> host_file(const Call& call, uint64_t path_at) {
  static constexpr std::pair<std::string_view, std::string_view> kConstantFiles[] = {
      {"/etc/nsswitch.conf", "passwd: files\ngroup: files\nhosts: files\nservices: files\n"},
      {"/etc/resolv.conf", "nameserver 127.0.0.1\n"},
      {"/etc/host.conf", "multi on\n"},
      {"/etc/gai.conf", ""},
      {"/proc/sys/net/core/somaxconn", "4096\n"},
      {"/proc/sys/vm/overcommit_memory", "1\n"},
      {"/proc/stat", "cpu  0 0 0 0 0 0 0 0 0 0\ncpu0 0 0 0 0 0 0 0 0 0 0\nbtime 1749999000\n"},
      {"/proc/loadavg", "0.00 0.00 0.00 1/1 1\n"},
      {"/proc/meminfo", "MemTotal: 2097152 kB\nMemFree: 2097152 kB\nMemAvailable: 2097152 kB\n"}};
  const std::string path = call.tracee.read_path(path_at).value_or("");
  const ProgramNetwork& place = *call.machine.network->place;
  if (path == "/etc/hosts") return hosts_file(place);
  if (path == "/etc/hostname" || path == "/proc/sys/kernel/hostname") return place.self.name + "\n";
  for (const auto& [known, text] : kConstantFiles) {
    if (path == known) return std::string(text);
  }
  return path.starts_with("/proc/") ? process_file(call.process, path) : std::nullopt;
}

// The flags follow the path's argument.
Outcome open_host_file(Call& call, size_t path) {
  const int flags = call.integer(path + 1);
  if ((flags & (O_ACCMODE | O_CREAT | O_TRUNC | O_DIRECTORY)) != O_RDONLY) return Outcome::unknown;
  const std::optional<std::string> text = host_file(call, call.arguments[path]);
  if (!text) return Outcome::unknown;
  const long number = call.tracee.call(
      SYS_memfd_create, {call.tracee.stage("host"), (flags & O_CLOEXEC) != 0 ? MFD_CLOEXEC : 0});
  if (number < 0) return call.answer(number);
  const Descriptor file = call.process.file(static_cast<int>(number));
  checked(pwrite(file.get(), text->data(), text->size(), 0), "fill a file in memory");
  Network& network = *call.machine.network;
  const EmulatedId id = network.stack.next_stamp();
  network.texts[id] = text->size();
  call.process.emulated[static_cast<int>(number)] = id;
  return call.answer(number);
}

// `path` is 0 for the file of the descriptor in the first argument.
Outcome describe_host_file(Call& call, uint64_t path, uint64_t result) {
  const std::map<EmulatedId, size_t>& texts = call.machine.network->texts;
  const auto opened = texts.find(emulated_file(call.process, call.integer(0)));
  size_t size = 0;
  if (opened != texts.end() && call.tracee.get<char>(path) == '\0') {
    size = opened->second;
  } else if (const auto text = path != 0 ? host_file(call, path) : std::nullopt) {
    size = text->size();
  } else {
    return Outcome::unknown;
  }
  const auto fill = [&](auto& mode, auto& bytes, auto& links, auto& block, auto& modified) {
    mode = S_IFREG | 0644, bytes = size, links = 1, block = 4'096;
    modified.tv_sec = MachineClock::kDate / kSecond;
  };
  if (call.number == SYS_statx) {
    struct statx status {};
    status.stx_mask = STATX_BASIC_STATS;
    fill(status.stx_mode, status.stx_size, status.stx_nlink, status.stx_blksize, status.stx_mtime);
    return call.answer_with(result, status);
  }
  struct stat status {};
  fill(status.st_mode, status.st_size, status.st_nlink, status.st_blksize, status.st_mtim);
  return call.answer_with(result, status);
}

// The mode follows the path's argument.
Outcome access_host_file(Call& call, size_t path) {
  if (!host_file(call, call.arguments[path])) return Outcome::unknown;
  return call.answer((call.integer(path + 1) & (W_OK | X_OK)) != 0 ? -EACCES : 0);
}

}  // namespace

Outcome handle_host_file_call(Call& call) {
  switch (call.number) {
    case SYS_open:
      return open_host_file(call, 0);
    case SYS_openat:
      return open_host_file(call, 1);
    case SYS_stat:
    case SYS_lstat:
      return describe_host_file(call, call.arguments[0], call.arguments[1]);
    case SYS_fstat:
      return describe_host_file(call, 0, call.arguments[1]);
    case SYS_newfstatat:
      return describe_host_file(call, call.arguments[1], call.arguments[2]);
    case SYS_statx:
      return describe_host_file(call, call.arguments[1], call.arguments[4]);
    case SYS_access:
      return access_host_file(call, 0);
    case SYS_faccessat:
    case SYS_faccessat2:
      return access_host_file(call, 1);
    case SYS_memfd_create:  // traced only so that the runner can make this call
      return call.answer(-ENOSYS);
    default:
      return Outcome::unknown;
  }
}

}  // namespace ordain::runner
