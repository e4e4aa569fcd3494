// Groups the clients' errors by server. A run's last error is often only a follower's refusal,
// which hides the leader's error.
#pragma once

#include <map>
#include <string>
#include <vector>

#include "sim/core/operation.h"

namespace ordain::programs {

class ServerErrors {
 public:
  void take(const OpEvent& op);
  // Returns the errors of the functions whose last operation at this server has failed, such as
  // "read, write: not the leader".
  std::vector<std::string> texts(const std::string& server) const;

 private:
  // By server and function.
  std::map<std::string, std::map<std::string, std::string>> last_errors_;
};

}  // namespace ordain::programs
