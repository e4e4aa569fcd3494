#include "protocols/kv/command.h"

#include "protocols/kv/driver.h"
#include "sim/base/text.h"
#include "sim/check/by_node.h"
#include "sim/core/transaction.h"

namespace ordain::kv {
namespace {

// Returns all fields of a command whose value is a duration, and "" for any other command.
std::string timed_command_text(const Command& command) {
  const std::string duration = command.value > 0 ? duration_label(command.value) : "never";
  std::string out;
  if (command.function == Function::open_session) {
    out = "open_session expiry=" + duration;
    if (command.new_value != 0) out += " max_sessions=" + std::to_string(command.new_value);
  } else if (command.function == Function::acquire && command.value > 0) {
    out = "acquire k" + std::to_string(command.key) + " lease=" + duration;
  } else {
    return "";
  }
  const auto number = [](uint64_t sequence) {
    const std::string name = sequence_name(sequence);
    return name.empty() ? std::to_string(sequence) : name;
  };
  if (command.time.ns != 0) out += " time=" + format_seconds(command.time.ns);
  out += " client=" + ordain::name_of(command.client) + " sequence=" + number(command.sequence);
  if (command.floor != 0) out += " floor=" + number(command.floor);
  if (command.session != 0) out += " session=" + std::to_string(command.session);
  return out;
}

// The names of a command's `value` and `new_value`, if they hold something else.
struct OperandNames {
  std::string_view value = "value", new_value = "new_value";
  bool is_duration = false;  // `value`
};

std::optional<OperandNames> operand_names(Function function) {
  if (function == Function::open_session) return OperandNames{"expiry", "max_sessions", true};
  if (function == Function::acquire) return OperandNames{.value = "lease", .is_duration = true};
  if (function == Function::release) return OperandNames{.value = "token"};
  if (function == Function::write) return OperandNames{.new_value = "token"};
  return std::nullopt;
}

}  // namespace

bool display_json(JsonWriter& out, const Command& command) {
  const std::optional<OperandNames> names = operand_names(command.function);
  if (!names) return false;
  const auto outer = out.exchange_number_names({&ordain::detail::number_in<Command>});
  out.begin_object();
  for_each_field(command, [&](std::string_view name, const auto& field) {
    if (name != "value") return out.field(name == "new_value" ? names->new_value : name, field);
    if (names->is_duration) return out.field(names->value, Duration{command.value});
    out.field(names->value, field);
  });
  out.end_object();
  out.exchange_number_names(outer);
  return true;
}

std::string sequence_name(uint64_t sequence) {
  if (sequence <= kForSessions) return "";
  const uint64_t restarts = sequence / kPerIncarnation, count = sequence % kPerIncarnation;
  const std::string name =
      count > kForSessions ? "s" + std::to_string(count - kForSessions) : std::to_string(count);
  return restarts == 0 ? name : name + "@" + std::to_string(restarts + 1);
}

std::string_view display_pattern(const Command* /*owner*/, std::string_view field) {
  if (field == "session") return "#|0|none";
  return field == "sequence" || field == "floor" ? kSequencePattern : "";
}

std::string_view display_pattern(const Reply* /*owner*/, std::string_view field) {
  return field == "sequence" ? kSequencePattern : "";
}

std::string display_number(const Command* owner, std::string_view field, uint64_t number) {
  if (field == "session") return number == UINT64_MAX ? "none" : "";
  return display_pattern(owner, field).empty() ? "" : sequence_name(number);
}

std::string display_number(const Reply* /*owner*/, std::string_view field, uint64_t number) {
  return field == "sequence" ? sequence_name(number) : "";
}

// Commands in sessions, guarded writes and calls have no summary, because they need their fields.
std::string display_summary(const Command& command) {
  if (command.is_no_op()) return "no-op";
  if (command.body.is<Transaction>()) return display_name(command.body.as<Transaction>());
  if (std::string text = timed_command_text(command); !text.empty()) return text;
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
