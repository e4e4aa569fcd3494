// Decides which requests are answered, and which come from the server's owner.
//
// A page of another site in the same browser can send requests here, and can even point its own
// name at this machine (DNS rebinding). It cannot forge the Host and Origin headers.
//
// The owner presents the token, or connects directly with the server's user id. That user may also
// run a proxy for others, so any sign of a proxy makes the token necessary.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "tools/explorer/server/exchange.h"

namespace ordain::explorer {

struct Access {
  std::vector<std::string> own_names{};      // of this machine
  std::vector<std::string> allowed_hosts{};  // NAME or NAME:PORT; they declare a proxy
  std::string token{};                       // empty: no request can present it
};

class Guard {
 public:
  // Also accepts the name `machine`. Throws InputError for a malformed host.
  explicit Guard(Access access, const std::string& machine = "");

  // Returns the refusal of a request, or the redirect that turns "/?token=..." into a cookie.
  std::optional<Reply> intercept(const Request& request) const;
  bool is_owner(const Request& request) const;

 private:
  bool accepts_origin(const std::string& origin, const std::string& host) const;
  bool is_token(std::string_view text) const;
  std::optional<Reply> sign_in(const Request& request) const;

  Access access_;
};

// Returns the names of the machine `hostname`, given the texts of /etc/hosts and /etc/resolv.conf.
// Asks no name server, which can take many seconds without a network.
std::vector<std::string> names_of_machine(const std::string& hostname, const std::string& hosts,
                                          const std::string& resolver);

}  // namespace ordain::explorer
