#include "sim/scenario/story/continuation.h"

#include "sim/scenario/story/growing_story.h"

namespace ordain {
namespace {

struct ContinuationText {
  Raw events;
  std::optional<Duration> until;
};

}  // namespace

std::shared_ptr<const AnyTable> continuation_table() {
  static const auto table =
      Table<ContinuationText>("continuation")
          .field("events", &ContinuationText::events,
                 "entries as in a story, each with `at`, in the order of their times")
          .with_schema(Value::object().with("type", Value::string("array")), "list of entries")
          .field("until", &ContinuationText::until,
                 "when the run ends; default: when the scenario ends, or 5 s after an entry that "
                 "follows its healing or its end")
          .at_least(0)
          .at_most(kMaxDuration)
          .share();
  return table;
}

void add_continuation(Scenario& sample, const Registry& registry) {
  if (!has_continuation(sample.tree) || (sample.story && sample.story->first_added)) return;
  const At at{*sample.tree.find("continuation"), nullptr, "/continuation"};
  ContinuationText text;
  Reading reading;
  continuation_table()->read(at, &text, reading);
  GrowingStory story(sample, registry);
  if (text.events.value != nullptr && codec::is_list(text.events.at(), reading)) {
    for (const Value& entry : text.events.value->items) story.append(entry);
  }
  if (text.until) {
    story.set_end(Time{text.until->ns});
    const std::vector<StorySpec::Timed>& timed = story.scenario().story->timed;
    if (!story.entries().empty() &&
        story.time_of(story.entries().size() - 1) > Time{text.until->ns}) {
      reading.problem({*at.value.find("until"), &at, "/until"}, "the run would end before an entry",
                      format_duration({timed.back().at.ns}) + " or later");
    }
  }
  if (!reading.clean()) throw InputError(sample.source, reading.problems());
  sample = story.scenario();
}

void refuse_continuation(const Scenario& scenario, const std::string& what) {
  if (!has_continuation(scenario.tree)) return;
  throw InputError(scenario.source,
                   Problem{"/continuation", what + " does not support a continuation", "",
                           "use `run`, or remove this key"});
}

}  // namespace ordain
