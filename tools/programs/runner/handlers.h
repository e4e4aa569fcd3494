// The handlers that call_table.cc names, by source file. Those in `network` require a network.
#pragma once

#include <linux/filter.h>

#include "tools/programs/runner/call.h"

namespace ordain::runner {

struct Place;
struct SocketCall;

inline constexpr long kEpollPwait2 = 441;  // missing from older headers

// futexes.cc
Outcome use_futex(Call& call);

// polling.cc
Outcome read_when_ready(Call& call);
Outcome poll_when_ready(Call& call);

// timers.cc
Outcome read_clock(Call& call);
Outcome sleep_until_due(Call& call, size_t request_argument, bool absolute);
Outcome create_timer(Call& call);
Outcome create_timer_file(Call& call);
Outcome use_timer_file(Call& call);
Outcome use_timer(Call& call);
Outcome use_alarm(Call& call);
Outcome answer_resolution(Call& call);
Outcome wait_for_clock(Call& call);
Outcome yield_thread(Call& call);

// signals.cc
Outcome create_signal_file(Call& call);
Outcome signal_processes(Call& call, int target, int thread_id, int signal);
Outcome suspend_until_signal(Call& call);
Outcome accept_signal(Call& call);

// processes.cc
Outcome create_child(Call& call, const Tracee::Arguments& request);
Outcome exit_thread(Call& call);
Outcome execute(Call& call);
Outcome wait_for_child(Call& call, int wanted, int options);
Outcome use_process_group(Call& call);
Outcome wait_for_child_by_kind(Call& call);
Outcome set_exit_address(Call& call);

// lookups.cc
Outcome answer_stat(Call& call, const Place& place, uint64_t address);
Outcome answer_statfs(Call& call, const Place& place);
Outcome answer_access(Call& call, const Place& place, int mode);
Outcome answer_readlink(Call& call, int directory, size_t path);
Outcome change_directory(Call& call, const Place& place);
Outcome answer_getcwd(Call& call);
Outcome read_directory(Call& call);

// names.cc
void add_filter(Call& call, const std::vector<sock_filter>& code);
void trace_writes(Call& call);  // adds write_filter() to the process, once
Outcome open_file(Call& call, int directory, uint64_t path, int flags, mode_t mode);
Outcome make_directory(Call& call, Place place, mode_t mode);
Outcome make_special_file(Call& call, Place place, mode_t mode);
Outcome make_symlink(Call& call, Place place);
Outcome remove_name(Call& call, Place place, int flags);
Outcome rename_or_link(Call& call, Place from, Place to, unsigned flags = 0);
Outcome change_mode(Call& call, Place place, mode_t mode);
Outcome change_owner(Call& call, Place place);
Outcome change_times(Call& call, Place place, uint64_t times = 0);
Outcome truncate_file(Call& call, Place place);

// modes.cc
Outcome set_umask(Call& call);

// fifos.cc
Outcome open_fifo(Call& call, const Place& place, int flags);
Outcome finish_fifo_open(Call& call);  // for a reader that has waited, or after a signal

// inotify.cc
Outcome create_inotify(Call& call);
Outcome add_inotify_watch(Call& call);
Outcome read_inotify_events(Call& call);

// contents.cc
Outcome write_own_file(Call& call);
Outcome copy_to_own_file(Call& call);
Outcome truncate_own_file(Call& call);
Outcome allocate_own_file(Call& call);
Outcome map_shared(Call& call);
Outcome set_status_flags(Call& call);

// storage.cc
Outcome sync_file(Call& call);
Outcome sync_everything(Call& call);
Outcome sync_mappings(Call& call);
Outcome lock_file(Call& call);
Outcome control_file(Call& call);
bool answer_lock_query(Machine& machine, Thread& thread);  // false for any other call

// host.cc
Outcome answer_getrandom(Call& call);
Outcome answer_sysinfo(Call& call);
Outcome answer_uname(Call& call);
Outcome use_resource_limit(Call& call);
Outcome set_descriptor_limit(Call& call, size_t limit);
Outcome answer_affinity(Call& call);
Outcome use_scheduling_policy(Call& call);
Outcome answer_getcpu(Call& call);
Outcome answer_usage(Call& call);
Outcome answer_times(Call& call);

// users.cc
Outcome change_identity(Call& call, uint32_t& id, size_t arguments);
Outcome report_identity(Call& call, uint32_t id);
Outcome report_no_capabilities(Call& call);

// shared_memory.cc
Outcome create_segment(Call& call);
Outcome attach_segment(Call& call);

// sockets.cc
Outcome refuse_address(Call& call, uint64_t address);
Outcome create_real_socket(Call& call);
Outcome refuse_listener(Call& call);
Outcome send_on_real_socket(Call& call);

// network/connections.cc
Outcome create_socket(Call& call);
Outcome bind_socket(const SocketCall& socket);
Outcome connect_socket(const SocketCall& socket);
Outcome accept_connection(const SocketCall& listener);
Outcome report_name(const SocketCall& socket);
Outcome start_listening(const SocketCall& socket);
Outcome shut_down(const SocketCall& socket);

// network/transfers.cc
Outcome send_bytes(const SocketCall& socket);
Outcome receive_bytes(const SocketCall& socket);
Outcome transfer_messages(const SocketCall& socket);
Outcome send_from_file(const SocketCall& socket);

// network/options.cc
Outcome set_option(const SocketCall& socket);
Outcome get_option(const SocketCall& socket);

// network/descriptors.cc
Outcome create_epoll(Call& call);
Outcome close_descriptors(Call& call, uint32_t first, uint32_t last);
Outcome duplicate_descriptor(Call& call, int target);
Outcome control_descriptor(Call& call);
Outcome control_device(Call& call);
Outcome close_descriptor_range(Call& call);

// network/interfaces.cc
Outcome describe_interface(Call& call);

}  // namespace ordain::runner
