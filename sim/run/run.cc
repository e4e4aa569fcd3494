#include "sim/run/run.h"

#include <algorithm>

#include "sim/base/over_budget.h"
#include "sim/base/text.h"
#include "sim/core/node_error.h"
#include "sim/core/shared_boot.h"
#include "sim/fault/targets.h"
#include "sim/run/untested_faults.h"

namespace ordain {
namespace {

// The rule number under which the liveness core is drawn.
constexpr uint32_t kCoreChoice = 0xFFFF'FFFE;
constexpr uint64_t kStepsPerFaultCheck = 1024;

std::string too_much_waits(const World& world, uint64_t limit) {
  std::string out = "the run was given up: more than " + std::to_string(limit) +
                    " events wait at once (/limits/waiting)";
  const std::map<std::string_view, uint64_t> messages = world.messages_waiting();
  const auto most = std::max_element(messages.begin(), messages.end(),
                                     [](auto& a, auto& b) { return a.second < b.second; });
  if (most == messages.end()) return out;
  return out + ", " + std::to_string(most->second) + " of them messages " +
         std::string(most->first);
}

uint64_t default_message_limit(uint64_t nodes) {
  constexpr uint64_t kPerLink = 2'000;
  constexpr uint64_t kLeastMessageLimit = 100'000;
  return std::max(kLeastMessageLimit, kPerLink * nodes * nodes);
}

// Returns the three most frequent types of the messages in flight: "9000 Ping, 12 Pong".
std::string frequent_messages(const World& world) {
  std::multimap<uint64_t, std::string_view, std::greater<>> by_count;
  for (const auto& [name, times] : world.messages_waiting()) by_count.emplace(times, name);
  std::vector<std::string> out;
  for (const auto& [times, name] : by_count) {
    if (out.size() < 3) out.push_back(std::to_string(times) + " " + std::string(name));
  }
  return join(out, ", ");
}

// Requires that the history has no response.
bool has_only_requests(const RunResult& result, const Report& report) {
  return result.operations.invoked > 0 && !report.has_response();
}

std::string too_few_are_healthy(const std::string& group) {
  return "liveness was not checked: the healthy servers" + (group.empty() ? "" : " of " + group) +
         " cannot make progress; limit crashes with /max_down, or disk faults with /disk/budget";
}

// Terms and counts of retries keep growing in a run that is stuck.
std::string without_counters(std::string pending) {
  std::erase_if(pending, [](char c) { return c >= '0' && c <= '9'; });
  return pending;
}

// The boot's seed is inverted, so that its end changes the generator for the block's first seed
// too.
[[gnu::noinline]] void follow_shared_boot(World& world, uint64_t seed) {
  for (const FactEvent& event : world.observations().facts) {
    if (event.fact.is<SharedBootEnded>()) world.choices().reseed(seed);
    if (!event.fact.is<SharedBootBegan>()) continue;
    world.choices().reseed(~event.fact.as<SharedBootBegan>().boot_seed(seed));
  }
}

}  // namespace

void RunResult::count(const OpEvent& op) {
  operations.invoked += op.phase == OpPhase::invoke ? 1 : 0;
  operations.ok += op.phase == OpPhase::ok ? 1 : 0;
  operations.failed += op.phase == OpPhase::failed ? 1 : 0;
}

void RunResult::set_undecided(Undecided cause) {
  undecided = cause.text();
  undecided_cause = std::move(cause);
}

void RunResult::conclude(const Monitor& monitor) {
  violations = monitor.report().violations();
  if (undecided.empty()) set_undecided(monitor.report().undecided_cause());
  if (!violations.empty()) set_undecided({});
  verdict = !violations.empty()  ? Verdict::violation
            : !undecided.empty() ? Verdict::undecided
                                 : Verdict::pass;
  operations.indeterminate = operations.invoked - operations.ok - operations.failed;
  probes = monitor.probes();
}

Run::Run(const RunSpec& spec, uint64_t seed, RunOptions options)
    : liveness_(spec.liveness),
      limits_(spec.limits),
      deadline_{spec.duration.ns},
      options_(options),
      world_(make_world(spec, seed)),
      monitor_(spec, world_) {
  for (const GroupSpec& group : spec.groups) {
    sizes_.push_back({group.clients, group.quorum, group.awaits_recovery, group.can_progress});
    runs_programs_ = runs_programs_ || group.build_cold;
  }
  // A scenario that sets its own limit on pending events expects many messages.
  if (limits_.messages == 0) {
    const bool by_nodes =
        !spec.rules().has(quirk::fixed_message_limit) && limits_.waiting == RunLimits{}.waiting;
    limits_.messages = by_nodes ? default_message_limit(world_.size()) : limits_.waiting;
  }
  if (spec.rules().has(quirk::no_grace_period)) liveness_.grace = {};
  needs_response_ = !spec.rules().has(quirk::liveness_without_requests);
  result_.seed = seed;
  world_.choices().set_strategy(options_.strategy);
  world_.choices().set_recording(options_.choices);
  world_.trace().set_recording(options_.record_trace);
  try {
    world_.start();
    observe();
  } catch (const std::bad_alloc& error) {
    abandon(error);
  }
}

World Run::make_world(const RunSpec& spec, uint64_t seed) {
  Cast cast = make_cast(spec);
  WorldSpec world{std::move(cast.groups), spec.network,  spec.disk,
                  spec.machines,          spec.clocks,   spec.faults,
                  spec.overrides,         spec.max_down, spec.fault_semantics};
  for (const GroupSpec& group : spec.groups) world.leader_facts.push_back(group.leader);
  for (size_t i = 0; i < spec.groups.size(); ++i) {
    if (!spec.groups[i].build_cold || spec.rules().has(quirk::no_program_machine)) continue;
    world.program_groups.resize(i);
    world.program_groups.push_back(true);
  }
  if (!spec.swarm.empty()) {
    Choices choices(seed);
    choices.set_overrides(spec.overrides);
    choices.set_strategy(options_.strategy);
    swarm_ = draw_swarm(spec.swarm, choices, world.network, world.disk, world.clocks, world.faults);
  }
  return World(std::move(cast.tables), std::move(world), seed);
}

bool Run::step() {
  if (phase_ == Phase::ended) return false;
  try {
    take_step();
  } catch (const std::bad_alloc& error) {
    abandon(error);
  }
  return phase_ != Phase::ended;
}

[[gnu::always_inline]] inline void Run::take_step() {
  try {
    if (!world_.step(deadline_)) return end_phase();
  } catch (const std::bad_alloc&) {
    throw;
  } catch (const RunAborted&) {
    throw;
  } catch (const std::exception& error) {  // not a node's doing, and still a finding
    monitor_.broken(kNoNode, error.what(), world_.trace().count(), world_.now());
  }
  if (!world_.observations().empty()) {
    observe();
    if (phase_ == Phase::liveness && monitor_.goals_reached()) reach_goals();
  }
  if (options_.stop_at_violation && !monitor_.report().violations().empty()) end();
  // A step may leave no trace: a fault that finds nobody to strike.
  const bool endless = std::max(++steps_, world_.trace().count()) >= limits_.events;
  const bool overflows = world_.most_waiting() > limits_.waiting;
  if ((endless || overflows) && phase_ != Phase::ended) give_up(overflows);
  if (steps_ % kStepsPerFaultCheck != 0) return;
  check_faults();
  check_messages();
}

// These two end a phase or the run. Apart, they cost a step no registers.
[[gnu::noinline]] void Run::end_phase() {
  if (phase_ == Phase::safety && liveness_.on) return begin_liveness();
  if (phase_ == Phase::liveness) return reach_deadline();
  end();
}

// A run without any response goes on until the first one, which may be in flight. Programs have
// properties for this.
[[gnu::noinline]] void Run::reach_goals() {
  if (needs_response_ && !runs_programs_ && has_only_requests(result_, report())) return;
  result_.liveness.outcome = grace_periods_ > 0 ? LivenessOutcome::late : LivenessOutcome::on_time;
  result_.liveness.waited = world_.now() - healed_at_;
  end();
}

// A pending run gets one grace period, and more while all its pending properties show progress.
void Run::reach_deadline() {
  constexpr uint32_t kMostGracePeriods = 10;
  if (monitor_.goals_reached()) return end();  // only a response is missing
  Monitor missed = monitor_;
  missed.report_missed_goals(world_.trace().count(), world_.now());
  const bool stuck = missed.report().violations().size() > report().violations().size();
  const bool has_grace = liveness_.grace > Duration{};
  Duration waited = world_.now() - healed_at_;
  if (has_grace && grace_periods_ < (stuck ? 1 : kMostGracePeriods)) {
    if (!stuck || !ends_alike_after_grace(missed.report())) return extend_deadline();
    waited = waited + liveness_.grace;
  }
  end();
  if (stuck && !damaged_quorum_.empty()) {
    return result_.set_undecided({UndecidedKind::too_few_healthy, damaged_quorum_});
  }
  monitor_ = std::move(missed);
  if (!stuck) return;
  result_.liveness.outcome = has_grace ? LivenessOutcome::never : LivenessOutcome::missed_deadline;
  result_.liveness.waited = waited;
}

void Run::extend_deadline() {
  ++grace_periods_;
  deadline_ = deadline_ + liveness_.grace;
}

// Runs the grace period on a copy. If no operation succeeds in it and the same conditions stay
// pending, this run can end at the bound, which keeps its trace short.
bool Run::ends_alike_after_grace(const Report& at_bound) const {
  constexpr uint64_t kMoreEvents = 100;  // tools fit the limit to the trace, which the copy omits
  if (runs_programs_ || !world_.copyable()) return false;
  Run ahead = *this;
  ahead.options_.record_history = false;
  ahead.world_.trace().set_recording(false);
  ahead.world_.choices().set_recording(nullptr);
  ahead.limits_.events = std::max(limits_.events, world_.trace().count() * kMoreEvents);
  ahead.damaged_quorum_.clear();
  ahead.extend_deadline();
  for (bool more = true; more;) {
    more = ahead.step();
    if (ahead.result_.operations.ok != result_.operations.ok) return false;
  }
  const std::vector<Violation>& before = at_bound.violations();
  const std::vector<Violation>& after = ahead.report().violations();
  return std::equal(before.begin(), before.end(), after.begin(), after.end(),
                    [](const Violation& a, const Violation& b) {
                      return a.fingerprint == b.fingerprint && a.group == b.group &&
                             without_counters(a.pending) == without_counters(b.pending);
                    });
}

[[gnu::noinline]] void Run::check_messages() {
  if (phase_ == Phase::ended || world_.most_waiting() <= limits_.messages) return;
  const MessageCounts& all = world_.messages();
  if (all.sent + all.duplicated <= all.delivered + all.dropped + limits_.messages) return;
  result_.set_undecided(
      {UndecidedKind::message_limit,
       "the run was given up: a message storm put more than " + std::to_string(limits_.messages) +
           " messages in flight (/limits/messages): " + frequent_messages(world_)});
  end();
}

[[gnu::noinline]] void Run::give_up(bool overflows) {
  if (overflows) {
    result_.set_undecided({UndecidedKind::waiting_limit, too_much_waits(world_, limits_.waiting)});
  } else {
    result_.set_undecided(
        {UndecidedKind::event_limit, "the run was given up at its limit of events"});
  }
  end();
}

[[gnu::noinline]] void Run::check_faults() {
  if (phase_ == Phase::ended || world_.struck().size() <= limits_.faults) return;
  result_.set_undecided({UndecidedKind::fault_limit,
                         "the run was given up: more than " + std::to_string(limits_.faults) +
                             " faults were injected (/limits/faults); a fault may trigger itself"});
  end();
}

[[gnu::noinline]] void Run::abandon(const std::bad_alloc& error) {
  const bool has_limit = dynamic_cast<const OverBudget*>(&error) != nullptr;
  result_.set_undecided({has_limit ? UndecidedKind::size_limit : UndecidedKind::out_of_memory,
                         "the run was given up: " + reason_of(error)});
  abandoned_ = true;
  end();
}

inline void Run::observe() {
  Observations& seen = world_.observations();
  for (const NodeFailure& failure : seen.failures) {
    monitor_.broken(failure);
  }
  for (const OpRecord& record : seen.operations) {
    result_.count(record.op);
    const bool ok = record.op.phase == OpPhase::ok;
    if (ok || (record.op.phase == OpPhase::failed && record.op.asked)) needs_response_ = false;
    if (ok && phase_ == Phase::liveness) ++result_.liveness.ok_operations;
    if (options_.record_history) result_.history.push_back(record);
  }
  if (runs_programs_) follow_shared_boot(world_, result_.seed);
  monitor_.observe(seen);
}

// Applies the protocol's declared test to the healthy servers among `nodes`.
bool Run::can_progress(uint16_t group, const std::vector<NodeId>& nodes) const {
  const Size& declared = sizes_[group];
  if (!declared.can_progress) return true;
  const Group& members = world_.groups()[group];
  const auto is_healthy = [&](NodeId number) {
    if (number.value >= members.servers) return false;
    if (number.value < members.parties) return true;
    const NodeId node = members.outside(number);
    return declared.awaits_recovery ? !world_.is_unavailable(node) : !world_.is_damaged(node);
  };
  std::vector<NodeId> healthy;
  std::copy_if(nodes.begin(), nodes.end(), std::back_inserter(healthy), is_healthy);
  return declared.can_progress(healthy);
}

// Returns the servers with undamaged disks, in the group's numbers.
std::vector<NodeId> Run::sound_servers(uint16_t group) const {
  const Group& members = world_.groups()[group];
  std::vector<NodeId> sound;
  for (NodeId number(0); number.value < members.servers; ++number.value) {
    const bool party = number.value < members.parties;
    if (party || !world_.is_damaged(members.outside(number))) sound.push_back(number);
  }
  return sound;
}

// Returns whether damaged disks have left the group too few servers. It may recover all the same.
// Programs are exempt: their quorum is all servers only so that healing stops none.
bool Run::lacks_sound_quorum(uint16_t group) const {
  const std::vector<NodeId> sound = sound_servers(group);
  if (runs_programs_ || sound.size() == world_.groups()[group].servers) return false;
  return sound.size() < sizes_[group].quorum || !monitor_.core_suffices(group, sound);
}

// A random set of a group's servers that holds a quorum, among those whose disks kept what they
// promised, in the group's numbers. One that the properties know not to suffice is drawn again;
// after a few draws everybody sound is in, and where that does not suffice either but all servers
// do, they all are: a damaged one may have been told by the others what it had lost. Servers that
// are groups have a core each, and so all go on.
std::vector<NodeId> Run::choose_core(uint16_t group) {
  constexpr uint32_t kDraws = 20;
  const Group& members = world_.groups()[group];
  const std::vector<NodeId> sound = sound_servers(group);
  std::vector<NodeId> all;
  for (uint32_t i = 0; i < members.servers; ++i) all.push_back(NodeId(i));
  const auto most = static_cast<int64_t>(sound.size());
  const int64_t least = members.parties > 0 ? most : std::min<int64_t>(sizes_[group].quorum, most);
  const auto suffices = [&](const std::vector<NodeId>& servers) {
    return monitor_.core_suffices(group, servers) && can_progress(group, servers);
  };
  std::optional<std::vector<NodeId>> found;
  for (uint32_t draw = group * kDraws; draw < (group + 1) * kDraws; ++draw) {
    const StrikeId id{kCoreChoice, draw};
    // The benign choice 0 leaves everybody in.
    const int64_t left_out =
        choose_between(FaultAspect::amount, 0, most - least, id, world_.choices());
    std::vector<NodeId> drawn = choose_some(sound, static_cast<size_t>(most - left_out),
                                            FaultAspect::target, id, world_.choices());
    if (!suffices(drawn)) continue;
    found = std::move(drawn);
    break;
  }
  if (!found && !suffices(sound) && suffices(all)) found = all;
  std::vector<NodeId> core = found.value_or(sound);
  widen_to_max_down(group, core);
  // Clients are in it; a node behind them, which a protocol has for its own ends (an operator), is
  // not: what it asks for is over with the safety phase.
  const uint32_t clients = sizes_[group].clients;
  const uint32_t nodes = std::min(members.size, world_.size() - members.first);
  const bool all_stay = clients == 0 || !members.naming.services.empty();
  const uint32_t end = all_stay ? members.parties + nodes : members.servers + clients;
  for (uint32_t i = members.servers; i < end; ++i) core.push_back(NodeId(i));
  return core;
}

// Healing stops the servers outside the core. Adds to the core those that max_down has no room to
// stop, beside the servers that are down or recovering. Damaged servers get the room first.
void Run::widen_to_max_down(uint16_t group, std::vector<NodeId>& core) const {
  const Group& members = world_.groups()[group];
  uint32_t room = world_.room_to_stop(group);
  if (room == MaxDown::kUnlimited) return;
  for (const bool damaged : {true, false}) {
    for (NodeId number(members.parties); number.value < members.servers; ++number.value) {
      const NodeId node = members.outside(number);
      const auto place = std::lower_bound(core.begin(), core.end(), number);
      const bool inside = place != core.end() && *place == number;
      if (inside || world_.is_damaged(node) != damaged || world_.is_unavailable(node)) continue;
      if (room > 0) {
        --room;
      } else {
        core.insert(place, number);
      }
    }
  }
}

// The machines of a group's core stay, and so does who else stands there, if its disk is sound.
std::vector<std::vector<NodeId>> Run::choose_cores() {
  const Groups& groups = world_.groups();
  std::vector<std::vector<NodeId>> cores;
  std::vector<NodeId> chosen;
  for (uint16_t group = 0; group < groups.size(); ++group) {
    cores.push_back(choose_core(group));
    for (const NodeId node : cores.back()) chosen.push_back(groups[group].outside(node));
  }
  if (groups.hosts().empty()) return cores;
  for (const NodeId node : groups.whole_hosts(std::move(chosen))) {
    const uint16_t group = groups.of(node);
    const NodeId number = groups[group].inside(node);
    std::vector<NodeId>& core = cores[group];
    const auto place = std::lower_bound(core.begin(), core.end(), number);
    const bool missing = place == core.end() || *place != number;
    if (missing && !world_.is_damaged(node)) core.insert(place, number);
  }
  return cores;
}

void Run::begin_liveness() {
  phase_ = Phase::liveness;
  world_.choices().set_strategy(nullptr);  // progress is owed to every fair schedule, not to a foe
  healed_at_ = deadline_;
  deadline_ = deadline_ + liveness_.bound;
  const std::vector<std::vector<NodeId>> cores = choose_cores();
  for (uint16_t g = 0; g < cores.size(); ++g) {
    const Group& group = world_.groups()[g];
    for (const NodeId node : cores[g])
      if (node.value >= group.parties) result_.core.push_back(group.outside(node));
    if (lacks_sound_quorum(g)) damaged_quorum_ = too_few_are_healthy(group.name);
    monitor_.heal(g, cores[g]);
    if (!can_progress(g, cores[g])) no_progress_ = too_few_are_healthy(group.name);
  }
  world_.heal(result_.core);
  observe();
  if (monitor_.goals_reached()) return reach_goals();
  if (no_progress_.empty()) return;
  result_.set_undecided({UndecidedKind::too_few_healthy, no_progress_});
  end();
}

void Run::end() { phase_ = Phase::ended; }

RunResult Run::finish() {
  SIM_ASSERT(phase_ == Phase::ended);
  if (!abandoned_) monitor_.finish();  // the properties may have seen half a step
  RunResult out = std::move(result_);
  out.digest = world_.final_digest();
  const bool unanswered = needs_response_ && has_only_requests(out, report());
  if (unanswered && liveness_.on && out.undecided.empty() && report().undecided().empty()) {
    out.set_undecided({UndecidedKind::too_few_results, "no request of a client was ever answered"});
  }
  if (runs_programs_ && !out.core.empty() && out.undecided.empty() &&
      report().undecided().empty()) {
    const std::string why = untested_faults(out, world_);
    if (!why.empty()) out.set_undecided({UndecidedKind::too_few_results, why});
  }
  out.conclude(monitor_);
  out.virtual_time = world_.now();
  out.events = world_.trace().count();
  out.messages = world_.messages();
  out.unhandled = world_.unhandled();
  out.faults = world_.fault_counts();
  out.swarm = swarm_;
  out.struck = world_.struck();
  out.limited_rules = world_.limited_rules();
  out.outputs = world_.outputs();
  if (options_.record_trace) out.trace = world_.trace().events();
  return out;
}

RunResult run(const RunSpec& spec, uint64_t seed, const RunOptions& options) {
  Run running(spec, seed, options);
  while (running.step()) {
  }
  return running.finish();
}

}  // namespace ordain
