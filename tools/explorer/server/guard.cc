#include "tools/explorer/server/guard.h"

namespace ordain::explorer {
namespace {

// Without the port; what an IPv6 address has around it stays.
std::string name_of(const std::string& host) {
  const size_t colon = host.rfind(':');
  if (colon == host.npos || host.find(']', colon) != host.npos) return host;
  return host.substr(0, colon);
}

// An address is nobody's name, so nobody can have given it to this machine.
bool is_address(const std::string& name) {
  if (name.starts_with('[') && name.ends_with(']')) return true;
  return !name.empty() && name.find_first_not_of("0123456789.") == name.npos;
}

}  // namespace

std::optional<Reply> refuse(const Request& request, const std::string& machine) {
  const std::string name = name_of(request.host);
  const bool known = is_address(name) || name == "localhost" || name == machine ||
                     (!machine.empty() && name == machine + ".local");
  if (!known) return failed(421, "this server does not accept the host name \"" + name + "\"");
  if (!request.origin.empty() && request.origin != "http://" + request.host) {
    return failed(403, "requests from " + request.origin + " are not allowed");
  }
  return std::nullopt;
}

}  // namespace ordain::explorer
