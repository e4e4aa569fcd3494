#include "tools/programs/runner/files/process_files.h"

#include <arpa/inet.h>
#include <netinet/tcp.h>

#include <algorithm>
#include <cstdio>

#include "sim/base/quirks/runner.h"
#include "tools/programs/runner/network/socket_call.h"
#include "tools/programs/runner/sanitizers.h"

namespace ordain::runner {
namespace {

constexpr uint64_t kFirstSocketInode = 1'000;

// Removes `prefix` and a number from the start of a path. Returns the number, or -1.
int take_number(std::string& path, const std::string& prefix) {
  if (!path.starts_with(prefix)) return -1;
  const int number = static_cast<int>(number_after(path, prefix, 10) & INT32_MAX);
  const std::string taken = prefix + std::to_string(number);
  if (!is_within(path, taken)) return -1;
  path.erase(0, taken.size());
  return number;
}

std::string thread_list(const Machine& machine, const Process& process) {
  std::string ids;
  for (const auto& [id, thread] : machine.threads) {
    if (thread.process == process.id && !thread.gone) ids += std::to_string(id) + "\n";
  }
  return ids;
}

std::string signal_dispositions(const Process& process) {
  const std::string real = process.status ? "" : contents_of(proc_entry(process.real, "status"));
  const size_t begin = std::min(real.find("\nSigIgn:"), real.size());
  return real.substr(begin, real.find("\nCap", begin) - begin);
}

// Returns comm, stat or status. Every process shows the same use of memory, 16 MiB.
std::string describe_process(const Machine& machine, const ProcessPath& path) {
  using std::to_string;
  const Process& process = *path.process;
  std::string name = "defunct", state = "Z (zombie)";
  if (!process.status) {
    const Thread& thread = machine.threads.at(path.thread);
    name = contents_of(proc_entry(thread.tracee.id(), "comm"));
    name.resize(std::min(name.size(), name.rfind('\n')));
    state = process.stopped                       ? "T (stopped)"
            : thread.wait.what == Wait::For::turn ? "R (running)"
                                                  : "S (sleeping)";
  }
  if (path.rest == "/comm") return name + "\n";
  const std::string ids = thread_list(machine, process), group = to_string(process.group);
  const std::string threads = to_string(std::count(ids.begin(), ids.end(), '\n'));
  const std::string id = to_string(path.thread), parent = to_string(std::max(process.parent, 1));
  if (path.rest == "/stat") {
    std::string text = id + " (" + name + ") " + state[0] + " " + parent + " " + group + " " +
                       to_string(process.session) + " 0 -1 0 0 0 0 0 " +
                       to_string(process.cpu_time / (10 * kMillisecond)) + " 0 0 0 20 0 " +
                       threads + " 0 100000 16777216 4096";
    for (int field = 25; field <= 52; ++field) text += " 0";
    return text + "\n";
  }
  const std::string user = "\t" + to_string(process.user),
                    gid = "\t" + to_string(process.user_group);
  return "Name:\t" + name + "\nState:\t" + state + "\nTgid:\t" + to_string(process.id) +
         "\nPid:\t" + id + "\nPPid:\t" + parent + "\nTracerPid:\t0\nUid:" + user + user + user +
         user + "\nGid:" + gid + gid + gid + gid +
         "\nVmSize:\t16384 kB\nVmHWM:\t16384 kB\nVmRSS:\t16384 kB\nThreads:\t" + threads +
         signal_dispositions(process) + "\nCpus_allowed:\t" + processor_mask(machine.processors) +
         "\nCpus_allowed_list:\t" + processor_list(machine.processors) +
         "\nvoluntary_ctxt_switches:\t0\nnonvoluntary_ctxt_switches:\t0\n";
}

std::string endpoint_in_hex(transport::Endpoint endpoint, int family) {
  const bool is_ipv4 = endpoint.address >= transport::kFirstIpv4;
  const uint32_t last = is_ipv4                                     ? endpoint.address
                        : endpoint.address == transport::kLoopback6 ? 1
                                                                    : 0;
  char text[16];
  std::snprintf(text, sizeof text, "%08X:%04X", htonl(last), unsigned{endpoint.port});
  if (family == AF_INET) return text;
  return std::string(16, '0') + (is_ipv4 ? "FFFF0000" : "00000000") + text;
}

std::string socket_table(const Machine& machine, bool is_tcp, int family) {
  std::string text = std::string("  sl  local_address ") +
                     (family == AF_INET ? "rem_address" : "remote_address") +
                     "   st tx_queue rx_queue tr tm->when retrnsmt   uid  timeout inode\n";
  if (!machine.network) return text;
  int row = 0;
  for (const auto& [id, open] : machine.network->sockets) {
    const transport::Socket& socket = machine.network->stack.socket(id);
    if (open.family != family || socket.is_stream() != is_tcp || socket.local.port == 0) continue;
    const unsigned state =
        !is_tcp && socket.peer.port != 0 ? uint8_t{TCP_ESTABLISHED} : tcp_state(socket);
    if (is_tcp && state == TCP_CLOSE) continue;
    char line[256];
    std::snprintf(line, sizeof line,
                  "%4d: %s %s %02X %08zX:%08zX 00:00000000 00000000     0        0 %lu 1 0\n",
                  row++, endpoint_in_hex(socket.local, family).c_str(),
                  endpoint_in_hex(socket.peer, family).c_str(), state,
                  socket.connection.unacknowledged(), socket.connection.unread().size(),
                  kFirstSocketInode + id);
    text += line;
  }
  return text;
}

constexpr std::pair<std::string_view, std::string_view> kConstantProcessFiles[] = {
    {"/cgroup", "0::/\n"},
    {"/io",
     "rchar: 0\nwchar: 0\nsyscr: 0\nsyscw: 0\nread_bytes: 0\nwrite_bytes: 0\n"
     "cancelled_write_bytes: 0\n"},
    {"/limits",
     "Limit                     Soft Limit           Hard Limit           Units\n"
     "Max open files            4096                 4096                 files\n"},
    {"/mountinfo",
     "1 1 0:1 / / rw - ext4 /dev/root rw\n2 1 0:2 / /proc rw - proc proc rw\n"
     "3 1 0:3 / /dev/shm rw - tmpfs shm rw\n"},
    {"/mounts", "/dev/root / ext4 rw 0 0\nproc /proc proc rw 0 0\nshm /dev/shm tmpfs rw 0 0\n"},
    {"/oom_score_adj", "0\n"},
    {"/statm", "4096 4096 0 0 0 0 0\n"}};

std::optional<std::string> process_directory(const Machine& machine, const ProcessPath& path) {
  if (path.rest == "/net") return "tcp\ntcp6\nudp\nudp6\n";
  if (path.rest == "/task" && !path.is_in_task) return thread_list(machine, *path.process);
  std::string names;
  if (path.rest == "/fd") {
    for (const int number : open_descriptors(*path.process)) names += std::to_string(number) + "\n";
    return names;
  }
  if (!path.rest.empty()) return std::nullopt;
  for (const auto& [name, text] : kConstantProcessFiles) names.append(name.substr(1)) += '\n';
  return names + "cmdline\ncomm\ncwd\nenviron\nexe\nfd\nmaps\nnet\nroot\nstat\nstatus\ntask\n";
}

}  // namespace

int ProcessPath::descriptor() const {
  std::string left = rest;
  const int number = take_number(left, "/fd/");
  return left.empty() && number < int(descriptor_limit()) ? number : -1;
}

std::optional<ProcessPath> split_process_path(const Machine& machine, const std::string& path) {
  if (!path.starts_with("/proc/")) return std::nullopt;
  ProcessPath out{.rest = path};
  const int id = take_number(out.rest, "/proc/");
  if (id < 0) return std::nullopt;
  const int task = take_number(out.rest, "/task/");
  out.is_in_task = task >= 0;
  out.thread = out.is_in_task ? task : id;
  const auto process = machine.processes.find(id);
  if (process == machine.processes.end()) return out;
  const auto thread = machine.threads.find(out.thread);
  const bool runs =
      thread != machine.threads.end() && !thread->second.gone && thread->second.process == id;
  const bool is_zombie = out.thread == id && process->second.status && process->second.parent != 0;
  if (runs || is_zombie) out.process = &process->second;
  return out;
}

std::optional<HostFile> process_file(const Machine& machine, const ProcessPath& path) {
  const Process& process = *path.process;
  const std::string& name = path.rest;
  if (const auto names = process_directory(machine, path)) return HostFile{*names, S_IFDIR};
  for (const auto& [known, text] : kConstantProcessFiles) {
    if (name == known) return HostFile{std::string(text)};
  }
  if (name == "/cwd") return HostFile{process.directory, S_IFLNK};
  if (name == "/root") return HostFile{"/", S_IFLNK};
  if (name == "/comm" || name == "/stat" || name == "/status")
    return HostFile{describe_process(machine, path)};
  if (name == "/cmdline" || name == "/environ") {
    if (process.status) return HostFile{};
    // Sanitizers read their options here, so the program's own variables need no change.
    return HostFile{(name == "/environ" ? sanitizer_variables(process) : "") +
                    contents_of(proc_entry(process.real, name.substr(1)))};
  }
  if (name == "/net/tcp" || name == "/net/tcp6" || name == "/net/udp" || name == "/net/udp6") {
    return HostFile{socket_table(machine, name.starts_with("/net/tcp"),
                                 name.ends_with('6') ? AF_INET6 : AF_INET)};
  }
  if (name != "/children") return std::nullopt;
  HostFile children;
  for (const auto& [id, child] : machine.processes) {
    if (child.parent == path.thread) children.text += std::to_string(id) + " ";
  }
  return children;
}

uint64_t socket_inode(const Machine& machine, const Process& process, int number) {
  const EmulatedId id = emulated_file(process, number);
  return id == 0 || machine.has(quirk::few_host_files) ? 0 : kFirstSocketInode + id;
}

std::vector<int> open_descriptors(const Process& process) {
  std::vector<int> numbers;
  if (process.status) return numbers;
  for (const std::string& name : names_in(proc_entry(process.real, "fd"))) {
    if (const int number = std::stoi(name); number < int(descriptor_limit()))
      numbers.push_back(number);
  }
  return numbers;
}

}  // namespace ordain::runner
