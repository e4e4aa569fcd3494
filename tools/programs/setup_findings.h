// What one run of a cluster shows about its set-up: who listens where, and who cannot reach whom.
#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "sim/base/describe.h"

namespace ordain::programs {

struct ListeningPort {
  uint16_t port = 0;
  std::string protocol{};  // "tcp" or "udp"
  bool loopback_only = false;
};
BOOST_DESCRIBE_STRUCT(ListeningPort, (), (port, protocol, loopback_only))

// A destination that has refused every connection of a node.
struct RefusedDestination {
  std::string host{};
  uint16_t port = 0;
};
BOOST_DESCRIBE_STRUCT(RefusedDestination, (), (host, port))

// Of a node that has restarted, the first three lists cover only the latest start.
struct NodeSetup {
  std::string node{};
  bool is_server = false;
  std::vector<ListeningPort> listening{};
  std::vector<RefusedDestination> refused{};
  std::vector<std::string> unresolved{};
  bool isolated = false;  // it is one of several servers, and exchanged no data with the others
  std::string first_exception{};
  std::vector<std::string> other_exceptions{};
  std::vector<std::string> client_errors{};  // of the operations that ended at this server
};
BOOST_DESCRIBE_STRUCT(NodeSetup, (),
                      (node, is_server, listening, refused, unresolved, isolated, first_exception,
                       other_exceptions, client_errors))

struct SetupFindings {
  std::vector<NodeSetup> nodes{};  // that have run a program
  bool has_procfile_rules = false;
  bool has_early_exit = false;  // of a program, before any operation had succeeded
  std::string failed_client{};  // that has crashed or printed a wrong line
};

}  // namespace ordain::programs
