// The sockets under the site: HTTP/1.1 by Boost.Beast, in the shape of its examples. One thread
// answers, and others do the deferred parts of replies (exchange.h).
// Sizes, time and the number of connections have limits, so that nobody can take it away from the
// others.
#pragma once

#include <cstdint>
#include <functional>
#include <memory>
#include <string>

#include "tools/explorer/server/exchange.h"

namespace ordain::explorer {

struct HttpLimits {
  uint32_t header_bytes = 16'384;
  uint64_t body_bytes = 4'000'000;
  uint32_t seconds = 30;  // for a whole request, and for a reply to be taken
  uint32_t connections = 1'000;
  uint32_t threads = 8;  // for deferred work
};

class HttpServer {
 public:
  using Answer = std::function<Reply(const Request&)>;

  // Throws InputError where the address cannot be had; port 0: any that is free.
  HttpServer(const std::string& address, uint16_t port, Answer answer, HttpLimits limits = {});
  ~HttpServer();

  uint16_t port() const;
  void run();   // until stop(), or SIGINT, SIGTERM or SIGHUP come
  void stop();  // from any thread
  // After run(): whether deferred work is left, for which the destructor would wait.
  bool busy() const;

 private:
  struct Sockets;
  std::unique_ptr<Sockets> sockets_;
};

}  // namespace ordain::explorer
