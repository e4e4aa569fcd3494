#include "sim/explore/counterexample/related_steps.h"

#include <algorithm>
#include <map>
#include <set>

#include "sim/check/named_call.h"
#include "sim/explore/counterexample/selector.h"
#include "sim/fault/fault_engine.h"

namespace ordain {
namespace {

using SubjectKey = std::pair<std::string_view, uint64_t>;  // {"term", 4}

// Returns the subject of a fact, or the keys of an operation.
std::vector<SubjectKey> subjects_of(const TraceEvent& event) {
  std::vector<SubjectKey> out;
  if (event.kind == EventKind::fact) {
    if (const auto subject = event.fact.subject()) out.emplace_back(subject->name, subject->value);
  } else if (const check::NamedCall* call = check::named_call(event.op)) {
    out.emplace_back("key", call->key.hash());
  } else if (event.op.body.is<Transaction>()) {
    for (const TransactionPart& part : event.op.body.as<Transaction>())
      out.emplace_back("key", part.key);
  } else if (event.kind == EventKind::operation) {
    out.emplace_back("key", event.op.key);
  }
  return out;
}

// The subjects and the nodes that a violation concerns.
class ViolationFocus {
 public:
  ViolationFocus(const Violation& violation, const GroupSpec& group,
                 const std::vector<TracedStep>& steps)
      : group_(violation.group), nodes_{violation.node, violation.subject.node} {
    if (violation.subject.fact.type != nullptr) {
      if (const auto subject = violation.subject.fact.subject())
        subjects_.emplace(subject->name, subject->value);
    }
    for (const TracedStep& step : steps) {
      for (const TraceEvent& event : step.effects) {
        if (is_witness(violation, event) || event.number == violation.event) add(event);
      }
    }
    if (violation.kind == ViolationKind::safety && violation.witnesses.empty())
      add_checked_facts(violation, group, steps);
  }

  bool concerns(const TraceEvent& event) const {
    if (event.kind == EventKind::fact && event.channel != group_) return false;
    const std::vector<SubjectKey> own = subjects_of(event);
    return std::any_of(own.begin(), own.end(),
                       [&](const SubjectKey& one) { return subjects_.contains(one); });
  }
  // Returns whether it concerns a result, such as a commit, that the violation contradicts.
  bool concerns_result(const TraceEvent& event) const {
    return results_.contains(subjects_of(event).front());
  }
  bool involves(NodeId node) const { return node.valid() && nodes_.contains(node); }
  const std::vector<const TraceEvent*>& events() const { return events_; }

 private:
  void add(const TraceEvent& event) {
    events_.push_back(&event);
    nodes_.insert(event.node);
    for (const SubjectKey& subject : subjects_of(event)) {
      subjects_.insert(subject);
      if (event.kind == EventKind::fact && event.fact.is_progress()) results_.insert(subject);
    }
  }

  // Without witnesses, the failing fact most likely contradicts the latest result, or one of its
  // node's latest reports, of a type that the property checks.
  void add_checked_facts(const Violation& violation, const GroupSpec& group,
                         const std::vector<TracedStep>& steps) {
    const std::unique_ptr<Property> property = violated_property(group, violation);
    std::map<uint64_t, const TraceEvent*> latest;
    for (const FactType* type : property ? property->facts() : std::vector<const FactType*>())
      latest[type->tag] = nullptr;
    for (const TracedStep& step : steps) {
      for (const TraceEvent& event : step.effects) {
        if (event.kind != EventKind::fact || event.channel != group_ ||
            event.number >= violation.event || !latest.contains(event.fact.type->tag))
          continue;
        if (event.fact.is_progress() ||
            (event.node == violation.node && !event.fact.is_bookkeeping()))
          latest[event.fact.type->tag] = &event;
      }
    }
    for (const auto& [tag, event] : latest) {
      if (event != nullptr) add(*event);
    }
  }

  uint16_t group_;
  std::set<SubjectKey> subjects_, results_;
  std::set<NodeId> nodes_;
  std::vector<const TraceEvent*> events_;
};

// Of equal reports, such as those of an entry's replicas, the first and the last are enough, and
// the last on a node of the evidence. Of the operations on one key, the last ones are.
void rate_related_events(const ViolationFocus& focus, std::vector<TracedStep>& steps) {
  constexpr size_t kMostRelated = 6;
  using Report = std::pair<TracedStep*, const TraceEvent*>;
  struct Reports {
    Report first, last, involved;
  };
  std::map<std::pair<uint64_t, decltype(Fact::words)>, Reports> by_topic;
  for (TracedStep& step : steps) {
    step.related_event.reset();
    for (const TraceEvent& event : step.effects) {
      const bool is_fact = event.kind == EventKind::fact;
      if (is_fact ? event.fact.is_bookkeeping() : !is_completion(event)) continue;
      if (step.repeats || !focus.concerns(event)) continue;
      const uint64_t type = is_fact ? event.fact.type->tag : subjects_of(event).front().second;
      Reports& reports = by_topic[{type, event.fact.words}];
      reports.last = {&step, &event};
      if (is_fact && reports.first.first == nullptr) reports.first = reports.last;
      if (focus.involves(event.node)) reports.involved = reports.last;
    }
  }
  std::map<std::pair<int, uint64_t>, TracedStep*, std::greater<>> ranked;  // by weight and event
  for (const auto& [topic, reports] : by_topic) {
    int weight = focus.concerns_result(*reports.last.second) ? 3 : 0;
    for (const auto& [step, event] : {reports.last, reports.involved, reports.first}) {
      ++weight;
      if (step != nullptr) ranked[{weight, event->number}] = step;
    }
  }
  size_t raised = 0;
  for (const auto& [rank, step] : ranked) {
    if (step->related_event || step->relevance == Relevance::witness) continue;
    if (++raised > kMostRelated) return;
    step->related_event = rank.second;
    step->raise_to(Relevance::suspect);
  }
}

// A mutant may take effect in hundreds of steps. Of those that handle one type of message or timer,
// one is explained: preferably on the violation's subject or nodes, or in its cycle, and else the
// latest. The mutant's first step is shown too.
void rate_mutant_steps(const ViolationFocus& focus, std::vector<TracedStep>& steps) {
  constexpr size_t kMostExplained = 3;
  std::map<std::pair<int, uint64_t>, TracedStep*, std::greater<>> ranked;  // by weight and index
  for (TracedStep& step : steps) {
    step.explains_mutant = false;
    if (!step.mutant) continue;
    step.raise_to(ranked.empty() ? Relevance::cause
                  : step.repeats ? Relevance::idle
                                 : Relevance::notable);
    const bool is_related =
        std::any_of(step.effects.begin(), step.effects.end(),
                    [&](const TraceEvent& event) { return focus.concerns(event); });
    const int weight = (is_related ? 4 : 0) + (step.in_cycle || step.is_witness ? 4 : 0) +
                       (step.repeats ? 0 : 2) + (focus.involves(step.mutant->node) ? 1 : 0);
    ranked[{weight, step.index}] = &step;
  }
  std::set<HandledInput> kinds;
  for (const auto& [rank, step] : ranked) {
    if (kinds.size() == kMostExplained) return;
    step->explains_mutant = kinds.insert(step->kind()).second;
    if (step->explains_mutant) step->raise_to(Relevance::witness);
  }
}

// If a goal waits for a client whose last operation has ended without success, that step decides.
void rate_giving_up(NodeId client, std::vector<TracedStep>& steps) {
  for (auto step = steps.rbegin(); step != steps.rend(); ++step) {
    for (auto event = step->effects.rbegin(); event != step->effects.rend(); ++event) {
      if (event->kind != EventKind::operation || event->node != client) continue;
      if (is_completion(*event) && event->op.phase != OpPhase::ok)
        step->raise_to(Relevance::witness);
      return;
    }
  }
}

// Returns the report in `step` that can have triggered the fault, or null.
const TraceEvent* trigger_in(const TracedStep& step, const TraceEvent& fault,
                             const Groups& groups) {
  const Trigger& trigger = *fault.note->trigger;
  for (const TraceEvent& event : step.effects) {
    if (event.kind == EventKind::fact && event.time + trigger.after_low <= fault.time &&
        event.fact.type == trigger.fact.type &&
        matches(trigger.fact, fact_of(event, groups), event.node))
      return &event;
  }
  return nullptr;
}

// Returns the step without which `step` makes no sense to a reader, or null.
TracedStep* prerequisite_of(const TracedStep& step, const Groups& groups,
                            std::vector<TracedStep>::reverse_iterator earlier,
                            const std::vector<TracedStep>::reverse_iterator& end) {
  const TraceEvent& event = step.trigger;
  const bool restarts = event.kind == EventKind::start && event.a > 0;
  const bool is_triggered = event.note && event.note->trigger && !event.note->ends;
  for (; (restarts || is_triggered) && earlier != end; ++earlier) {
    if (restarts) {
      if (earlier->trigger.node != event.node) continue;
      if (earlier->trigger.kind == EventKind::crash) return &*earlier;
      if (earlier->trigger.kind == EventKind::start) break;
    } else if (earlier->trigger.time + event.note->trigger->after_high < event.time) {
      break;
    } else if (const TraceEvent* report = trigger_in(*earlier, event, groups)) {
      earlier->related_event = report->number;
      return &*earlier;
    }
  }
  return nullptr;
}

}  // namespace

std::unique_ptr<Property> violated_property(const GroupSpec& group, const Violation& violation) {
  for (const auto& make : group.properties) {
    std::unique_ptr<Property> property = make();
    if (property->name() == violation.property) return property;
  }
  return nullptr;
}

std::vector<const TraceEvent*> evidence_events(const Violation& violation, const GroupSpec& group,
                                               const std::vector<TracedStep>& steps) {
  return ViolationFocus(violation, group, steps).events();
}

void rate_related_steps(const Violation& violation, const GroupSpec& group,
                        std::vector<TracedStep>& steps) {
  const ViolationFocus focus(violation, group, steps);
  rate_mutant_steps(focus, steps);
  rate_related_events(focus, steps);
  rate_giving_up(violation.subject.node, steps);
}

void rate_prerequisites(const Groups& groups, std::vector<TracedStep>& steps) {
  for (auto step = steps.rbegin(); step != steps.rend(); ++step) {
    step->prerequisite.reset();
    if (step->relevance == Relevance::idle) continue;
    TracedStep* needed = prerequisite_of(*step, groups, step + 1, steps.rend());
    if (needed == nullptr) continue;
    step->prerequisite = needed->index;
    // A fault that the mutant has triggered is part of its effect.
    if (needed->mutant && needed->relevance >= Relevance::cause) step->raise_to(Relevance::suspect);
    const auto above = static_cast<Relevance>(static_cast<uint8_t>(step->relevance) + 1);
    needed->raise_to(std::min(above, Relevance::witness));
  }
}

}  // namespace ordain
