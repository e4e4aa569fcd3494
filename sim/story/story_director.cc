#include "sim/story/story_director.h"

#include <algorithm>

#include "sim/base/quirks/stories.h"
#include "sim/base/strings.h"
#include "sim/base/text.h"
#include "sim/story/account.h"
#include "sim/story/story_observer.h"

namespace ordain {
namespace {

// A program's client cannot repeat a write, so it gets the most promising server first: one that it
// can reach and that reaches the most running servers, and of those the leader.
std::vector<NodeId> servers_by_promise(const World& world, NodeId client, NodeId leader) {
  std::vector<NodeId> out = world.groups().servers();
  const auto reaches = [&](NodeId from, NodeId to) {
    const Cuts& cuts = world.network().cuts();
    return world.is_up(to) && !world.is_paused(to) && !cuts.dropped(from, to) &&
           !cuts.dropped(to, from);
  };
  std::map<NodeId, std::pair<ptrdiff_t, bool>> promise;
  for (const NodeId server : out) {
    if (!reaches(client, server)) continue;
    const auto is_peer = [&](NodeId other) { return reaches(server, other); };
    promise[server] = {std::count_if(out.begin(), out.end(), is_peer), server == leader};
  }
  std::stable_sort(out.begin(), out.end(),
                   [&](NodeId a, NodeId b) { return promise[a] > promise[b]; });
  // A write to a server that is down would never be answered.
  while (out.size() > 1 && promise[out.back()].first < promise[out.front()].first) out.pop_back();
  return out;
}

bool depends_on_election(const StoryEntry& entry) {
  std::vector<TargetKind> roles{entry.to ? entry.to->role.kind : TargetKind::all};
  for (const auto* refs : {&entry.fault.refs, &entry.intervention.refs}) {
    for (const ServerRef& ref : *refs) roles.push_back(ref.role.kind);
  }
  if (const FaultRule* rule = entry.fault.example.get()) {
    for (const Target* end : {rule->action.target(), rule->action.other()}) {
      if (end != nullptr) roles.push_back(end->kind);
    }
  }
  return is_listed(TargetKind::leader, roles) || is_listed(TargetKind::follower, roles) ||
         is_listed(TargetKind::followers, roles);
}

}  // namespace

StoryDirector::StoryDirector(World& world)
    : StoryDirector(world, StoryObserver::progress_of(world)) {}

// An entry that recurs without limit prolongs the run only by its first firing.
void StoryDirector::note_scheduled(const Strike& strike) {
  const uint32_t index = entry_of_rule(strike.id.rule);
  const StoryEntry& entry = story_.entries[index];
  StoryProgress::Entry& state = progress_.entries[index];
  if (strike.id.rule == pattern_rule(index)) {
    state.match_since_cause = Match{world_.now(), progress_.latest_event, strike.reporter};
  } else if (entry.when.example && state.begun == state.ended) {
    state.after_trigger = progress_.latest_event + 1;
    awaited().reach(index);
    state.triggered_at = world_.now();
    note_outages(world_, progress_);
  }
  if (strike.id.strike >= entry.repeats) return;
  progress_.busy_until = std::max(progress_.busy_until, strike.at + entry.length);
}

void StoryDirector::begin_timed() {
  if (world_.has_healed()) {
    world_.resume_faults();
    progress_.firings.clear();
  }
  const FaultRule& rule = story_.rules[story_.timed[progress_.next_timed++].rule];
  if (entry_of_rule(rule.id) == progress_.entries.size()) {
    progress_.entries.emplace_back();
    ++progress_.unfinished;
    world_.add_rule(rule);
  }
  world_.arm_rule(rule.id);
}

void StoryDirector::fire(StrikeId id, NodeId reporter) {
  const uint32_t index = entry_of_rule(id.rule);
  const StoryEntry& entry = story_.entries[index];
  const auto is_open = [&](const Firing& other) { return other.id.rule == id.rule; };
  std::vector<Firing>& firings = progress_.firings;
  if (id.rule == pattern_rule(index)) {
    if (counts_from_cause()) {
      progress_.entries[index].match = here(reporter);
      note_servers(index, {reporter});
    }
  } else if (id.strike < entry.repeats || std::none_of(firings.begin(), firings.end(), is_open)) {
    firings.push_back({id, reporter, world_.now() + std::max(entry.length, kStoryTimeout)});
    const bool are_several = entry.when.example && entry.when.example->trigger.nth > 1;
    const char* seen = are_several ? " -> seen, the last at " : " -> seen at ";
    if (reporter.valid())
      narrate(index, kNoNode, entry.cause + seen + world_.groups().name(reporter));
  } else if (entry.kind == StoryEntry::Kind::never && !counts_from_cause()) {
    std::find_if(firings.begin(), firings.end(), is_open)->deadline = world_.now() + entry.length;
    world_.set_alarm(world_.now() + entry.length);
  }
  advance();
}

void StoryDirector::advance() {
  for (size_t position = 0; position < progress_.firings.size();) {
    position = advance(position) ? 0 : position + 1;
  }
}

// Deadlines and matching events have alarms, which keep their place among the events of an instant.
bool StoryDirector::wake() {
  if (world_.has_healed()) return false;
  for (size_t position = 0; position < progress_.firings.size(); ++position) {
    const Firing& firing = progress_.firings[position];
    const StoryEntry& entry = story_.entries[firing.index()];
    if (!firing.has_begun) {
      if (!story_.is_exact || !try_to_begin(position, false)) continue;
    } else if (entry.has_pattern()) {
      const bool may_change = entry.has_state() || !entry.pattern.refs.empty();
      if (!may_change || firing.has_alarm || !finds_match(firing.index())) continue;
    } else if (!has_lost_performer(firing)) {
      continue;
    }
    advance();
    return true;
  }
  return false;
}

// Returns whether the firing has begun or ended.
bool StoryDirector::advance(size_t position) {
  const Firing& firing = progress_.firings[position];
  if (world_.has_healed()) {
    // An added request has no timeout, and a client that sends it only once may wait forever. The
    // liveness check would blame the protocol for that.
    const bool times_out = firing.has_begun && story_.entries[firing.index()].is_added;
    if (times_out) end(position);
    return times_out;
  }
  const bool is_over = world_.now() >= firing.deadline || firing.is_cancelled;
  if (!firing.has_begun) return try_to_begin(position, is_over);
  const bool is_settled = story_.entries[firing.index()].has_pattern() ? finds_match(firing.index())
                                                                       : has_lost_performer(firing);
  if (is_over || is_settled) end(position);
  return is_over || is_settled;
}

// Returns false if the firing goes on waiting.
bool StoryDirector::try_to_begin(size_t position, bool is_last_chance) {
  constexpr Duration kRetry = milliseconds(10);
  const uint32_t index = progress_.firings[position].index();
  const Obstacle obstacle = begin(progress_.firings[position]);  // it may end the firing
  progress_.entries[index].obstacle = obstacle.text;
  if (obstacle.text.empty()) return true;
  if (world_.groups().subject() != TestSubject::protocol &&
      awaits_first_leader(TargetKind::follower) && depends_on_election(story_.entries[index])) {
    progress_.entries[index].obstacle =
        R"(no leader is known, because the program has not reported the fact "elected"; )"
        "report it, or name a server";
  }
  Firing& firing = progress_.firings[position];
  SIM_ASSERT(!firing.has_begun);
  if (!is_last_chance && !obstacle.is_final) {
    if (story_.is_exact && !std::exchange(firing.has_alarm, true))
      world_.set_alarm(firing.deadline);
    if (story_.is_exact || progress_.next_retry > world_.now()) return false;
    progress_.next_retry = world_.now() + kRetry;
    world_.set_alarm(progress_.next_retry);
    return false;
  }
  Firing missed = take(position);
  const bool is_awaited = missed.id.strike < story_.entries[index].repeats;
  if (!is_awaited || !(story_.is_exact || story_.is_workload)) return true;
  if (progress_.is_continued() && !story_.entries[index].is_added) {
    progress_.note(index, StoryNote::Kind::excused, " was skipped: " + obstacle.text);
  } else {
    progress_.note_unfinished(index);
    if (!story_.is_workload) return true;
  }
  ++progress_.entries[index].skipped;
  progress_.has_skipped = true;
  note_begin(missed);
  note_end(index);
  return true;
}

StoryDirector::Obstacle StoryDirector::begin(Firing& firing) {
  const uint32_t index = firing.index();
  const StoryEntry& entry = story_.entries[index];
  if (story_.is_workload && !entry.is_added && !story_.is_tolerated(entry))
    return {"the protocol does not declare that it tolerates this fault", true};
  if (entry.kind == StoryEntry::Kind::fault) return begin_fault(firing);
  if (entry.kind == StoryEntry::Kind::action) return begin_action(firing);
  if (entry.kind == StoryEntry::Kind::intervention) return begin_intervention(firing);
  StoryProgress::Entry& state = progress_.entries[index];
  if (entry.has_pattern() && state.ended > 0 && !counts_from_cause()) {  // its "when" has recurred
    state.after_begin = StoryProgress::kNotYet;
    state.pattern = {};
    state.counted = 0;
    state.match.reset();
  }
  note_begin(firing);
  if (!entry.has_pattern()) narrate(index, kNoNode, entry.text);
  if (entry.has_pattern() && !entry.has_state()) world_.arm_rule(pattern_rule(index));
  return {};
}

void StoryDirector::end(size_t position) {
  const Firing ended = take(position);
  const StoryEntry& entry = story_.entries[ended.index()];
  SIM_ASSERT(ended.has_begun);
  if (entry.has_pattern()) {
    note_coverage(world_, ended.index(), progress_);
    end_pattern(ended.index());
  }
  if (entry.kind != StoryEntry::Kind::action) return note_end(ended.index());
  const NodeId node = ended.performer;
  if (world_.is_up(node) && world_.incarnation(node) == ended.incarnation) {
    if (world_.trace().recording())
      progress_.hook_calls.push_back({world_.trace().count(), ended.index(), node});
    world_.act(node, nullptr);
  }
  end_action(ended, {kNoResponse});
}

bool StoryDirector::has_lost_performer(const Firing& firing) const {
  return story_.is_exact && firing.performer.valid() &&
         world_.incarnation(firing.performer) != firing.incarnation;
}

StoryDirector::Obstacle StoryDirector::begin_action(Firing& firing) {
  const uint32_t index = firing.index();
  const StoryEntry& entry = story_.entries[index];
  ActionCall call = entry.call;
  if (Obstacle lack = address(firing, call); !lack.text.empty()) return lack;
  const NodeId node = idle_performer(entry, call);
  if (!node.valid()) return {"the node that executes it was down, paused or busy"};
  if (!world_.table(node).takes_actions()) {
    return {world_.groups().name(node) + " has no on_action(const ActionCall&, Ctx&)"};
  }
  firing.performer = node;
  if (entry.shows_effect != nullptr) progress_.awaited_effects[node] = index;
  progress_.requests[node] = {.since = world_.now(), .entry = index, .to = call.to};
  firing.incarnation = world_.incarnation(node);
  if (story_.is_exact && !call.subjects.empty()) note_servers(index, call.subjects);
  if (const NodeId server = call.subject.valid() ? call.subject : call.to; server.valid()) {
    note_servers(index, {world_.groups()[group_].outside(server)});
  }
  note_begin(firing);
  narrate(index, node,
          entry.text + (call.subject != entry.call.subject ? " (" + name(call.subject) + ")" : "") +
              (call.to.valid() ? ", sent to " + name(call.to) : ""));
  if (world_.groups().subject() != TestSubject::protocol && entry.performer == Performer::client)
    call.subjects = servers_by_promise(world_, node, world_.view(group_).leader);
  if (const TraceEvent* narrated = world_.trace().latest())
    progress_.hook_calls.push_back(
        {narrated->number, index, node, std::make_shared<ActionCall>(call)});
  world_.act(node, &call);  // it may end the firing
  return {};
}

void StoryDirector::note_begin(Firing& firing) {
  const uint32_t index = firing.index();
  const StoryEntry& entry = story_.entries[index];
  StoryProgress::Entry& state = progress_.entries[index];
  SIM_ASSERT(!firing.has_begun);
  firing.has_begun = true;
  if (state.begun++ == 0) state.begun_at = world_.now();
  progress_.has_acted |= entry.kind <= StoryEntry::Kind::action;
  progress_.has_added_request |= entry.is_added && entry.kind == StoryEntry::Kind::action;
  note_outages(world_, progress_);
  awaited().reach(index);
  state.after_begin = std::min(state.after_begin, world_.trace().count());
  firing.deadline = world_.now();
  for (const uint32_t rule : entry.arms) world_.arm_rule(rule);
  if (!entry.blocks) arm_next(index);
  if (entry.kind < StoryEntry::Kind::action) return;
  firing.deadline = entry.times_out ? world_.now() + entry.length : Time::max();
  note_scheduled({firing.id, world_.now(), kNoNode});
  if (entry.times_out) world_.set_alarm(firing.deadline);
}

void StoryDirector::note_operation(NodeId node, const OpEvent& operation) {
  StoryProgress::Request& latest = progress_.requests[node];
  // A client may record further operations in the step that ends its action.
  if (latest.entry && (action_of(node) != nullptr || latest.end == world_.now())) return;
  if (operation.phase == OpPhase::invoke) {
    latest = {.since = world_.now(), .invoked = operation};
  } else if (!latest.entry && latest.invoked.number == operation.number) {
    latest.end = world_.now();
    latest.completed = operation;
  }
}

void StoryDirector::take_operation(NodeId node, uint16_t channel, const OpEvent& operation) {
  if (story_.may_grow()) note_operation(node, operation);
  if (operation.phase != OpPhase::invoke) return;
  if (channel != group_ || world_.rules().has(quirk::expectations_judge_swarms)) return;
  for (Firing& firing : progress_.firings) {
    if (firing.performer == node) firing.operation = operation;
  }
  const uint32_t client = world_.groups()[group_].inside(node).value;
  if (client < story_.first_client && action_of(node) == nullptr)
    progress_.background.add(operation);
}

void StoryDirector::take_result(NodeId node, const ActionResult& result) {
  for (size_t i = 0; i < progress_.firings.size() && !world_.has_healed(); ++i) {
    const Firing& firing = progress_.firings[i];
    if (firing.performer == node && !has_lost_performer(firing)) return end_action(take(i), result);
  }
}

void StoryDirector::end_action(const Firing& firing, const ActionResult& result) {
  const uint32_t index = firing.index();
  const StoryEntry& entry = story_.entries[index];
  const bool is_met = entry.expected && meets_expectation(entry, result);
  const std::string outcome = result_text(story_, entry, result);
  std::string text = outcome + (result.server.valid() ? " from " + name(result.server) : "");
  if (world_.now() >= firing.deadline) text += " within " + format_duration(entry.length);
  if (has_lost_performer(firing))
    text += ", because " + world_.groups().name(firing.performer) + " crashed";
  if (progress_.entries[index].servers.empty() && result.server.valid()) {
    note_servers(index, {world_.groups()[group_].outside(result.server)});
  }
  narrate(index, firing.performer, entry.text + " -> " + text + (is_met ? ", as expected" : ""));
  progress_.requests[firing.performer].end = world_.now();
  progress_.requests[firing.performer].result = result;
  progress_.has_unsuccessful_action |= result.status != entry.success;
  if (is_met) progress_.note(index, StoryNote::Kind::held);
  if (entry.expected && !is_met) {
    const ActionResult& wanted = *entry.expected;
    text = mismatch_text(story_, entry, result, text);
    if (progress_.background.explain(entry, firing.operation, result)) {
      progress_.note(index, StoryNote::Kind::excused,
                     ": " + text + ", after a background client's write");
    } else {
      fail(index, {text, premises_of(story_, index) + outcome, here(firing.performer),
                   wanted.status == result.status && !progress_.has_unsuccessful_action});
    }
  }
  progress_.background.note_result(entry, firing.operation, result);
  note_end(index);
}

void StoryDirector::note_end(uint32_t index) {
  StoryProgress::Entry& state = progress_.entries[index];
  SIM_ASSERT(state.ended < state.begun);
  state.ended_at = world_.now();
  note_outages(world_, progress_);
  if (++state.ended != story_.entries[index].repeats) return;
  state.after_end = world_.trace().count();
  --progress_.unfinished;
  progress_.settled_at = std::max(progress_.settled_at, world_.now());
  arm_next(index);
}

void StoryDirector::arm_next(uint32_t index) {
  const uint32_t next = index + 1;
  if (next < story_.entries.size() && story_.entries[next].follows)
    world_.arm_rule(story_rule(next));
}

StoryDirector::Firing StoryDirector::take(size_t position) {
  const Firing out = progress_.firings[position];
  progress_.firings.erase(progress_.firings.begin() + static_cast<ptrdiff_t>(position));
  return out;
}

std::vector<NodeId> StoryDirector::performers(const StoryEntry& entry) const {
  if (entry.performer == Performer::last_node) return {NodeId(world_.size() - 1)};
  if (entry.performer == Performer::subject) return world_.groups().servers();
  const Group& group = world_.groups()[group_];
  const uint32_t first = entry.is_added ? group.servers : story_.first_client;
  std::vector<NodeId> out;
  for (uint32_t i = 0; first + i < story_.first_client + story_.clients; ++i) {
    const NodeId node = group.outside(NodeId(first + i));
    if (node.value >= world_.size()) break;  // the protocol builds no clients
    const bool has_workload = first + i < story_.first_client;
    if (entry.client.value_or(i) == i && (!has_workload || entry.interrupts)) out.push_back(node);
  }
  return out;
}

NodeId StoryDirector::idle_performer(const StoryEntry& entry, const ActionCall& call) const {
  const Group& group = world_.groups()[group_];
  const auto if_idle = [&](NodeId node) {
    const bool is_busy = std::any_of(progress_.firings.begin(), progress_.firings.end(),
                                     [&](const Firing& other) { return other.performer == node; });
    return is_busy || !world_.is_up(node) || world_.is_paused(node) ? kNoNode : node;
  };
  if (entry.performer == Performer::last_node) return if_idle(NodeId(world_.size() - 1));
  if (entry.performer == Performer::subject) {
    return call.subject.valid() ? if_idle(group.outside(call.subject)) : kNoNode;
  }
  NodeId interrupted = kNoNode;
  for (const NodeId node : performers(entry)) {
    if (!if_idle(node).valid()) continue;
    const auto latest = progress_.requests.find(node);
    if (!entry.is_added || latest == progress_.requests.end() || latest->second.end) return node;
    if (entry.interrupts && !interrupted.valid()) interrupted = node;
  }
  return interrupted;
}

// An entry without a node of its own is recorded at the last node, which is usually a client.
void StoryDirector::narrate(uint32_t index, NodeId node, const std::string& text) {
  const StoryEntry& entry = story_.entries[index];
  const bool is_operation = node.valid() && entry.kind == StoryEntry::Kind::action &&
                            entry.performer == Performer::client;
  if (!node.valid()) node = NodeId(world_.size() - 1);
  const LogLine line{is_operation ? world_.groups().name(node) + ": " + text : text};
  world_.trace().story(world_.now(), node, world_.group(node), index, Payload::make(line));
}

// An expectation accuses the protocol only if the story has happened as written so far.
void StoryDirector::fail(uint32_t index, StoryProgress::Mismatch mismatch) {
  const bool is_required = story_.entries[index].is_required;
  if (is_required ? progress_.has_added_request : story_.is_workload || progress_.is_continued())
    return progress_.note(index, StoryNote::Kind::excused, ": " + mismatch.reason);
  progress_.entries[index].unmet = mismatch.reason;
  for (uint32_t i = 0; i < index && story_.is_exact; ++i) {
    const StoryProgress::Entry& above = progress_.entries[i];
    const bool lacks_trigger =
        story_.entries[i].when.example && above.after_trigger == StoryProgress::kNotYet;
    if (above.begun > 0 || (!lacks_trigger && above.obstacle.empty())) continue;
    progress_.note(i, StoryNote::Kind::missed,
                   " had not fired (" +
                       (lacks_trigger ? R"(nothing matched its "when"))" : above.obstacle + ")") +
                       ", and " + story_.entries[index].label() +
                       " was not met: " + mismatch.reason);
    break;
  }
  if (progress_.mismatch || progress_.has_skipped || progress_.first_missed() != nullptr) return;
  progress_.entries[index].has_failed = true;
  mismatch.is_wrong_value |= is_required;
  mismatch.reason = story_.entries[index].label() + ": " + mismatch.reason;
  progress_.mismatch = std::move(mismatch);
}

std::string story_server_name(const Groups& groups, NodeId server) {
  const Group& last = groups[groups.size() - 1];
  if (server.value < last.parties) return groups[static_cast<uint16_t>(server.value)].name;
  return groups.name(last.outside(server));
}

}  // namespace ordain
