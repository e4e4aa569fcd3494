#include "sim/check/verdict/check_recording.h"

#include "sim/base/error.h"
#include "sim/base/text.h"
#include "sim/check/import/jepsen_log.h"
#include "sim/check/model/responses.h"

namespace ordain::check::verdict::readings {
namespace {

using check::Responses;

std::string at_line(const History& history, uint32_t i) {
  return shortened(history.describe(i), 200) + " (line " +
         std::to_string(history.operations[i].line) + ")";
}

}  // namespace

void doubt_updates(const CheckRequest& request, const Reading& reading, Judgement& out) {
  if (const auto update = check::update_of_unknown_value(out.history))
    return undecided(out,
                     "the history shows a violation, but " + at_line(out.history, *update) +
                         " may have taken effect and has no value: record values in the :invoke");
  if (out.state_model && request.responses == Responses::Recognised &&
      check::first_ignored_response(out.history, *out.state_model)) {
    History history = out.history;
    if (check::fail_refused_updates(history, *out.state_model) &&
        holds(request, std::move(history)))
      return undecided(out,
                       "the history shows a violation, but the property holds if the updates that "
                       "returned false did not happen: "
                       "record them as :fail, or count them with " +
                           out.history.option("responses") + " ignored");
  }
  const std::string_view whole_lines = check::without_cut_line(request.text);
  if (request.format != check::Format::JepsenLog || whole_lines.size() == request.text.size())
    return;
  const std::optional<Judgement> without = try_reading(
      request, check::import_history(whole_lines, request.path, request.format, reading));
  if (!without || without->answer != Answer::Violated)
    undecided(out,
              "only the last line causes a violation, and it may be truncated: "
              "remove that line, or end it with a line break if it is complete");
}

void doubt_responses(const CheckRequest& request, Judgement& out) {
  if (!out.state_model || request.responses == Responses::Ignored) return;
  const auto ignored = check::first_ignored_response(out.history, *out.state_model);
  if (!ignored) return;
  const std::string option = out.history.option("responses");
  std::string why = "the response of " + at_line(out.history, *ignored) + " was not checked";
  const bool counter = out.model == "counter" && out.history.operations[*ignored].result.is_int();
  if (counter && request.responses == Responses::Recognised) {
    for (const Responses responses : {Responses::After, Responses::Before}) {
      CheckRequest stricter = request;
      stricter.responses = responses;
      std::optional<Judgement> checked = try_reading(stricter, out.history);
      if (!checked || checked->answer != Answer::Holds) continue;
      out = std::move(*checked);
      out.history.notes.push_back(std::string("updates return the counter's value ") +
                                  (responses == Responses::After ? "after" : "before") +
                                  " the update");
      return doubt_responses(stricter, out);
    }
    why +=
        ", and the responses are neither the counter's values after the updates nor those "
        "before: " +
        option + " after or " + option + " before checks them as such";
  }
  undecided(out, why + "; " + option + " ignored accepts the history without them");
}

void doubt_lock_names(CheckRequest request, Reading reading, Judgement& out) {
  const bool guessed_tokens = out.state_model == check::Model::FencedLock && request.model.empty();
  if ((out.state_model != check::Model::Lock && !guessed_tokens) || !reading.key_field.empty())
    return;
  for (const check::Operation& op : out.history.operations) {
    const bool has_token = op.result.is_int() && op.result != op.argument;
    if (op.argument.is_nil() || has_token) return;
  }
  request.model = "lock";
  if (out.history.test.is_map()) {  // a running test has no text to read again
    History named = out.history;
    for (check::Operation& op : named.operations) op.key = op.argument;
    if (!holds(request, std::move(named))) return;
    return undecided(out,
                     "one lock shows a violation, but the property holds if each value names a "
                     "lock: print the lock's name as the key, and no value");
  }
  reading.key_field = "value";
  try {
    if (!holds(request, read(request, reading))) return;
  } catch (const InputError&) {  // it cannot be read so
    return;
  }
  undecided(out, std::string("one lock shows a violation, but the property holds if each value ") +
                     "names a lock: use --key-field value" +
                     (guessed_tokens ? " --model lock" : "") +
                     ", or --key-field key if there is only one lock");
}

}  // namespace ordain::check::verdict::readings
