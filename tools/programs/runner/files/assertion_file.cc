#include "tools/programs/runner/files/assertion_file.h"

#include <fcntl.h>
#include <sys/syscall.h>
#include <sys/sysmacros.h>

#include "tools/programs/runner/streams/transfer.h"

namespace ordain::runner {
namespace {

constexpr int kAssertionMark = O_SYNC | O_NOFOLLOW;  // F_SETFL changes neither

}  // namespace

void make_line_buffered(struct stat& status) {
  constexpr unsigned kPseudoTerminals = 136;
  status.st_mode = S_IFCHR | DEFFILEMODE;
  status.st_rdev = makedev(kPseudoTerminals, 0);
}

Place assertion_file_place() {
  Place out{
      .area = Place::Area::device, .path = kAssertionFile, .real = "/dev/null", .exists = true};
  out.status.st_nlink = 1;
  make_line_buffered(out.status);  // the C++ SDK never flushes its stream
  return out;
}

bool is_assertion_file(const Descriptor& file) {
  return (fcntl(file.get(), F_GETFL) & kAssertionMark) == kAssertionMark &&
         link_target(file.link()) == "/dev/null";
}

int assertion_file_flags(int flags) { return (flags & ~(O_CREAT | O_EXCL)) | kAssertionMark; }

Outcome write_assertion_file(Call& call) {
  if (call.number == SYS_pwritev || call.number == SYS_pwritev2) return call.answer(-ESPIPE);
  const Transfer transfer = transfer_of(call);
  if (transfer.error != 0) return call.answer(-transfer.error);
  Machine& machine = call.machine;
  const size_t most = machine.limits.output_per_step;
  std::string text;
  for (const iovec& buffer : buffers_after(transfer, 0, most + 1)) {
    const size_t begin = text.size();
    text.resize(begin + buffer.iov_len);
    if (!call.tracee.read(reinterpret_cast<uint64_t>(buffer.iov_base), &text[begin],
                          buffer.iov_len))
      return call.answer(-EFAULT);
  }
  if (machine.streams.add_assertions(text) > most) {
    machine.exceed(&Limits::output_per_step, ProgramEnd::too_much_output,
                   "wrote more than " + in_mebibytes(most) + " of assertions without waiting");
  }
  return call.answer(std::ssize(text));
}

}  // namespace ordain::runner
