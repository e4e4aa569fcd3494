#include "tools/programs/runner/files/async_io.h"

#include <linux/aio_abi.h>
#include <sys/eventfd.h>
#include <sys/mman.h>
#include <sys/syscall.h>

#include <algorithm>

#include "tools/programs/runner/handlers.h"
#include "tools/programs/runner/processes/layout.h"

namespace ordain::runner {
namespace {

AsyncContext* context_of(Call& call) {
  const auto found = call.machine.async_contexts.find({call.process.id, call.arguments[0]});
  return found == call.machine.async_contexts.end() ? nullptr : &found->second;
}

// Handles the request as the equivalent synchronous call, and returns that call's result.
long execute_request(Call call, const iocb& request) {
  const int command = request.aio_lio_opcode;
  struct stat status {};
  if (fstat(call.process.file(static_cast<int>(request.aio_fildes)).get(), &status) != 0)
    return -EBADF;
  if ((!S_ISREG(status.st_mode) && !S_ISDIR(status.st_mode)) || command == IOCB_CMD_POLL) {
    call.refuse(EINVAL, "", "kernel AIO can only read, write and sync files");
    return -EINVAL;
  }
  if (request.aio_offset < 0) return -EINVAL;
  call.arguments = {request.aio_fildes,
                    request.aio_buf,
                    request.aio_nbytes,
                    uint64_t(request.aio_offset),
                    0,
                    uint64_t(request.aio_rw_flags & ~RWF_NOWAIT)};
  if (command == IOCB_CMD_PREAD) return call.tracee.call(SYS_pread64, call.arguments);
  if (command == IOCB_CMD_PREADV) return call.tracee.call(SYS_preadv, call.arguments);
  if (command == IOCB_CMD_FSYNC || command == IOCB_CMD_FDSYNC) {
    call.number = command == IOCB_CMD_FSYNC ? SYS_fsync : SYS_fdatasync;
    sync_file(call);
    return call.result();
  }
  if (command == IOCB_CMD_PWRITE) {
    call.tracee.put(vdso::kScratch, std::array{request.aio_buf, request.aio_nbytes});
    call.arguments[1] = vdso::kScratch;
    call.arguments[2] = 1;
  } else if (command != IOCB_CMD_PWRITEV) {
    return -EINVAL;
  }
  call.number = SYS_pwritev2;
  write_own_file(call);
  return call.result() == -ENOSYS ? -EBADF : call.result();  // the host's files are read-only
}

void wake_collectors(Machine& machine) {
  for (auto& [id, thread] : machine.threads) {
    if (thread.wait.what == Wait::For::async_io) thread.wait.woken = true;
  }
}

void announce(Machine& machine, AsyncResult& result) {
  result.sync = 0;
  if (result.notified) eventfd_write(std::exchange(result.notified, {}).get(), 1);
  wake_collectors(machine);
}

// Returns 0, or the negated errno with which the request is rejected.
long submit_request(Call& call, AsyncContext& context, uint64_t address) {
  iocb request{};
  if (!call.tracee.read(address, &request, sizeof request)) return -EFAULT;
  if (context.results.size() >= context.capacity) return -EAGAIN;
  Descriptor notified;
  if ((request.aio_flags & IOCB_FLAG_RESFD) != 0) {
    notified = call.process.file(static_cast<int>(request.aio_resfd));
    if (link_target(notified.link()) != "anon_inode:[eventfd]") return notified ? -EINVAL : -EBADF;
  }
  const ChangeLog& log = call.machine.folder.change_log();
  const uint64_t syncs = log.syncs();
  const long result = execute_request(call, request);
  if (result == -EBADF || result == -EINVAL || result == -EOPNOTSUPP) return result;
  context.results.push_back({{request.aio_data, address, uint64_t(result)}, log.syncs(), notified});
  if (log.syncs() == syncs || !call.machine.pacing.sync_blocks)
    announce(call.machine, context.results.back());
  return 0;
}

}  // namespace

// libaio looks for a ring at the context's id. A page of zeros makes it use the system calls.
Outcome create_async_context(Call& call) {
  constexpr int kMostRequests = 65'536, kLeastCapacity = 127;
  if (call.integer(0) <= 0 || call.tracee.get<uint64_t>(call.arguments[1]) != 0)
    return call.answer(-EINVAL);
  if (call.integer(0) > kMostRequests) return call.answer(-EAGAIN);
  const long id =
      map_memory(call.process, call.tracee,
                 {0, page_size(), PROT_READ | PROT_WRITE, MAP_PRIVATE | MAP_ANONYMOUS, ~0UL, 0});
  if (id < 0) return call.answer(id);
  call.machine.async_contexts[{call.process.id, id}] = {
      size_t(std::max(2 * call.integer(0), kLeastCapacity))};
  return call.answer_with(call.arguments[1], id);
}

Outcome destroy_async_context(Call& call) {
  const AsyncContext* context = context_of(call);
  if (context == nullptr) return call.answer(-EINVAL);
  for (const AsyncResult& result : context->results) {
    if (result.sync != 0) return call.park({.deadline = {}, .sync = result.sync});
  }
  wake_collectors(call.machine);
  call.machine.async_contexts.erase({call.process.id, call.arguments[0]});
  return call.answer(0);
}

Outcome submit_async_io(Call& call) {
  AsyncContext* context = context_of(call);
  if (context == nullptr || call.integer(1) < 0) return call.answer(-EINVAL);
  for (long done = 0; done < call.integer(1) && !call.machine.has_ended(); ++done) {
    const auto address = call.tracee.get<uint64_t>(call.arguments[2] + done * sizeof(uint64_t));
    if (const long error = submit_request(call, *context, address))
      return call.answer(done > 0 ? done : error);
  }
  return call.answer(call.integer(1));
}

Outcome collect_async_results(Call& call) {
  AsyncContext* context = context_of(call);
  const long least = call.integer(1), most = call.integer(2);
  const int64_t timeout = call.arguments[4] == 0 ? kNever : call.duration_at(call.arguments[4]);
  if (context == nullptr || least < 0 || most < least || timeout < 0) return call.answer(-EINVAL);
  std::vector<AsyncResult>& results = context->results;
  const long ready = std::count_if(results.begin(), results.end(),
                                   [](const AsyncResult& result) { return result.sync == 0; });
  if (ready < least && timeout != 0 && !call.has_timed_out()) {
    if (call.waited && !call.waited->woken) return call.answer(-EINTR);
    const Deadline end = timeout == kNever ? Deadline{} : call.machine.clock.after(timeout);
    call.thread.idle_calls = 0;
    return call.park(
        {.what = Wait::For::async_io, .deadline = call.waited ? call.waited->deadline : end});
  }
  long count = 0;
  std::erase_if(results, [&](const AsyncResult& result) {
    if (result.sync != 0 || count == most) return false;
    call.tracee.put(call.arguments[3] + count++ * sizeof result.event, result.event);
    return true;
  });
  return count == 0 ? call.answer_idle(0) : call.answer(count);
}

bool complete_async_io(Machine& machine) {
  bool found = false;
  for (auto& [key, context] : machine.async_contexts) {
    for (AsyncResult& result : context.results) {
      if (result.sync == 0 || result.sync > machine.pacing.syncs_done) continue;
      announce(machine, result);
      found = true;
    }
  }
  return found;
}

bool has_async_sync(const Machine& machine) {
  for (const auto& [key, context] : machine.async_contexts) {
    for (const AsyncResult& result : context.results) {
      if (result.sync != 0) return true;
    }
  }
  return false;
}

}  // namespace ordain::runner
