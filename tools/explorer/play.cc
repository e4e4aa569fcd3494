#include "tools/explorer/play.h"

#include <algorithm>

#include "sim/run/export/event_sentence.h"
#include "sim/run/export/narrator.h"
#include "sim/scenario/prepared_run.h"
#include "sim/world/story_director.h"

namespace ordain::explorer {
namespace {

constexpr Time kPlayStart{milliseconds(1).ns};  // the shortest "duration"
constexpr size_t kMostPlayedEvents = 2'000'000;
constexpr size_t kMostNewMoments = 2'000;

[[noreturn]] void refuse_play(std::string reason) {
  throw InputError("question", Problem{"", std::move(reason), "", ""});
}

// Returns a sentence for an event that timelines omit as too frequent, but that the user of an idle
// cluster waits for; otherwise "". Of progress, timelines already have the first report.
std::string played_detail(const TraceEvent& event, const OpenedRun& run) {
  const Names& names = run.names();
  const bool seeks_leader = event.kind == EventKind::send &&
                            !names.groups().is_server(event.node) && run.protocol(0).has_leader();
  if (seeks_leader) return event_sentence(event, names);
  if (event.kind != EventKind::fact || event.fact.type->meaning.kind != FactKind::ordinary)
    return "";
  const std::string predicate = detail_predicate(event, names);
  return predicate.empty() ? "" : names.node(event.node) + " " + predicate;
}

}  // namespace

Play::Play(const Scenario& start, const Registry& registry, bool is_challenge)
    : story_(prepare_run(start, registry, start.seed).scenario, registry),
      run_(story_.scenario(), start.seed, registry, kMostEvents, true) {
  if (is_challenge) others_.emplace(scenario(), registry);
  Reading unused;
  controls_ = read_playground(*scenario().tree.find("playground"), run_.protocol(0),
                              scenario().group().plan.servers, unused);
  run_.timeline().replay(0, 0, [&](const World& started, uint32_t step) { take(started, step); });
  extend(kPlayStart);
  if (start.tree.find("duration") != nullptr) {
    advance(Time{start.duration.ns});
  } else if (!start.story->timed.empty()) {
    advance(start.story->timed.back().at);
  }
}

void Play::advance(Time until) {
  constexpr Duration kBetweenLimitChecks = seconds(10);
  while (now() < until && why_stopped().empty())
    extend(std::min({until, now() + kBetweenLimitChecks, Time{kMaxDuration.ns}}));
}

void Play::act(const Value& entry) {
  if (!why_stopped().empty()) refuse_play(why_stopped());
  story_.append(entry, now(),
                [&](const StoryEntry& read) { return StoryDirector(world()).obstacle(read); });
  extend(now());
}

void Play::extend(Time end) {
  run_.extend(end, [&](const World& stepped, uint32_t step) { take(stepped, step); });
  if (others_) others_->follow(now(), world().trace().count());
  has_ended_ = run_.timeline().head().phase() == Run::Phase::ended;
  if (run_.result().violations.empty()) return;
  run_.set_tree(saved());  // an explanation runs variants of it
  for (const Violation& violation : run_.result().violations)
    news_.moments.push_back(moment_of(violation, run_.step_of(violation.event)));
}

void Play::take(const World& stepped, uint32_t step) {
  for (const TraceEvent& event : stepped.trace().events()) {
    news_.nodes.insert(event.node);
    if (event.kind == EventKind::send) {
      flights_[message_of(event)] = {event.number, event.time};
    } else if (event.kind == EventKind::hold && event.payload) {
      const auto flight = flights_.find({event.node, event.peer, event.a});
      if (flight != flights_.end()) flight->second.held = event.time;
    } else if (event.kind == EventKind::deliver || event.kind == EventKind::drop) {
      flights_.erase(message_of(event));
    }
    std::optional<Moment> moment = run_.narrator().moment(event, step);
    if (!moment) {
      std::string text = played_detail(event, run_);
      if (text.empty()) continue;
      moment = Moment{event.number,    step, event.time, event.node, enum_name(event.kind), "",
                      std::move(text), "",   1};
    }
    // A blocked protocol reports the same fact at each retransmission.
    const bool repeats = std::exchange(last_texts_[event.node], moment->text) == moment->text;
    if (!repeats || event.kind != EventKind::fact) news_.moments.push_back(std::move(*moment));
    if (news_.moments.size() > kMostNewMoments) news_.moments.pop_front();
  }
}

std::unique_ptr<Play> Play::undone() const {
  const StorySpec& story = *scenario().story;
  if (story.entries.empty()) refuse_play("there is nothing to undo");
  return shortened(story.entries.size() - 1,
                   story.timed.empty() ? now() : std::min(now(), story.timed.back().at));
}

std::unique_ptr<Play> Play::rewound(Time time) const {
  const StorySpec& story = *scenario().story;
  for (const StorySpec::Timed& timed : story.timed) {
    if (timed.at > time) return shortened(entry_of_rule(story.rules[timed.rule].id), time);
  }
  return time < now() ? shortened(story.entries.size(), time) : nullptr;
}

std::unique_ptr<Play> Play::shortened(size_t entries, Time end) const {
  Value tree = scenario().tree;
  tree.find("events")->items.resize(entries);
  tree.set("duration", Codec<Time>::write(std::max(end, kPlayStart)));
  return std::make_unique<Play>(read_scenario(std::move(tree), scenario().source, run_.registry()),
                                run_.registry(), others_.has_value());
}

Time Play::next_event() {
  Time out = world().story()->next_time();
  for (const World::Enabled& event : world().enabled()) {
    if (event.time > now()) out = std::min(out, event.time);
  }
  return out;
}

std::string Play::why_stopped() const {
  const RunResult& result = run_.result();
  if (!result.violations.empty())
    return result.violations.front().property + " is violated; undo an action to go on";
  if (has_ended_) return result.undecided;
  if (now().ns >= kMaxDuration.ns) return "a playground ends after one virtual hour; start again";
  return result.events > kMostPlayedEvents
             ? "a playground ends after two million events; start again"
             : "";
}

Value Play::saved() const {
  Value tree = scenario().tree;
  tree.erase("$schema");  // its path is relative
  tree.set("duration", Codec<Time>::write(std::max(now(), kPlayStart)));
  return tree;
}

Play::News Play::take_news() {
  return std::exchange(news_, {run_.columns().size(), scenario().story->entries.size()});
}

}  // namespace ordain::explorer
