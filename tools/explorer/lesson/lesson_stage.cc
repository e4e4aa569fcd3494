#include "tools/explorer/lesson/lesson_stage.h"

#include <algorithm>

#include "sim/base/error.h"
#include "sim/base/text.h"
#include "sim/scenario/prepared_run.h"

namespace ordain::explorer {
namespace {

// "/faults/-" of "/faults/-={...}".
std::string_view pointer_of(std::string_view setting) {
  return setting.substr(0, std::min(setting.find('='), setting.size()));
}

bool allows(const std::string& pointer, std::string_view changed) {
  return changed.starts_with(pointer) &&
         (changed.size() == pointer.size() || changed[pointer.size()] == '/');
}

std::string ending_of(const RunResult& result) {
  if (result.violations.empty()) {
    return result.verdict == Verdict::pass ? "No property is violated." : result.undecided;
  }
  const Violation& first = result.violations.front();
  return first.property + ": " + first.reason;
}

}  // namespace

LessonStage::LessonStage(Lesson lesson, const ReadScenario& read, const Registry& registry)
    : registry_(registry), lesson_(std::move(lesson)) {
  for (const LessonRun& run : lesson_.runs) {
    files_.push_back(run.path.empty() ? "" : read(run.path));
    runs_.push_back(std::make_unique<StagedRun>(stage(run, lesson_.source, files_.back(), registry),
                                                lesson_.source, registry));
  }
  RunPlace from;
  for (size_t i = 0; i < lesson_.parts.size(); ++i) {
    const LessonPart& part = lesson_.parts[i];
    if (i > 0 && part.run != lesson_.parts[i - 1].run) from = {};
    parts_.push_back(place(part, from));
    from = parts_.back().end;
  }
}

StagedPart LessonStage::place(const LessonPart& part, const RunPlace& from) const {
  const StagedRun& run = *runs_[part.run];
  StagedPart out{from, true, from};
  const auto find = [&](const Value& landmark, const RunPlace& after, RunPlace& to) {
    if (landmark.is(Value::Kind::null)) return;
    const auto place = run.find(landmark, after);
    out.found = out.found && place;
    if (place) to = *place;
  };
  find(part.at, from, out.begin);
  out.end = out.begin;
  if (!part.question) return out;
  if (part.question->kind == QuestionKind::predict) out.end = run.end();
  find(part.question->until, out.begin, out.end);
  return out;
}

Grade LessonStage::predict(size_t i, uint32_t option) const {
  const LessonPart& part = lesson_.parts[i];
  const std::vector<AnswerOption>& options = part.question->options;
  Grade out;
  uint32_t right = 0;
  for (uint32_t o = 0; o < options.size(); ++o) {
    if (!runs_[part.run]->holds(options[o].right, parts_[i].begin, parts_[i].end)) continue;
    out.option = o + 1;
    ++right;
  }
  if (right != 1) out.option = 0;
  out.right = out.option != 0 && out.option == option;
  if (option > 0 && option <= options.size()) out.why = options[option - 1].why;
  return out;
}

Grade LessonStage::spot(size_t i, uint32_t step) const {
  Grade out;
  out.right = parts_[i].found && parts_[i].end.step == step;
  if (out.right) {
    out.why = lesson_.parts[i].question->why;
  } else {
    out.ending = step < parts_[i].end.step ? "It has not happened yet." : "It happened earlier.";
  }
  return out;
}

void LessonStage::check_changes(const LessonQuestion& question,
                                const std::vector<std::string>& settings) const {
  if (settings.size() > question.most) {
    throw InputError(lesson_.source,
                     Problem{"", "too many changes: " + std::to_string(settings.size()),
                             std::to_string(question.most) + " at most", ""});
  }
  for (const std::string& setting : settings) {
    const bool allowed = std::any_of(
        question.may.begin(), question.may.end(),
        [&](const std::string& pointer) { return allows(pointer, pointer_of(setting)); });
    if (allowed) continue;
    throw InputError(lesson_.source, Problem{std::string(pointer_of(setting)),
                                             "this setting may not be changed in this exercise",
                                             "only: " + join(question.may, ", "), ""});
  }
}

Grade LessonStage::change(size_t i, const std::vector<std::string>& settings) const {
  const LessonPart& part = lesson_.parts[i];
  check_changes(*part.question, settings);
  const bool fixes = part.question->kind == QuestionKind::fix;
  Grade out = fixes ? grade_fix(part, settings) : grade_break(part, settings);
  if (out.right) out.why = part.question->why;
  return out;
}

Grade LessonStage::grade_break(const LessonPart& part,
                               const std::vector<std::string>& settings) const {
  const StagedRun changed(
      stage(lesson_.runs[part.run], lesson_.source, files_[part.run], registry_, settings),
      lesson_.source, registry_);
  Grade out;
  out.seed = changed.scenario().seed;
  out.right = changed.holds(part.question->goal, {}, changed.end());
  out.ending = ending_of(changed.result());
  return out;
}

Grade LessonStage::grade_fix(const LessonPart& part,
                             const std::vector<std::string>& settings) const {
  const Scenario changed =
      stage(lesson_.runs[part.run], lesson_.source, files_[part.run], registry_, settings);
  Grade out;
  for (out.seed = 1; out.seed <= part.question->seeds; ++out.seed) {
    PreparedRun prepared = prepare_run(changed, registry_, out.seed);
    prepared.spec.limits.events = std::min(prepared.spec.limits.events, kMostLessonEvents);
    const RunResult result = prepared.run();
    out.ending = ending_of(result);
    if (result.verdict != Verdict::pass) return out;
  }
  out.right = true;
  return out;
}

}  // namespace ordain::explorer
