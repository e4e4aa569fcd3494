#include "protocols/cluster/operation_reader.h"

#include <algorithm>
#include <utility>

#include "sim/base/error.h"
#include "sim/base/text.h"
#include "sim/check/import/edn.h"
#include "sim/core/node_error.h"

namespace ordain::cluster {
namespace {

using Datum = check::Value;

// `read` puts the line in front of the reason.
[[noreturn]] void refuse_line(const std::string& reason, const char* kind) {
  throw NodeError("well_formed", reason, kind);
}

Datum member_of(const Datum& event, std::string_view key, const Datum& otherwise = {}) {
  const Datum* found = event.field(key);
  return found != nullptr ? *found : otherwise;
}

std::string with_hint(const std::string& text, const std::string& hint) {
  return hint.empty() ? text : text + "; " + hint;
}

Datum parse_event(const std::string& line) {
  if (line[line.find_first_not_of(" \t")] != '{') {
    refuse_line("it is not a JSON object; print log lines to standard error", "not_json");
  }
  try {
    check::FormReader reader(line, "", check::FormReader::Dialect::Json);
    const std::optional<check::Form> form = reader.next();
    if (!form || reader.next()) refuse_line("each object needs a line of its own", "not_json");
    return form->value;
  } catch (const InputError& error) {
    refuse_line("it is not valid JSON: " + error.problems().front().message, "not_json");
  }
}

// Other keys are allowed, as in Jepsen. But an ignored value or key would falsify the history.
void refuse_misspelt_keys(const Datum& event) {
  const std::pair<std::string_view, const char*> synonyms[] = {
      {"val", "value"}, {"v", "value"}, {"result", "value"}, {"output", "value"},
      {"k", "key"},     {"op", "f"},    {"function", "f"}};
  for (size_t i = 0; i < event.items().size(); i += 2) {
    const std::string_view key = event.items()[i].text();
    if (key == "time" || key == "final?") continue;
    std::string meant = nearest(key, {"type", "value", "key", "final", "process"}).value_or("");
    for (const auto& [word, usual] : synonyms) {
      if (key == word) meant = usual;
    }
    if (meant.empty() || event.field(meant) != nullptr) continue;
    refuse_line("Ordain does not read the key " + to_json(std::string(key)) + "; did you mean \"" +
                    meant + "\"?",
                "unknown_key");
  }
}

OpPhase phase_of(const Datum& event) {
  const std::vector<std::string> types{"invoke", "ok", "fail", "info"};  // in OpPhase's order
  const Datum type = member_of(event, "type");
  const auto found = std::find(types.begin(), types.end(), type.text());
  if (found != types.end()) return static_cast<OpPhase>(found - types.begin());
  refuse_line(with_hint("\"type\" must be one of: " + join(types, ", "),
                        type.is_text() ? did_you_mean(type.text(), types) : ""),
              "type");
}

bool is_function_name(std::string_view name) {
  const auto is_letter = [](char c) { return (c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z'); };
  return !name.empty() && is_letter(name.front()) &&
         std::all_of(name.begin(), name.end(), [&](char c) {
           return is_letter(c) || (c >= '0' && c <= '9') || c == '-' || c == '_' || c == '?';
         });
}

bool is_marked_final(const Datum& event) {
  return member_of(event, "final").is_true() || member_of(event, "final?").is_true();
}

// Returns "write x 3" or "read x = 3", and the error if there is one.
std::string call_text(const check::NamedCall& call, bool has_result) {
  constexpr size_t kLongest = 80;
  const auto plain = [](const Datum& value) {
    return shortened(value.is_text() ? std::string(value.text()) : value.edn(), kLongest);
  };
  std::string out = (call.is_final ? "final " : "") + call.f;
  if (!call.key.is_nil()) out += " " + plain(call.key);
  if (has_result || !call.value.is_nil()) {
    out += (has_result ? " = " : " ") + shortened(call.value.edn(), kLongest);
  }
  return call.error.is_nil() ? out : out + ": " + plain(call.error);
}

}  // namespace

OpEvent OperationReader::read(const std::string& line) {
  try {
    const Datum event = parse_event(line);
    refuse_misspelt_keys(event);
    const OpPhase phase = phase_of(event);
    return phase == OpPhase::invoke ? invoke(event) : complete(event, phase);
  } catch (const NodeError& error) {
    throw NodeError(
        error.property(),
        "printed a line that is no operation: " + (error.what() + ("\n  " + shortened(line, 200))),
        error.signature());
  }
}

OpEvent OperationReader::invoke(const Datum& event) {
  check::NamedCall call;
  call.f = member_of(event, "f").text();
  if (!is_function_name(call.f)) {
    refuse_line(R"("f" must be the operation's name, such as "read")", "function");
  }
  call.key = member_of(event, "key");
  call.value = member_of(event, "value");
  call.is_final = is_marked_final(event);
  call.text = call_text(call, false);
  const auto [open, is_new] =
      open_.try_emplace(member_of(event, "process"), Open{++invoked_, call});
  if (!is_new) {
    refuse_line("its " + open->second.call.text +
                    " is still in progress; complete it first, or give concurrent operations "
                    "different values of \"process\"",
                "still_open");
  }
  return own_operation(OpPhase::invoke, invoked_, std::move(call));
}

OpEvent OperationReader::complete(const Datum& event, OpPhase phase) {
  auto open = open_.extract(member_of(event, "process"));
  if (open.empty()) {
    refuse_line("no operation of this process is in progress; print an \"invoke\" first",
                "not_open");
  }
  check::NamedCall& call = open.mapped().call;
  const Datum function = member_of(event, "f"), key = member_of(event, "key");
  if ((!function.is_nil() && function.text() != call.f) || (!key.is_nil() && key != call.key)) {
    refuse_line("its \"f\" or \"key\" is not that of the invocation, " + call.text, "mismatch");
  }
  const bool has_result = phase == OpPhase::ok && call.value.is_nil();
  if (has_result && call.f == "read" && event.field("value") == nullptr) {
    refuse_line("a successful read needs a \"value\", which is null if it found nothing", "value");
  }
  const Datum result = member_of(event, "value");
  if (phase == OpPhase::ok && !result.is_nil()) call.value = result;
  call.exact = has_result && call.value.is_nil();
  call.error = member_of(event, "error");
  call.is_final = call.is_final || is_marked_final(event);
  call.text = call_text(call, has_result);
  return own_operation(phase, open.mapped().number, std::move(call));
}

}  // namespace ordain::cluster
