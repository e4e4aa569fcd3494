#include "tools/programs/runner/machine.h"

#include <sys/syscall.h>
#include <unistd.h>

#include <algorithm>
#include <cerrno>
#include <csignal>

#include "sim/base/quirks/runner.h"
#include "tools/programs/runner/processes/guests.h"
#include "tools/programs/runner/processes/spawn.h"
#include "tools/programs/runner/supervision/user_scope.h"

namespace ordain::runner {

int64_t MachineClock::read_cycles() {
  return cycles = std::max(cycles + vdso::kShortTick, monotonic());
}

Deadline MachineClock::after(int64_t duration) const {
  return {now + std::max<int64_t>(duration, 0) + vdso::kLead};
}

Deadline MachineClock::when(int64_t reading, bool on_wall) const {
  return {after(reading - (on_wall ? wall() : monotonic())).at, on_wall};
}

Descriptor Process::file(int number) const {
  if (status) return {};
  if (lender.number >= 0) return lender.borrow(*first_thread, number);
  const long copy = syscall(SYS_pidfd_getfd, handle.get(), number, 0);
  if (copy < 0 && errno != EBADF) checked(copy, "inspect a program's file");
  return Descriptor(copy);
}

// The ids lie above every real process id, so a call that is not translated reaches no process.
Machine::Machine(const Command& command, const ProgramStart& start, const Limits& chosen)
    : limits(chosen),
      limits_place(command.limits_place),
      isolation(command.isolation),
      clock{.wall_offset = start.wall_offset, .uptime = start.uptime},
      random(start.seed),
      folder(command.scratch),
      first_id(5'000'000 + static_cast<int>(random.next() % 4'000'000)),
      next_id(first_id),
      mounts(command.mounts),
      rules(start.rules),
      node(start.node),
      user_name(command.user_name) {
  if (start.network) network.emplace(start.network, start.seed);
  if (network && !has(quirk::whole_tcp_segments)) network->stack.vary_segments();
  if (network && !has(quirk::unrelated_processes)) network->stack.hash_peers(start.seed);
  if (network && start.kernel) network->stack.inherit(start.kernel->lingering);
  may_stall = start.stalls;
  delays = start.delays;
  is_lone_command = command.is_lone_command;
  // With one processor, a runtime such as Go's runs nothing else while a thread is stalled.
  if (may_stall || is_lone_command) processors = 4;
  pacing.sync_blocks = start.sync_blocks;
  pacing.has_crash_points = start.crash_points;
  disk.has_unwritten_pages = start.has_unwritten_pages;
  const std::vector<std::string>& variables = command.environment;
  allows_child_crashes =
      has(quirk::child_crashes_allowed) ||
      std::count(variables.begin(), variables.end(), "ORDAIN_CHILD_CRASHES=allow") > 0;
  if (user_name.empty() && start.is_unprivileged) user_name = "node";  // as in the variable USER
  if (!has(quirk::sorted_folders) && !start.sorts_folders) folder_order = start.seed;
  const UserScope as_user(isolation.user);
  for (const std::string& text : command.arguments) host_tmp.show_paths_in(text);
  for (const std::string& text : command.environment) host_tmp.show_paths_in(text);
  host_tmp.show_paths_in(command.configuration);
  for (const Mount& mount : mounts) {
    if (!mount.is_shared) host_tmp.show_paths_in(mount.real);
  }
  if (!command.arguments.empty())
    host_tmp.show_paths_in(interpreter_of(path_on_host(mounts, command.arguments[0])));
  add_guests(*this, command);
  if (start.disk) project.adopted = start.disk->adopted;
  folder.restore(start, clock.wall());
  // The initial files are a piece of their own.
  streams.add_changes(folder.change_log().take());
}

void Machine::finish(ProgramEnd how, const std::string& why) {
  if (has_ended()) return;
  end = how;
  why_ended = why;
}

void Machine::exceed(ProgramLimit limit, ProgramEnd how, const std::string& why,
                     const std::string& purpose) {
  std::string text = why;
  for (const ProgramLimitKey& key : program_limit_keys()) {
    if (key.limit != limit || key.value_in(limits) == key.most()) continue;
    const std::string name = key.name;
    const std::string more = std::to_string(std::min(4 * key.value_in(limits), key.most()));
    text += "; " + purpose + ", ";
    text += !limits_place.empty()
                ? R"(set "limits": {")" + name + "\": " + more + "} in " + limits_place
                : "add --set /config/limits/" + name + '=' + more;
  }
  finish(how, text);
}

// A server's shared boot may end at any step.
void Machine::vary_random_bytes(uint64_t schedule) {
  if (schedule == 0 || has(quirk::shared_random_bytes)) return;
  if (network) {
    random = SplitMix(random.next() ^ schedule);
  } else if (!std::exchange(has_varied_random_bytes, true)) {
    random = SplitMix(SplitMix(random_at_start).next() ^ schedule);
    if (folder_order && !has_shown_folder_order) *folder_order ^= schedule;
  }
}

void Machine::refuse(const std::string& call, const std::string& why) {
  constexpr size_t kMostRefusals = 100;
  const std::string text = call + ": " + why;
  if (refusals.size() < kMostRefusals && refusals.insert(text).second) new_refusals.push_back(text);
}

void Machine::note_growth(Folder::Usage by) {
  const size_t most = limits.disk_bytes;
  const Folder::Usage used = folder.grow(by, {most, limits.folder_entries});
  disk_bytes_in_step += by.bytes;
  if (used.bytes > most) {
    exceed(&Limits::disk_bytes, ProgramEnd::too_much_output,
           "stored more than " + in_mebibytes(most) + " in files");
  } else if (used.entries > limits.folder_entries) {
    exceed(&Limits::folder_entries, ProgramEnd::too_much_output,
           "created more than " + std::to_string(limits.folder_entries) + " files");
  } else if (disk_bytes_in_step > limits.disk_bytes_per_step) {
    exceed(&Limits::disk_bytes_per_step, ProgramEnd::too_much_output,
           "wrote more than " + in_mebibytes(limits.disk_bytes_per_step) +
               " of files without waiting");
  }
}

void Machine::note_written(Folder::Inode& inode, uint64_t offset, uint64_t size,
                           uint64_t file_size) {
  constexpr uint64_t kPage = FileContents::kPage;
  const uint64_t in_pages = (offset % kPage + size + kPage - 1) / kPage * kPage;
  inode.stored = std::min(inode.stored + in_pages, file_size);
  folder.grow({.bytes = in_pages - size}, {SIZE_MAX, SIZE_MAX});
  note_growth({.bytes = size});
  if (inode.stored > limits.disk_bytes) {  // the folder does not count a file without a name
    exceed(&Limits::disk_bytes, ProgramEnd::too_much_output,
           "stored more than " + in_mebibytes(limits.disk_bytes) + " in a removed file");
  }
}

void Machine::kill(Process& process, int status) {
  if (process.status) return;
  process.status = status;
  if (process.handle) {
    syscall(SYS_pidfd_send_signal, process.handle.get(), SIGKILL, nullptr, 0);
  } else if (process.real > 0) {
    ::kill(process.real, SIGKILL);
  }
  // The first thread has the lowest id, and can only be reaped last.
  for (auto entry = threads.rbegin(); entry != threads.rend(); ++entry) {
    Thread& thread = entry->second;
    if (thread.process != process.id || thread.gone) continue;
    thread.tracee.reap();
    thread.tracee.lent_files().clear();
    thread.gone = true;
    thread.wait.files.clear();
  }
  process.handle = {};
  process.timers.clear();
  process.signal_files.clear();
}

void Machine::kill_all() {
  for (auto& [id, process] : processes) kill(process, SIGKILL);
}

std::string in_mebibytes(size_t bytes) { return std::to_string(bytes / kMebibyte) + " MiB"; }

}  // namespace ordain::runner
