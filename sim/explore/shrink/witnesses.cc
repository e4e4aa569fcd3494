#include "sim/explore/shrink/witnesses.h"

#include <algorithm>
#include <map>
#include <set>

#include "sim/base/interrupted.h"
#include "sim/explore/campaign/wire.h"
#include "sim/explore/campaign/worker_pool.h"
#include "sim/explore/counterexample/related_steps.h"
#include "sim/explore/shrink/repeating_turn.h"
#include "sim/platform/crash_guard.h"
#include "sim/platform/run_ahead.h"
#include "sim/run/export/names.h"
#include "sim/run/run.h"
#include "sim/run/run_bound.h"
#include "sim/run/undecided_label.h"

namespace ordain::shrinking {
namespace {

constexpr size_t kMostCheckedEvents = 50'000;
// Copies of the property get at most as many events as this many runs have. A short run counts as a
// longer one, because a property that needs every event takes quadratic work.
constexpr uint64_t kBudgetInRuns = 4, kShortestRun = 10'000;

struct Witnesses {
  std::vector<uint64_t> events{};
  EventRange cycle{};
};

class WitnessSearch {
 public:
  WitnessSearch(const Property& property, const Violation& violation, const Groups& groups)
      : property_(property), facts_(property.facts()), violation_(violation), groups_(groups) {}

  // Returns false if there are too many events.
  bool take(const TraceEvent& event) {
    if (event.kind == EventKind::byzantine) faulty_.insert(event.node);
    if (is_checked(event) && !faulty_.contains(event.node)) events_.push_back(event);
    return events_.size() <= kMostCheckedEvents;
  }

  // Later events are removed first: of two that prove the same, the earlier one is the origin.
  Witnesses search() const {
    Events kept;
    for (const TraceEvent& event : events_) kept.push_back(&event);
    if (!violates(kept)) return {};
    const uint64_t budget = kBudgetInRuns * std::max(violation_.event, kShortestRun);
    uint64_t work = 0;
    for (size_t chunk = kept.size(); chunk > 0; chunk = chunk == 1 ? 0 : (chunk + 1) / 2) {
      for (size_t end = kept.size(); end > 0; end -= std::min(end, chunk)) {
        Events rest = kept;
        const auto last = rest.begin() + static_cast<ptrdiff_t>(end);
        rest.erase(last - static_cast<ptrdiff_t>(std::min(end, chunk)), last);
        work += rest.size();
        if (work > budget) return {};
        if (violates(rest)) kept = std::move(rest);
      }
    }
    const EventRange cycle = property_.measures_time() ? keep_last_turn(kept) : EventRange{};
    return {latest_of_each_kind(kept), cycle};
  }

 private:
  using Events = std::vector<const TraceEvent*>;

  bool is_checked(const TraceEvent& event) const {
    if (event.kind == EventKind::fact) {
      return event.channel == violation_.group &&
             std::find(facts_.begin(), facts_.end(), event.fact.type) != facts_.end();
    }
    const bool is_wanted = event.kind == EventKind::start || event.kind == EventKind::crash ||
                           (event.kind == EventKind::operation && property_.wants_operations());
    return is_wanted && groups_.of(event.node) == violation_.group;
  }

  void feed(const TraceEvent& event, Property& property, Report& report) const {
    const uint16_t group = violation_.group;
    const FactEvent at{
        event.fact, groups_[group].inside(event.node), event.time, event.number, group, event.node};
    if (event.kind == EventKind::fact) return property.on_fact(at, report);
    if (event.kind == EventKind::operation) {
      return property.on_operation({event.op, at.node, at.time, at.event, group}, report);
    }
    const Lifecycle start = event.a > 0 ? Lifecycle::restarted : Lifecycle::started;
    property.on_lifecycle(at.node, event.kind == EventKind::crash ? Lifecycle::crashed : start, at,
                          report);
  }

  bool violates(const Events& events) const {
    bool same = false;
    try {
      platform::run_guarded([&] {
        Report report;
        report.speak_for(groups_, violation_.group);
        const std::unique_ptr<Property> property = property_.clone();
        for (const NodeId server : faulty_) {
          if (groups_.of(server) == violation_.group)
            property->on_byzantine(groups_[violation_.group].inside(server));
        }
        for (const TraceEvent* event : events) feed(*event, *property, report);
        if (report.violations().empty()) property->finish(report);
        for (const Violation& found : report.violations()) {
          const std::string& more = violation_.diagnosis;
          same = same || (found.event == violation_.event &&
                          found.reason + (more.empty() ? "" : "; ") + more == violation_.reason);
        }
      });
    } catch (const std::exception&) {
      return false;  // the property needs an event that was removed
    }
    return same;
  }

  // If the facts form a cycle, removes its earlier turns and returns the last one.
  static EventRange keep_last_turn(Events& events) {
    Events facts = events;
    std::erase_if(facts, [](const TraceEvent* event) { return event->kind != EventKind::fact; });
    std::vector<uint64_t> kinds;
    kinds.reserve(facts.size());
    for (const TraceEvent* event : facts) kinds.push_back(event->fact.type->tag);
    const std::vector<size_t> turn = last_turn(kinds);
    if (turn.empty()) return {};
    for (const size_t at : turn) {
      std::erase_if(events, [&](const TraceEvent* event) {
        return event != facts[at] && event->kind == EventKind::fact &&
               event->fact.type->tag == kinds[at];
      });
    }
    return {facts[turn.front()]->number, facts[turn.back()]->number + 1};
  }

  // A property that mirrors a log needs every entry, but the last ones stand for the others.
  static std::vector<uint64_t> latest_of_each_kind(const Events& events) {
    constexpr int kOfAKind = 4;
    std::map<std::pair<EventKind, uint64_t>, int> seen;
    std::vector<uint64_t> out;
    for (auto at = events.rbegin(); at != events.rend(); ++at) {
      const TraceEvent& event = **at;
      const uint64_t type = event.kind == EventKind::fact ? event.fact.type->tag : 0;
      if (++seen[{event.kind, type}] <= kOfAKind) out.insert(out.begin(), event.number);
    }
    return out;
  }

  const Property& property_;
  std::vector<const FactType*> facts_;
  const Violation& violation_;
  const Groups& groups_;
  std::vector<TraceEvent> events_;
  std::set<NodeId> faulty_;
};

Witnesses search_in_child(const WitnessSearch& search) {
  PoolTasks task;
  task.count = 1;
  task.work = [&](uint32_t) {
    WireWriter out;
    const Witnesses found = search.search();
    out.number(found.cycle.begin);
    out.number(found.cycle.end);
    out.list(found.events, [&](uint64_t event) { out.number(event); });
    return out.take();
  };
  Witnesses out;
  for (const WorkResult& result : run_forked(task, {.time = seconds(10)})) {
    if (result.end != WorkResult::End::answered) continue;
    WireReader in(result.answer);
    out.cycle = {in.number(), in.number()};
    in.list([&] { out.events.push_back(in.number()); });
  }
  return out;
}

}  // namespace

Violation with_witnesses(const RunSpec& spec, uint64_t seed, Violation violation,
                         const std::function<bool()>& stop) {
  if (violation.kind != ViolationKind::safety || !violation.witnesses.empty()) return violation;
  if (is_undecided_label(violation)) return violation;
  const std::unique_ptr<Property> property =
      violated_property(spec.groups[violation.group], violation);
  if (!property || dynamic_cast<const RunBound*>(property.get()) != nullptr) return violation;
  Run run(spec, seed, {.record_trace = true, .stop_at_violation = false});
  WitnessSearch search(*property, violation, run.world().groups());
  Trace& trace = run.world().trace();
  for (bool more = true;; more = run.step()) {
    for (const TraceEvent& event : trace.events()) {
      if (event.number <= violation.event && !search.take(event)) return violation;
    }
    if (!more || trace.count() > violation.event) break;
    if (platform::asks_to_stop(stop)) throw Interrupted{};
    trace.forget_events();
  }
  Witnesses found = search_in_child(search);
  violation.witnesses = std::move(found.events);
  violation.cycle = found.cycle;
  return violation;
}

}  // namespace ordain::shrinking
