#include "tools/programs/runner/host_files.h"

#include <arpa/inet.h>
#include <fcntl.h>
#include <sys/mman.h>
#include <sys/stat.h>
#include <sys/syscall.h>
#include <unistd.h>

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

}  // namespace

std::optional<std::string> host_file(const Call& call, const std::string& path) {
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
  if (call.machine.semantics == ProgramSemantics::engine_0_7 && !call.machine.network) return {};
  static const ProgramNetwork alone{{"node"}, {}};
  const ProgramNetwork& place = call.machine.network ? *call.machine.network->place : alone;
  if (path == "/etc/hosts") return hosts_file(place);
  if (path == "/etc/hostname" || path == "/proc/sys/kernel/hostname") return place.self.name + "\n";
  for (const auto& [known, text] : kConstantFiles) {
    if (path == known) return std::string(text);
  }
  return path.starts_with("/proc/") ? process_file(call.process, path) : std::nullopt;
}

struct stat host_file_status(size_t size) {
  struct stat status {};
  status.st_mode = S_IFREG | 0644;
  status.st_size = static_cast<off_t>(size);
  status.st_nlink = 1;
  status.st_mtim.tv_sec = MachineClock::kDate / kSecond;
  return status;
}

Outcome open_host_file(Call& call, const std::string& text, int flags) {
  if ((flags & O_DIRECTORY) != 0) return call.answer(-ENOTDIR);
  const long number = call.tracee.call(
      SYS_memfd_create, {call.tracee.stage("host"), (flags & O_CLOEXEC) != 0 ? MFD_CLOEXEC : 0});
  if (number < 0) return call.answer(number);
  const Descriptor file = call.process.file(static_cast<int>(number));
  checked(pwrite(file.get(), text.data(), text.size(), 0), "fill a file in memory");
  return call.answer(number);
}

}  // namespace ordain::runner
