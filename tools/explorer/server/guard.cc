#include "tools/explorer/server/guard.h"

#include <algorithm>
#include <iterator>
#include <sstream>

#include "sim/base/text.h"

namespace ordain::explorer {
namespace {

constexpr std::string_view kTokenParameter = "token=";
constexpr std::string_view kBearer = "bearer ";

std::string in_lower_case(std::string text) {
  for (char& c : text) c = c >= 'A' && c <= 'Z' ? static_cast<char>(c - 'A' + 'a') : c;
  return text;
}

std::vector<std::string> split_at(const std::string& text, char separator) {
  std::vector<std::string> parts;
  std::istringstream in(text);
  for (std::string part; std::getline(in, part, separator);) parts.push_back(part);
  return parts;
}

struct HostAndPort {
  explicit HostAndPort(const std::string& host) : name(in_lower_case(host)) {
    const size_t colon = host.rfind(':');
    if (colon != std::string::npos && host.find(']', colon) == std::string::npos) {
      port = host.substr(colon + 1);
      name.resize(colon);
    }
    if (name.ends_with('.')) name.pop_back();
  }

  // An address is not a name, so no other site can have pointed it at this machine.
  bool is_address() const {
    if (name.starts_with('[') && name.ends_with(']')) return true;
    return !name.empty() && name.find_first_not_of("0123456789.") == std::string::npos;
  }
  bool is_loopback() const {
    return name == "localhost" || name == "[::1]" || (is_address() && name.starts_with("127."));
  }

  std::string name;  // in lower case; an IPv6 address keeps its brackets
  std::string port;
};

// Returns "host:port" of "https://host:port", or "" for another scheme.
std::string authority_of(const std::string& url) {
  for (const std::string_view scheme : {"http://", "https://"}) {
    if (url.starts_with(scheme)) return url.substr(scheme.size());
  }
  return "";
}

// Also accepts an address as copied from a browser.
std::string checked_host(const std::string& given) {
  std::string host = in_lower_case(given);
  if (const std::string rest = authority_of(host); !rest.empty()) {
    host = rest.substr(0, rest.find('/'));
  }
  const HostAndPort parts(host);
  const bool is_name =
      !parts.name.empty() && !parts.name.starts_with('.') &&
      parts.name.find_first_not_of("abcdefghijklmnopqrstuvwxyz0123456789.-_") == std::string::npos;
  if ((is_name || parts.is_address()) && (parts.port.empty() || parse_u64(parts.port))) return host;
  throw InputError("--allow-host", Problem{"", "\"" + given + "\" is not a host name",
                                           "NAME or NAME:PORT, such as lab.example.org",
                                           "repeat the option for each name"});
}

}  // namespace

Guard::Guard(Access access, const std::string& machine) : access_(std::move(access)) {
  for (const std::string& name : names_of_machine(machine, "", ""))
    access_.own_names.push_back(name);
  for (std::string& host : access_.allowed_hosts) host = checked_host(host);
}

std::optional<Reply> Guard::intercept(const Request& request) const {
  const HostAndPort host(request.host);
  const auto has_name = [&](const std::vector<std::string>& hosts) {
    return !host.name.empty() && std::any_of(hosts.begin(), hosts.end(), [&](const auto& one) {
      return HostAndPort(one).name == host.name;
    });
  };
  if (!host.is_address() && !host.is_loopback() && !has_name(access_.own_names) &&
      !has_name(access_.allowed_hosts)) {
    return failed(421, "this server does not accept the host name \"" + host.name +
                           "\"; its owner can add a name with --allow-host");
  }
  if (!request.origin.empty() && !accepts_origin(request.origin, request.host)) {
    return failed(403, "requests from " + request.origin +
                           " are not allowed; behind a proxy, add its name with --allow-host");
  }
  return sign_in(request);
}

// A proxy may have replaced the Host header.
bool Guard::accepts_origin(const std::string& origin, const std::string& host) const {
  const std::string authority = authority_of(in_lower_case(origin));
  const std::vector<std::string>& allowed = access_.allowed_hosts;
  return authority == in_lower_case(host) ||
         std::find(allowed.begin(), allowed.end(), authority) != allowed.end();
}

// Takes the same time wherever the text differs.
bool Guard::is_token(std::string_view text) const {
  if (text.empty() || text.size() != access_.token.size()) return false;
  int difference = 0;
  for (size_t i = 0; i < text.size(); ++i) difference |= text[i] ^ access_.token[i];
  return difference == 0;
}

bool Guard::is_owner(const Request& request) const {
  if (in_lower_case(request.authorization).starts_with(kBearer) &&
      is_token(request.authorization.substr(kBearer.size()))) {
    return true;
  }
  for (const std::string& cookie : split_at(request.cookies, ';')) {
    if (is_token(cookie.substr(cookie.find('=') + 1))) return true;
  }
  // A tunnel, as from `ssh -L`, changes the port too, but is reached through a loopback name.
  const HostAndPort host(request.host);
  const bool names_this_port =
      (host.port.empty() ? "80" : host.port) == std::to_string(request.port);
  return request.from_this_user && !request.forwarded && access_.allowed_hosts.empty() &&
         (host.is_loopback() || names_this_port);
}

// The redirect keeps the token out of the address bar, and so out of every copied link.
std::optional<Reply> Guard::sign_in(const Request& request) const {
  if (request.method != "GET" || !request.target.starts_with("/?")) return std::nullopt;
  std::optional<std::string> token;
  std::vector<std::string> others;
  for (const std::string& parameter : split_at(request.target.substr(2), '&')) {
    if (parameter.starts_with(kTokenParameter)) {
      token = parameter.substr(kTokenParameter.size());
    } else {
      others.push_back(parameter);
    }
  }
  if (!token) return std::nullopt;
  Reply out{303, "", "", ""};
  out.location = others.empty() ? "./" : "./?" + join(others, "&");
  if (is_token(*token)) {
    // Browsers share cookies between the ports of a host, so each port needs a name of its own.
    const uint64_t port = parse_u64(HostAndPort(request.host).port).value_or(0);
    out.cookie = "ordain-" + std::to_string(port) + "=" + *token + "; HttpOnly; SameSite=Strict";
  } else if (!is_owner(request)) {
    return failed(403, "this token is wrong; `ordain serve` prints a new one each time it starts");
  }
  return out;
}

std::vector<std::string> names_of_machine(const std::string& hostname, const std::string& hosts,
                                          const std::string& resolver) {
  const std::string full = in_lower_case(hostname), first = full.substr(0, full.find('.'));
  if (first.empty()) return {};
  std::vector<std::string> names{full, first, first + ".local"};
  for (const std::string& line : split_at(in_lower_case(hosts + "\n" + resolver), '\n')) {
    std::istringstream in(line.substr(0, line.find_first_of("#;")));
    std::string key;
    in >> key;
    const std::vector<std::string> words{std::istream_iterator<std::string>(in), {}};
    if (key == "search" || key == "domain") {
      for (const std::string& domain : words) names.push_back(first + "." + domain);
    } else if (std::count(words.begin(), words.end(), first) > 0 ||
               std::count(words.begin(), words.end(), full) > 0) {
      names.insert(names.end(), words.begin(), words.end());
    }
  }
  return names;
}

}  // namespace ordain::explorer
