#include "tools/programs/runner/processes/guests.h"

#include <sys/wait.h>

#include <algorithm>
#include <csignal>
#include <utility>

#include "tools/programs/runner/processes/processes.h"
#include "tools/programs/runner/processes/spawn.h"
#include "tools/programs/runner/supervision/host_limits.h"
#include "tools/programs/runner/supervision/user_scope.h"

namespace ordain::runner {
namespace {

void kill_guest(Machine& machine, const std::string& name) {
  machine.guests.at(name).first_id = 0;
  for (auto& [id, process] : machine.processes) {
    if (process.guest == name) end_process(machine, process, SIGKILL);
  }
}

}  // namespace

void add_guests(Machine& machine, const Command& command) {
  for (const GuestCommand& guest : command.guests) {
    Command own{guest.arguments, guest.environment, command.scratch};
    own.user_name = command.user_name;
    machine.guests.emplace(guest.name, GuestProgram{std::move(own)});
    for (const std::string& text : guest.arguments) machine.host_tmp.show_paths_in(text);
    for (const std::string& text : guest.environment) machine.host_tmp.show_paths_in(text);
    machine.host_tmp.show_paths_in(
        interpreter_of(path_on_host(machine.mounts, guest.arguments[0])));
  }
}

void follow_guest_order(Machine& machine, const GuestOrder& order) {
  if (order.action == GuestAction::start) {
    GuestProgram& guest = machine.guests.at(order.guest);
    guest.first_id = machine.next_id;
    guest.is_writing = false;
    guest.recent_log.clear();
    return spawn(machine, guest.command, order.guest);
  }
  const UserScope as_user(machine.isolation.user);
  if (order.action == GuestAction::kill) return kill_guest(machine, order.guest);
  for (auto& [id, process] : machine.processes) {
    if (process.guest == order.guest) process.stopped = order.action == GuestAction::pause;
  }
}

void note_guest_exit(Machine& machine, const Process& process, int status) {
  GuestProgram& guest = machine.guests.at(process.guest);
  if (process.id != guest.first_id) return;
  if (WIFEXITED(status)) guest.report.exit_status = WEXITSTATUS(status);
  guest.report.why_ended = describe_end(status);
  kill_guest(machine, process.guest);
}

bool note_guest_change(Machine& machine, const Thread& thread) {
  const auto found = machine.guests.find(machine.process_of(thread).guest);
  if (found == machine.guests.end()) return false;
  GuestProgram& guest = found->second;
  const bool writes = machine.folder.change_log().last_call().call == CallKind::write;
  const int64_t now = machine.clock.now;
  const int64_t idle = now - std::exchange(machine.last_guest_change, now).value_or(now);
  if (std::exchange(guest.is_writing, writes) && writes && idle < kSecond) return false;
  if (!std::exchange(guest.report.has_changed_file, true)) guest.report.idle = Duration{idle};
  return true;
}

std::vector<GuestReport> take_guest_reports(Machine& machine) {
  constexpr size_t kRecentBytes = 4096;
  std::vector<GuestReport> out;
  for (auto& [name, guest] : machine.guests) {
    GuestReport report = std::exchange(guest.report, {});
    report.guest = name;
    report.log = machine.streams.take_guest_log(name);
    const bool has_ended = !report.why_ended.empty();
    guest.recent_log.erase(0, std::max(guest.recent_log.size(), kRecentBytes) - kRecentBytes);
    guest.recent_log += report.log;
    if (has_ended && report.exit_status != 0) {
      check_failed_program(machine, guest.recent_log);
      report.gaps = machine.gaps.suspects(guest.recent_log);
    }
    if (has_ended || report.has_changed_file || !report.log.empty())
      out.push_back(std::move(report));
  }
  return out;
}

}  // namespace ordain::runner
