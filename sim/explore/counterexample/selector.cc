#include "sim/explore/counterexample/selector.h"

#include <map>
#include <set>
#include <tuple>

#include "sim/check/named_call.h"
#include "sim/core/output.h"
#include "sim/explore/counterexample/evidence_steps.h"
#include "sim/explore/counterexample/idle_step_downs.h"
#include "sim/explore/counterexample/related_steps.h"
#include "sim/run/export/event_sentence.h"
#include "sim/run/export/event_text.h"
#include "sim/story/story.h"
#include "sim/world/liveness_stop.h"

namespace ordain {
namespace {

constexpr size_t kRecentOfServers = 3, kRecentInAll = 6;
constexpr size_t kSuspectsOfAKind = 3, kSuspectLosses = 2;
constexpr uint64_t kStepsOfLongRun = 60;

// Removes each time of day, such as 15:06:40.123.
std::string without_clock_times(std::string line) {
  for (size_t at = 0; (at = line.find_first_of("0123456789", at)) != line.npos;) {
    const std::string word = line.substr(at, line.find_first_not_of("0123456789:.,", at) - at);
    if (word.size() >= 8 && word[2] == ':' && word[5] == ':') {
      line.erase(at, word.size());
    } else {
      at += word.size();
    }
  }
  return line;
}

// Returns the facts of real servers that give a failure its context: the latest of each kind and
// server. Of the start-up only the leader counts, and only a leader can step down.
std::set<uint64_t> informative_facts(const std::vector<TracedStep>& steps) {
  std::map<std::pair<NodeId, std::string_view>, uint64_t> latest;
  IdleStepDowns idle;
  for (const TracedStep& step : steps) {
    const TraceEvent& event = step.trigger;
    if (idle.take(event) || event.kind != EventKind::fact) continue;
    const bool at_startup = step.number == 0 && steps.back().number > 0;
    if (!at_startup || IdleStepDowns::elects(event))
      latest[{event.node, event.fact.type->name}] = event.number;
  }
  std::set<uint64_t> out;
  for (const auto& [kind, event] : latest) out.insert(event);
  return out;
}

bool has_other_key(const TraceEvent& operation, const check::NamedCall* failing) {
  const check::NamedCall* call = check::named_call(operation.op);
  return call != nullptr && failing != nullptr && call->key != failing->key;
}

// Marks both sides of a race: the operations that a stall may have interrupted, and the first ones
// that began during it. Of many stalls, most are irrelevant. Returns whether it marks any.
bool mark_racing_operations(const check::NamedCall* failing, std::vector<TracedStep>& steps) {
  constexpr size_t kFewStalls = 4, kOnEachSide = 3;
  std::vector<const TraceEvent*> stalls;
  for (TracedStep& step : steps) {
    step.overlaps_stall = false;
    if (step.trigger.kind == EventKind::stall) stalls.push_back(&step.trigger);
  }
  if (stalls.size() > kFewStalls) return false;
  bool has_any = false;
  for (const TraceEvent* stall : stalls) {
    const Time end = stall->time + Duration{static_cast<int64_t>(stall->a)};
    size_t interrupted = 0, others = 0;
    for (TracedStep& step : steps) {
      const TraceEvent& event = step.trigger;
      if (!is_completion(event) || event.time < stall->time || step.invoked > end ||
          has_other_key(event, failing))
        continue;
      size_t& side = step.invoked <= stall->time && event.time >= end ? interrupted : others;
      if (++side <= kOnEachSide) has_any = step.overlaps_stall = true;
    }
  }
  return has_any;
}

// Real servers have no steps of their own, so each entry is one event. The last few different log
// lines give the context. So do the last operations on the failing key, unless the witnesses
// already contradict each other.
void rate_single_events(const Violation& violation, std::vector<TracedStep>& steps) {
  constexpr size_t kContext = 8, kShortContext = 3, kRecent = 4, kSuspectFaults = 20;
  const check::NamedCall* failing = check::named_call(steps.back().trigger.op);
  if (steps.back().trigger.number != violation.event) failing = nullptr;
  const bool has_proof = std::any_of(steps.begin(), steps.end() - 1, [](const TracedStep& step) {
    return step.is_witness && is_completion(step.trigger);
  });
  // A final read shows the damage of a race much later.
  const bool has_earlier_race =
      mark_racing_operations(failing, steps) && failing != nullptr && failing->is_final;
  const size_t most_operations = has_proof || has_earlier_race ? 0
                                 : failing != nullptr          ? kContext
                                                               : kShortContext;
  const size_t most_lines = failing != nullptr ? kShortContext : kContext;
  const std::set<uint64_t> facts = informative_facts(steps);
  size_t operations = 0, faults = 0, shown = 0;
  std::set<std::pair<NodeId, std::string>> logged, remarked;
  for (auto step = steps.rbegin(); step != steps.rend(); ++step) {
    const TraceEvent& event = step->trigger;
    bool matters = event.kind != EventKind::fact || facts.contains(event.number);
    if (event.kind == EventKind::operation) {
      matters = !has_other_key(event, failing) && ++operations <= most_operations;
    } else if (event.kind == EventKind::log && !is_notable_remark(event)) {
      const bool at_startup = failing != nullptr && step->number == 0;
      const std::string& line = event.payload.as<LogLine>().text;
      auto& lines = is_remark(event) ? remarked : logged;
      matters = !at_startup && lines.size() < most_lines &&
                lines.emplace(event.node, without_clock_times(line)).second;
    }
    step->relevance = !matters             ? Relevance::idle
                      : ++shown <= kRecent ? Relevance::recent
                                           : Relevance::notable;
    const bool loses_data =
        event.kind == EventKind::log && event.payload.as<LogLine>().remark == Remark::data_loss;
    if (loses_data || (is_notable(event) && event.kind != EventKind::phase)) {
      step->raise_to(++faults <= kSuspectFaults ? Relevance::suspect : Relevance::notable);
    }
    if (step->overlaps_stall) step->raise_to(Relevance::suspect);
    if (step->is_witness || event.number == violation.event) step->raise_to(Relevance::witness);
  }
}

bool reports_something(const TracedStep& step) {
  return std::any_of(step.effects.begin(), step.effects.end(),
                     [](const TraceEvent& event) { return event.kind != EventKind::deliver; });
}

bool is_buggify_remark(const TraceEvent& event) {
  return event.kind == EventKind::log && event.payload.as<LogLine>().remark == Remark::buggify;
}

void rate_by_content(const Groups& groups, const FactPhrases& phrases,
                     std::vector<TracedStep>& steps) {
  const auto has_sentence = [&](const TraceEvent& event) {
    return is_completion(event) || (event.kind == EventKind::fact && phrases.predicate &&
                                    !phrases.predicate(fact_of(event, groups)).empty());
  };
  std::set<HandledInput> in_cycle;
  for (TracedStep& step : steps) {
    const TraceEvent& trigger = step.trigger;
    step.missed.clear();
    step.relevance = step.repeats ? Relevance::idle : Relevance::routine;
    if (!step.repeats && std::any_of(step.effects.begin(), step.effects.end(), has_sentence)) {
      step.relevance = Relevance::notable;
    }
    // A program wakes up after each of its file changes and sends.
    const bool wakes = phrases.shows_messages && trigger.kind == EventKind::timer;
    const auto is_internal = [&](const TraceEvent& event) {
      return !step.sends && event.kind == EventKind::fact && event.fact.is_bookkeeping();
    };
    if (wakes && step.drops.empty() &&
        std::all_of(step.effects.begin(), step.effects.end(), is_internal))
      step.relevance = Relevance::idle;
    if (is_notable(trigger) || is_story_event(trigger) ||
        std::any_of(step.effects.begin(), step.effects.end(), is_story_event) ||
        std::any_of(step.effects.begin(), step.effects.end(), is_buggify_remark)) {
      step.raise_to(Relevance::fault);
    }
    if (step.in_cycle) {  // other nodes often take the same steps
      const bool is_first = in_cycle.insert(step.kind()).second;
      step.raise_to(is_first ? Relevance::cycle : Relevance::fault);
    }
    if (is_liveness_stop(trigger)) step.relevance = Relevance::idle;  // the healing names the node
    const bool heals = step.after_healing && trigger.kind == EventKind::phase;
    if (step.is_witness || heals) step.raise_to(Relevance::witness);
  }
}

// A timer whose messages never arrive is idle if it only repeats itself or invokes an operation, or
// if its node takes no further part. Without witnesses, any reported fact may be a part.
void rate_idle_timers(bool has_witnesses, std::vector<TracedStep>& steps) {
  const auto is_unheard = [](const TracedStep& step) {
    return step.trigger.kind == EventKind::timer && !step.is_received &&
           step.relevance <= Relevance::notable;
  };
  std::set<std::pair<NodeId, uint8_t>> fired;
  for (TracedStep& step : steps) {
    if (!is_unheard(step) || !step.sends || reports_something(step)) continue;
    if (!fired.emplace(step.trigger.node, step.trigger.detail).second) {
      step.relevance = Relevance::idle;
    }
  }
  std::set<NodeId> act_later;
  for (auto step = steps.rbegin(); step != steps.rend(); ++step) {
    const bool only_invokes = step->effects.size() == 1 &&
                              step->effects[0].kind == EventKind::operation &&
                              !is_completion(step->effects[0]);
    if (is_unheard(*step) && (only_invokes || !act_later.contains(step->trigger.node)) &&
        (has_witnesses || !reports_something(*step))) {
      step->relevance = Relevance::idle;
    } else {
      act_later.insert(step->trigger.node);
    }
  }
}

// Raises the last steps, and the latest late messages and faults. For a liveness violation these
// are the last ones before healing. Clients only pass on what servers did, so their steps do not
// count towards the last ones. With `losses`, it also raises the latest lost messages.
void rate_latest(const Groups& groups, bool losses, std::vector<TracedStep>& steps) {
  const bool is_short = steps.back().number <= kRecentInAll;
  size_t servers = 0, all = 0, out_of_order = 0, timed_out = 0, faults = 0, lost = 0;
  for (auto step = steps.rbegin(); step != steps.rend(); ++step) {
    const bool is_fault = step->numbered && is_notable(step->trigger);
    if (step->relevance == Relevance::idle || (step->after_healing && !is_fault)) continue;
    if (is_short || (servers < kRecentOfServers && all < kRecentInAll)) {
      step->raise_to(Relevance::recent);
    }
    if (step->numbered && groups.is_server(step->trigger.node)) ++servers;
    if (step->numbered) ++all;
    size_t rank = kSuspectsOfAKind + 1;
    if (step->journey.is_out_of_order()) {
      rank = ++out_of_order;
    } else if (step->is_late) {
      rank = ++timed_out + out_of_order;
    } else if (is_fault) {
      rank = ++faults;
    } else if (losses && !step->drops.empty() && ++lost <= kSuspectsOfAKind) {
      step->raise_to(Relevance::recent);
    }
    if (rank <= kSuspectsOfAKind) step->raise_to(Relevance::suspect);
  }
}

// Raises the latest steps with a lost or undelivered message whose receiver went on without it.
// A story may expect a receiver to act, so its failure also shows the losses of a silent one.
void rate_losses(bool of_story, std::vector<TracedStep>& steps) {
  std::set<NodeId> act_later;
  size_t raised = 0;
  for (auto step = steps.rbegin(); step != steps.rend() && raised < kSuspectLosses; ++step) {
    if (step->relevance == Relevance::idle && !step->loses_after_healing) continue;
    // A heartbeat that nothing waits for is often still in flight.
    const bool is_routine = step->trigger.kind != EventKind::deliver && !reports_something(*step);
    for (const TraceEvent& drop : step->drops) {
      if (is_routine && drop.kind == EventKind::send) continue;
      if (step->loses_after_healing || act_later.contains(drop.node) ||
          (of_story && is_lost_by_its_link(drop)))
        step->missed.push_back(drop);
    }
    if (!step->missed.empty()) {
      step->raise_to(Relevance::suspect);
      ++raised;
    }
    if (step->numbered && !is_notable(step->trigger)) act_later.insert(step->trigger.node);
  }
}

// Raises the first steps after healing and the first request, which show how the cycle is entered.
void rate_first_after_healing(const Groups& groups, std::vector<TracedStep>& steps) {
  constexpr size_t kFirstSteps = 3;
  size_t all = 0, requests = 0;
  for (TracedStep& step : steps) {
    if (step.in_cycle) return;
    const TraceEvent& trigger = step.trigger;
    if (!step.after_healing || !step.numbered || is_notable(trigger)) continue;
    const bool is_request = trigger.kind == EventKind::deliver && !groups.is_server(trigger.peer);
    if (++all <= kFirstSteps) step.raise_to(Relevance::recent);
    if (is_request && ++requests == 1) step.raise_to(Relevance::recent);
  }
}

// Raises the last steps of the node that has broken an eventual invariant. They stand for the other
// ordinary steps after healing.
void rate_steps_before_relapse(std::vector<TracedStep>& steps) {
  constexpr size_t kShownSteps = 8;
  NodeId node;
  size_t shown = 0;
  for (auto step = steps.rbegin(); step != steps.rend() && step->after_healing; ++step) {
    if (step->is_witness) node = step->trigger.node;
    if (step->relevance == Relevance::routine) step->relevance = Relevance::idle;
    if (step->numbered && step->trigger.node == node && ++shown <= kShownSteps)
      step->raise_to(Relevance::cause);
  }
}

// Raises the chain of messages and writes that ends at the last step.
void rate_causes(std::vector<TracedStep>& steps) {
  constexpr size_t kLongestChain = 4;
  uint64_t wanted = steps.back().number;
  size_t length = 0;
  for (auto step = steps.rbegin(); step != steps.rend() && length < kLongestChain; ++step) {
    if (!step->numbered || step->number != wanted) continue;
    step->raise_to(Relevance::cause);
    wanted = step->caused_by;
    ++length;
  }
}

// In a long run, most late messages, losses and faults are unrelated to the violation. Its context
// is the latest few facts and faults of each kind, above all on the nodes of the witnesses.
void rate_context(const Groups& groups, const FactPhrases& phrases,
                  std::vector<TracedStep>& steps) {
  constexpr size_t kOfAKind = 2;
  std::set<NodeId> involved;
  for (const TracedStep& step : steps) {
    if (step.relevance >= Relevance::cause) involved.insert(step.trigger.node);
  }
  std::map<std::tuple<EventKind, const FactType*, bool>, size_t> seen;
  const auto rating = [&](const TraceEvent& event) {
    const EventKind kind = event.kind;
    bool is_major = kind == EventKind::crash || kind == EventKind::start ||
                    kind == EventKind::partition || kind == EventKind::heal ||
                    kind == EventKind::pause || kind == EventKind::resume || is_wipe(event) ||
                    is_story_event(event);
    if (kind == EventKind::fact) {
      const FactEvent fact = fact_of(event, groups);
      if (!phrases.predicate || phrases.predicate(fact).empty()) return Relevance::routine;
      is_major = phrases.is_milestone && phrases.is_milestone(fact);
    } else if (!is_major && !is_notable(event) && !is_completion(event)) {
      return Relevance::routine;
    }
    const bool is_near = !event.node.valid() || involved.contains(event.node);
    const bool is_minor_fault =
        kind == EventKind::link || kind == EventKind::disk_fault || kind == EventKind::clock;
    if (is_minor_fault && !is_major && (!is_near || !event.note || event.note->ends))
      return Relevance::routine;
    const size_t rank = ++seen[{kind, event.fact.type, is_near}];
    if (rank > (is_major && (is_near || kind == EventKind::fact) ? kOfAKind : 1))
      return Relevance::routine;
    if (!is_major)
      return is_near && kind == EventKind::fact ? Relevance::fault : Relevance::notable;
    return is_near && rank == 1 ? Relevance::recent : Relevance::fault;
  };
  for (auto step = steps.rbegin(); step != steps.rend(); ++step) {
    if (step->after_healing || !step->missed.empty()) continue;
    Relevance best = step->first_call == 0 ? Relevance::routine : rating(step->trigger);
    for (const TraceEvent& event : step->effects) best = std::max(best, rating(event));
    if (step->relevance != Relevance::idle && step->relevance < Relevance::cause)
      step->relevance = best;
  }
}

// Raises the last replies that a service has given to a node before its part in the evidence, if
// Ordain explains them, as it does a stale one.
void rate_explained_replies(const Groups& groups, std::vector<TracedStep>& steps) {
  constexpr size_t kRepliesOfWitness = 2;
  std::map<NodeId, size_t> wanted;
  for (auto step = steps.rbegin(); step != steps.rend(); ++step) {
    const TraceEvent& trigger = step->trigger;
    const bool receives = trigger.kind == EventKind::deliver;
    if (step->is_witness || step == steps.rbegin()) {
      wanted[trigger.node] = kRepliesOfWitness;
      if (receives) wanted[trigger.peer] = kRepliesOfWitness;
    }
    if (!receives || groups.is_server(trigger.node) || wanted[trigger.peer] == 0 ||
        std::none_of(step->effects.begin(), step->effects.end(), is_remark))
      continue;
    --wanted[trigger.peer];
    step->raise_to(Relevance::witness);
  }
}

// A step of whose writes a crash keeps only some is as relevant as that crash.
void rate_interrupted_writes(std::vector<TracedStep>& steps) {
  std::map<uint64_t, Relevance> writers;  // by number
  for (auto step = steps.rbegin(); step != steps.rend(); ++step) {
    if (!step->numbered) continue;
    if (const auto found = writers.find(step->number); found != writers.end())
      step->raise_to(found->second);
    if (step->trigger.kind == EventKind::crash)
      writers.emplace(step->caused_by, std::min(step->relevance, Relevance::cause));
  }
}

}  // namespace

bool is_notable_remark(const TraceEvent& event) {
  if (event.kind != EventKind::log) return false;
  const Remark remark = event.payload.as<LogLine>().remark;
  return remark == Remark::refusal || remark == Remark::data_loss || remark == Remark::buggify;
}

bool is_remark(const TraceEvent& event) {
  return event.kind == EventKind::log && event.payload.as<LogLine>().remark != Remark::none;
}

void rate_steps(const Violation& violation, const GroupSpec& group, const Groups& groups,
                const FactPhrases& phrases, std::vector<TracedStep>& steps) {
  if (steps.empty()) return;
  if (phrases.hides_packets) {
    rate_single_events(violation, steps);
    return rate_last_crash(groups, steps);
  }
  rate_by_content(groups, phrases, steps);
  const auto is_in_cycle = [](const TracedStep& step) {
    return step.in_cycle && step.after_healing;
  };
  const bool has_relapse =
      violation.kind == ViolationKind::liveness && !violation.witnesses.empty();
  if (!has_relapse && std::none_of(steps.begin(), steps.end(), is_in_cycle)) {
    steps.back().raise_to(Relevance::witness);
  }
  rate_idle_timers(!violation.witnesses.empty(), steps);
  const bool is_long = !phrases.shows_messages &&
                       std::any_of(steps.begin(), steps.end(), [](const TracedStep& step) {
                         return !step.after_healing && step.number > kStepsOfLongRun;
                       });
  const bool has_causes = violation.kind != ViolationKind::liveness && !phrases.shows_messages;
  if (has_causes) rate_causes(steps);
  if (!has_causes || !is_long) {
    rate_latest(groups, phrases.shows_messages, steps);
    rate_losses(violation.property == kStoryProperty, steps);
    has_relapse ? rate_steps_before_relapse(steps) : rate_first_after_healing(groups, steps);
  }
  if (is_long) rate_context(groups, phrases, steps);
  if (violation.kind != ViolationKind::liveness) {
    rate_last_crash(groups, steps);
    rate_sources_of_evidence(groups, steps);
  }
  rate_lies(steps);
  const bool misses_deadline = violation.kind == ViolationKind::safety && !violation.cycle.empty();
  rate_related_steps(violation, group, steps);
  for (TracedStep& step : steps) {  // the cycle explains a missed deadline; the last steps do not
    if (misses_deadline && step.relevance != Relevance::witness && !is_notable(step.trigger))
      step.relevance = Relevance::idle;
  }
  if (phrases.shows_messages) rate_explained_replies(groups, steps);
  rate_prerequisites(groups, steps);
  if (!phrases.shows_messages && !misses_deadline) rate_interrupted_writes(steps);
}

std::vector<TraceEvent> select_events(const Violation& violation,
                                      const std::deque<TraceEvent>& events) {
  std::vector<TracedStep> steps;
  uint64_t operations = 0;
  for (const TraceEvent& event : events) {
    if (event.number > violation.event) break;
    TracedStep& step = steps.emplace_back();
    step.trigger = event;
    step.number = operations += is_completion(event) ? 1 : 0;
    step.is_witness = is_witness(violation, event);
  }
  if (!steps.empty()) rate_single_events(violation, steps);
  std::vector<TraceEvent> out;
  for (const TracedStep& step : steps) {
    if (step.relevance != Relevance::idle) out.push_back(step.trigger);
  }
  return out;
}

}  // namespace ordain
