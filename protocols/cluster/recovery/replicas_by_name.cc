#include "protocols/cluster/recovery/replicas_by_name.h"

#include <algorithm>

#include "sim/base/strings.h"

namespace ordain::cluster {
namespace {

std::string guessed_role(const ServerLayout& server) {
  return server.host.name.substr(0, server.host.name.find_last_not_of("0123456789") + 1);
}

std::string guessed_program(const ServerLayout& server) {
  for (const std::string& word : server.procfile_command) {
    std::string name = word.substr(word.rfind('/') + 1);
    std::erase_if(name, [](char c) { return c == '.' || (c >= '0' && c <= '9'); });
    const bool is_interpreter =
        is_listed(name, {"python", "node", "java", "ruby", "perl", "php", "sh", "bash"});
    if (!is_interpreter && !name.empty() && !word.starts_with('-')) return name;
  }
  return "";
}

}  // namespace

bool is_replica_by_name(const Layout& layout, const ServerLayout& other,
                        const std::string& server) {
  return std::any_of(layout.servers.begin(), layout.servers.end(), [&](const ServerLayout& own) {
    return own.host.name == server &&
           (guessed_role(own) == guessed_role(other) ||
            (own.ready_port != 0 && own.ready_port == other.ready_port) ||
            (!guessed_program(own).empty() && guessed_program(own) == guessed_program(other)));
  });
}

}  // namespace ordain::cluster
