// The arguments of the calls that read, write, send and receive, in one form.
#pragma once

#include <sys/uio.h>

#include <string>
#include <vector>

#include "tools/programs/runner/call.h"

namespace ordain::runner {

// The program's buffers and address for one transfer.
struct Transfer {
  int error = 0;
  std::vector<iovec> buffers{};
  size_t size = 0;
  uint64_t name = 0;
  uint64_t name_size = 0;  // when receiving, its address
  uint64_t header = 0;     // the address of a msghdr
};

Transfer transfer_of(const Call& call);
Transfer transfer_of_header(const Call& call, uint64_t address, bool sends);
int flags_of(const Call& call);
// Returns at most `most` bytes of the buffers, after their first `skip`.
std::vector<iovec> buffers_after(const Transfer& transfer, size_t skip, size_t most = SIZE_MAX);
std::string bytes_to_write(const Call& call);  // at most 1 MiB

}  // namespace ordain::runner
