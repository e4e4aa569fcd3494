#include "tools/cli/reports/check_report.h"

#include <algorithm>
#include <chrono>

#include "sim/run/export/event_text.h"
#include "tools/cli/paragraph.h"
#include "tools/cli/reports/json_report.h"

namespace ordain::cli {
namespace {

std::string operations_as_model(const Judgement& judgement) {
  return count(judgement.operations, "operation") +
         (judgement.model.empty() ? "" : " as " + judgement.model);
}

// Sums up a table of levels: by the first, and so the weakest, that is violated.
std::string levels_in_brief(const CheckRequest& request, const Judgement& judgement) {
  if (judgement.answer == Answer::Unknown) return "unknown";
  const auto& levels = judgement.levels;
  if (judgement.answer == Answer::Violated) {
    const auto level = std::find_if(levels.begin(), levels.end(), [](const auto& each) {
      return each.second == Answer::Violated;
    });
    return level == levels.end() ? "violated" : "violates " + level->first;
  }
  const bool all = std::all_of(levels.begin(), levels.end(),
                               [](const auto& each) { return each.second == Answer::Holds; });
  if (all) return "every level holds";
  const std::string& required = request.property.empty() ? judgement.required : request.property;
  return required.empty() ? "holds" : required + " holds";
}

std::string verdict_words(const CheckRequest& request, const Judgement& judgement) {
  return judgement.verdict.empty() ? levels_in_brief(request, judgement) : words(judgement.verdict);
}

}  // namespace

CheckResult timed_check(const CheckRequest& request) {
  const auto begin = std::chrono::steady_clock::now();
  CheckResult out{api::check(request)};
  const std::chrono::duration<double, std::milli> wall = std::chrono::steady_clock::now() - begin;
  out.wall_ms = wall.count();
  return out;
}

Document check_document(const CheckRequest& request, const Judgement& judgement,
                        const Palette& palette) {
  const std::string verdict = verdict_words(request, judgement);
  const std::string checked = operations_as_model(judgement);
  // A page draws the levels and the anomalies.
  std::string levels;
  for (const auto& [level, answer] : judgement.levels)
    levels += fmt::format("  {}: {}\n", level, name_of(answer));
  Blocks out = Drawing{levels};
  for (const auto& anomaly : judgement.anomalies) {
    const bool repeats_result =
        judgement.levels.empty() && (anomaly.name == verdict || anomaly.name == "undecided");
    if (!repeats_result) out += Gap{} + Drawing{palette.paint(Colour::bold, anomaly.name) + "\n"};
    out += Drawing{message_lines(stdout, "  ", anomaly.explanation)};
  }
  if (!judgement.anomalies.empty()) out += Gap{};
  out += command_row("history", request.path).only_in(Medium::terminal) + row("checked", checked);
  for (const std::string& note : judgement.history.notes)
    out += Blocks(Drawing{message_lines(stdout, "note: ", note)}).only_in(Medium::terminal) +
           row("note", note).only_in(Medium::file);
  Conclusion conclusion = concluded(api::status_of(judgement.answer), verdict);
  if (judgement.answer == Answer::Unknown && !judgement.anomalies.empty())
    conclusion.reasons = {{VerdictRule::checkers, judgement.anomalies.front().explanation}};
  return {conclusion, out, fmt::format("{}: {}: {}", request.path, checked, verdict)};
}

void write_members(JsonWriter& out, const CheckRequest& request, const CheckResult& result) {
  const Judgement& judgement = result.judgement;
  out.field("history", request.path);
  out.field("model", judgement.model);
  if (!judgement.verdict.empty()) out.field("verdict", judgement.verdict);
  for (const auto& [level, answer] : judgement.levels)
    out.field(level, std::string(name_of(answer)));
  write_objects(out, "anomalies", judgement.anomalies, [&](const auto& anomaly) {
    out.field("name", anomaly.name);
    out.field("cycle", anomaly.cycle);
    out.field("explanation", anomaly.explanation);
  });
  out.field("notes", judgement.history.notes);
  out.field("operations", judgement.operations);
  out.field("steps", judgement.steps);
  out.key("wall_ms");
  out.number(fmt::format("{:.3f}", result.wall_ms));
}

std::string check_text_line(const CheckRequest& request, const Judgement& judgement) {
  return fmt::format("{}: {}: {}: {}\n", single_line(request.path),
                     api::name_of(api::status_of(judgement.answer)), operations_as_model(judgement),
                     verdict_words(request, judgement));
}

}  // namespace ordain::cli
