#include "tools/explorer/play.h"

#include <algorithm>

#include "sim/base/text.h"
#include "sim/scenario/prepared_run.h"
#include "sim/story/story_director.h"

namespace ordain::explorer {
namespace {

constexpr Time kPlayStart{milliseconds(1).ns};  // the shortest "duration"
constexpr Time kPlayEnd{kMaxDuration.ns};
constexpr size_t kMostPlayedEvents = 2'000'000;
constexpr size_t kMostNewMoments = 2'000;

[[noreturn]] void refuse_play(std::string reason) {
  throw InputError("question", Problem{"", std::move(reason), "", ""});
}

Value timed_entry(const Value& entry, Time time) {
  Value out = Value::object().with("at", Codec<Time>::write(time));
  for (size_t i = 0; i < entry.keys.size(); ++i) {
    if (entry.keys[i].name != "at") out.set(entry.keys[i].name, entry.items[i]);
  }
  return out;
}

// A property that only the expected violation has selected stays selected.
void forget_outcome(Value& tree, const Scenario& scenario, const Registry& registry) {
  tree.erase("repro");
  tree.erase("reach");
  tree.set("expect", Value::object().with("blocked", Value::boolean(true)));
  for (const ScenarioGroup& group : scenario.groups) {
    for (const PropertyEntry& property : registry.find(group.protocol)->properties) {
      if (!property.on_request || property.name != scenario.expect.violates) continue;
      if (tree.find("properties") == nullptr) tree.set("properties", Value::strings({"all"}));
      return tree.find("properties")->items.push_back(Value::string(property.name));
    }
  }
}

Value played_tree(const Scenario& sample, std::span<const Value> entries, std::optional<Time> until,
                  const Registry& registry) {
  Value tree = sample.tree, list = Value::array({entries.begin(), entries.end()});
  tree.erase("$schema");                                    // its path is relative
  const bool is_exact = sample.seed < (uint64_t{1} << 53);  // as a number in JavaScript
  tree.set("seed", is_exact ? Value::number(std::to_string(sample.seed))
                            : Value::string("0x" + hex64(sample.seed)));
  if (grows_in_place(sample)) {
    tree.set("events", std::move(list));
    tree.erase("duration");
    if (until) tree.set("duration", Codec<Time>::write(std::max(*until, kPlayStart)));
  } else if (!entries.empty() || until || tree.find("continuation") != nullptr) {
    forget_outcome(tree, sample, registry);
    Value& added = tree.set("continuation", Value::object().with("events", std::move(list)));
    if (until) added.set("until", Codec<Time>::write(*until));
  }
  return tree;
}

}  // namespace

Scenario with_entries(const Scenario& scenario, std::span<const Value> entries,
                      const Registry& registry) {
  const Scenario sample = prepare_run(scenario, registry).scenario;
  return read_scenario(played_tree(sample, entries, {}, registry), sample.source, registry);
}

Play::Play(const Scenario& start, const Registry& registry, bool is_challenge,
           std::optional<Time> until)
    : story_(prepare_run(start, registry).scenario, registry),
      run_(story_.scenario(), start.seed, registry, kMostEvents, true),
      offer_(offer_of(story_)),
      moments_(run_) {
  if (is_challenge) others_.emplace(scenario(), registry);
  run_.timeline().replay(0, 0, [&](const World& started, uint32_t step) { take(started, step); });
  if (until && !story_.entries().empty())
    until = std::max(*until, story_.time_of(story_.entries().size() - 1).value_or(Time{}));
  is_playground() ? run_playground(until) : run_scenario(until);
}

void Play::run_playground(std::optional<Time> until) {
  const std::vector<StorySpec::Timed>& timed = scenario().story->timed;
  Time end = timed.empty() ? kPlayStart : timed.back().at;
  if (scenario().tree.find("duration") != nullptr) end = Time{scenario().duration.ns};
  extend(kPlayStart);
  advance(until.value_or(end));
}

void Play::run_scenario(std::optional<Time> until) {
  const std::optional<Time> written = scenario().story->until;
  const Time end = until.value_or(written.value_or(Time::max()));
  extend(end);
  const bool goes_on =
      world().story()->next_time() != Time::max() || (until ? now() < end : written.has_value());
  if (is_at_end_ && goes_on && run_.timeline().head().report().violations().empty()) extend(end);
  if (is_at_end_) run_.find_warnings();
}

void Play::advance(Time until) {
  constexpr Duration kBetweenLimitChecks = seconds(10);
  while (now() < until && why_stopped().empty()) {
    extend(std::min({until, now() + kBetweenLimitChecks, kPlayEnd}));
    if (run_.timeline().head().phase() == Run::Phase::ended) return;
  }
}

void Play::act(const Value& entry) {
  if (!why_stopped().empty()) refuse_play(why_stopped());
  story_.append(timed_entry(entry, now()), [&](const StoryEntry& read) -> std::string {
    if (others_ && read.fault.example && read.fault.example->action.as<faults::Byzantine>())
      return "a challenge decides which servers are Byzantine";
    return StoryDirector(world()).obstacle(read);
  });
  extend(now());
}

std::unique_ptr<Play> Play::act_at(Time time, const Value& entry) {
  std::span<const Value> kept = story_.entries();
  for (const StorySpec::Timed& timed : scenario().story->timed) {
    const size_t index = entry_of_rule(scenario().story->rules[timed.rule].id);
    if (timed.at > time && index >= story_.written().size())
      kept = kept.first(std::min(kept.size(), index - story_.written().size()));
  }
  if (offer_.changes_input(entry)) {
    std::vector<Value> entries(kept.begin(), kept.end());
    entries.push_back(timed_entry(entry, time));
    return replayed(entries, time);
  }
  std::unique_ptr<Play> out;
  if (time < now() || kept.size() < story_.entries().size()) out = replayed(kept, time);
  Play& acting = out ? *out : *this;
  acting.advance(time);
  if (acting.is_at_end()) acting.advance(time);
  acting.act(entry);
  return out;
}

void Play::extend(Time end) {
  const Run& head = run_.timeline().head();
  has_passed_end_ |= head.phase() == Run::Phase::ended;
  run_.extend(end, [&](const World& stepped, uint32_t step) { take(stepped, step); });
  if (others_) others_->follow(now(), world().trace().count());
  is_at_end_ = !is_playground() && head.phase() == Run::Phase::ended && !has_passed_end_;
  // After an entry, a violation or a limit may come later than the default end.
  const bool was_stopped =
      !head.report().violations().empty() || run_.result().undecided_cause.gave_up();
  const bool ends_by_itself = is_at_end_ && (story_.entries().empty() || !was_stopped);
  story_.set_end(ends_by_itself ? std::nullopt : std::optional(now()));
  if (run_.result().violations.empty()) return;
  if (!is_at_end_ || !story_.entries().empty())
    run_.set_tree(saved());  // an explanation runs variants of it
  for (const Violation& violation : run_.result().violations)
    news_.moments.push_back(moment_of(violation, run_.step_of(violation.event)));
}

void Play::take(const World& stepped, uint32_t step) {
  for (const TraceEvent& event : stepped.trace().events()) {
    news_.nodes.insert(event.node);
    messages_.take(event);
  }
  for (Moment& moment : moments_.take_step(stepped, step)) {
    news_.moments.push_back(std::move(moment));
    if (news_.moments.size() > kMostNewMoments) news_.moments.pop_front();
  }
}

std::unique_ptr<Play> Play::undone() const {
  if (story_.entries().empty()) refuse_play("there is nothing to undo");
  const size_t last = story_.entries().size() - 1;
  return replayed(story_.entries().first(last),
                  std::min(now(), story_.time_of(last).value_or(now())));
}

std::unique_ptr<Play> Play::replayed(std::span<const Value> entries, Time end) const {
  return std::make_unique<Play>(with_entries(scenario(), entries, run_.registry()), run_.registry(),
                                others_.has_value(), end);
}

Time Play::next_step() {
  Time out = world().story()->next_time();
  for (const World::Enabled& event : world().enabled()) {
    if (event.time > now()) out = std::min(out, event.time);
  }
  return out;
}

std::optional<Time> Play::next_moment() {
  if (!why_stopped().empty()) return now();
  Run ahead = run_.timeline().head();
  PlayedMoments moments = moments_;
  Trace& trace = ahead.world().trace();
  uint32_t step = run_.timeline().steps() + 1;
  ahead.set_end(now() + kLongestWait);
  for (trace.forget_events(); ahead.step_before_end(); trace.forget_events(), ++step) {
    // A scenario may end within an instant, and advance() needs a later time.
    if (ahead.phase() == Run::Phase::ended || !moments.take_step(ahead.world(), step).empty())
      return std::max(ahead.world().now(), now() + nanoseconds(1));
  }
  return std::nullopt;
}

Play::Past Play::at(Time time) {
  const std::vector<double>& times = run_.columns().times();
  const auto later = std::upper_bound(times.begin(), times.end(), static_cast<double>(time.ns));
  const uint32_t step = run_.step_of(static_cast<uint64_t>(later - times.begin()) - 1);
  Past out{run_.timeline().at(step), step};
  out.run.set_end(time);
  while (out.run.step_before_end()) ++out.step;
  return out;
}

std::string Play::why_stopped() const {
  const RunResult& result = run_.result();
  if (!result.violations.empty())
    return result.violations.front().property +
           " is violated; go back to an earlier moment to play on";
  if (result.undecided_cause.gave_up()) return result.undecided;
  if (now() >= kPlayEnd) return "the clock stops after one virtual hour";
  return result.events > kMostPlayedEvents ? "the clock stops after two million events" : "";
}

Value Play::saved() const {
  return played_tree(scenario(), story_.entries(), scenario().story->until, run_.registry());
}

Play::News Play::take_news() {
  return std::exchange(news_, {run_.columns().size(), story_.entries().size()});
}

}  // namespace ordain::explorer
