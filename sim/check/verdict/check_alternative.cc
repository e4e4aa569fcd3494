#include "sim/check/verdict/check_alternative.h"

#include "sim/base/error.h"
#include "sim/base/text.h"

namespace ordain::check::verdict::readings {

History read(const CheckRequest& request, const Reading& reading) {
  if (request.format == check::Format::PlumeText) return {};
  return check::import_history(request.text, request.path, request.format, reading);
}

std::optional<Judgement> try_reading(CheckRequest request, History history) {
  request.explain = false;
  try {
    return judge_as_read(request, std::move(history));
  } catch (const InputError&) {
    return std::nullopt;
  }
}

bool holds(const CheckRequest& request, History history) {
  const std::optional<Judgement> judgement = try_reading(request, std::move(history));
  return judgement && judgement->answer == Answer::Holds;
}

bool is_violated(const CheckRequest& request, History history) {
  const std::optional<Judgement> judgement = try_reading(request, std::move(history));
  return !judgement || judgement->answer == Answer::Violated;
}

void undecided(Judgement& out, std::string why) {
  out.answer = Answer::Unknown;
  if (!out.verdict.empty()) out.verdict = "unknown";
  for (auto& [level, answer] : out.levels) answer = Answer::Unknown;
  out.explanation.reset();
  out.findings.clear();
  out.anomalies = {{"undecided", {}, std::move(why)}};
}

void hangs_on(Judgement& out, const std::vector<std::string>& differs, bool has_option) {
  std::string why =
      "the history is ambiguous: the default interpretation shows a violation, but the property "
      "holds with " +
      join(differs, " and ");
  if (has_option)
    why += "\nTo get a verdict, give the option with the value that describes your test.";
  undecided(out, std::move(why));
}

std::string as_argument(const History& history, const check::Value& value) {
  if (history.options_are_keys) return shortened(value.json(), 400);
  const std::string text = shortened(value.edn(), 400);
  return value.is_int() || value.is_nil() ? text : "'" + text + "'";
}

std::string initial_option(const History& history, const check::Value& state, bool by_key) {
  return history.option(by_key ? "initial-by-key" : "initial") + " " + as_argument(history, state);
}

}  // namespace ordain::check::verdict::readings
