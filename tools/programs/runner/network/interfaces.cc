// A machine's two network interfaces, as netlink and ioctl describe them.
#include <net/if.h>
// The kernel's headers must follow net/if.h.
#include <arpa/inet.h>
#include <linux/rtnetlink.h>
#include <net/if_arp.h>
#include <sys/ioctl.h>

#include <algorithm>
#include <cstring>

#include "tools/programs/runner/handlers.h"
#include "tools/programs/runner/network/socket_call.h"

namespace ordain::runner {
namespace {

struct Interface {
  uint32_t mask() const { return ~uint32_t{0} << (32 - prefix); }

  int index;
  std::string name;
  uint16_t type;
  uint32_t flags, address;
  uint8_t prefix;
  int mtu;
  std::string hardware;
};

std::array<Interface, 2> interfaces_of(const Network& network) {
  constexpr uint32_t kUp = IFF_UP | IFF_RUNNING;
  const uint32_t own = network.place->self.address;
  return {Interface{1, "lo", ARPHRD_LOOPBACK, kUp | IFF_LOOPBACK, transport::kLoopback4, 8, 65'536,
                    std::string(6, '\0')},
          Interface{2, "eth0", ARPHRD_ETHER, kUp | IFF_BROADCAST, own, 16, 1'500,
                    "\x02\x42" + bytes_of(htonl(own))}};
}

std::string netlink_attribute(uint16_t type, std::string value) {
  const std::string header = bytes_of(rtattr{uint16_t(RTA_LENGTH(value.size())), type});
  value.resize(RTA_ALIGN(value.size()));
  return header + value;
}

std::string link_message(const Interface& link) {
  return bytes_of(ifinfomsg{AF_UNSPEC, 0, link.type, link.index, link.flags, 0}) +
         netlink_attribute(IFLA_IFNAME, link.name + '\0') +
         netlink_attribute(IFLA_MTU, bytes_of(link.mtu)) +
         netlink_attribute(IFLA_ADDRESS, link.hardware);
}

std::string address_message(const Interface& link) {
  const uint8_t scope = link.type == ARPHRD_LOOPBACK ? RT_SCOPE_HOST : RT_SCOPE_UNIVERSE;
  return bytes_of(ifaddrmsg{AF_INET, link.prefix, IFA_F_PERMANENT, scope, uint32_t(link.index)}) +
         netlink_attribute(IFA_ADDRESS, bytes_of(htonl(link.address))) +
         netlink_attribute(IFA_LOCAL, bytes_of(htonl(link.address))) +
         netlink_attribute(IFA_LABEL, link.name + '\0');
}

std::string interface_address(uint32_t address) {
  return bytes_of(sockaddr_in{AF_INET, 0, {htonl(address)}, {}});
}

std::string interface_request(std::string name, std::string value) {
  name.resize(IFNAMSIZ);
  value.resize(sizeof(ifreq) - IFNAMSIZ);
  return name + value;
}

Outcome list_interfaces(Call& call) {
  auto list = call.tracee.get<ifconf>(call.arguments[2]);
  std::string entries;
  for (const Interface& link : interfaces_of(*call.machine.network)) {
    if (list.ifc_buf != nullptr && std::ssize(entries) + long{sizeof(ifreq)} > list.ifc_len) break;
    entries += interface_request(link.name, interface_address(link.address));
  }
  if (list.ifc_buf != nullptr) call.tracee.write(reinterpret_cast<uint64_t>(list.ifc_buf), entries);
  list.ifc_len = static_cast<int>(entries.size());
  return call.answer_with(call.arguments[2], list);
}

// Returns "" for an unknown request.
std::string interface_property(const Interface& link, int request) {
  switch (request) {
    case SIOCGIFNAME:
    case SIOCGIFINDEX:
      return bytes_of(link.index);
    case SIOCGIFFLAGS:
      return bytes_of(link.flags);
    case SIOCGIFTXQLEN:
      return bytes_of(1'000);
    case SIOCGIFMTU:
      return bytes_of(link.mtu);
    case SIOCGIFADDR:
      return interface_address(link.address);
    case SIOCGIFNETMASK:
      return interface_address(link.mask());
    case SIOCGIFBRDADDR:
      return interface_address(link.address | ~link.mask());
    case SIOCGIFHWADDR:
      return bytes_of(link.type) + link.hardware;
    default:
      return "";
  }
}

}  // namespace

void answer_netlink(const SocketCall& socket, const std::string& request) {
  nlmsghdr asked{};
  if (request.size() <= sizeof asked) return;
  std::memcpy(&asked, request.data(), sizeof asked);
  const auto reply = [&](uint16_t type, const std::string& body) {
    const nlmsghdr header{uint32_t(NLMSG_LENGTH(body.size())), type,
                          uint16_t(type == NLMSG_ERROR ? 0 : NLM_F_MULTI), asked.nlmsg_seq,
                          uint32_t(socket.call.process.id)};
    socket.stack.enqueue(socket.id, {.data = bytes_of(header) + body});
  };
  if ((asked.nlmsg_flags & NLM_F_ROOT) == 0) {
    socket.call.machine.refuse("netlink(request " + std::to_string(asked.nlmsg_type) + ")",
                               "a program can only list the interfaces and their addresses");
    return reply(NLMSG_ERROR, bytes_of(nlmsgerr{-EOPNOTSUPP, asked}));
  }
  const bool wants_ipv4 = request[sizeof asked] != AF_INET6;
  for (const Interface& link : interfaces_of(socket.network)) {
    if (asked.nlmsg_type == RTM_GETLINK) reply(RTM_NEWLINK, link_message(link));
    if (asked.nlmsg_type == RTM_GETADDR && wants_ipv4) reply(RTM_NEWADDR, address_message(link));
  }
  reply(NLMSG_DONE, bytes_of(0));
}

Outcome describe_interface(Call& call) {
  const int request = call.integer(1);
  if (request == SIOCGIFCONF) return list_interfaces(call);
  const auto asked = call.tracee.get<ifreq>(call.arguments[2]);
  for (const Interface& link : interfaces_of(*call.machine.network)) {
    const std::string value = interface_property(link, request);
    if (value.empty()) {
      return call.refuse(ENOTTY, "request " + std::to_string(request),
                         "the runner does not support this request");
    }
    const bool is_meant = request == SIOCGIFNAME
                              ? asked.ifr_ifindex == link.index
                              : std::strncmp(asked.ifr_name, link.name.c_str(), IFNAMSIZ) == 0;
    if (!is_meant) continue;
    const bool stored = call.tracee.write(call.arguments[2], interface_request(link.name, value));
    return call.answer(stored ? 0 : -EFAULT);
  }
  return call.answer(-ENODEV);
}

}  // namespace ordain::runner
