#include "sim/story/account.h"

#include <algorithm>

#include "sim/base/strings.h"
#include "sim/core/group_names.h"
#include "sim/fault/fault_table.h"
#include "sim/story/story_observer.h"
#include "sim/world/world.h"

namespace ordain {
namespace {

class Accountant {
 public:
  Accountant(const World& world, const std::vector<StruckFault>& struck, const AccountedRun& run)
      : world_(world),
        progress_(*world.story()),
        story_(*progress_.spec),
        run_(run),
        records_(story_.entries.size()) {
    for (const StruckFault& fault : struck) {
      if (is_story_rule(fault.id.rule) && entry_of_rule(fault.id.rule) < records_.size())
        records_[entry_of_rule(fault.id.rule)].faults.push_back(&fault);
    }
    for (const StoryNote& note : progress_.notes) {
      Record& record = records_[note.entry];
      if (note.kind == StoryNote::Kind::held) record.has_held = true;
      if (note.kind == StoryNote::Kind::excused) record.excused = &note;
      if (note.kind == StoryNote::Kind::missed) record.missed = &note;
      if (note.kind == StoryNote::Kind::ignored_event) record.ignored = &note;
    }
    for (uint32_t i = 0; i < story_.written(); ++i) {
      has_action_or_fault_ |= story_.entries[i].kind <= StoryEntry::Kind::action;
      if (records_[i].missed != nullptr || state_of(i).skipped > 0)
        first_skipped_ = std::min(first_skipped_, i);
    }
  }

  StoryAccount account() const {
    StoryAccount out;
    out.entries.reserve(records_.size());
    for (uint32_t i = 0; i < records_.size(); ++i) {
      const StoryEntry& entry = story_.entries[i];
      EntryAccount one{entry.place, entry.label(), entry.is_required};
      one.outcomes.push_back(runs_of(i));
      if (records_[i].ignored != nullptr && !story_.is_workload)
        one.ignored_event = records_[i].ignored->text;
      out.entries.push_back(std::move(one));
    }
    return out;
  }

 private:
  using enum EntryOutcome;

  struct Record {
    std::vector<const StruckFault*> faults{};
    const StoryNote *excused = nullptr, *missed = nullptr, *ignored = nullptr;
    bool has_held = false;
  };
  struct Finding {
    EntryOutcome outcome = EntryOutcome::held;
    std::string reason{};
  };

  // The world learns of a continuation's entry only at its time.
  const StoryProgress::Entry& state_of(uint32_t index) const {
    return index < progress_.entries.size() ? progress_.entries[index] : unreached_;
  }

  EntryRuns runs_of(uint32_t index) const {
    const StoryProgress::Entry& state = state_of(index);
    const bool has_acted = state.begun > state.skipped;
    Finding found = has_acted ? of_begun(index) : Finding{not_exercised, why_not_begun(index)};
    // Such an action may be the reason why a later expectation fails, so a failure lists it too.
    const bool is_idle = found.outcome == held && (found = of_effect(index)).outcome != held;
    EntryRuns out{found.outcome};
    out.disturbed = story_.is_workload || run_.has_random_faults ? 1 : 0;
    out.unlisted =
        !run_.has_passed && !is_idle && found.outcome != excused && state.skipped == 0 ? 1 : 0;
    if (has_acted) out.example = evidence_of(index);
    out.example.seed = run_.seed;
    if (found.outcome != held)
      out.example.reason = with_generated_names(std::move(found.reason), world_.groups());
    return out;
  }

  // A note's text is its entry's label, and then a colon or a predicate.
  std::string reason_in(const StoryNote& note) const {
    const std::string rest = note.text.substr(story_.entries[note.entry].label().size());
    return rest.starts_with(": ") ? rest.substr(2) : "it" + rest;
  }

  std::string why_not_begun(uint32_t index) const {
    const StoryProgress::Entry& state = state_of(index);
    if (!state.obstacle.empty()) return state.obstacle;
    if (story_.entries[index].when.example && state.after_trigger == StoryProgress::kNotYet)
      return R"(nothing matched its "when")";
    return "the run did not reach it";
  }

  Finding of_begun(uint32_t index) const {
    const StoryEntry& entry = story_.entries[index];
    if (entry.is_check()) return of_expectation(index);
    if (entry.kind == StoryEntry::Kind::fault) {
      if (Finding found = of_fault(index); found.outcome != held) return found;
    }
    if (const StoryNote* missed = records_[index].missed) return {in_part, reason_in(*missed)};
    const uint32_t fired = state_of(index).begun - state_of(index).skipped;
    if (fired >= entry.repeats) return {};
    return {in_part, "it fired " + std::to_string(fired) + " of " + std::to_string(entry.repeats) +
                         " times"};
  }

  // A required expectation is about the action's result, and decides the verdict.
  Finding of_effect(uint32_t index) const {
    const StoryEntry& entry = story_.entries[index];
    const StoryProgress::Entry& state = state_of(index);
    if (entry.shows_effect == nullptr || state.has_effect || entry.is_required) return {};
    const auto is_awaited = [&](const auto& latest) { return latest.second == index; };
    const auto& awaited = world_.story()->awaited_effects;
    if (std::none_of(awaited.begin(), awaited.end(), is_awaited))
      return {not_exercised, "a later entry repeated it before it had an effect"};
    const std::string node =
        state.servers.empty() ? "its node" : short_node_list(state.servers, world_.groups());
    return {not_exercised, node + " " + entry.without_effect};
  }

  Finding of_fault(uint32_t index) const {
    const std::vector<const StruckFault*>& faults = records_[index].faults;
    if (faults.empty()) return {not_exercised, "it found no occasion to act"};
    bool has_effect = false;
    std::string obstacle;
    for (const StruckFault* fault : faults) {
      const bool hit_none = records_[index].missed != nullptr && fault->affected_nodes == 0 &&
                            row_of(fault->action).needs != NodeNeeds{};
      has_effect |= fault->changed && !fault->met_no_message && !hit_none;
      if (obstacle.empty()) obstacle = fault->obstacle;
    }
    const Action& action = faults.front()->action;
    if (run_.has_ended && kind_of(action) == FaultKind::link)
      has_effect &= faults.front()->messages > 0;
    if (!has_effect) {
      if (obstacle.empty()) obstacle = action.text().in_vain;
      return {not_exercised, obstacle.empty() ? "it changed nothing" : obstacle};
    }
    if (action.as<faults::Byzantine>() != nullptr) return of_byzantine(faults);
    if (!story_.is_exact && world_.limited_rules().contains(story_rule(index)))
      return {in_part, R"("max_down" spared some of its targets)"};
    return {};
  }

  Finding of_byzantine(const std::vector<const StruckFault*>& faults) const {
    std::vector<NodeId> obedient;
    bool has_deviated = false;
    for (const StruckFault* fault : faults) {
      has_deviated |= !fault->deviated.empty();
      for (const NodeId node : fault->nodes) {
        if (!is_listed(node, fault->deviated) && !is_listed(node, obedient))
          obedient.push_back(node);
      }
    }
    if (obedient.empty()) return {};
    const auto& asked = *faults.front()->action.as<faults::Byzantine>();
    const bool needs_lie = !asked.behaviours && asked.twins.empty();
    return {has_deviated ? in_part : not_exercised,
            short_node_list(obedient, world_.groups()) + " never deviated from the protocol" +
                (needs_lie ? R"(; that takes "behaviours" or a "lie")" : "")};
  }

  Finding of_expectation(uint32_t index) const {
    const StoryProgress::Entry& state = state_of(index);
    const Record& record = records_[index];
    // With quirk::expectations_judge_swarms, a mismatch may leave the run undecided.
    if (state.has_failed) return {run_.has_violation ? failed : excused, state.unmet};
    if (record.excused != nullptr) return {excused, reason_in(*record.excused)};
    if (record.missed != nullptr) return {not_exercised, reason_in(*record.missed)};
    if (!state.unmet.empty() && first_skipped_ < records_.size())
      return {not_exercised, "it was not met, but " + missed_text(first_skipped_)};
    if (!record.has_held) return {not_exercised, "the run ended before it was checked"};
    if (story_.entries[index].is_required && first_skipped_ < index)
      return {not_exercised, missed_text(first_skipped_)};
    return state.coverage ? of_coverage(story_.entries[index], *state.coverage) : Finding{};
  }

  std::string missed_text(uint32_t index) const {
    return story_.entries[index].label() + " did not happen as written";
  }

  Finding of_coverage(const StoryEntry& entry, const StoryProgress::Coverage& coverage) const {
    const bool is_never = entry.kind == StoryEntry::Kind::never;
    if (is_never && entry.pattern.example->cannot_match)
      return {not_exercised, "its pattern cannot match"};
    if (coverage.compares_nothing)
      return {not_exercised, R"("same" had no two servers to compare)"};
    if (coverage.lacks_pause) return {not_exercised, "no server had been paused"};
    if (coverage.precedes_story && has_action_or_fault_) {
      return {coverage.has_messages ? in_part : not_exercised,
              R"(it ended before the first action or fault; with "wait": false, it watches )"
              "the entries below it"};
    }
    if (coverage.lacks_majority)
      return {not_exercised, "at least half of its servers were down throughout"};
    const std::string down = std::string(coverage.has_paused ? " down or paused" : " down") +
                             (is_never ? " throughout" : "");
    const bool is_blind = is_never && coverage.watched.empty();
    if (coverage.down.empty())
      return is_blind ? Finding{not_exercised, "its servers were" + down} : Finding{};
    return {is_blind ? not_exercised : in_part, short_node_list(coverage.down, world_.groups()) +
                                                    (coverage.down.size() == 1 ? " was" : " were") +
                                                    down};
  }

  EntryEvidence evidence_of(uint32_t index) const {
    const StoryProgress::Entry& state = state_of(index);
    EntryEvidence out;
    for (const NodeId node : state.coverage ? state.coverage->watched : state.servers) {
      if (node.value < world_.size()) out.servers.push_back(world_.groups().name(node));
    }
    const Time from = state.coverage ? state.coverage->from : state.begun_at;
    if (from != Time::max()) out.from = from;
    if (story_.entries[index].kind >= StoryEntry::Kind::action && state.ended > 0)
      out.until = state.ended_at;
    for (const StruckFault* fault : records_[index].faults) {
      if (message_fault(fault->action) != nullptr)
        out.messages = out.messages.value_or(0) + fault->messages;
    }
    return out;
  }

  const World& world_;
  const StoryProgress& progress_;
  const StorySpec& story_;
  const AccountedRun& run_;
  std::vector<Record> records_;
  StoryProgress::Entry unreached_;
  bool has_action_or_fault_ = false;
  uint32_t first_skipped_ = UINT32_MAX;
};

}  // namespace

void note_effects(World& world) {
  for (const FactEvent& event : world.observations().facts) {
    const StoryProgress& progress = *world.story();
    const auto awaited = progress.awaited_effects.find(event.speaker);
    if (awaited == progress.awaited_effects.end()) continue;
    const uint32_t index = awaited->second;
    if (!progress.entries[index].has_effect &&
        progress.spec->entries[index].shows_effect(event.fact))
      StoryObserver::progress_of(world).entries[index].has_effect = true;
  }
}

StoryAccount account_of(const World& world, const std::vector<StruckFault>& struck,
                        const AccountedRun& run) {
  return Accountant(world, struck, run).account();
}

}  // namespace ordain
