// What somebody asks the server and what they are told, as plain values: everything behind the
// sockets (http.h) is a function from one to the other.
#pragma once

#include <cstdint>
#include <functional>
#include <string>

#include "sim/base/error.h"

namespace ordain::explorer {

struct Request {
  std::string method;  // "GET"
  std::string target;  // "/scenarios/raft/happy_path.json?fresh", as it was sent
  std::string host;
  std::string origin;         // of the page that asks; empty where none does
  std::string if_match;       // the version that a change was made to
  std::string if_none_match;  // the version that is known; "*": any
  std::string body;
  bool from_this_user = false;  // the peer is on this machine, and has the server's user id
  bool forwarded = false;       // it has a header that proxies add
  uint16_t port = 0;            // on which it arrived
  std::string cookies{};
  std::string authorization{};
};

struct Reply {
  int status = 200;
  std::string type;  // of the body; none: text for people
  std::string body;
  std::string version;     // of what the target names (ETag)
  bool serves = false;     // tells the page that it may save and have work done
  std::string location{};  // of a redirect
  std::string cookie{};

  // Set in place of everything above where the reply may take long. This function runs on another
  // thread, so it must use only what it owns. The function that it returns gives the reply, on the
  // server's own thread.
  std::function<std::function<Reply()>()> deferred{};
  bool is_sandboxed = false;  // a page that may run its inline scripts, but reach nothing
};

// Does the deferred part of a reply on this thread, if there is one.
inline Reply completed(Reply reply) { return reply.deferred ? reply.deferred()() : reply; }

inline constexpr const char* kJson = "application/json";

// `message` as the page's core says it (web/src/core/protocol.ts, `Failed`).
Reply failed(int status, const std::string& message);
Reply unprocessable(const InputError& error);  // 422, with its first problem

}  // namespace ordain::explorer
