#include "tools/explorer/server/machine_access.h"

#include <unistd.h>

#include <fstream>
#include <iterator>

#include "sim/base/error.h"
#include "sim/base/text.h"

namespace ordain::explorer {
namespace {

std::vector<std::string> own_machine_names() {
  const auto text_of = [](const char* path) {
    std::ifstream file(path);
    return std::string(std::istreambuf_iterator<char>(file), {});
  };
  char name[256] = "";
  if (gethostname(name, sizeof name - 1) != 0) return {};
  return names_of_machine(name, text_of("/etc/hosts"), text_of("/etc/resolv.conf"));
}

std::string new_owner_token() {
  uint64_t words[2] = {};
  std::ifstream random("/dev/urandom", std::ios::binary);
  if (!random.read(reinterpret_cast<char*>(words), sizeof words)) {
    throw InputError("/dev/urandom", Problem{"", "the file cannot be read", "", ""});
  }
  return hex64(words[0]) + hex64(words[1]);
}

}  // namespace

Access access_of_this_machine(const std::vector<std::string>& allowed_hosts) {
  return {own_machine_names(), allowed_hosts, new_owner_token()};
}

}  // namespace ordain::explorer
