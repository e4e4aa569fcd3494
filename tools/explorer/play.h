// A playground whose clock runs. Its run is always that of saved(), but is computed incrementally.
#pragma once

#include <deque>

#include "sim/core/vector_clock.h"
#include "sim/scenario/playground.h"
#include "tools/explorer/opened_run.h"
#include "tools/explorer/other_properties.h"

namespace ordain::explorer {

class Play {
 public:
  // The changes since the last take_news().
  struct News {
    size_t first_event = 0, first_entry = 0;
    std::deque<Moment> moments{};  // the latest ones
    std::set<NodeId> nodes{};      // that had an event
  };
  struct Flight {
    uint64_t event = 0;
    Time sent{};
    std::optional<Time> held{};
  };

  // Runs to the scenario's "duration", or else to its last "at". Throws InputError.
  Play(const Scenario& start, const Registry& registry, bool is_challenge = false);

  void advance(Time until);
  // Appends the entry at the current time. If it throws InputError, nothing has changed.
  void act(const Value& entry);
  // Returns a new run without the last entry, at that entry's time.
  std::unique_ptr<Play> undone() const;
  // Returns a new run without anything after `time`, or null if this one has no such part.
  std::unique_ptr<Play> rewound(Time time) const;

  Time now() const { return run_.result().virtual_time; }
  Time next_event();
  std::string why_stopped() const;  // "" while the clock can run
  Value saved() const;
  News take_news();

  const Scenario& scenario() const { return story_.scenario(); }
  const PlaygroundText& controls() const { return controls_; }
  const std::map<MessageId, Flight>& flights() const { return flights_; }
  const std::optional<OtherProperties>& others() const { return others_; }  // of a challenge
  OpenedRun& run() { return run_; }
  World& world() { return run_.timeline().head().world(); }

 private:
  void extend(Time end);
  void take(const World& stepped, uint32_t step);
  std::unique_ptr<Play> shortened(size_t entries, Time end) const;

  GrowingStory story_;
  OpenedRun run_;
  std::optional<OtherProperties> others_;
  PlaygroundText controls_;
  std::map<MessageId, Flight> flights_;
  std::map<NodeId, std::string> last_texts_;  // of each node's moments
  News news_;
  bool has_ended_ = false;
};

}  // namespace ordain::explorer
