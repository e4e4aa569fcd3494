#include "tools/live/reporter.h"

#include <poll.h>
#include <sys/socket.h>
#include <unistd.h>

#include <cerrno>

#include "sim/platform/platform.h"
#include "tools/live/frame.h"

namespace ordain::live {

void Reporter::tell(const News& report) { append_frame(waiting_, bytes_of(report, catalogue_)); }

void Reporter::flush() {
  for (std::string_view rest = waiting_; !rest.empty();) {
    const ssize_t sent = platform::send_quietly(socket_, rest);
    if (sent > 0) {
      rest.remove_prefix(static_cast<size_t>(sent));
    } else if (errno == EAGAIN) {
      pollfd room{socket_, POLLOUT, 0};
      ::poll(&room, 1, -1);
    } else if (errno != EINTR) {
      _exit(1);
    }
  }
  waiting_.clear();
}

}  // namespace ordain::live
