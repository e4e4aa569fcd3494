// A story: the entries of a scenario's "events". Each has a fault rule, which decides when it
// fires. sim/story/story_director.h carries the entries out.
#pragma once

#include <algorithm>
#include <functional>
#include <set>

#include "sim/base/error.h"
#include "sim/core/action_call.h"
#include "sim/core/story_words.h"
#include "sim/fault/fault_spec.h"
#include "sim/story/late_servers.h"
#include "sim/story/story_pattern.h"

namespace ordain {

inline constexpr const char* kStoryProperty = "story";
inline constexpr const char* kAnyResponse = "any response";  // only as an expected status

// Where an `expect` or `never` begins to count events. Without "since", that is no later than its
// own beginning.
struct CountingWindow {
  enum class From : uint8_t { time, trigger, begin, end };  // the last three are those of `entry`

  From from = From::time;
  uint32_t entry = 0;
  Time time{};
  std::string since{};  // as written
};

// A change to one timer, message, link, action in progress or fault in force.
struct Intervention {
  enum class Kind : uint8_t { fire, drop, hold, release, restore_link, restore_speed, cancel, end };

  Kind kind = Kind::fire;
  NodeId node{}, receiver{};
  bool both_ways = false;
  std::string timer{};
  std::optional<uint64_t> number{};  // the timer's key, or the message's number on its link
  uint32_t entry = 0;                // whose fault ends
};

// A part of an action's entry that the explorer lets the user choose.
struct ActionArgument {
  std::string_view type;  // "key", "value" or "server"
  std::string text;
};

struct StoryEntry {
  enum class Kind : uint8_t { fault, intervention, action, wait, expect, never };

  Kind kind = Kind::fault;
  std::string place{};              // "line 7"
  std::string text{};               // "put x = 1"
  Duration length = kStoryTimeout;  // the timeout, or how long a `wait` or `never` lasts
  bool blocks = true;               // the next entry waits for its end
  bool is_required = false;         // no fault excuses its expectation
  bool follows = false;             // it has no trigger
  uint32_t repeats = 1;             // it has ended after so many firings
  std::vector<uint32_t> arms{};     // the ids of the rules that count matches once it begins

  std::string cause{};      // the text of its "when"
  std::string condition{};  // the text of its pattern
  LatePart<StoryPattern> when{};
  LatePart<FaultRule> fault{};
  LatePart<Intervention> intervention{};
  LatePart<StoryPattern> pattern{};
  CountingWindow window{};

  // The rest describes an action.
  std::optional<ServerRef> to{}, subject{};  // none: `call` has the server
  ServerRefs subjects{};
  bool times_out = true;
  std::vector<ActionArgument> arguments{};
  std::vector<std::string> compared{};  // the texts of those that the action only compares
  ActionCall call{};
  Performer performer = Performer::client;
  std::optional<uint32_t> client{};  // among the story's clients, from 0
  std::set<uint64_t> keys{};
  std::string success{};  // the status
  ActionReturns returns = ActionReturns::nothing;
  std::optional<ActionResult> expected{};
  std::vector<ActionResult> alternatives{};  // the further results of {"any": [...]}
  bool expects_data = false;                 // and not only a status
  bool interrupts = false;                   // see ActionSpec, also for the next two
  bool (*shows_effect)(const Fact&) = nullptr;
  std::string without_effect{};

  bool is_added = false;  // by a continuation; `client` then counts all clients

  bool has_pattern() const { return kind == Kind::expect || kind == Kind::never; }
  bool has_state() const { return pattern.example && pattern.example->state; }
  bool is_check() const { return has_pattern() || expected.has_value(); }
  bool expects_any_response() const { return expected && expected->status == kAnyResponse; }
  std::string label() const { return place + " (" + text + ")"; }
};

struct StorySpec {
  std::vector<StoryEntry> entries{};
  StoryWords words{};
  uint32_t first_client = 0, clients = 0;  // the story's own, in the last group's numbers
  // The loader adds the rest once the nodes are numbered, so a ClusterPlan lacks it.
  std::vector<FaultRule> rules{};
  std::vector<Problem> warnings{}, mistakes{};  // see Reading
  std::optional<Time> earliest_end{};           // none: the run ends at its duration
  bool is_exact = true;                         // each entry must happen as written
  bool has_disk_budget = false;  // the scenario writes one, which therefore limits the entries
  // Other faults disturb the run. An entry that cannot happen is skipped, and none is a violation.
  bool is_workload = false;
  // Set for a workload, which also skips the faults that its protocol does not tolerate. They are
  // harmless only if the story goes as written.
  std::function<bool(const StoryEntry&)> is_tolerated{};

  // A playground's cluster is built for the actions that it offers, and not for its entries. An
  // entry with "at" follows all other events of its instant. No entry can therefore change the
  // run before it, and a running story may grow (sim/scenario/story/growing_story.h).
  struct Timed {
    Time at;
    uint32_t rule = 0;  // its position in `rules`
  };
  bool is_playground = false;
  std::vector<StoryEntry> offered{};
  uint64_t offered_keys = 0;
  std::vector<Timed> timed{};  // in their order

  // A continuation adds timed entries to any scenario. The world learns of each only at its time.
  std::optional<uint32_t> first_added{};  // none without a continuation
  std::optional<Time> until{};            // none: the run ends as the scenario would

  // The run's policy arms the first entry and the swarm's rules once the clients' programs are
  // ready.
  bool awaits_clients = false;

  bool is_drawn = false;  // for one run of a swarm, whose other runs have other entries

  bool may_grow() const { return is_playground || first_added.has_value(); }
  size_t written() const { return first_added.value_or(entries.size()); }
  // Returns "/events/2" or "/continuation/events/0".
  std::string pointer(size_t index) const;
  bool has_checks() const;
  bool has_required_checks() const {
    return std::any_of(entries.begin(), entries.end(), std::mem_fn(&StoryEntry::is_required));
  }
};

// An entry's rule has an even id. The next id is that of the rule that finds its pattern's first
// match since the latest action or fault without "when".
inline constexpr uint32_t kFirstStoryRule = 2 * kFirstSwarmRule;
inline uint32_t story_rule(uint32_t entry) { return kFirstStoryRule + 2 * entry; }
inline uint32_t pattern_rule(uint32_t entry) { return story_rule(entry) + 1; }
inline bool is_story_rule(uint32_t id) { return id >= kFirstStoryRule; }
inline uint32_t entry_of_rule(uint32_t id) { return (id - kFirstStoryRule) / 2; }

size_t count_actions(const std::vector<StoryEntry>& entries, const std::string& name);

// Requires that the entry expects a result.
bool meets_expectation(const StoryEntry& entry, const ActionResult& result);
// Returns "expected 1 or 2, but got " and `got`, which describes the result.
std::string mismatch_text(const StorySpec& story, const StoryEntry& entry,
                          const ActionResult& result, const std::string& got);

// Returns "ok", "red", "null", "[1, 2]" or "committed with x = 1".
std::string result_text(const StorySpec& story, const StoryEntry& entry,
                        const ActionResult& result);

// Returns the texts of an entry and of the earlier ones that may justify its expectation. They are
// part of a violation's fingerprint, so the shrinker cannot remove the put that a get expects.
// Those of a required expectation include the later entries that may begin before it ends. An entry
// that expects any response has only its action's name.
std::string premises_of(const StorySpec& story, uint32_t index);

}  // namespace ordain
