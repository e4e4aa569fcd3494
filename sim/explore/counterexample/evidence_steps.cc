#include "sim/explore/counterexample/evidence_steps.h"

#include <algorithm>
#include <map>
#include <set>

#include "sim/run/export/deviation_text.h"

namespace ordain {
namespace {

using Backwards = std::vector<TracedStep>::reverse_iterator;

bool reports_a_fact(const TracedStep& step) {
  return std::any_of(step.effects.begin(), step.effects.end(), [](const TraceEvent& event) {
    return event.kind == EventKind::fact && !event.fact.is_bookkeeping();
  });
}

void rate_sender(const Backwards& receiver, const Backwards& end) {
  const auto sender = std::find_if(receiver + 1, end, [&](const TracedStep& step) {
    return step.numbered && step.number == receiver->caused_by;
  });
  if (sender == end) return;
  sender->raise_to(Relevance::cause);
  sender->sent_evidence = receiver->trigger;
}

// A node that waits for a quorum acts on the last of several messages of one type. A second message
// from the same server belongs to an earlier round.
void rate_other_votes(const Backwards& last, const Backwards& end) {
  constexpr size_t kMostVoters = 3;
  std::set<NodeId> voters{last->trigger.peer};
  for (auto step = last + 1; step != end && voters.size() < kMostVoters; ++step) {
    if (step->trigger.node != last->trigger.node || step->kind() != last->kind()) continue;
    if (!voters.insert(step->trigger.peer).second) return;
    step->raise_to(Relevance::suspect);
  }
}

// If one kind of step is evidence many times over, its frequency is wrong, and not its message.
bool is_repeated_evidence(const std::vector<TracedStep>& steps) {
  constexpr ptrdiff_t kMany = 4;
  const auto is_alike = [&](const TracedStep& step) {
    return step.relevance == Relevance::witness && step.kind() == steps.back().kind();
  };
  return std::count_if(steps.begin(), steps.end(), is_alike) >= kMany;
}

// Spare room in a report goes to routine steps. Of a long run's, these deserve it: the ones that
// happen before the evidence, and that report a fact or send from a node of the evidence.
void rate_bystanders(std::vector<TracedStep>& steps) {
  std::set<NodeId> of_evidence, informed;  // `informed` nodes take a later step that leads there
  std::set<uint64_t> senders;
  for (auto step = steps.rbegin(); step != steps.rend(); ++step) {
    if (!step->numbered) continue;
    const NodeId node = step->trigger.node;
    if (step->relevance >= Relevance::cause) of_evidence.insert(node);
    const bool leads_there =
        of_evidence.contains(node) || informed.contains(node) || senders.contains(step->number);
    if (leads_there) {
      informed.insert(node);
      senders.insert(step->caused_by);
    }
    const bool says_more = reports_a_fact(*step) || (of_evidence.contains(node) && step->sends);
    if (step->relevance == Relevance::routine && !(leads_there && says_more))
      step->relevance = Relevance::idle;
  }
}

}  // namespace

void rate_last_crash(const Groups& groups, std::vector<TracedStep>& steps) {
  const NodeId node = steps.back().trigger.node;
  const bool is_server = node.valid() && groups.is_server(node);
  const auto crash = std::find_if(steps.rbegin(), steps.rend(), [&](const TracedStep& step) {
    return step.numbered && step.trigger.kind == EventKind::crash &&
           (!is_server || step.trigger.node == node);
  });
  if (crash != steps.rend()) crash->raise_to(Relevance::witness);
}

void rate_sources_of_evidence(const Groups& groups, std::vector<TracedStep>& steps) {
  constexpr size_t kMostTraced = 4;
  for (TracedStep& step : steps) step.sent_evidence.reset();
  const bool is_count = is_repeated_evidence(steps);
  size_t traced = 0;
  for (auto step = steps.rbegin(); step != steps.rend(); ++step) {
    const TraceEvent& trigger = step->trigger;
    if (is_count || (!step->is_witness && step != steps.rbegin())) continue;
    if (trigger.kind != EventKind::deliver || !groups.is_server(trigger.peer) ||
        ++traced > kMostTraced)
      continue;
    rate_sender(step, steps.rend());
    if (groups.is_server(trigger.node)) rate_other_votes(step, steps.rend());
  }
  if (steps.back().number > kStepsOfShortRun) rate_bystanders(steps);
}

// Of similar lies, the one that matters has most likely made its receiver act.
void rate_lies(std::vector<TracedStep>& steps) {
  constexpr size_t kMostSuspects = 3;
  const auto begins = [](const TraceEvent& event) {
    return is_deviation(event, DeviationKind::begins);
  };
  std::set<NodeId> involved;
  for (const TracedStep& step : steps) {
    if (step.relevance >= Relevance::cause) involved.insert(step.trigger.node);
  }
  std::map<std::tuple<bool, bool, bool, uint64_t>, TracedStep*, std::greater<>> ranked;
  for (TracedStep& step : steps) {
    if (begins(step.trigger) || std::any_of(step.effects.begin(), step.effects.end(), begins))
      step.raise_to(Relevance::witness);
    if (!step.receives_lie()) continue;
    ranked[{step.relevance >= Relevance::suspect, reports_a_fact(step),
            involved.contains(step.trigger.node), step.index}] = &step;
  }
  std::set<LieKind> kinds;
  for (const auto& [rank, step] : ranked) {
    if (kinds.insert(step->lie_kind()).second)
      step->raise_to(kinds.size() <= kMostSuspects ? Relevance::suspect : Relevance::notable);
  }
}

}  // namespace ordain
