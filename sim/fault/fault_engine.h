// Decides when the rules of a run strike: at a time, again and again, or when a node reports a
// matching fact. What a strike then does is the world's work.
#pragma once

#include <cstdint>
#include <vector>

#include "sim/core/choice.h"
#include "sim/fault/targets.h"

namespace ordain {

struct Strike {
  StrikeId id;
  Time at;
  NodeId reporter;          // of the fact that set it off, if one did
  bool has_waited = false;  // for a crash point
};

class FaultEngine {
 public:
  // requires that no two rules have the same id, once those without one have got their place
  void reset(std::vector<FaultRule> rules);
  // Requires a rule with an unused id that waits for a step, or needs arming and waits for no
  // match.
  void add(FaultRule rule);
  // Requires that the new rule and the one with its id both strike once at a time, without delay.
  void replace(const FaultRule& rule) { rules_[place_of(rule.id)] = rule; }
  void stop() { stopped_ = true; }  // the liveness phase: nothing strikes any more
  bool stopped() const { return stopped_; }

  bool has(uint32_t id) const;
  const FaultRule& rule(StrikeId id) const { return rules_[place_of(id.rule)]; }
  // Gives the rule the action and the crash point of `like`.
  void set_fault(uint32_t id, const FaultRule& like);
  const std::vector<FaultRule>& rules() const { return rules_; }

  // The strikes known at the start.
  std::vector<Strike> initial(const Choices& choices);
  // Switches on a rule that needs arming, once. Returns its strike unless it waits for a match.
  std::optional<Strike> arm(uint32_t id, Time now, const Choices& choices);
  // The strikes that a fact sets off; `reporter` is the node of the world that reported it.
  void on_fact(const FactEvent& event, NodeId reporter, const Choices& choices,
               std::vector<Strike>& out);
  // The same for only those rules that `admits` accepts.
  void on_fact(const FactEvent& event, NodeId reporter, const Choices& choices,
               std::vector<Strike>& out, const std::function<bool(const FaultRule&)>& admits);
  // Counts a match of the trigger of the rule at `place`, and returns the strike that it sets off.
  std::optional<Strike> on_match(uint32_t place, Time now, NodeId reporter, const Choices& choices);
  // Whether the rule at `place` can never fire again.
  bool is_spent(uint32_t place) const {
    return !rules_[place].trigger.needs_arming && exhausted(place);
  }
  bool watches_facts() const { return !fact_rules_.empty(); }
  // Returns false if no fact of this type can set off a strike.
  bool awaits(const FactType* type) const { return (awaited_bits_ >> (type->tag % 64) & 1) != 0; }
  // A recurring rule has struck: when it does so next, if it does.
  bool next(StrikeId struck, Time now, const Choices& choices, Strike& out);
  // How long this strike lasts before it is undone; 0: for good.
  Duration lasts(StrikeId id, const Choices& choices) const;
  // Returns a crash's Durable::loss_seed(). It is sampled only if some rule has a crash point.
  uint32_t loss_seed(StrikeId id, const Choices& choices) const;

 private:
  struct State {
    uint32_t matches = 0;
    uint32_t strikes = 0;
  };
  uint32_t place_of(uint32_t id) const;
  bool exhausted(uint32_t place) const;
  void note_awaited_facts();
  Strike schedule(uint32_t place, Time from, const Choices& choices);

  std::vector<FaultRule> rules_;
  std::vector<State> states_;
  std::vector<std::pair<uint32_t, uint32_t>> places_;             // (id, place), by id
  std::vector<std::pair<const FactType*, uint32_t>> fact_rules_;  // (trigger's type, place)
  uint64_t awaited_bits_ = 0;  // one for the tag of each type in `fact_rules_`
  bool stopped_ = false;
  bool has_crash_points_ = false;
};

bool matches(const FactPattern& pattern, const FactEvent& event, NodeId reporter);

}  // namespace ordain
