#include "tools/live/process.h"

#include <signal.h>
#include <sys/socket.h>
#include <sys/wait.h>
#include <unistd.h>

#include <array>
#include <boost/asio/co_spawn.hpp>
#include <boost/asio/redirect_error.hpp>
#include <boost/asio/use_awaitable.hpp>
#include <boost/asio/write.hpp>
#include <cerrno>
#include <cstring>
#include <system_error>

#include "sim/platform/platform.h"
#include "tools/live/frame.h"
#include "tools/live/step.h"
#include "tools/live/turn.h"
#include "tools/process/spawn.h"

namespace ordain::live {
namespace {

namespace asio = boost::asio;
using boost::system::error_code;

// What was wrong with a process that ended so. Whoever kills one from outside means a crash.
std::string error_of(int status) {
  if (WIFEXITED(status)) {
    const int code = WEXITSTATUS(status);
    return code == 0 ? "" : "its process ended with status " + std::to_string(code);
  }
  const int signal = WTERMSIG(status);
  if (signal == SIGKILL || signal == SIGTERM || signal == SIGINT || signal == SIGHUP) return "";
  if (signal == SIGVTALRM) {
    return "a step did not end within " + std::to_string(kMostSecondsForAStep) +
           " s of processor time";
  }
  return std::string("its process ended by itself: ") + ::strsignal(signal);
}

}  // namespace

std::shared_ptr<Process> Process::start(asio::io_context& io, const Catalogue& catalogue,
                                        std::vector<std::string> words, Hears hears) {
  const std::array<int, 2> ends = platform::make_socket_pair();
  std::shared_ptr<Process> out(new Process(io, catalogue, std::move(hears)));
  out->socket_.assign(asio::local::stream_protocol(), ends[0]);
  try {
    out->id_ = spawn({platform::own_executable_to_run(),
                      std::move(words),
                      "",
                      {},
                      {{1, 2, ""}, {kOrders, ends[1], ""}}});
  } catch (...) {
    ::close(ends[1]);
    throw;
  }
  ::close(ends[1]);
  co_spawn(io, out->listen(), rethrow);
  return out;
}

Process::~Process() {
  if (id_ < 0) return;
  ::kill(id_, SIGKILL);
  ::waitpid(id_, nullptr, 0);
}

void Process::signal(int number) {
  if (id_ >= 0) ::kill(id_, number);
}

bool Process::is_stopped_and_drained() const {
  if (id_ < 0) return false;
  siginfo_t change{};
  if (::waitid(P_PID, static_cast<id_t>(id_), &change, WSTOPPED | WNOHANG | WNOWAIT) != 0)
    return false;
  return change.si_pid == id_ && socket_.available() == 0;
}

void Process::order(const Order& order) {
  append_frame(waiting_, bytes_of(order));
  if (!std::exchange(writing_, true)) co_spawn(socket_.get_executor(), write(), rethrow);
}

asio::awaitable<void> Process::write() {
  const auto self = shared_from_this();
  while (!waiting_.empty()) {
    const std::string now = std::exchange(waiting_, {});
    error_code gone;  // listen() notices
    co_await async_write(socket_, asio::buffer(now), redirect_error(asio::use_awaitable, gone));
  }
  writing_ = false;
}

// Reads and passes on reports in one turn, so an empty socket means that none is left.
asio::awaitable<void> Process::listen() {
  const auto self = shared_from_this();
  FrameReader frames;
  std::vector<char> piece(1 << 18);
  socket_.non_blocking(true);
  for (error_code gone;;) {
    co_await socket_.async_wait(asio::socket_base::wait_read,
                                redirect_error(asio::use_awaitable, gone));
    const size_t size = gone ? 0 : socket_.read_some(asio::buffer(piece), gone);
    if (gone == asio::error::would_block) continue;
    if (gone) break;
    frames.take({piece.data(), size});
    for (std::string_view frame; frames.next(frame) == Framing::whole;)
      hears_.report(read_as<News>(frame, catalogue_).value());
  }
  ::kill(id_, SIGKILL);
  int status = 0;
  ::waitpid(id_, &status, 0);
  id_ = -1;
  hears_.end(error_of(status));
}

}  // namespace ordain::live
