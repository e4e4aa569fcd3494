// A durable set of numbers that a primary copies to its backups in the background.
// Usage: server buggy|fixed PORT [BACKUP...]
// Requests and responses are lines: "add 7" gives "ok", and "read" gives all numbers.
#include <fcntl.h>
#include <unistd.h>

#include <algorithm>
#include <boost/asio/awaitable.hpp>
#include <boost/asio/co_spawn.hpp>
#include <boost/asio/connect.hpp>
#include <boost/asio/detached.hpp>
#include <boost/asio/io_context.hpp>
#include <boost/asio/ip/tcp.hpp>
#include <boost/asio/read_until.hpp>
#include <boost/asio/steady_timer.hpp>
#include <boost/asio/use_awaitable.hpp>
#include <boost/asio/write.hpp>
#include <filesystem>
#include <fstream>
#include <iostream>
#include <string>
#include <vector>

namespace asio = boost::asio;
using asio::awaitable;
using asio::use_awaitable;
using asio::ip::tcp;
using namespace std::chrono_literals;

// The numbers in the order of their arrival. Each change replaces the file atomically.
class Store {
 public:
  Store() {
    std::ifstream file("numbers");
    for (std::string number; file >> number;) numbers_.push_back(number);
    save();  // a killed process may have left the file unsynced
  }

  void add(const std::string& number) {
    if (std::find(numbers_.begin(), numbers_.end(), number) != numbers_.end()) return;
    numbers_.push_back(number);
    save();
  }

  const std::vector<std::string>& numbers() const { return numbers_; }

  std::string text() const {
    std::string all;
    for (const std::string& number : numbers_) all += number + " ";
    return all;
  }

 private:
  void save() const {
    if (!(std::ofstream("numbers.new") << text() << std::flush)) std::abort();
    sync("numbers.new");
    std::filesystem::rename("numbers.new", "numbers");
    sync(".");
  }

  static void sync(const char* path) {
    const int file = ::open(path, O_RDONLY);
    if (file < 0 || ::fsync(file) != 0) std::abort();
    ::close(file);
  }

  std::vector<std::string> numbers_;
};

awaitable<void> send_line(tcp::socket& socket, std::string line) {
  line += '\n';
  co_await asio::async_write(socket, asio::buffer(line), use_awaitable);
}

// Requires that the peer waits for a response before it sends another line.
awaitable<std::string> receive_line(tcp::socket& socket) {
  std::string line;
  co_await asio::async_read_until(socket, asio::dynamic_buffer(line), '\n', use_awaitable);
  co_return line.substr(0, line.find('\n'));
}

// Serves a client, or the primary, until the connection ends with an exception.
awaitable<void> serve(tcp::socket socket, Store& store) {
  for (;;) {
    const std::string request = co_await receive_line(socket);
    std::string response = "ok";
    if (request.starts_with("add ")) {
      store.add(request.substr(4));
    } else {
      response = store.text();
    }
    co_await send_line(socket, response);
  }
}

awaitable<void> accept_all(tcp::acceptor acceptor, Store& store) {
  for (;;) {
    tcp::socket socket = co_await acceptor.async_accept(use_awaitable);
    asio::co_spawn(acceptor.get_executor(), serve(std::move(socket), store), asio::detached);
  }
}

// Sends each number to one backup, and reconnects after an error or a timeout.
awaitable<void> replicate(tcp::resolver::results_type backup, const Store& store, bool fixed) {
  tcp::socket socket(co_await asio::this_coro::executor);
  asio::steady_timer pause(socket.get_executor()), timeout(socket.get_executor());
  for (size_t next = 0;;) {
    if (next == store.numbers().size() || !socket.is_open()) {
      pause.expires_after(100ms);
      co_await pause.async_wait(use_awaitable);
      if (next == store.numbers().size()) continue;
    }
    timeout.expires_after(1s);
    timeout.async_wait([&](boost::system::error_code cancelled) {
      if (!cancelled) socket.close();
    });
    try {
      if (!socket.is_open()) co_await asio::async_connect(socket, backup, use_awaitable);
      co_await send_line(socket, "add " + store.numbers()[next]);
      if (!fixed) ++next;  // the bug: a completed write only means that the kernel has the bytes
      co_await receive_line(socket);
      if (fixed) ++next;
    } catch (const boost::system::system_error& error) {
      std::clog << backup.begin()->host_name() + ": " + error.code().message() + "\n";
      socket.close();
    }
    timeout.cancel();
  }
}

int main(int argc, char** argv) {
  if (argc < 3) {
    std::cerr << "usage: server buggy|fixed PORT [BACKUP...]\n";
    return 2;
  }
  const bool fixed = std::string(argv[1]) == "fixed";
  const std::string port = argv[2];
  asio::io_context io;
  Store store;
  const tcp::endpoint any(tcp::v4(), static_cast<asio::ip::port_type>(std::stoi(port)));
  asio::co_spawn(io, accept_all(tcp::acceptor(io, any), store), asio::detached);
  for (int i = 3; i < argc; ++i) {
    const auto backup = tcp::resolver(io).resolve(argv[i], port);
    asio::co_spawn(io, replicate(backup, store, fixed), asio::detached);
  }
  io.run();
}
