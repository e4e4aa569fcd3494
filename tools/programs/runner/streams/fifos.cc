// Opening a FIFO, which waits for the other end. The kernel only gets an open() that cannot block.
#include <fcntl.h>
#include <sys/syscall.h>

#include "tools/programs/runner/files/paths.h"
#include "tools/programs/runner/handlers.h"

namespace ordain::runner {
namespace {

void wake_fifo_waiters(Machine& machine, uint64_t inode, int access) {
  for (auto& [id, thread] : machine.threads) {
    Wait& wait = thread.wait;
    const bool is_other_end = access != (wait.fifo_reader >= 0 ? O_RDONLY : O_WRONLY);
    if (wait.what == Wait::For::fifo && wait.address == inode && is_other_end) wait.woken = true;
  }
}

// tee() tells an empty pipe from its end, and consumes nothing.
bool has_writer_or_data(const Descriptor& reader) {
  const Pipe sink = Pipe::open();
  return TEMP_FAILURE_RETRY(tee(reader.get(), sink.writer.get(), 1, SPLICE_F_NONBLOCK)) != 0;
}

}  // namespace

Outcome open_fifo(Call& call, const Place& place, int flags) {
  const uint64_t inode = call.machine.folder.number_of(place.status);
  const bool blocks = (flags & O_NONBLOCK) == 0;
  const int number = static_cast<int>(call.tracee.call(
      SYS_openat,
      {kWorkingDirectory, call.tracee.stage(place.real), uint32_t(flags | O_NONBLOCK)}));
  Wait wait{.what = Wait::For::fifo, .deadline = {}, .address = inode};
  if (number == -ENXIO && blocks) return call.park(std::move(wait));  // and opens it again
  if (number < 0) return call.answer(number);
  wake_fifo_waiters(call.machine, inode, flags & O_ACCMODE);
  if (!blocks) return call.answer(number);
  const Descriptor file = call.process.file(number);
  fcntl(file.get(), F_SETFL, flags & O_APPEND);
  if ((flags & O_ACCMODE) != O_RDONLY || has_writer_or_data(file)) return call.answer(number);
  wait.fifo_reader = number;
  return call.park(std::move(wait));
}

Outcome finish_fifo_open(Call& call) {
  const int number = call.waited ? call.waited->fifo_reader : -1;
  if (call.waited && call.waited->woken) return call.answer(number);
  if (number >= 0) call.tracee.call(SYS_close, {uint64_t(number)});
  return call.interrupt();
}

}  // namespace ordain::runner
