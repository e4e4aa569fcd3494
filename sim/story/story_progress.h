// The state of a story in a run. Copies of a world share it until one of them changes it.
#pragma once

#include <map>

#include "sim/fault/story_note.h"
#include "sim/fault/targets.h"
#include "sim/story/awaited_events.h"
#include "sim/story/background_writes.h"
#include "sim/story/story.h"

namespace ordain {

struct StoryProgress {
  static constexpr uint64_t kNotYet = ~uint64_t{0};

  struct Match {
    Time time{};  // it may precede the entry
    uint64_t event = 0;
    NodeId node{};
  };
  // What an `expect` or `never` has watched.
  struct Coverage {
    Time from{};
    std::vector<NodeId> watched{};
    std::vector<NodeId> down{};     // of those that it names
    bool precedes_story = false;    // it is a `never` that ended before any action or fault
    bool has_paused = false;        // it counts a paused server as down
    bool lacks_majority = false;    // it is about a majority, and has watched too few servers
    bool has_messages = false;      // one had been sent by then
    bool compares_nothing = false;  // its "same" had fewer than two servers
    bool lacks_pause = false;       // it is a `never` on "paused", and no pause had happened
  };
  struct Entry {
    uint32_t begun = 0, ended = 0;  // firings
    // The numbers of the first events that follow its trigger, its beginning and its end.
    uint64_t after_trigger = kNotYet, after_begin = kNotYet, after_end = kNotYet;
    std::vector<NodeId> servers{};  // that its name stands for
    std::string obstacle{};         // why it could not begin
    BoundPart<FaultRule> fault{};
    BoundPart<Intervention> intervention{};
    BoundPart<StoryPattern> when{}, pattern{};

    // These serve the account (account.h).
    uint32_t skipped = 0;  // of the firings that count as begun
    uint32_t noted = 0;    // a bit for each kind of its notes
    Time triggered_at = Time::max(), begun_at = Time::max(), ended_at = Time::max();
    std::string unmet{};  // why its expectation was not met, unless that is excused
    bool has_failed = false;
    bool has_effect = false;  // see StoryEntry::shows_effect
    std::optional<Coverage> coverage{};

    // The rest describes an `expect` or `never`.
    size_t scanned = 0, last_counted = 0;  // in `sightings`
    uint32_t counted = 0;
    std::pair<Time, uint64_t> state_missed_at{{},
                                              kNotYet};  // and after so many events and handlers
    std::optional<Match> match{};
    std::optional<Match> match_since_cause{};  // see quirk::patterns_count_from_cause
  };
  // An entry that is due or in progress.
  struct Firing {
    StrikeId id{};
    NodeId reporter{};
    Time deadline{};
    bool has_begun = false;
    bool has_alarm = false;  // for the end of its wait, or because its pattern has matched
    NodeId performer{};
    uint32_t incarnation = 0;  // of the performer
    bool is_cancelled = false;
    OpEvent operation{};  // the latest that the performer has invoked

    uint32_t index() const { return entry_of_rule(id.rule); }
  };
  struct Mismatch {
    std::string reason, signature;
    Match at;
    bool is_wrong_value = false;  // see quirk::expectations_judge_swarms
  };

  // A node's latest action or, in a story that may grow, its workload's latest operation.
  struct Request {
    Time since{};
    std::optional<Time> end{};
    std::optional<uint32_t> entry{};
    NodeId to{};  // in the group's numbers
    ActionResult result{};
    OpEvent invoked{}, completed{};  // without an entry
  };

  // A call of a node's on_action(), or of its on_action_timeout() if `call` is null.
  struct HookCall {
    uint64_t event = 0;  // the number of its first event
    uint32_t entry = 0;
    NodeId node{};
    std::shared_ptr<const ActionCall> call{};
  };

  std::shared_ptr<const StorySpec> spec{};
  std::vector<Entry> entries{};
  std::vector<Firing> firings{};
  // The events that an unfinished entry may count, once it has begun and its names have servers.
  std::vector<Sighting> sightings{};
  AwaitedEvents awaited{};
  std::map<NodeId, uint32_t> in_office{};  // the incarnations of leaders that have not stepped down
  uint64_t other_handlers = 0;             // that have run, apart from those of messages
  bool names_vary = false;                 // a recurring entry has changed its servers
  uint64_t latest_event = 0;               // of those offered to the patterns
  // For each "when" whose name has no server yet, the first event that it could not judge.
  std::map<uint32_t, uint64_t> blind_since{};
  size_t unfinished = 0;  // entries
  Time busy_until{};      // the latest time at which an unfinished entry fires or times out
  Time settled_at{};      // the latest end of an entry, or of its fault
  Time next_retry{};      // see quirk::entries_act_in_part
  size_t next_timed = 0;  // in StorySpec::timed
  bool has_unsuccessful_action = false;
  bool has_acted = false;          // an action or fault has begun
  bool has_added_request = false;  // an action of the continuation has begun
  bool has_skipped = false;
  // When note_outages() first found each node down, by the node and its incarnation.
  std::map<std::pair<NodeId, uint32_t>, Time> down_since{};
  std::optional<Mismatch> mismatch{};  // the first
  std::vector<StoryNote> notes{};
  BackgroundWrites background{};
  std::map<NodeId, Request> requests{};
  std::map<NodeId, uint32_t> awaited_effects{};  // each node's latest entry with `shows_effect`
  std::vector<HookCall> hook_calls{};            // only while the trace is recorded

  // Returns whether an entry of the continuation has fired.
  bool is_continued() const { return entries.size() > spec->written(); }
  // Returns when the run should end, unless a further entry fires.
  Time end() const;
  // Returns the time of the next entry of StorySpec::timed, or Time::max().
  Time next_time() const;
  std::optional<Time> next_written_time() const;  // the same without a continuation's entries
  // Returns next_time(), or a continuation's end if that is earlier. If `until` is Time::max(),
  // only a continuation that has outlasted its scenario has an end of its own.
  Time next_stop(Time until, bool has_outlasted) const;
  void note(uint32_t entry, StoryNote::Kind kind, const std::string& text = "");
  const StoryNote* first_missed() const;  // or null
  // Notes each entry that has not fired or has not been checked, because the story is over.
  void note_unfinished();
  void note_unfinished(uint32_t index);
};

}  // namespace ordain
