// A run whose clock the user moves. It is always the run of saved(), but is computed incrementally.
#pragma once

#include <deque>

#include "tools/explorer/opened_run.h"
#include "tools/explorer/other_properties.h"
#include "tools/explorer/play_offer.h"
#include "tools/explorer/played_messages.h"
#include "tools/explorer/played_moments.h"

namespace ordain::explorer {

// Returns the sampled scenario with these entries in place of the user's, and without an end that a
// user has chosen. Throws InputError.
Scenario with_entries(const Scenario& scenario, std::span<const Value> entries,
                      const Registry& registry);

class Play {
 public:
  // The changes since the last take_news().
  struct News {
    size_t first_event = 0, first_entry = 0;
    std::deque<Moment> moments{};  // the latest ones
    std::set<NodeId> nodes{};      // that had an event
  };
  struct Past {
    Run run;
    uint32_t step = 0;
  };
  static constexpr Duration kLongestWait = seconds(5);

  // Runs to `until`, or else to the scenario's end. A playground without "duration" ends at its
  // last "at". Throws InputError.
  Play(const Scenario& start, const Registry& registry, bool is_challenge = false,
       std::optional<Time> until = {});

  // Stops early where the scenario ends. A further call plays on.
  void advance(Time until);
  // Appends the entry at the current time. If it throws InputError, nothing has changed.
  void act(const Value& entry);
  // Does the same at any time, and removes later entries. Returns a new run if this one cannot
  // grow into the result, and otherwise null.
  std::unique_ptr<Play> act_at(Time time, const Value& entry);
  // Returns a new run without the last entry, at that entry's time.
  std::unique_ptr<Play> undone() const;

  Time now() const { return run_.result().virtual_time; }
  Time next_step();
  std::optional<Time> next_moment();  // none if there is none within kLongestWait
  Past at(Time time);                 // after all events of that instant; requires time < now()
  bool is_at_end() const { return is_at_end_; }  // of the scenario
  std::string why_stopped() const;               // "" while the clock can run
  Value saved() const;
  News take_news();

  const Scenario& scenario() const { return story_.scenario(); }
  const GrowingStory& story() const { return story_; }
  const PlayOffer& offer() const { return offer_; }
  const PlayedMessages& messages() const { return messages_; }
  const std::optional<OtherProperties>& others() const { return others_; }  // of a challenge
  OpenedRun& run() { return run_; }
  World& world() { return run_.timeline().head().world(); }

 private:
  bool is_playground() const { return !scenario().story->first_added; }
  void run_playground(std::optional<Time> until);
  void run_scenario(std::optional<Time> until);
  void extend(Time end);
  void take(const World& stepped, uint32_t step);
  std::unique_ptr<Play> replayed(std::span<const Value> entries, Time end) const;

  GrowingStory story_;
  OpenedRun run_;
  PlayOffer offer_;
  PlayedMoments moments_;
  PlayedMessages messages_;
  std::optional<OtherProperties> others_;
  News news_;
  bool is_at_end_ = false, has_passed_end_ = false;
};

}  // namespace ordain::explorer
