// Carries out a story's entries when their rules fire, arms the rules that wait for them, and
// compares their results with the expected ones. tools/docs/scenarios.md has the rules of a story.
#pragma once

#include "sim/story/story_progress.h"
#include "sim/world/world.h"
#include "sim/world/world_observer.h"

namespace ordain {

// Names a server in the numbers of the last group, whose servers may be groups.
std::string story_server_name(const Groups& groups, NodeId server);

class StoryDirector {
 public:
  explicit StoryDirector(World& world);
  StoryDirector(World& world, StoryProgress& progress)
      : world_(world),
        progress_(progress),
        story_(*progress.spec),
        group_(world.groups().size() - 1) {}

  void note_scheduled(const Strike& strike);
  void fire(StrikeId id, NodeId reporter);
  // Begins the entries that can begin, and ends those whose time is over.
  void advance();
  // Follows each event. Returns whether that event lets an entry begin or end, which is a step.
  bool wake();
  void take_operation(NodeId node, uint16_t channel, const OpEvent& operation);
  void take_result(NodeId node, const ActionResult& result);
  // Lets the entry of StoryProgress::next_time() fire now. It may be newer than the world.
  void begin_timed();
  void skip_timed() { progress_.next_timed = story_.timed.size(); }
  void finish() { progress_.note_unfinished(); }

  // story_expectations.cc. A story's rule knows only the type of the event that it waits for.
  Sighting sighting(const WorldEvent& event);
  bool admits(const FaultRule& rule, const Sighting& seen);
  void record(Sighting seen);

  // story_interventions.cc
  // Returns why an entry that names its nodes could not act now, or "".
  std::string obstacle(const StoryEntry& entry) const;
  const StoryEntry* action_of(NodeId node) const;  // null if the node is idle
  // Returns the nodes that could carry out such an action, if they were idle.
  std::vector<NodeId> performers(const StoryEntry& entry) const;

 private:
  using Firing = StoryProgress::Firing;
  using Match = StoryProgress::Match;
  // Why an entry has not begun. The text is empty if it has.
  struct Obstacle {
    std::string text{};
    bool is_final = false;  // waiting would not make the entry happen as written
  };

  bool advance(size_t position);
  bool try_to_begin(size_t position, bool is_last_chance);
  void end(size_t position);
  Obstacle begin(Firing& firing);
  Obstacle begin_action(Firing& firing);
  void note_begin(Firing& firing);
  void end_action(const Firing& firing, const ActionResult& result);
  bool has_lost_performer(const Firing& firing) const;
  void note_end(uint32_t index);
  void arm_next(uint32_t index);
  Firing take(size_t position);
  NodeId idle_performer(const StoryEntry& entry, const ActionCall& call) const;
  void narrate(uint32_t index, NodeId node, const std::string& text);
  void fail(uint32_t index, StoryProgress::Mismatch mismatch);
  Match here(NodeId node) const { return {world_.now(), world_.trace().count() - 1, node}; }
  void note_operation(NodeId node, const OpEvent& operation);
  std::string name(NodeId server) const { return story_server_name(world_.groups(), server); }

  // story_faults.cc
  Obstacle begin_fault(Firing& firing);
  Obstacle choose_targets(Action& fault, const Firing& firing);
  Obstacle check_ends(const Action& fault, const Firing& firing) const;
  Obstacle inject(const FaultRule& rule, Firing& firing);
  std::string why_partial(const Action& fault, const StruckFault& struck) const;
  std::string why_unaffected(const Action& fault, NodeId node) const;
  bool is_good_choice(const Action& fault, NodeId node) const;

  // story_interventions.cc
  Obstacle begin_intervention(Firing& firing);
  std::string obstacle(const Intervention& change) const;
  std::optional<uint32_t> find_timer(const Intervention& change) const;
  std::vector<uint32_t> faults_in_force(uint32_t index) const;

  // story_expectations.cc
  bool counts_from_cause() const;
  bool steps_down(const FactEvent& event) const;
  AwaitedEvents& awaited();
  bool may_fire(uint32_t index) const;
  bool may_match(const LatePart<StoryPattern>& late, const Sighting& seen) const;
  bool offer(AwaitedEvents::OfType& type, const Sighting& seen);
  size_t first_candidate(uint32_t index) const;
  const StoryPattern* bound_pattern(uint32_t index);
  void rebind_ended_patterns(const Sighting& seen);
  bool finds_match(uint32_t index);
  void scan(uint32_t index);
  bool counts(uint32_t index, const Sighting& seen) const;
  void check_blind_triggers();

  // story_states.cc
  NodeId node_in_state(uint32_t index) const;
  NodeId node_in_state(const StoryPattern& pattern, bool needs_all,
                       const std::function<bool(NodeId)>& holds) const;
  std::string actual_states(uint32_t index) const;

  // pattern_outcome.cc
  std::string nearest_event(uint32_t index) const;
  std::string window_text(uint32_t index) const;
  void end_pattern(uint32_t index);

  // story_servers.cc
  void note_servers(uint32_t index, std::vector<NodeId> servers);
  bool awaits_first_leader(TargetKind role) const;
  Obstacle address(const Firing& firing, ActionCall& call) const;
  bool resolve(const std::optional<ServerRef>& server, const Firing& firing, NodeId& out) const;
  // `fault` is null unless the part is one. Returns why some name or role has no server, or "".
  std::string resolve(const ServerRefs& part, const Firing& firing, const Action* fault,
                      ServerSets& out) const;
  // Returns the nodes of a role that fit, or a sample of them; none if there are too few.
  std::vector<NodeId> choose(const Target& role, const Firing& firing, uint64_t set,
                             const std::function<bool(NodeId)>& fits) const;
  template <class Part>
  Obstacle bind(const LatePart<Part>& late, BoundPart<Part>& bound, const Firing& firing,
                const Action* fault = nullptr) const {
    ServerSets servers;
    if (std::string lack = resolve(late, firing, fault, servers); !lack.empty()) {
      bound = {nullptr, lack};
      return {lack};
    }
    if (late.refs.empty()) bound.part = late.example;
    if (servers != bound.servers) bound = late.bind(servers);
    return {bound.problem, true};
  }

  World& world_;
  StoryProgress& progress_;
  const StorySpec& story_;
  uint16_t group_;  // whose protocol has the actions
};

}  // namespace ordain
