#include "sim/explore/record/violation_causes.h"

#include <algorithm>
#include <climits>
#include <map>
#include <tuple>
#include <utility>

#include "sim/base/text.h"
#include "sim/explore/counterexample/selector.h"
#include "sim/explore/counterexample/step_wording.h"
#include "sim/explore/record/key_events.h"
#include "sim/explore/record/subjects.h"

namespace ordain {
namespace {

constexpr size_t kMostCauses = 8, kLongestCause = 160;

// The points that add up to the relevance of an event.
constexpr int kNamedNode = 2, kFaultOrMilestone = 3, kFaultOnNamedNode = 3, kFirstOfItsKind = 1,
              kInCausalPast = 1, kFrequentFact = -1, kWithoutSentence = -9, kOtherGroup = -3,
              kRepeatedTopic = -3, kLeastRelevance = 2, kWitness = 20;

// Returns, for each event, whether it happened before the violation (Lamport 1978).
std::vector<bool> causal_past_of(const Violation& violation,
                                 const std::deque<ViolationCauses::SteppedEvent>& window) {
  std::vector<bool> out(window.size());
  std::set<NodeId> nodes{violation.node, kNoNode};
  std::set<std::tuple<NodeId, NodeId, uint64_t>> received;
  for (size_t i = window.size(); i-- > 0;) {
    const TraceEvent& event = window[i].event;
    if (event.number > violation.event) continue;
    if (event.kind == EventKind::send && received.erase({event.node, event.peer, event.a}) > 0)
      nodes.insert(event.node);
    out[i] = !violation.node.valid() || nodes.contains(event.node);
    if (out[i] && event.kind == EventKind::deliver)
      received.insert({event.peer, event.node, event.a});
  }
  return out;
}

struct KeyCandidate {
  KeyEvent event;
  std::string topic;  // a second event of one topic adds less
  int relevance = 0;
  bool may_stand_alone = true;  // false: it is shown only for a mutant's step
  bool is_fault = false;
};

// Gives each event of the window a sentence and a relevance.
class KeyCandidates {
 public:
  KeyCandidates(const Names& names, const Narrator& narrator, const Violation& violation,
                ViolationSubjects subjects)
      : names_(names), violation_(violation), narrator_(narrator), subjects_(std::move(subjects)) {}

  void take(const TraceEvent& event, uint32_t step, bool in_past, bool in_mutant_step) {
    const bool begins_step = std::exchange(step_, step) != step;
    if ((event.kind == EventKind::send || event.kind == EventKind::deliver) && !event.payload)
      return;
    const bool is_fact = event.kind == EventKind::fact;
    const bool explains_mutant = in_mutant_step && (begins_step || is_fact);
    const bool witnesses = is_witness(violation_, event);
    const int about = subjects_.points(event);
    const bool is_wanted = explains_mutant || witnesses || (is_fact && about > 0);
    std::optional<TimelineEntry> entry =
        narrator_.entry(event, is_wanted ? Importance::detail : Importance::routine);
    if (!entry || (event.kind == EventKind::deliver && !explains_mutant)) return;

    int relevance = (in_past ? kInCausalPast : 0) + (witnesses ? kWitness : 0);
    if (is_fact && entry->importance == Importance::detail) {
      const std::string predicate = detail_predicate(event, names_);
      entry->text =
          predicate.empty() ? without_hashes(entry->text) : name(event.node) + " " + predicate;
      const bool is_bookkeeping = event.fact.is_bookkeeping() || event.fact.is_progress();
      relevance += predicate.empty() || is_bookkeeping ? kWithoutSentence : kFrequentFact;
    }
    KeyCandidate out{key_event_of(*entry, step),
                     is_fact ? std::string(entry->topic) : std::string(enum_name(event.kind)),
                     relevance + about + place_points(*entry),
                     is_fact || entry->importance > Importance::routine || about > 0};
    out.is_fault = is_turn(*entry) && !is_fact && event.kind != EventKind::phase;
    if (event.kind == EventKind::deliver) out.may_stand_alone = false;
    if (is_fact && about > 0 && !in_mutant_step && !witnesses) note_repetition(out);
    all.push_back(std::move(out));
  }

  std::vector<KeyCandidate> all;

 private:
  std::string name(NodeId node) const { return names_.node(node); }

  static std::string without_hashes(std::string text) {
    for (size_t at = 0; (at = text.find("hash=")) != std::string::npos;) {
      const size_t begin = text.rfind(' ', at);
      text.erase(begin, text.find(' ', at) - begin);
    }
    return text;
  }

  // Returns whether the entry is a fault, a milestone or a new phase.
  static bool is_turn(const TimelineEntry& entry) {
    const bool is_routine = is_recovery(entry.kind) || entry.topic == kLivenessStopTopic;
    return entry.importance == Importance::major && !is_routine;
  }

  int place_points(const TimelineEntry& entry) const {
    int points = is_turn(entry) ? kFaultOrMilestone : 0;
    if (!entry.node.valid()) return points;
    if (subjects_.involves(entry.node)) {
      points += kNamedNode + (points > 0 && entry.kind != EventKind::fact ? kFaultOnNamedNode : 0);
    }
    return points + (names_.groups().of(entry.node) == violation_.group ? 0 : kOtherGroup);
  }

  // Of the nodes that report one fact, such as the replicas of an entry, the first and the last
  // are enough.
  void note_repetition(KeyCandidate& candidate) {
    const std::string node = name(candidate.event.node);
    Reports& reports = reports_[candidate.event.text.substr(node.size())];
    if (std::find(reports.nodes.begin(), reports.nodes.end(), node) != reports.nodes.end()) return;
    if (reports.nodes.empty()) {
      candidate.relevance += kFirstOfItsKind;
    } else {
      if (reports.nodes.size() > 1) all[reports.latest].may_stand_alone = false;
      candidate.event.text += ", as " + shortened(join(reports.nodes, ", "), 40) + " did";
      candidate.topic += " again";
    }
    reports.nodes.push_back(node);
    reports.latest = all.size();
  }

  struct Reports {
    std::vector<std::string> nodes;
    size_t latest = 0;  // in `all`
  };
  const Names& names_;
  const Violation& violation_;
  const Narrator& narrator_;
  ViolationSubjects subjects_;
  std::map<std::string, Reports> reports_;  // by the sentence after the node's name
  std::optional<uint32_t> step_;
};

ViolationSubjects find_subjects(const RunSpec& spec, const Narrator& narrator,
                                const Violation& violation,
                                const std::deque<ViolationCauses::SteppedEvent>& window,
                                const std::set<uint32_t>& mutant_steps) {
  std::set<std::string_view> types;
  for (const auto& make : spec.groups[violation.group].properties) {
    const std::unique_ptr<Property> property = make();
    if (property->name() != violation.property) continue;
    for (const FactType* type : property->facts()) types.insert(type->name);
  }
  std::vector<TraceEvent> checked;
  TraceEvent clue;  // a mutant's last fact with a sentence, or else the last of the weightiest
  const BlockedFacts& edges = spec.groups[violation.group].blocked;
  std::map<std::pair<uint64_t, NodeId>, const TraceEvent*> blocked;
  std::pair best(false, Importance::detail);
  for (const auto& [event, step] : window) {
    if (event.number > violation.event) break;
    if (is_completion(event)) checked.push_back(event);
    if (event.kind != EventKind::fact || event.channel != violation.group) continue;
    const Fact& fact = event.fact;
    if (fact.type->tag == edges.begin.tag)
      blocked[{fact.words[edges.begin.subject], event.node}] = &event;
    if (fact.type->tag == edges.end.tag) blocked.erase({fact.words[edges.end.subject], event.node});
    if (types.contains(event.fact.type->name)) checked.push_back(event);
    const std::optional<TimelineEntry> entry = narrator.entry(event, Importance::notable);
    if (!entry || std::pair(mutant_steps.contains(step), entry->importance) < best) continue;
    best = {mutant_steps.contains(step), entry->importance};
    clue = event;
  }
  if (violation.kind == ViolationKind::liveness && !blocked.empty())
    clue = *blocked.begin()->second;
  return {violation, checked, clue.kind == EventKind::fact ? &clue : nullptr};
}

// Returns the most relevant candidate that `fits`, and the latest of equal ones, or null.
template <class Fits>
const KeyCandidate* most_relevant(const std::vector<KeyCandidate>& candidates, const Fits& fits) {
  const KeyCandidate* best = nullptr;
  for (const KeyCandidate& one : candidates) {
    if ((best == nullptr || one.relevance >= best->relevance) && fits(one)) best = &one;
  }
  return best;
}

}  // namespace

void ViolationCauses::take(const TraceEvent& event, uint32_t step) {
  window_.push_back({event, step});
  if (window_.size() > kWindow) window_.pop_front();
}

std::vector<KeyEvent> ViolationCauses::find(const Violation& violation,
                                            const std::set<uint32_t>& mutant_steps) const {
  KeyCandidates candidates(names_, narrator_, violation,
                           find_subjects(spec_, narrator_, violation, window_, mutant_steps));
  const std::vector<bool> past = causal_past_of(violation, window_);
  size_t index = 0;
  uint32_t last_step = 0;
  for (const auto& [event, step] : window_) {
    if (event.number > violation.event) break;
    candidates.take(event, step, past[index++], mutant_steps.contains(step));
    last_step = step;
  }

  std::vector<KeyEvent> out;
  std::set<uint32_t> shown_steps{last_step};
  const auto show = [&](const KeyCandidate& chosen) {
    out.push_back(chosen.event);
    shown_steps.insert(chosen.event.step);
    int shown = 1;
    // If a step loses two workers, either may be the cause.
    for (const KeyCandidate& other : candidates.all) {
      if (&other == &chosen || other.topic != chosen.topic ||
          other.event.step != chosen.event.step ||
          out.back().text.size() + other.event.text.size() >= kLongestCause)
        continue;
      out.back().text += "; " + other.event.text;
      ++shown;
    }
    for (KeyCandidate& other : candidates.all) {
      if (other.topic == chosen.topic) other.relevance += shown * kRepeatedTopic;
    }
  };
  // A second faulty step is shown only if it concerns the violation's first subject.
  for (const int least : {INT_MIN, ViolationSubjects::kMain}) {
    const KeyCandidate* cause = most_relevant(candidates.all, [&](const KeyCandidate& one) {
      return mutant_steps.contains(one.event.step) && one.relevance >= least &&
             (out.empty() || !shown_steps.contains(one.event.step));
    });
    if (cause == nullptr) break;
    show(*cause);
    out.back().text += " (the mutant takes effect here)";
  }
  // Facts share more subjects than faults do, and must not displace all of them.
  const KeyCandidate* fault = most_relevant(candidates.all, [&](const KeyCandidate& one) {
    return one.is_fault && one.relevance >= kLeastRelevance &&
           !shown_steps.contains(one.event.step);
  });
  if (fault != nullptr) show(*fault);
  while (out.size() < kMostCauses) {
    const KeyCandidate* next = most_relevant(candidates.all, [&](const KeyCandidate& one) {
      return one.may_stand_alone && one.relevance >= kLeastRelevance &&
             !shown_steps.contains(one.event.step);
    });
    if (next == nullptr) break;
    show(*next);
  }
  std::sort(out.begin(), out.end(),
            [](const KeyEvent& a, const KeyEvent& b) { return a.at.event < b.at.event; });
  return out;
}

}  // namespace ordain
