#include "protocols/kv/command.h"

#include "sim/core/transaction.h"

namespace ordain::kv {

// Only the plain commands have a summary; sessions, locks and calls need their fields.
std::string display_summary(const Command& command) {
  if (command.is_no_op()) return "no-op";
  if (command.body.is<Transaction>()) return display_name(command.body.as<Transaction>());
  if (command.session != 0) return "";
  std::string call = std::string(enum_name(command.function)) + " k" + std::to_string(command.key);
  if (command.reads()) return call;
  const std::string value = std::to_string(command.value);
  if (command.function == Function::cas)
    return call + " " + value + " -> " + std::to_string(command.new_value);
  const bool writes = command.function == Function::put || command.function == Function::write;
  return writes && command.new_value == 0 ? call + " = " + value : "";
}

std::string display_summary(const Result& result) {
  if (result.body) return "";
  const bool has_value = result.has_value || result.value != 0;
  return std::string(enum_name(result.status)) +
         (has_value ? " " + std::to_string(result.value) : "");
}

}  // namespace ordain::kv
