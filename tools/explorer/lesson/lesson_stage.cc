#include "tools/explorer/lesson/lesson_stage.h"

#include <ordain/run.h>

#include <algorithm>

#include "sim/base/error.h"
#include "sim/base/text.h"
#include "sim/run/fault_effects.h"
#include "sim/scenario/json_reader.h"
#include "sim/scenario/story/story_reader.h"

namespace ordain::explorer {
namespace {

// "/faults/-" of "/faults/-={...}".
std::string_view pointer_of(std::string_view setting) {
  return setting.substr(0, std::min(setting.find('='), setting.size()));
}

// Returns the setting's pointer and, for an entry of a continuation, those under which a scenario
// can make the same change.
std::vector<std::string_view> graded_pointers(std::string_view setting) {
  constexpr std::string_view kAdded = "/continuation/events/-=";
  std::vector<std::string_view> out{pointer_of(setting)};
  if (!setting.starts_with(kAdded)) return out;
  const Value entry = read_json(setting.substr(kAdded.size()), "--set");
  const auto has_any = [&](std::initializer_list<const char*> keys) {
    return std::any_of(keys.begin(), keys.end(),
                       [&](const char* key) { return entry.find(key) != nullptr; });
  };
  if (has_fault(entry) || has_any({"cut", "restore", "end"})) out.emplace_back("/faults/-");
  if (has_any({"drop", "delay", "duplicate", "hold", "release", "end", "fire"}))
    out.emplace_back("/overrides");
  if (has_any({"put"})) out.emplace_back("/config/requests/-");
  return out;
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

// Describes a moment's conditions: ` (to = n1, round = 2)`, or nothing.
std::string conditions_of(const Value& moment) {
  const auto plain = [](const Value& value) {
    return value.is(Value::Kind::string) ? value.text : write_value_inline(value);
  };
  std::vector<std::string> out;
  if (const Value* where = moment.find("where")) {
    for (size_t i = 0; i < where->keys.size(); ++i) {
      out.push_back(where->keys[i].name + " = " + plain(where->items[i]));
    }
  }
  for (const char* key : {"message", "from", "to", "number", "value", "in"}) {
    if (const Value* value = moment.find(key)) out.push_back(key + (" = " + plain(*value)));
  }
  if (const Value* nth = moment.find("nth")) out.push_back("occurrence " + plain(*nth));
  return out.empty() ? "" : " (" + join(out, ", ") + ")";
}

// Describes a valid moment as a clause: `n3 reports "sent" (to = n1, round = 2)`.
std::string clause_of(const Value& moment) {
  if (const Value* property = moment.find("violated")) return property->text + " is violated";
  const Value* node = moment.find("node");
  std::string out = node == nullptr ? "a node" : node->text;
  if (const Value* fact = moment.find("fact")) out += " reports \"" + fact->text + "\"";
  if (const Value* event = moment.find("event")) out += " has a \"" + event->text + "\" event";
  if (const Value* operation = moment.find("operation")) out += " completes a " + operation->text;
  return out + conditions_of(moment);
}

// Says which half of the goal the run misses. Requires that it misses one.
std::string missed_goal(const StagedRun& run, const Condition& goal) {
  if (const std::optional<RunPlace> place = run.find(goal.unless, {})) {
    return "At " + format_seconds(place->time.ns) + ", " + clause_of(goal.unless) +
           ". Your changes must prevent that.";
  }
  return "The task asks for a run in which " + clause_of(goal.when) +
         ". That never happens in yours.";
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
    const std::vector<std::string_view> changed = graded_pointers(setting);
    const bool allowed =
        std::find_first_of(question.may.begin(), question.may.end(), changed.begin(), changed.end(),
                           allows) != question.may.end();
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
  // One more liar would break any protocol, and so solve every exercise.
  if (fault_effects(changed.result())["byzantine"] >
      fault_effects(runs_[part.run]->result())["byzantine"]) {
    out.ending = "This exercise does not allow making a server Byzantine.";
    return out;
  }
  out.right = changed.holds(part.question->goal, {}, changed.end());
  out.ending = out.right ? ending_of(changed.result()) : missed_goal(changed, part.question->goal);
  return out;
}

Grade LessonStage::grade_fix(const LessonPart& part,
                             const std::vector<std::string>& settings) const {
  const Scenario changed =
      stage(lesson_.runs[part.run], lesson_.source, files_[part.run], registry_, settings);
  Grade out;
  out.right = true;
  api::for_each_seed(registry_, changed, {1, part.question->seeds}, {}, [&](PreparedRun& prepared) {
    prepared.spec.limits.events = std::min(prepared.spec.limits.events, kMostLessonEvents);
    const RunResult result = prepared.run();
    out.ending = ending_of(result);
    out.right = result.verdict == Verdict::pass;
    out.seed = result.seed + (out.right ? 1 : 0);
    return out.right;
  });
  return out;
}

}  // namespace ordain::explorer
