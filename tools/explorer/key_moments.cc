#include "tools/explorer/key_moments.h"

#include <algorithm>
#include <climits>
#include <functional>
#include <map>
#include <set>
#include <utility>

#include "sim/base/text.h"
#include "sim/explore/counterexample/selector.h"
#include "sim/run/export/event_text.h"
#include "tools/api/run_steps.h"
#include "tools/explorer/subjects.h"

namespace ordain::explorer {
namespace {

constexpr size_t kMostKeyMoments = 8;          // besides the violation
constexpr uint64_t kKeyEventWindow = 100'000;  // events before the violation

// The points that make up an event's relevance.
constexpr int kNamedNode = 2, kFaultOrMilestone = 3, kFaultOnNamedNode = 3, kFirstOfItsKind = 1,
              kInCausalPast = 1, kFrequentFact = -1, kWithoutSentence = -9, kOtherGroup = -3,
              kRepeatedTopic = -3, kLeastRelevance = 2, kWitness = 20;

// Returns, for each event from `first` to `last`, whether it happened before `last`.
std::vector<bool> causal_past_of(const EventColumns& events, uint64_t first, uint64_t last) {
  // A violation without a node, such as a missed goal, follows everything.
  std::vector<bool> node_is_past(0x10000, events.nodes()[last] == EventColumns::kNobody);
  std::vector<bool> out(last + 1 - first);
  node_is_past[events.nodes()[last]] = true;
  for (uint64_t at = last + 1; at-- > first;) {
    const uint16_t node = events.nodes()[at];
    if (out[at - first]) node_is_past[node] = true;
    if (!node_is_past[node] && node != EventColumns::kNobody) continue;
    out[at - first] = true;
    const uint32_t send = events.pairs()[at];
    const bool arrives = static_cast<EventKind>(events.kinds()[at]) == EventKind::deliver;
    if (arrives && send != MessageFates::kNone && send >= first) out[send - first] = true;
  }
  return out;
}

// Timelines omit these facts of Raft and of students' programs, because they are frequent.
std::string frequent_fact_predicate(const TraceEvent& event, const Names& names) {
  const FactType& type = *event.fact.type;
  const auto is = [&](std::string_view name, std::string_view first, std::string_view second) {
    return type.name == name && type.field_names[0] == first &&
           (second.empty() || type.field_names[1] == second);
  };
  const std::string number = std::to_string(event.fact.words[0]);
  if (is("appended", "index", "term")) {
    return "appends entry " + number + " of term " + std::to_string(event.fact.words[1]);
  }
  if (!is("voted", "term", "candidate")) return "";
  const std::string fields = unnamed_event_text(event, names);
  return "votes for " + fields.substr(fields.rfind('=') + 1) + " in term " + number;
}

struct KeyCandidate {
  Moment moment;
  std::string topic;  // a second event of one topic adds less
  int relevance = 0;
  bool may_stand_alone = true;  // false: it is shown only for a mutant's step
  bool is_fault = false;
};

// Gives each event of the window a sentence and a relevance.
class KeyCandidates {
 public:
  KeyCandidates(const OpenedRun& run, const Violation& violation, ViolationSubjects subjects)
      : run_(run),
        violation_(violation),
        narrator_(run.names(), run.phrases()),
        subjects_(std::move(subjects)) {}

  void take(const TraceEvent& event, uint32_t step, bool in_past, bool in_mutant_step) {
    const bool begins_step = std::exchange(step_, step) != step;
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
      const std::string predicate = frequent_fact_predicate(event, run_.names());
      entry->text =
          predicate.empty() ? without_hashes(entry->text) : name(event.node) + " " + predicate;
      relevance += predicate.empty() ? kWithoutSentence : kFrequentFact;
    }
    KeyCandidate out{
        run_.narrator()
            .moment(event, step)
            .value_or(Moment{event.number, step, event.time, event.node, enum_name(event.kind),
                             is_fact ? entry->topic : "", entry->text, "", 2}),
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
  std::string name(NodeId node) const { return run_.names().node(node); }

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
    return points + (run_.names().groups().of(entry.node) == violation_.group ? 0 : kOtherGroup);
  }

  // Of the nodes that report one fact, such as the replicas of an entry, the first and the last
  // are enough.
  void note_repetition(KeyCandidate& candidate) {
    const std::string node = name(candidate.moment.node);
    Reports& reports = reports_[candidate.moment.text.substr(node.size())];
    if (std::find(reports.nodes.begin(), reports.nodes.end(), node) != reports.nodes.end()) return;
    if (reports.nodes.empty()) {
      candidate.relevance += kFirstOfItsKind;
    } else {
      if (reports.nodes.size() > 1) all[reports.latest].may_stand_alone = false;
      candidate.moment.text += ", as " + shortened(join(reports.nodes, ", "), 40) + " did";
      candidate.topic += " again";
    }
    reports.nodes.push_back(node);
    reports.latest = all.size();
  }

  struct Reports {
    std::vector<std::string> nodes;
    size_t latest = 0;  // in `all`
  };
  const OpenedRun& run_;
  const Violation& violation_;
  ordain::Narrator narrator_;
  ViolationSubjects subjects_;
  std::map<std::string, Reports> reports_;  // by the sentence after the node's name
  std::optional<uint32_t> step_;
};

// This simulates the run twice more, so a long run does without it.
std::set<uint32_t> mutant_steps_of(const OpenedRun& run, const Violation& violation) {
  std::set<uint32_t> out;
  if (violation.event > kKeyEventWindow) return out;
  for (const api::MutantActivity& activity : api::find_mutant_activity(
           run.registry(), run.scenario(), run.spec(), run.seed(), violation.time)) {
    for (const PlantedStep& planted : activity.steps) out.insert(planted.step);
  }
  return out;
}

void for_each_event(OpenedRun& run, uint64_t first, uint64_t last,
                    const std::function<void(const TraceEvent&, uint32_t step)>& visit) {
  run.timeline().replay(run.step_of(first), run.step_of(last),
                        [&](const World& world, uint32_t step) {
                          for (const TraceEvent& event : world.trace().events()) {
                            if (event.number >= first && event.number <= last) visit(event, step);
                          }
                        });
}

ViolationSubjects find_subjects(OpenedRun& run, const Violation& violation, uint64_t first,
                                uint64_t last, const std::set<uint32_t>& mutant_steps) {
  std::set<std::string_view> types;
  for (const auto& make : run.spec().groups[violation.group].properties) {
    const std::unique_ptr<Property> property = make();
    if (property->name() != violation.property) continue;
    for (const FactType* type : property->facts()) types.insert(type->name);
  }
  std::vector<TraceEvent> checked;
  TraceEvent clue;  // a mutant's last fact with a sentence, or else the last of the weightiest
  std::pair<bool, int> best;
  for_each_event(run, first, last, [&](const TraceEvent& event, uint32_t step) {
    if (is_completion(event)) checked.push_back(event);
    if (event.kind != EventKind::fact || event.channel != violation.group) return;
    if (types.contains(event.fact.type->name)) checked.push_back(event);
    const std::optional<Moment> moment = run.narrator().moment(event, step);
    if (!moment || std::pair(mutant_steps.contains(step), moment->weight) < best) return;
    best = {mutant_steps.contains(step), moment->weight};
    clue = event;
  });
  return {violation, checked, best.second > 0 ? &clue : nullptr};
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

std::vector<Moment> key_moments(OpenedRun& run, const Violation& violation) {
  const uint64_t last = std::min<uint64_t>(violation.event, run.columns().size() - 1);
  const uint64_t first = last - std::min(last, kKeyEventWindow);
  const std::vector<bool> past = causal_past_of(run.columns(), first, last);
  const std::set<uint32_t> mutant_steps = mutant_steps_of(run, violation);
  KeyCandidates candidates(run, violation,
                           find_subjects(run, violation, first, last, mutant_steps));
  for_each_event(run, first, last, [&](const TraceEvent& event, uint32_t step) {
    candidates.take(event, step, past[event.number - first], mutant_steps.contains(step));
  });

  std::vector<Moment> out;
  std::set<uint32_t> shown_steps{run.step_of(violation.event)};  // each has one marker
  const auto show = [&](const KeyCandidate& chosen) {
    out.push_back(chosen.moment);
    shown_steps.insert(chosen.moment.step);
    for (KeyCandidate& other : candidates.all) {
      if (other.topic == chosen.topic) other.relevance += kRepeatedTopic;
    }
  };
  // A second faulty step is shown only if it concerns the violation's first subject.
  for (const int least : {INT_MIN, ViolationSubjects::kMain}) {
    const KeyCandidate* cause = most_relevant(candidates.all, [&](const KeyCandidate& one) {
      return mutant_steps.contains(one.moment.step) && one.relevance >= least &&
             (out.empty() || !shown_steps.contains(one.moment.step));
    });
    if (cause == nullptr) break;
    show(*cause);
    out.back().text += " (the mutant takes effect here)";
  }
  // Facts share more subjects than faults do, and must not displace all of them.
  const KeyCandidate* fault = most_relevant(candidates.all, [&](const KeyCandidate& one) {
    return one.is_fault && one.relevance >= kLeastRelevance &&
           !shown_steps.contains(one.moment.step);
  });
  if (fault != nullptr) show(*fault);
  while (out.size() < kMostKeyMoments) {
    const KeyCandidate* next = most_relevant(candidates.all, [&](const KeyCandidate& one) {
      return one.may_stand_alone && one.relevance >= kLeastRelevance &&
             !shown_steps.contains(one.moment.step);
    });
    if (next == nullptr) break;
    show(*next);
  }
  std::sort(out.begin(), out.end(),
            [](const Moment& a, const Moment& b) { return a.event < b.event; });
  out.push_back(moment_of(violation, run.step_of(violation.event)));
  return out;
}

}  // namespace ordain::explorer
