#include "tools/programs/runner/processes/spawn.h"

#include <elf.h>
#include <fcntl.h>
#include <linux/seccomp.h>
#include <sys/mman.h>
#include <sys/personality.h>
#include <sys/prctl.h>
#include <sys/ptrace.h>
#include <sys/resource.h>
#include <sys/syscall.h>
#include <unistd.h>

#include <algorithm>
#include <cerrno>
#include <csignal>
#include <cstdlib>
#include <cstring>

#include "sim/base/quirks/runner.h"
#include "sim/base/strings.h"
#include "sim/base/text.h"
#include "sim/core/node_error.h"
#include "tools/programs/runner/code/breakpoints.h"
#include "tools/programs/runner/code/random_code.h"
#include "tools/programs/runner/files/assertion_file.h"
#include "tools/programs/runner/files/paths.h"
#include "tools/programs/runner/filter.h"
#include "tools/programs/runner/processes/layout.h"
#include "tools/programs/runner/processes/processes.h"
#include "tools/programs/runner/processes/scripts.h"
#include "tools/programs/runner/sanitizers.h"
#include "tools/programs/runner/supervision/user_scope.h"
#include "tools/programs/runner/time/stored_dates.h"

namespace ordain::runner {
namespace {

// Only PATH comes from Ordain's environment: `#!/usr/bin/env python3` must find the user's Python.
// Runtimes copy it to their heap, so a missing folder pads it to the same length on every host.
std::string inherited_path(const Machine& machine) {
  constexpr size_t kLength = 3072;
  const char* own = std::getenv("PATH");
  std::string path = own != nullptr ? own : "/usr/local/bin:/usr/bin:/bin";
  if (machine.has(quirk::startup_is_visible)) return path;
  path += ":/nonexistent";
  return path.append(kLength - path.size() % kLength, '/');
}

std::vector<std::string> environment_for(const Command& command, const Machine& machine) {
  const char* tmp = machine.has(quirk::tmp_is_home) ? kHome : "/tmp";
  std::map<std::string, std::string> values{
      {"PATH", inherited_path(machine)},
      {"HOME", kHome},
      {"PWD", command.directory},
      {"TMPDIR", tmp},
      {"USER", command.user_name.empty() ? "node" : command.user_name},
      {"LANG", "C.UTF-8"},
      {"TZ", "UTC"},
      {"PYTHONDONTWRITEBYTECODE", "1"}};
  if (!machine.has(quirk::no_assertion_file)) {
    values["ANTITHESIS_SDK_LOCAL_OUTPUT"] = kAssertionFile;
    values["ANTITHESIS_OUTPUT_DIR"] = kAssertionFolder;
  }
  // Placing a mapping costs two stops, and asyncio would get one for each read. glibc takes these
  // values by itself in a program that has once freed a block of 4 MiB.
  if (!machine.has(quirk::needless_stops)) {
    values["MALLOC_MMAP_THRESHOLD_"] = std::to_string(4 * kMebibyte);
    values["MALLOC_TRIM_THRESHOLD_"] = std::to_string(8 * kMebibyte);
  }
  if (machine.hides_startup()) {
    SplitMix seeds = machine.random_at_start;
    values["ORDAIN_RANDOM_SEED"] = std::to_string(seeds.next() >> 1);
    values["PYTHONHASHSEED"] = std::to_string(seeds.next() >> 32);
  }
  for (const std::string& setting : command.environment) {
    const auto [name, value] = NameAndValue(setting);
    values[name] = value.value_or("");
  }
  std::vector<std::string> settings;
  settings.reserve(values.size());
  for (const auto& [name, value] : values) settings.push_back(name + "=" + value);
  return settings;
}

std::vector<const char*> c_strings(const std::vector<std::string>& texts) {
  std::vector<const char*> pointers(texts.size() + 1);
  std::transform(texts.begin(), texts.end(), pointers.begin(),
                 [](const std::string& text) { return text.c_str(); });
  return pointers;
}

void fix_limit(int resource, rlim_t value) {
  rlimit limit{};
  syscall(SYS_getrlimit, resource, &limit);
  limit.rlim_cur = limit.rlim_max = std::min(value, limit.rlim_max);
  syscall(SYS_setrlimit, resource, &limit);
}

// All that the child needs, computed beforehand: after fork() it must not allocate.
struct ChildSetup {
  std::array<int, 3> streams;
  const char* executable;
  std::vector<const char*> arguments, environment;
  sock_fprog filter;
  rlim_t file_size, descriptors;
  std::optional<Account> user;
  int traceable;  // a pipe, for one byte once the runner can attach
  int lender;     // the socket, or -1
  bool keeps_layout;
  bool has_input;
};

bool replace_input_with_null() {
  return syscall(SYS_close, 0) == 0 && syscall(SYS_openat, AT_FDCWD, "/dev/null", O_RDONLY) == 0;
}

// Makes raw system calls, which sanitizers do not intercept. If execve fails, the runner sees its
// error as the argument of exit_group.
[[noreturn]] void become_program(ChildSetup& setup) {
  syscall(SYS_prctl, PR_SET_DUMPABLE, 1, 0, 0, 0);  // any UserScope has cleared it
  syscall(SYS_write, setup.traceable, "", 1);
  const bool lends = setup.lender >= 0;
  if (lends) setup.lender = fcntl(setup.lender, F_DUPFD, 3);
  for (int& stream : setup.streams) stream = fcntl(stream, F_DUPFD, 3);
  for (int number = 0; number < 3; ++number) syscall(SYS_dup3, setup.streams[number], number, 0);
  if (lends) {
    fix_limit(RLIMIT_NOFILE, setup.descriptors + 1);
    syscall(SYS_dup3, setup.lender, setup.descriptors, 0);
    syscall(SYS_close_range, 3, setup.descriptors - 1, 0);
  }
  syscall(SYS_close_range, lends ? setup.descriptors + 1 : 3, ~0U, 0);
  setsid();
  const std::array<uint64_t, 4> zeros{};  // the default action, and the empty mask
  for (int signal = 1; signal < NSIG; ++signal) syscall(SYS_rt_sigaction, signal, &zeros, 0, 8);
  syscall(SYS_rt_sigprocmask, SIG_SETMASK, &zeros, 0, 8);
  umask(022);
  fix_limit(RLIMIT_CORE, 0);
  fix_limit(RLIMIT_STACK, kStackSize);
  fix_limit(RLIMIT_NOFILE, setup.descriptors);
  fix_limit(RLIMIT_FSIZE, setup.file_size);
  if (setup.keeps_layout) personality(ADDR_NO_RANDOMIZE | STICKY_TIMEOUTS);
  char attached = 0;
  if (syscall(SYS_read, 0, &attached, 1) == 1 && (setup.has_input || replace_input_with_null()) &&
      syscall(SYS_chdir, "/") == 0 && (!setup.user || become_user(*setup.user)) &&
      syscall(SYS_prctl, PR_SET_NO_NEW_PRIVS, 1, 0, 0, 0) == 0 &&
      processor::set_inherited_traps() == 0 &&
      syscall(SYS_seccomp, SECCOMP_SET_MODE_FILTER, SECCOMP_FILTER_FLAG_SPEC_ALLOW,
              &setup.filter) == 0) {
    syscall(SYS_execve, setup.executable, setup.arguments.data(), setup.environment.data());
  }
  for (;;) syscall(SYS_exit_group, errno);
}

std::string first_line_of(const std::string& path) {
  const std::string start = contents_of(path, 1);
  return start.substr(0, start.find('\n'));
}

std::string why_not_started(const std::string& path, int error) {
  const std::string line = first_line_of(path), interpreter = interpreter_of(path);
  if (line.starts_with("#!") && access(path.c_str(), X_OK) == 0) {
    if (line.ends_with('\r')) return "its #! line ends with a carriage return; use Unix line ends";
    return "the interpreter \"" + interpreter + "\" of its #! line " +
           (error == ENOENT ? "does not exist" : "cannot be executed");
  }
  if (error == ENOEXEC) {
    return std::string("it is neither an ") + processor::kHost.name +
           " Linux executable nor a script with #!";
  }
  if (error == ENOENT && !line.empty()) return "the dynamic loader that it names does not exist";
  return std::strerror(error);
}

// No stub is mapped yet, so one temporarily replaces the program's first instructions.
void map_vdso(Tracee& tracee) {
  const uint64_t entry = tracee.registers().instruction_pointer();
  const auto original = tracee.get<std::array<char, processor::kCallStubSize>>(entry);
  const std::string_view code = processor::vdso_code().bytes;
  tracee.write_code(entry, code.substr(0, original.size()));
  tracee.come_to_rest(entry);
  const long mapped = tracee.call(SYS_mmap,
                                  {vdso::kBase, vdso::kSize, PROT_READ | PROT_WRITE | PROT_EXEC,
                                   MAP_PRIVATE | MAP_ANONYMOUS | MAP_FIXED_NOREPLACE, ~0UL, 0},
                                  entry);
  tracee.write_code(entry, {original.data(), original.size()});
  if (mapped != vdso::kBase || !tracee.write(vdso::kBase, vdso::headers())) {
    throw RunAborted("the runner cannot map its code into the program at address 0x70000000");
  }
  tracee.write_code(vdso::kCallStub, code);
}

// The auxiliary vector follows the arguments and the environment on the stack.
void edit_auxiliary_vector(Machine& machine, const Tracee& tracee) {
  uint64_t at = tracee.registers().stack_pointer();
  at += (tracee.get<uint64_t>(at) + 2) * sizeof(uint64_t);
  while (tracee.get<uint64_t>(at) != 0) at += sizeof(uint64_t);
  for (at += sizeof(uint64_t);; at += sizeof(Elf64_auxv_t)) {
    const auto [type, value] = tracee.get<std::array<uint64_t, 2>>(at);
    if (type == AT_NULL) return;
    if (type == AT_SYSINFO_EHDR) tracee.put(at + sizeof type, vdso::kBase);
    if (type >= AT_UID && type <= AT_EGID) tracee.put(at + sizeof type, uint64_t{0});
    if (type == AT_RANDOM) tracee.write(value, machine.random.bytes(16));
    const uint64_t visible = processor::visible_features(type, value);
    if (visible != value) tracee.put(at + sizeof type, visible);
  }
}

}  // namespace

std::string interpreter_of(const std::string& path) {
  const std::string line = first_line_of(path);
  if (!line.starts_with("#!")) return "";
  const size_t begin = std::min(line.find_first_not_of(" \t", 2), line.size());
  return line.substr(begin, line.find_first_of(std::string_view(" \t\0", 3), begin) - begin);
}

void spawn(Machine& machine, const Command& command, const std::string& guest) {
  const std::optional<Account>& user = machine.isolation.user;
  std::array<Pipe, 3> pipes;
  run_as(user, [&] {  // only the owner can open /dev/stdout
    pipes = guest.empty() ? machine.streams.connect() : machine.streams.connect_guest(guest);
  });
  Pipe traceable = Pipe::open();
  machine.random_at_start = machine.random;
  const std::vector<std::string> environment = environment_for(command, machine);
  Lender lender = Lender::open();
  const std::vector<sock_filter>& filter =
      main_filter(machine.network.has_value(), machine.may_stall);
  const std::string program = path_on_host(machine.mounts, command.arguments[0]);
  const bool is_mounted = program != command.arguments[0];
  std::vector<std::string> arguments;
  if (is_mounted) arguments = interpreter_words(program);
  arguments.insert(arguments.end(), command.arguments.begin(), command.arguments.end());
  const std::string executable = path_on_host(machine.mounts, arguments[0]);
  ChildSetup setup{{pipes[0].reader.get(), pipes[1].writer.get(), pipes[2].writer.get()},
                   executable.c_str(),
                   c_strings(arguments),
                   c_strings(environment),
                   {static_cast<uint16_t>(filter.size()), const_cast<sock_filter*>(filter.data())},
                   machine.limits.disk_file_size,
                   descriptor_limit(),
                   user,
                   traceable.writer.get(),
                   lender.programs_end.get(),
                   keeps_kernel_layout(machine.rules),
                   !command.is_lone_command};
  const auto child = static_cast<pid_t>(checked(fork(), "start a process"));
  if (child == 0) become_program(setup);
  traceable.writer = lender.programs_end = {};

  const int id = machine.next_id++;
  Thread& thread =
      add_process(machine, {.id = id, .group = id, .session = id, .lender = lender, .guest = guest},
                  Tracee(child));
  machine.process_of(thread).directory = command.directory;
  machine.process_of(thread).stopped = !command.guests.empty();
  machine.process_of(thread).user = machine.process_of(thread).user_group = machine.first_user();
  constexpr long kOptions = PTRACE_O_EXITKILL | PTRACE_O_TRACESECCOMP | PTRACE_O_TRACEEXEC;
  char byte = 0;
  checked(TEMP_FAILURE_RETRY(read(traceable.reader.get(), &byte, 1)), "start a process");
  checked(ptrace(PTRACE_SEIZE, child, 0, kOptions), "attach to a process with ptrace");
  checked(write(pipes[0].writer.get(), "", 1), "start a process");
  const UserScope as_user(user);
  for (;; thread.tracee.resume()) {
    const int event = thread.tracee.wait() >> 16;
    if (event == PTRACE_EVENT_EXEC) break;
    thread.tracee.load_registers();
    const Registers& registers = thread.tracee.registers();
    if (event == PTRACE_EVENT_SECCOMP && registers.call() == SYS_exit_group) {
      const std::string why = why_not_started(program, static_cast<int>(registers.arguments()[0]));
      const std::string what = guest.empty() ? "could not be started" : "could not start " + guest;
      return machine.finish(ProgramEnd::exited, what + ": " + why);
    }
  }
  note_opened_outside(program);
  prepare_image(machine, thread);
  if (is_mounted && !machine.has_ended()) name_process(thread.tracee, program);
}

void prepare_image(Machine& machine, Thread& thread) {
  Tracee& tracee = thread.tracee;
  Process& process = machine.process_of(thread);
  tracee.load_registers();
  if (!tracee.registers().is_64_bit()) {
    return machine.finish(ProgramEnd::exited, "could not be started: it is a 32-bit program");
  }
  tracee.skip_call(0);
  map_vdso(tracee);
  spread_dates_of_model(machine, tracee);
  if (!keeps_kernel_layout(machine.rules)) move_image(process, tracee);
  if (process.id == machine.first_id && machine.hides_startup()) {
    machine.random = machine.random_at_start;
    if (machine.may_become_model()) machine.clock.last_reading = 0;
  }
  edit_auxiliary_vector(machine, tracee);
  processor::prepare_thread(tracee);
  const std::string executable = link_target(proc_entry(process.real, "exe"));
  if (!machine.folder.inner_path(executable)) note_opened_outside(executable);
  process.compares_dates = machine.is_lone_command && !machine.has(quirk::sorted_folders) &&
                           is_listed(after_last_slash(executable), {"make", "gmake", "ninja"});
  note_new_image(process);
  end_sanitizer_output(machine, process);
  process.sanitizers.clear();
  for (const MemoryRegion& region : memory_regions(tracee)) {
    if (!region.is_executable || region.name != executable) continue;
    hide_random_instructions(machine, tracee, "exe", region);
    find_sanitizer(machine, thread, "exe", region);
    note_mapped_code(machine, process, region, false);
  }

  thread.clear_at_exit = 0;
  process.published_clock.reset();
  process.shares_memory = false;
  std::erase_if(process.timers, [](const auto& entry) { return entry.first >= 0; });
  std::erase_if(process.emulated, [&](const auto& entry) { return !process.file(entry.first); });
  close_unused_files(machine);
  release_vfork_parent(machine, process);
}

}  // namespace ordain::runner
