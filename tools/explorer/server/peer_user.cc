#include "tools/explorer/server/peer_user.h"

#include <linux/inet_diag.h>
#include <linux/netlink.h>
#include <linux/sock_diag.h>
#include <netinet/in.h>
#include <sys/socket.h>
#include <unistd.h>

#include <cstring>

namespace ordain::explorer {
namespace {

// `get_name` is getsockname or getpeername. Returns the address family, or AF_UNSPEC.
uint8_t read_socket_end(decltype(&getsockname) get_name, int connection, __be16& port,
                        __be32* address) {
  union {
    sockaddr any;
    sockaddr_in v4;
    sockaddr_in6 v6;
  } end{};
  socklen_t size = sizeof end;
  if (get_name(connection, &end.any, &size) != 0) return AF_UNSPEC;
  if (end.any.sa_family == AF_INET) {
    port = end.v4.sin_port;
    *address = end.v4.sin_addr.s_addr;
    return AF_INET;
  }
  port = end.v6.sin6_port;
  std::memcpy(address, &end.v6.sin6_addr, sizeof end.v6.sin6_addr);
  return AF_INET6;
}

}  // namespace

bool is_peer_this_user(int connection) {
  struct {
    nlmsghdr header;
    inet_diag_req_v2 body;
  } query{{sizeof query, SOCK_DIAG_BY_FAMILY, NLM_F_REQUEST, 0, 0}, {}};
  inet_diag_sockid& peer = query.body.id;
  read_socket_end(getsockname, connection, peer.idiag_dport, peer.idiag_dst);
  query.body.sdiag_family =
      read_socket_end(getpeername, connection, peer.idiag_sport, peer.idiag_src);
  query.body.sdiag_protocol = IPPROTO_TCP;
  peer.idiag_cookie[0] = peer.idiag_cookie[1] = INET_DIAG_NOCOOKIE;

  struct {
    nlmsghdr header;
    inet_diag_msg body;
  } reply{};
  const int kernel = socket(AF_NETLINK, SOCK_DGRAM | SOCK_CLOEXEC, NETLINK_SOCK_DIAG);
  if (kernel < 0) return false;
  const bool is_found = send(kernel, &query, sizeof query, 0) > 0 &&
                        recv(kernel, &reply, sizeof reply, 0) > 0 &&
                        reply.header.nlmsg_type == SOCK_DIAG_BY_FAMILY;
  close(kernel);
  // Without such a connection, Linux reports any listener on the peer's port. A closed socket has
  // no inode, and is reported as root's.
  return is_found && reply.body.id.idiag_dport == peer.idiag_dport && reply.body.idiag_inode != 0 &&
         reply.body.idiag_uid == geteuid();
}

}  // namespace ordain::explorer
