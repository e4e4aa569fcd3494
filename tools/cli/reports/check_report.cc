#include "tools/cli/reports/check_report.h"

#include <algorithm>
#include <chrono>
#include <nlohmann/json.hpp>

#include "sim/run/engine_version.h"
#include "sim/run/export/event_text.h"
#include "tools/cli/reports/result_line.h"

namespace ordain::cli {
namespace {

using nlohmann::ordered_json;

ordered_json check_object(const CheckRequest& request, const CheckResult& result) {
  const Judgement& judgement = result.judgement;
  ordered_json out;
  out["history"] = request.path;
  out["model"] = judgement.model;
  if (!judgement.verdict.empty()) out["verdict"] = judgement.verdict;
  for (const auto& [level, answer] : judgement.levels) out[level] = name_of(answer);
  out["anomalies"] = ordered_json::array();
  for (const auto& anomaly : judgement.anomalies)
    out["anomalies"].push_back(
        {{"name", anomaly.name}, {"cycle", anomaly.cycle}, {"explanation", anomaly.explanation}});
  out["notes"] = judgement.history.notes;
  out["operations"] = judgement.operations;
  out["steps"] = judgement.steps;
  out["wall_ms"] = result.wall_ms;
  out["status"] = check_status(judgement.answer);
  out["engine"] = kEngineVersion;
  return out;
}

// Bytes of a history that are not UTF-8 become replacement characters. An indent of -1 is one line.
std::string dump_check_object(const ordered_json& object, int indent) {
  return object.dump(indent, ' ', false, ordered_json::error_handler_t::replace) + "\n";
}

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

int check_status(Answer answer) { return static_cast<int>(api::status_of(answer)); }

std::string check_text(const CheckRequest& request, const Judgement& judgement,
                       const Palette& palette, bool is_quiet) {
  const std::string verdict = verdict_words(request, judgement);
  const std::string checked = operations_as_model(judgement);
  std::string out = unwrapped_result(
      api::status_of(judgement.answer),
      is_quiet ? request.path + ": " + checked + ": " + verdict : verdict, palette);
  for (const auto& [level, answer] : judgement.levels)
    out += "  " + level + ": " + name_of(answer) + "\n";
  if (is_quiet) return out;
  for (const auto& anomaly : judgement.anomalies) {
    const bool repeats_result =
        judgement.levels.empty() && (anomaly.name == verdict || anomaly.name == "undecided");
    if (!repeats_result) out += "\n" + palette.paint(Colour::bold, anomaly.name) + "\n";
    out += message_lines(stdout, "  ", anomaly.explanation);
  }
  if (!judgement.anomalies.empty()) out += "\n";
  out += labelled_command(palette, "history", request.path) + labelled(palette, "checked", checked);
  for (const std::string& note : judgement.history.notes)
    out += message_lines(stdout, "note: ", note);
  return out;
}

std::string check_json(const CheckRequest& request, const CheckResult& result) {
  return dump_check_object(check_object(request, result), 2);
}

std::string check_text_line(const CheckRequest& request, const Judgement& judgement) {
  const std::string summary =
      operations_as_model(judgement) + ": " + verdict_words(request, judgement);
  return single_line(request.path) + ": " +
         unwrapped_result(api::status_of(judgement.answer), summary, Palette());
}

std::string check_json_line(const CheckRequest& request, const CheckResult& result) {
  return dump_check_object(check_object(request, result), -1);
}

std::string check_error_json_line(const std::string& path, const std::string& error, int status) {
  return dump_check_object({{"history", path}, {"error", error}, {"status", status}}, -1);
}

}  // namespace ordain::cli
