#include "sim/check/history.h"

#include <algorithm>

namespace ordain::check {

std::string_view name_of(Outcome outcome) {
  switch (outcome) {
    case Outcome::Ok:
      return "ok";
    case Outcome::Failed:
      return "failed";
    case Outcome::Indeterminate:
      break;
  }
  return "indeterminate";
}

std::optional<Value> History::given_initial(const Value& key) const {
  if (const auto found = initials.find(key); found != initials.end()) return found->second;
  if (initial_is_known && !initial.is_nil()) return initial;
  return std::nullopt;
}

std::string History::client(int64_t process) const {
  const auto named = names.find(process);
  return named == names.end() ? "client " + std::to_string(process) : named->second;
}

std::string History::option(std::string name) const {
  if (!options_are_keys) return "--" + name;
  std::replace(name.begin(), name.end(), '-', '_');
  return "check." + name;
}

std::string History::server(size_t index) const {
  const int64_t process = operations[index].process;
  const auto named = servers.find(process);
  return named == servers.end() ? client(process) + "'s server" : named->second;
}

std::string History::describe(size_t index) const {
  const Operation& op = operations[index];
  std::string out = client(op.process) + ": " + op.f;
  if (!op.key.is_nil()) out += " " + op.key.edn();
  if (!op.argument.is_nil()) out += " " + op.argument.edn();
  if (op.outcome == Outcome::Indeterminate) return out + " -> ?";
  if (op.outcome == Outcome::Failed) return out + " -> failed";
  if (op.result_unknown) return out + " -> ok, result not recorded";
  if (op.result == op.argument && !op.result.is_nil()) return out + " -> ok";
  return out + " -> " + op.result.edn();
}

History History::prefix(uint32_t count) const {
  History out{source, {}, count, initial, initial_is_known, names};
  out.initials = initials;
  out.has_groups = has_groups;
  for (const Operation& whole : operations) {
    if (whole.invoke >= count) break;
    Operation& op = out.operations.emplace_back(whole);
    if (op.complete == Operation::kNever || op.complete < count) continue;
    op.complete = Operation::kNever;
    op.outcome = Outcome::Indeterminate;
    op.result = Value();
    op.result_unknown = false;
  }
  return out;
}

}  // namespace ordain::check
