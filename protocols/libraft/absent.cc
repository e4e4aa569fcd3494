// Replaces server.cc where the build has not found libraft's header.
#include "protocols/libraft/server.h"

#ifndef ORDAIN_HAS_LIBRAFT
namespace ordain::libraft {

std::optional<Problem> missing() {
  return Problem{"", "this program was built without libraft 0.15", "",
                 "install Debian 12's package libraft-dev, and build Ordain again"};
}

std::unique_ptr<adapter::Instance> make_server(adapter::Env& /*env*/) {
  throw InputError("", missing().value_or(Problem{}));
}

}  // namespace ordain::libraft
#endif
