#include "tools/live/connections.h"

#include <boost/asio/co_spawn.hpp>
#include <boost/asio/read.hpp>
#include <boost/asio/redirect_error.hpp>
#include <boost/asio/use_awaitable.hpp>
#include <boost/asio/write.hpp>
#include <random>
#include <vector>

#include "tools/live/frame.h"
#include "tools/live/turn.h"

namespace ordain::live {
namespace {

namespace asio = boost::asio;
using asio::buffer;
using asio::redirect_error;
using asio::use_awaitable;
using boost::system::error_code;
using boost::system::system_error;

constexpr size_t kMostWaiting = 64 << 20;  // bytes for a peer that does not take them
constexpr size_t kMostStrangers = 64;      // who have not said yet who they are
constexpr auto kPatience = std::chrono::seconds(1);
constexpr auto kPause = std::chrono::milliseconds(20);  // before a peer is called again

Challenge draw_challenge() {
  std::random_device device;
  const auto word = [&] { return uint64_t{device()} << 32 | device(); };
  return {word(), word()};
}

void close(tcp::socket& socket) {
  error_code ignored;
  socket.close(ignored);
}

}  // namespace

Line::Line(asio::io_context& io, const Secret& secret, NodeId from, NodeId to)
    : secret_(secret),
      from_(from),
      to_(to),
      socket_(io),
      more_(io, asio::steady_timer::time_point::max()) {
  co_spawn(io, run(), rethrow);
}

void Line::set_port(uint16_t port) {
  if (port == port_) return;
  port_ = port;
  waiting_.clear();
  close(socket_);
}

bool Line::send(std::string_view frame) {
  if (port_ == 0 || waiting_.size() + frame.size() > kMostWaiting) return false;
  waiting_ += frame;
  return true;
}

void Line::flush() {
  if (!waiting_.empty()) more_.cancel();
}

awaitable<void> Line::run() {
  asio::steady_timer pause(socket_.get_executor());
  for (std::string writing;;) {
    error_code woken;
    while (waiting_.empty()) co_await more_.async_wait(redirect_error(use_awaitable, woken));
    bool broken = false;
    try {
      if (!socket_.is_open()) co_await connect();
      writing.clear();
      std::swap(writing, waiting_);
      co_await async_write(socket_, buffer(writing), use_awaitable);
    } catch (const system_error&) {
      broken = true;
    }
    if (!broken) continue;
    close(socket_);
    pause.expires_after(kPause);
    co_await pause.async_wait(use_awaitable);
    waiting_.clear();
  }
}

awaitable<void> Line::connect() {
  co_await socket_.async_connect({asio::ip::address_v4::loopback(), port_}, use_awaitable);
  socket_.set_option(tcp::no_delay(true));
  Challenge challenge{};
  co_await async_read(socket_, buffer(challenge), use_awaitable);
  const Greeting greeting = greet(secret_, challenge, from_, to_);
  co_await async_write(socket_, buffer(&greeting, sizeof greeting), use_awaitable);
}

Listener::Listener(asio::io_context& io, const Secret& secret, NodeId self, Hear hear)
    : secret_(secret),
      self_(self),
      hear_(std::move(hear)),
      acceptor_(io, {asio::ip::address_v4::loopback(), 0}) {
  co_spawn(io, accept(), rethrow);
}

awaitable<void> Listener::accept() {
  asio::steady_timer pause(acceptor_.get_executor());
  for (;;) {
    error_code error;
    tcp::socket socket = co_await acceptor_.async_accept(redirect_error(use_awaitable, error));
    if (!error) {
      co_spawn(acceptor_.get_executor(), serve(std::move(socket)), rethrow);
    } else {  // too many open files, say
      pause.expires_after(kPause);
      co_await pause.async_wait(use_awaitable);
    }
  }
}

// Strangers get little time and few places: whoever knows the secret needs neither.
awaitable<NodeId> Listener::recognise_caller(tcp::socket& socket) {
  if (strangers_.size() >= kMostStrangers) close(*strangers_.extract(strangers_.begin()).mapped());
  const uint64_t number = ++accepted_;
  strangers_[number] = &socket;
  asio::steady_timer patience(socket.get_executor(), kPatience);
  patience.async_wait([this, number](error_code cancelled) {
    if (!cancelled && strangers_.count(number) > 0) close(*strangers_[number]);
  });
  const Challenge challenge = draw_challenge();
  Greeting greeting;
  error_code error;
  co_await async_write(socket, buffer(challenge), redirect_error(use_awaitable, error));
  if (!error) {
    co_await async_read(socket, buffer(&greeting, sizeof greeting),
                        redirect_error(use_awaitable, error));
  }
  strangers_.erase(number);
  co_return error ? kNoNode : recognise(secret_, challenge, greeting, self_).value_or(kNoNode);
}

awaitable<void> Listener::serve(tcp::socket socket) {
  const NodeId from = co_await recognise_caller(socket);
  if (!from.valid()) co_return;
  if (tcp::socket* earlier = std::exchange(known_[from], &socket)) close(*earlier);
  FrameReader frames;
  std::vector<char> piece(65'536);  // not in the coroutine's frame, which strangers get, too
  for (bool understood = true; understood;) {
    error_code error;
    const size_t size =
        co_await socket.async_read_some(buffer(piece), redirect_error(use_awaitable, error));
    if (error) break;
    frames.take({piece.data(), size});
    std::string_view frame;
    Framing found = Framing::whole;
    while (understood && (found = frames.next(frame)) == Framing::whole)
      understood = hear_(from, frame);
    understood = understood && found != Framing::broken;
  }
  if (known_[from] == &socket) known_.erase(from);
}

}  // namespace ordain::live
