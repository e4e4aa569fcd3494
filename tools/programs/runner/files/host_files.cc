#include "tools/programs/runner/files/host_files.h"

#include <fcntl.h>
#include <sys/mman.h>
#include <sys/stat.h>
#include <sys/syscall.h>
#include <unistd.h>

#include "sim/base/quirks/runner.h"
#include "sim/core/dotted_address.h"
#include "tools/programs/runner/files/paths.h"

namespace ordain::runner {
namespace {

std::string hosts_file(const ProgramNetwork& place) {
  std::string text = "127.0.0.1 localhost\n::1 ip6-localhost\n";
  for (const HostEntry& host : place.hosts)
    text += dotted_address(host.address) + " " + host.name + "\n";
  return text;
}

std::optional<std::string> basic_process_file(const Process& process, const std::string& path) {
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

using FileTexts = std::map<std::string, std::string, std::less<>>;

// describe_machine() completes the empty files, where they are not constant.
const FileTexts& basic_files() {
  static const FileTexts files{
      {"/etc/hosts", ""},
      {"/etc/hostname", ""},
      {"/proc/sys/kernel/hostname", ""},
      {"/etc/nsswitch.conf", "passwd: files\ngroup: files\nhosts: files\nservices: files\n"},
      {"/etc/resolv.conf", "nameserver 127.0.0.1\n"},
      {"/etc/host.conf", "multi on\n"},
      {"/etc/gai.conf", ""},
      {"/proc/sys/net/core/somaxconn", "4096\n"},
      {"/proc/sys/vm/overcommit_memory", "1\n"},
      {"/proc/stat", "cpu  0 0 0 0 0 0 0 0 0 0\ncpu0 0 0 0 0 0 0 0 0 0 0\nbtime 1749999000\n"},
      {"/proc/loadavg", "0.00 0.00 0.00 1/1 1\n"},
      {"/proc/meminfo", "MemTotal: 2097152 kB\nMemFree: 2097152 kB\nMemAvailable: 2097152 kB\n"}};
  return files;
}

void add_processor_files(FileTexts& files, int processors) {
  using std::to_string;
  const std::string cpu = "/sys/devices/system/cpu/", count = to_string(processors);
  const std::string all = processor_list(processors) + "\n", times = " 0 0 0 0 0 0 0 0 0 0\n";
  for (const char* name : {"online", "possible", "present"}) files[cpu + name] = all;
  files[cpu + "offline"] = "\n";
  files[cpu + "kernel_max"] = to_string(processors - 1) + "\n";
  files["/proc/stat"] = "cpu " + times;
  for (int number = 0; number < processors; ++number) {
    const std::string id = to_string(number), topology = cpu + "cpu" + id + "/topology/";
    files["/proc/stat"] += "cpu" + id + times;
    files["/proc/cpuinfo"] += "processor\t: " + id +
                              "\nmodel name\t: Simulated processor\ncpu MHz\t\t: 1000.000\n"
                              "physical id\t: 0\nsiblings\t: " +
                              count + "\ncore id\t\t: " + id + "\ncpu cores\t: " + count + "\n" +
                              std::string(processor::kHost.cpuinfo) + "\n";
    files[topology + "core_id"] = files[topology + "thread_siblings_list"] = id + "\n";
    files[topology + "thread_siblings"] = to_string(1 << number) + "\n";
    files[topology + "core_siblings"] = processor_mask(processors) + "\n";
    files[topology + "core_siblings_list"] = all;
    files[topology + "physical_package_id"] = "0\n";
  }
  files["/proc/stat"] += "btime 1749999000\n";
}

FileTexts build_file_tree(int processors) {
  const std::string kernel = "/proc/sys/kernel/";
  FileTexts files{{"/proc/diskstats", ""},
                  {"/proc/filesystems", "nodev\tproc\nnodev\tsysfs\nnodev\ttmpfs\n\text4\n"},
                  {"/proc/uptime", ""},
                  {"/proc/version", "Linux version 6.1.0 #1 SMP\n"},
                  {"/proc/sys/fs/aio-max-nr", "65536\n"},
                  {"/proc/sys/fs/aio-nr", "0\n"},
                  {"/proc/sys/fs/file-max", "1048576\n"},
                  {"/proc/sys/net/ipv4/ip_local_port_range", "32768\t60999\n"},
                  {"/proc/sys/vm/max_map_count", "1048576\n"},
                  {kernel + "cap_last_cap", "40\n"},
                  {kernel + "ngroups_max", "65536\n"},
                  {kernel + "osrelease", "6.1.0\n"},
                  {kernel + "ostype", "Linux\n"},
                  {kernel + "pid_max", "9999999\n"},
                  {kernel + "random/uuid", ""},
                  {"/sys/kernel/mm/transparent_hugepage/enabled", "always madvise [never]\n"}};
  add_processor_files(files, processors);
  files.insert(basic_files().begin(), basic_files().end());
  files["/proc/meminfo"] += "Buffers: 0 kB\nCached: 0 kB\nSwapTotal: 0 kB\nSwapFree: 0 kB\n";
  return files;
}

std::string random_uuid(SplitMix& random) {
  std::string text = "xxxxxxxx-xxxx-4xxx-8xxx-xxxxxxxxxxxx\n";
  for (char& digit : text) {
    if (digit == 'x') digit = "0123456789abcdef"[random.next() % 16];
  }
  return text;
}

std::string describe_machine(Machine& machine, const FileTexts::value_type& file) {
  static const ProgramNetwork alone{{"node"}, {}};
  const ProgramNetwork& place = machine.network ? *machine.network->place : alone;
  const auto& [path, constant] = file;
  if (path == "/etc/hosts") return hosts_file(place);
  if (path == "/etc/nsswitch.conf" && machine.network && !machine.has(quirk::no_name_server))
    return "passwd: files\ngroup: files\nhosts: files dns\nservices: files\n";
  if (path.ends_with("/hostname")) return place.self.name + "\n";
  if (path.ends_with("/uuid")) return random_uuid(machine.random);
  if (path != "/proc/uptime") return constant;
  const std::string hundredths = std::to_string(machine.clock.monotonic() / (10 * kMillisecond));
  return std::string(hundredths).insert(hundredths.size() - 2, ".") + " 0.00\n";
}

// A node with its own user does not depend on the accounts of the real machine.
std::optional<HostFile> account_file(const Machine& machine, const std::string& path) {
  if (machine.user_name.empty()) return std::nullopt;
  const std::string id = std::to_string(machine.first_user());
  const std::string entry = machine.user_name + ":x:" + id + ":";
  if (path == "/etc/group") return HostFile{"root:x:0:\n" + entry + "\n"};
  if (path != "/etc/passwd") return std::nullopt;
  return HostFile{"root:x:0:0::/root:/bin/sh\n" + entry + id + "::" + kHome + ":/bin/sh\n"};
}

}  // namespace

std::string processor_list(int processors) {
  return processors == 1 ? "0" : "0-" + std::to_string(processors - 1);
}

std::string processor_mask(int processors) { return {std::string_view("0137f").at(processors)}; }

std::optional<HostFile> host_file(const Call& call, const std::string& path) {
  thread_local std::map<int, FileTexts> by_processors;
  FileTexts& files = by_processors[call.machine.processors];
  if (files.empty()) files = build_file_tree(call.machine.processors);
  if (const auto file = files.find(path); file != files.end()) {
    return HostFile{describe_machine(call.machine, *file)};
  }
  if (std::optional<HostFile> file = account_file(call.machine, path)) return file;
  if (!is_within(path, "/proc") && !is_within(path, "/sys")) return std::nullopt;
  const std::string self = std::to_string(call.process.id), below = path + "/";
  if (path == "/proc/self") return HostFile{self, S_IFLNK};
  if (path == "/proc/thread-self")
    return HostFile{self + "/task/" + std::to_string(call.thread.id), S_IFLNK};
  if (path == "/proc/net") return HostFile{"self/net", S_IFLNK};
  if (path == "/proc/mounts") return HostFile{"self/mounts", S_IFLNK};
  std::string names;
  for (const auto& [known, text] : files) {
    if (!known.starts_with(below)) continue;
    names += known.substr(0, known.find('/', below.size())).substr(below.size()) + "\n";
  }
  if (path == "/proc") {
    names += "self\nthread-self\nnet\nmounts\n";
    for (const auto& [id, process] : call.machine.processes) names += std::to_string(id) + "\n";
  }
  return names.empty() ? std::nullopt : std::optional(HostFile{names, S_IFDIR});
}

std::optional<std::string> basic_host_file(const Call& call, const std::string& path) {
  if (!call.machine.has(quirk::few_host_files) || !call.machine.network) return std::nullopt;
  const auto file = basic_files().find(path);
  if (file != basic_files().end()) return describe_machine(call.machine, *file);
  return basic_process_file(call.process, path);
}

std::optional<std::string> simulated_directory(const std::string& target) {
  if (!target.starts_with("/memfd:/")) return std::nullopt;
  return target.substr(0, target.find(' ')).substr(target.find(':') + 1);  // without " (deleted)"
}

struct stat host_file_status(size_t size, mode_t type) {
  struct stat status {};
  status.st_mode = type | (type == S_IFREG ? 0644 : 0555);
  status.st_size = static_cast<off_t>(size);
  status.st_nlink = 1;
  status.st_mtim.tv_sec = MachineClock::kDate / kSecond;
  return status;
}

Outcome open_host_file(Call& call, const Place& place, int flags) {
  const bool is_directory = S_ISDIR(place.status.st_mode);
  if ((flags & O_DIRECTORY) != 0 && !is_directory) return call.answer(-ENOTDIR);
  if (S_ISLNK(place.status.st_mode)) return call.answer(-ELOOP);
  const std::string text = place.text.value_or(""), name = is_directory ? place.path : "host";
  const long number = call.tracee.call(
      SYS_memfd_create, {call.tracee.stage(name), (flags & O_CLOEXEC) != 0 ? MFD_CLOEXEC : 0});
  if (number < 0 || is_directory) return call.answer(number);
  const Descriptor file = call.process.file(static_cast<int>(number));
  checked(pwrite(file.get(), text.data(), text.size(), 0), "fill a file in memory");
  return call.answer(number);
}

}  // namespace ordain::runner
