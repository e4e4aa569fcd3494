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

void hangs_on(Judgement& out, const std::vector<std::string>& differs) {
  std::string why =
      "the history is ambiguous: the default interpretation shows a violation, but the property "
      "holds with " +
      join(differs, " and ");
  if (differs.back().starts_with("--"))
    why += "\nTo get a verdict, give the option with the value that describes your test.";
  undecided(out, std::move(why));
}

}  // namespace ordain::check::verdict::readings
