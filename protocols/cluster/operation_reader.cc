#include "protocols/cluster/operation_reader.h"

#include <algorithm>
#include <functional>
#include <utility>

#include "sim/base/error.h"
#include "sim/base/text.h"
#include "sim/check/declared_model.h"
#include "sim/check/import/edn.h"
#include "sim/check/import/fields.h"
#include "sim/check/model/responses.h"
#include "sim/core/node_error.h"
#include "sim/run/export/event_text.h"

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

Datum parse_event(std::string_view line) {
  constexpr std::string_view kByteOrderMark = "\xEF\xBB\xBF";
  if (line.starts_with(kByteOrderMark)) line.remove_prefix(kByteOrderMark.size());
  const size_t first = line.find_first_not_of(" \t");
  if (first == line.npos || line[first] != '{') {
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

[[noreturn]] void refuse_key(std::string_view key, const std::string& meant) {
  refuse_line("Ordain does not read the key " + to_json(std::string(key)) + "; did you mean \"" +
                  meant + "\"?",
              "unknown_key");
}

// Returns whether the word is `meant` with its letters in another order or case, or without one.
bool is_misspelling(std::string_view word, std::string meant) {
  for (const char letter : word) {
    const size_t at = meant.find(letter >= 'A' && letter <= 'Z' ? letter - 'A' + 'a' : letter);
    if (at == std::string::npos) return false;
    meant.erase(at, 1);
  }
  return meant.size() <= 1;
}

// Other keys are allowed, as in Jepsen. Refuses a line that lacks `meant` and has another key for
// which `replaces` returns true, because the history would be false without that key.
void refuse_substitutes(const Datum& event, const char* meant,
                        const std::function<bool(std::string_view, const Datum&)>& replaces) {
  if (event.field(meant) != nullptr) return;
  const std::vector<Datum>& items = event.items();
  for (size_t i = 0; i < items.size(); i += 2) {
    if (replaces(items[i].text(), items[i + 1])) refuse_key(items[i].text(), meant);
  }
}

bool may_be_value(std::string_view key, const Datum& /*value*/) {
  return check::is_named_like_value(key) || is_misspelling(key, "value");
}

bool is_reading_transaction(const Datum& value) {
  return std::any_of(value.items().begin(), value.items().end(), [](const Datum& part) {
    return part.items().size() == 3 && part.items()[0].text() == "r";
  });
}

// Sets the value of a successful operation. Returns whether it is a result, and not the argument.
bool take_result(const Datum& event, check::NamedCall& call) {
  const check::Verb verb = check::verb_of(call.f);
  const Datum result = member_of(event, "value");
  const bool lacks_reads =
      verb == check::Verb::Txn && result.is_nil() && is_reading_transaction(call.value);
  if (lacks_reads || (check::returns_value(verb) && event.field("value") == nullptr)) {
    refuse_substitutes(event, "value", may_be_value);
    refuse_line("a successful " + call.f + " needs a \"value\"" +
                    (lacks_reads ? " with the results of its reads"
                                 : ", which is null if it found nothing"),
                "value");
  }
  // A reply of false may be a refusal.
  refuse_substitutes(event, "value", [&](std::string_view key, const Datum& value) {
    return may_be_value(key, value) &&
           (value.is_false() || (call.value.is_nil() && !check::is_acknowledgement(value)));
  });
  const bool is_result = call.value.is_nil() || check::returns_value(verb);
  if (is_result || !result.is_nil()) call.value = result;
  return is_result;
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

}  // namespace

OpEvent OperationReader::read(const std::string& line) {
  try {
    const Datum event = parse_event(line);
    refuse_substitutes(event, "final", [](std::string_view key, const Datum& value) {
      return value.is_true() && key != "fail" && is_misspelling(key, "final");
    });
    const OpPhase phase = phase_of(event);
    return phase == OpPhase::invoke ? invoke(event) : complete(event, phase);
  } catch (const NodeError& error) {
    throw NodeError(
        error.property(),
        "printed a line that is no operation: " + (error.what() + ("\n  " + shortened(line, 200))),
        error.signature());
  }
}

std::optional<Datum> OperationReader::line_of_type(const std::string& line, std::string_view type) {
  if (line.find(type) == line.npos) return std::nullopt;
  try {
    const Datum event = parse_event(line);
    return member_of(event, "type").text() == type ? std::optional(event) : std::nullopt;
  } catch (const NodeError&) {  // read() explains it
    return std::nullopt;
  }
}

OpEvent OperationReader::invoke(const Datum& event) {
  check::NamedCall call;
  call.f = member_of(event, "f").text();
  if (!is_function_name(call.f)) {
    refuse_line(R"("f" must be the operation's name, such as "read")", "function");
  }
  if (check::needs_argument(check::verb_of(call.f)))
    refuse_substitutes(event, "value", may_be_value);
  refuse_substitutes(event, "key", [&](std::string_view key, const Datum& value) {
    if (key == "k" || is_misspelling(key, "key")) return true;
    return check::is_named_like_key(key) &&
           first_objects_.emplace(key, value).first->second != value;
  });
  call.key = member_of(event, "key");
  if (call.key.is_sequence() || call.key.is_map())
    refuse_line(R"("key" must be a string or a number)", "model");
  call.value = member_of(event, "value");
  call.is_final = is_marked_final(event);
  call.is_probe = member_of(event, "probe").is_true();
  call.is_poll = member_of(event, "poll").is_true();
  if (const Datum rounds = member_of(event, "rounds"); rounds.is_true() || rounds.text() == "keys")
    rounds_ = TakesRounds{!rounds.is_true()};
  call.model = member_of(event, "ordain/model").text();
  call.text = call_text(call, false);
  const Datum process = member_of(event, "process");
  call.thread = threads_.try_emplace(process, threads_.size()).first->second;
  const auto [open, is_new] = open_.try_emplace(process, Open{++invoked_, call});
  if (!is_new) {
    refuse_line("its " + open->second.call.text +
                    " is still in progress; complete it first, or give concurrent operations "
                    "different values of \"process\"",
                "still_open");
  }
  has_own_workload_ = has_own_workload_ || member_of(event, "own_workload").is_true();
  servers_.invoke(invoked_);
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
  const bool is_standard = has_model && call.model != check::kJobs;
  const bool has_result = phase == OpPhase::ok && is_standard && take_result(event, call);
  // A drain that timed out may list the elements that it had taken by then.
  if (phase == OpPhase::indeterminate && check::verb_of(call.f) == check::Verb::Drain) {
    call.value = member_of(event, "value", call.value);
  }
  call.exact = has_result && call.value.is_nil();
  call.error = member_of(event, "error");
  call.response = shortened(single_line(member_of(event, "response").text()), 120);
  call.is_final = call.is_final || is_marked_final(event);
  call.text = call_text(call, has_result);
  if (phase == OpPhase::ok && !is_standard) {
    call.value = member_of(event, "value");
    if (!call.value.is_nil()) call.text += " = " + shortened(call.value.edn(), 80);
  }
  servers_.complete(open.mapped().number, phase, call);
  return own_operation(phase, open.mapped().number, std::move(call));
}

}  // namespace ordain::cluster
