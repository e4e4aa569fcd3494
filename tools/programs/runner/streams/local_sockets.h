// AF_UNIX sockets and pipes. They are the kernel's, but the runner waits in its place.
//
// The kernel never gets an address from the program. The runner binds each socket to an index in a
// private directory and translates the names, so a socket can reach only those of its own node. The
// file at the program's path only marks the name.
#pragma once

#include <functional>
#include <string>

#include "tools/programs/runner/call.h"

namespace ordain::runner {

// local_sockets.cc
Outcome bind_local_socket(Call& call);
Outcome connect_local_socket(Call& call);
Outcome accept_local_connection(Call& call);
Outcome report_local_name(Call& call);
Outcome get_local_option(Call& call);

// Calls `action` with the real sockaddr for the program's one, and returns its result. Returns a
// negated errno if the node has no such socket.
long with_real_address(Call& call, uint64_t address, uint32_t size,
                       const std::function<long(uint64_t, uint32_t)>& action);
// Translates the sockaddr at kRealAddress, and stores it as accept() does.
void store_local_name(Call& call, uint32_t real_size, uint64_t at, uint64_t size_at);
void translate_credentials(const Call& call, uint64_t address);    // of a ucred
inline constexpr uint64_t kRealAddress = vdso::kScratch + 0x4000;  // behind staged paths

// local_transfers.cc. `file` is that of the call's first argument.
Outcome send_locally(Call& call, const Descriptor& file);
Outcome receive_locally(Call& call, const Descriptor& file);
Outcome send_file_locally(Call& call, const Descriptor& file);
long call_without_blocking(Call& call, const Descriptor& file, long number,
                           const Tracee::Arguments& arguments);
// Settles or parks a call that would block. `done` is its result so far.
Outcome wait_locally(Call& call, const Descriptor& file, short events, size_t done = 0,
                     int flags = 0);

}  // namespace ordain::runner
