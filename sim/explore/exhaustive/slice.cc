#include "sim/explore/exhaustive/slice.h"

#include <algorithm>
#include <functional>

namespace ordain {

void Slice::expand(const GlobalModel& model) {
  parents.clear();
  unsettled.clear();
  moves.clear();
  unpacked.clear();
  for (const OpenStates& open : input) open.block->unpack(open.begin, open.end, unpacked);
  for (const OpenStates& open : input) {
    for (uint32_t i = open.begin; i < open.end; ++i) {
      const StateWords words = unpacked[static_cast<uint32_t>(parents.size())];
      const auto first = static_cast<uint32_t>(moves.size());
      if (!model.expand_known(words, moves) ||
          std::any_of(moves.begin() + first, moves.end(), std::mem_fn(&Move::violates)))
        unsettled.push_back(static_cast<uint32_t>(parents.size()));
      parents.push_back({words, open.first_number + i, first, static_cast<uint32_t>(moves.size())});
    }
  }
}

// The ledgers behind a violation mean nothing, so what follows from it is not looked at.
void Slice::route() {
  for (Lane& lane : lanes) lane.candidates.clear();
  const size_t count = lanes.size();
  for (const Parent& parent : parents) {
    for (uint32_t i = parent.first; i < parent.end; ++i) {
      if (moves[i].violates()) continue;
      const VisitedSet::Entry entry = VisitedSet::entry_of(moves[i].hash);
      Lane& lane = lanes[entry.shard * count / VisitedSet::kShards];
      lane.candidates.push_back({entry.value, entry.shard, i});
    }
  }
}

void Slice::visit(uint32_t lane, VisitedSet& visited) {
  constexpr size_t kAhead = 24;  // about as many loads as a core can have under way
  std::vector<Candidate>& list = lanes[lane].candidates;
  const size_t count = list.size();
  const auto entry = [&](size_t i) { return VisitedSet::Entry{list[i].value, list[i].shard}; };
  for (size_t i = 0; i < std::min(kAhead, count); ++i) visited.prefetch(entry(i));
  size_t kept = 0;
  for (size_t i = 0; i < count; ++i) {
    if (i + kAhead < count) visited.prefetch(entry(i + kAhead));
    const bool was_new = visited.add(entry(i));
    list[kept].move = list[i].move;
    kept += was_new ? 1 : 0;
  }
  list.resize(kept);
}

void Slice::collect(const GlobalModel& model) {
  is_new.assign(moves.size(), 0);
  for (const Lane& lane : lanes) {
    for (const Candidate& candidate : lane.candidates) is_new[candidate.move] = 1;
  }
  built.clear();
  built_origins.clear();
  transitions = most_moves = most_words = 0;
  for (const Parent& parent : parents) {
    transitions += parent.end - parent.first;
    most_moves = std::max<uint64_t>(most_moves, parent.end - parent.first);
    most_words = std::max<uint64_t>(most_words, parent.words.size());
    for (uint32_t i = parent.first; i < parent.end; ++i) {
      if (is_new[i] == 0) continue;
      model.apply(parent.words, moves[i], built.words);
      built.end_state();
      built_origins.push_back({parent.number - parents.front().number, i - parent.first});
    }
  }
  output = std::make_shared<const PackedBlock>(built);
  origins = {parents.front().number, built_origins};
}

}  // namespace ordain
