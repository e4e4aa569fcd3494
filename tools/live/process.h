// A node's process, as whoever started it sees it: orders go in, reports come out. It ends with its
// parent, whatever happens to that one.
//
// A process ends by itself with status 0 when it has said why, or was told to fail by its disk;
// anything else is an error of the node's code that nobody could catch.
#pragma once

#include <sys/types.h>

#include <boost/asio/awaitable.hpp>
#include <boost/asio/io_context.hpp>
#include <boost/asio/local/stream_protocol.hpp>
#include <functional>
#include <memory>
#include <string>
#include <vector>

#include "tools/live/messages.h"

namespace ordain::live {

// The descriptor by which it finds its orders.
inline constexpr int kOrders = 3;

class Process : public std::enable_shared_from_this<Process> {
 public:
  struct Hears {
    std::function<void(const News&)> report;
    std::function<void(const std::string& error)> end;  // after its last report
  };
  // This program again, with these words behind its name. Throws std::system_error.
  static std::shared_ptr<Process> start(boost::asio::io_context& io, const Catalogue& catalogue,
                                        std::vector<std::string> words, Hears hears);
  ~Process();

  void order(const Order& order);
  void signal(int number);
  // Returns whether a signal has stopped it, and all the reports that it sent have been passed on.
  bool is_stopped_and_drained() const;
  pid_t id() const { return id_; }

 private:
  Process(boost::asio::io_context& io, const Catalogue& catalogue, Hears hears)
      : catalogue_(catalogue), hears_(std::move(hears)), socket_(io) {}
  boost::asio::awaitable<void> listen();
  boost::asio::awaitable<void> write();

  const Catalogue& catalogue_;
  Hears hears_;
  boost::asio::local::stream_protocol::socket socket_;
  pid_t id_ = -1;
  std::string waiting_;
  bool writing_ = false;
};

}  // namespace ordain::live
