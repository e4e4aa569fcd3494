#include "tools/programs/server_errors.h"

#include "sim/base/text.h"
#include "sim/check/named_call.h"
#include "sim/run/export/event_text.h"

namespace ordain::programs {

void ServerErrors::take(const OpEvent& op) {
  const check::NamedCall* call = check::named_call(op);
  if (call == nullptr || call->servers.empty()) return;
  std::map<std::string, std::string>& errors = last_errors_[call->servers.back()];
  if (op.phase == OpPhase::ok || call->error.is_nil()) {
    errors.erase(call->f);
  } else {
    errors[call->f] = call->error.is_text() ? std::string(call->error.text()) : call->error.edn();
  }
}

std::vector<std::string> ServerErrors::texts(const std::string& server) const {
  constexpr size_t kMostKinds = 3, kLongestError = 200;
  const auto errors = last_errors_.find(server);
  if (errors == last_errors_.end()) return {};
  std::map<std::string, std::vector<std::string>> kinds;  // the functions, by their error
  for (const auto& [function, error] : errors->second) kinds[error].push_back(function);
  std::vector<std::string> out;
  for (const auto& [error, functions] : kinds) {
    if (out.size() == kMostKinds) break;
    out.push_back(single_line(join(functions, ", ") + ": " + shortened(error, kLongestError)));
  }
  return out;
}

}  // namespace ordain::programs
