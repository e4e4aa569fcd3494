// The vocabulary of faults: when something strikes, and what it does (action.h). Scenario files,
// swarm draws and repros all become lists of these rules.
#pragma once

#include <cstdint>
#include <functional>
#include <optional>
#include <string>
#include <vector>

#include "sim/base/describe.h"
#include "sim/base/id.h"
#include "sim/base/rule_versions.h"
#include "sim/core/crash_point.h"
#include "sim/core/fact.h"
#include "sim/fault/action.h"

namespace ordain {

BOOST_DEFINE_ENUM_CLASS(Comparison, equal, not_equal, less, less_equal, greater, greater_equal)

struct FactCondition {
  uint32_t field = 0;
  Comparison comparison = Comparison::equal;
  uint64_t value = 0;
  // If set, this decides instead of `value`: a name such as "t1" stands for no single word.
  std::function<bool(const FactEvent&)> test{};
  std::string text{};  // the bound of `test`, as JSON
};

struct FactPattern {
  const FactType* type = nullptr;
  NodeId node;  // reported by this node; invalid: by any
  std::vector<FactCondition> where;
  uint16_t group = kAnyGroup;  // reported in this group
};

BOOST_DEFINE_ENUM_CLASS(TriggerKind, at, every, fact)

struct MessageTrigger;  // message_fault.h
struct StorySpec;       // story.h

struct Trigger {
  TriggerKind kind = TriggerKind::at;
  Time at;                         // at: the moment; every: the first interval starts here
  Duration every_low, every_high;  // every: an interval is drawn from this range
  FactPattern fact;                // fact: what must be reported
  uint32_t nth = 1;                // fact: strikes first at the nth match
  uint32_t times = 1;              // strikes at most so often; 0: without limit
  Duration after_low, after_high;  // strikes so much later
  // fact: if set, a message takes the place of the fact, and `fact.type` is null
  std::shared_ptr<const MessageTrigger> message{};
  bool needs_arming = false;  // it is off until FaultEngine::arm(), whose time replaces `at`
  // fact: if not empty, a step of this name takes the place of the fact, and `fact.type` is null
  std::string step{};
  // Only steps with more writes match, and the rule's crash keeps exactly so many of them.
  std::optional<uint32_t> after_writes{};
};

// The names of the steps that handle neither a message nor a timer.
inline constexpr std::string_view kStartStep = "start", kRestartStep = "restart";

// The call for which a kill or crash waits once it is due.
struct CrashPointPattern {
  std::optional<CallKind> call{};
  std::string file{};             // empty: any
  std::optional<NodeId> node{};   // default: any of the fault's targets
  std::optional<uint32_t> nth{};  // default: 1 if the call or file is named, and otherwise sampled
  bool after_restart = false;     // only file changes and syncs of newly restarted programs count
  Duration within = seconds(5);   // after which the fault is injected without a call
  bool tearable = false;          // only writes that cross a page boundary count
  // A kill cuts such a write after so many pages, modulo its page boundaries. Default: sampled.
  std::optional<uint32_t> kept_pages{};
};

// A rule's choices are named by its id, so that taking a rule away leaves those of the others as
// they were. Rules of a scenario stand at their place in the list unless they say otherwise; those
// of a swarm come after all of these.
inline constexpr uint32_t kByPlace = 0xFFFF'FFFF;
inline constexpr uint32_t kFirstSwarmRule = 10'000;

struct FaultRule {
  uint32_t id = kByPlace;
  std::string name;  // for stories and heal; "" is fine
  Trigger trigger;
  Action action;
  // Undone again after a time drawn from this range (crash: restarted, partition: healed, ...);
  // 0: not by itself.
  Duration for_low, for_high;
  std::optional<CrashPointPattern> crash_point{};
  uint32_t loss_seed = 0;  // of a crash: see Durable::loss_seed()
  // Of the runs that have this rule; see keep_sampled_rules().
  Ratio share_of_runs{1, 1};
  // Of a disk fault: its duration counts from the first call that fails, or from this time.
  std::optional<Time> await_error_until{};
};

// Limits how many servers of each group are down or recovering at once. A server is recovering from
// its restart until it reports its group's fact, if there is one, and for `recovering_for` longer.
struct MaxDown {
  static constexpr uint32_t kUnlimited = ~uint32_t{0};
  static constexpr uint32_t kMinority = kUnlimited - 1;

  uint32_t nodes = kUnlimited;
  std::vector<const FactType*> recovering_until{};  // by group; null or missing: no fact
  Duration recovering_for{};
};

}  // namespace ordain
