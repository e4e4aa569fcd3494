#include "sim/explore/exhaustive/search.h"

#include <algorithm>

#include "sim/base/over_budget.h"
#include "sim/explore/campaign/lost_run.h"
#include "sim/platform/run_ahead.h"
#include "sim/platform/team.h"

namespace ordain {
namespace {

// A batch is large enough to repay the threads' waiting for each other, and stays in the cache.
constexpr uint64_t kBatchSlices = 32;
constexpr uint64_t kMostBatchWords = 1 << 24;  // of all successors, if the states are large
// Depth first, a batch is this part of the visited states, so that the first paths are long.
constexpr uint64_t kDepthFirstShare = 256;
// The memory for stored states grows with max_states, so that a search of large states ends, too.
constexpr uint64_t kStoreBytesPerState = 200;
constexpr uint64_t kLeastStoreBytes = 500'000'000;
constexpr uint64_t kMostStoreBytes = 16'000'000'000;

}  // namespace

// A depth bound needs each state's least depth, which only the breadth-first order finds at once.
Search::Search(const RunSpec& spec, const ExploreSpec& bounds, ExploreOptions options)
    : model_(spec, bounds),
      bounds_(bounds),
      options_(std::move(options)),
      is_depth_first_(bounds.order == SearchOrder::depth_first && bounds.depth.any()),
      slices_(kBatchSlices) {
  options_.threads = std::clamp(options_.threads, 1U, VisitedSet::kShards);
  for (Slice& slice : slices_) slice.lanes.resize(options_.threads);
}

ExploreResult Search::run() {
  const platform::RunAheadScope scope;
  try {
    platform::Team team(options_.threads);
    begin();
    while (!open_.empty() && !stopped()) {
      result_.depth = std::max(result_.depth, open_.front().depth);
      result_.depth < bounds_.depth.most ? search_batch(team) : look_beyond_depth();
    }
  } catch (const std::bad_alloc& error) {
    slices_.clear();
    open_.clear();
    result_.cut = CutBy::memory;
    result_.undecided = "the search stopped: " + reason_of(error);
  }
  const StepGraph& graph = model_.graph();
  result_.probes = graph.ledgers().probes();
  if (result_.undecided.empty()) result_.undecided = graph.ledgers().undecided();
  if (result_.cut != CutBy::depth) result_.input = graph.ledgers().input();
  result_.by_history = graph.ledgers().by_history();
  result_.local_states = graph.state_count();
  result_.message_kinds = graph.message_count();
  result_.ledgers = graph.ledgers().count();
  result_.has_own_messages = graph.steps().has_handled_own_message();
  result_.collision_odds = VisitedSet::collision_odds(result_.states);
  return std::move(result_);
}

void Search::begin() {
  initial_ = model_.initial();
  StateBlock block;
  Origins origins;
  for (uint32_t place = 0; place < initial_.size(); ++place) {
    const InitialState& state = initial_[place];
    if (!visited_.add(VisitedSet::entry_of(model_.hash_of(state.words)))) continue;
    block.words.insert(block.words.end(), state.words.begin(), state.words.end());
    block.end_state();
    origins.list.push_back({0, place});
    judge(state);
  }
  open_.push_back(number(std::make_shared<PackedBlock>(block), std::move(origins), 0));
  result_.bytes = stored_bytes();
}

void Search::search_batch(platform::Team& team) {
  const uint32_t depth = open_.front().depth;
  std::span<Slice> batch = take_batch();
  const auto count = [&] { return static_cast<uint32_t>(batch.size()); };
  team.each(count(), [&](uint32_t i) {
    batch[i].expand(model_);
    if (batch[i].unsettled.empty()) batch[i].route();
  });
  std::vector<Slice*> unrouted;
  for (uint32_t i = 0; i < count(); ++i) {
    if (!batch[i].unsettled.empty()) unrouted.push_back(&batch[i]);
    if (!settle(batch[i])) batch = batch.first(i + 1);
  }
  team.each(static_cast<uint32_t>(unrouted.size()), [&](uint32_t i) { unrouted[i]->route(); });
  const uint32_t visitors = std::min(count(), options_.threads);
  team.each(visitors, [&](uint32_t visitor) {
    for (uint32_t lane = visitor; lane < options_.threads; lane += visitors) {
      for (Slice& slice : batch) slice.visit(lane, visited_);
    }
  });
  team.each(count(), [&](uint32_t i) { batch[i].collect(model_); });
  keep(batch, depth + 1);
  if (!stopped()) check_limits();
}

// Batches shrink near max_states, so that little is computed beyond it.
uint64_t Search::batch_size() const {
  const uint64_t room = bounds_.max_states - std::min(bounds_.max_states, result_.states);
  uint64_t size = std::min(room, kMostBatchWords / most_words_) / most_moves_;
  if (is_depth_first_) size = std::min(size, result_.states / kDepthFirstShare);
  if (result_.transitions == 0) size = 1;  // nothing is known of the states yet
  return std::clamp<uint64_t>(size, 1, kSliceStates * kBatchSlices);
}

std::span<Slice> Search::take_batch() {
  const uint32_t depth = open_.front().depth;
  const uint64_t size = batch_size();
  const uint32_t first = open_.front().first_number + open_.front().begin;
  uint64_t taken = 0;
  while (taken < size && !open_.empty()) {
    OpenStates& front = open_.front();
    if (front.depth != depth || front.first_number + front.begin != first + taken) break;
    const uint64_t count = std::min(
        {uint64_t{front.end - front.begin}, size - taken, kSliceStates - taken % kSliceStates});
    OpenStates& part = slices_[taken / kSliceStates].input.emplace_back(front);
    part.end = front.begin += static_cast<uint32_t>(count);
    taken += count;
    if (front.begin < front.end) continue;
    open_bytes_ -= front.block->bytes();
    open_.pop_front();
  }
  return std::span(slices_).first((taken + kSliceStates - 1) / kSliceStates);
}

// Returns false if the search ends at a move of this slice, whose later moves are then removed.
bool Search::settle(Slice& slice) {
  for (const uint32_t place : slice.unsettled) {
    Slice::Parent& parent = slice.parents[place];
    parent.first = static_cast<uint32_t>(slice.moves.size());
    model_.expand(parent.words, slice.moves);
    parent.end = static_cast<uint32_t>(slice.moves.size());
    for (uint32_t i = parent.first; i < parent.end; ++i) {
      if (slice.moves[i].violates()) judge(parent, slice.moves[i]);
      if (!stopped()) continue;
      result_.transitions += parent.end - i;
      parent.end = i;
      slice.parents.resize(place + 1);
      return false;
    }
  }
  return true;
}

void Search::keep(std::span<Slice> batch, uint32_t depth) {
  std::vector<OpenStates> added;
  for (Slice& slice : batch) {
    slice.input.clear();
    result_.transitions += slice.transitions;
    most_moves_ = std::max(most_moves_, slice.most_moves);
    most_words_ = std::max(most_words_, slice.most_words);
    if (!slice.origins.list.empty())
      added.push_back(number(std::move(slice.output), std::move(slice.origins), depth));
  }
  open_.insert(is_depth_first_ ? open_.begin() : open_.end(), added.begin(), added.end());
  result_.bytes = std::max(result_.bytes, stored_bytes());
}

OpenStates Search::number(std::shared_ptr<const PackedBlock> block, Origins origins,
                          uint32_t depth) {
  const auto first = static_cast<uint32_t>(result_.states);
  const uint32_t count = block->size();
  result_.states += count;
  open_bytes_ += block->bytes();
  origins_.emplace_hint(origins_.end(), first, std::move(origins));
  return {std::move(block), first, 0, count, depth};
}

uint64_t Search::stored_bytes() const {
  return visited_.bytes() + result_.states * sizeof(Origin) + open_bytes_;
}

void Search::check_limits() {
  const uint64_t budget =
      std::clamp(bounds_.max_states * kStoreBytesPerState, kLeastStoreBytes, kMostStoreBytes);
  if (result_.states >= bounds_.max_states) {
    result_.cut = CutBy::max_states;
  } else if (result_.bytes > budget) {
    throw OverBudget("its states take more than " + std::to_string(budget) +
                     " bytes; raise --max-states or lower the bounds");
  } else if (options_.go_on && !open_.empty() && !platform::is_child_ahead()) {
    const uint64_t computed = model_.graph().step_count() + model_.graph().ledgers().count();
    if (!options_.go_on({result_.states, result_.transitions, result_.depth, computed}))
      result_.cut = CutBy::interrupted;
  }
}

// The search is complete in spite of its depth bound if nothing new follows from the last states.
// Their steps lie beyond the bound, so their violations are not reported.
void Search::look_beyond_depth() {
  result_.input = model_.graph().ledgers().input();
  Moves moves;
  const auto is_unknown = [this](const Move& move) {
    return move.violates() || !visited_.contains(VisitedSet::entry_of(move.hash));
  };
  for (const OpenStates& open : std::exchange(open_, {})) {
    StateBlock states;
    if (!stopped()) open.block->unpack(open.begin, open.end, states);
    for (uint32_t i = 0; i < states.size() && !stopped(); ++i) {
      moves.clear();
      model_.expand(states[i], moves);
      if (std::any_of(moves.begin(), moves.end(), is_unknown)) result_.cut = CutBy::depth;
    }
  }
}

void Search::judge(const InitialState& state) {
  StepGraph& graph = model_.graph();
  const auto path = [&] { return ExplorePath{state.starts, {}}; };
  if (state.violation != 0) {
    for (const Violation& one : graph.ledgers().violations()[state.violation - 1]) found(one, path);
  }
  for (NodeId node(0); state.failed && node.value < model_.nodes(); ++node.value) {
    const uint32_t unborn = graph.unborn(node), outcome = state.starts[node.value];
    if (graph.outcome(graph.find(unborn, kStartEvent)->first + outcome).failed)
      found(graph.violation(unborn, kStartEvent, outcome), path);
  }
}

void Search::judge(const Slice::Parent& parent, const Move& move) {
  const StepGraph& graph = model_.graph();
  const ExploreStep step = model_.step_of(parent.words, move);
  const auto path = [&] {
    ExplorePath out = path_to(parent.number);
    out.steps.push_back(step);
    return out;
  };
  if (move.violation != 0) {
    for (const Violation& one : graph.ledgers().violations()[move.violation - 1]) found(one, path);
  }
  if (move.failed)
    found(graph.violation(parent.words[step.node.value], step.event, step.outcome), path);
}

void Search::found(const Violation& violation, const std::function<ExplorePath()>& path) {
  for (const FoundViolation& known : result_.violations) {
    if (known.violation.property == violation.property) return;
  }
  result_.violations.push_back({violation, path()});
  // After a crash, memory may be corrupt, and each hang takes seconds.
  if (options_.stop_at_violation || violation.property == kNoCrash || violation.property == kNoHang)
    result_.cut = CutBy::violation;
}

ExplorePath Search::path_to(uint32_t state) {
  std::vector<uint32_t> places;
  while (state != Move::kNone) {
    const auto& [first, origins] = *std::prev(origins_.upper_bound(state));
    places.push_back(origins.list[state - first].place);
    state = origins.first_parent + origins.list[state - first].parent;
  }
  std::reverse(places.begin(), places.end());
  ExplorePath out{initial_[places.front()].starts, {}};
  std::vector<uint32_t> words = initial_[places.front()].words;
  for (const uint32_t place : std::span(places).subspan(1)) {
    const std::vector<uint32_t> before = std::exchange(words, {});
    Moves moves;
    model_.expand(before, moves);
    out.steps.push_back(model_.step_of(before, moves[place]));
    model_.apply(before, moves[place], words);
  }
  return out;
}

ExploreResult explore(const RunSpec& spec, const ExploreSpec& bounds,
                      const ExploreOptions& options) {
  return Search(spec, bounds, options).run();
}

}  // namespace ordain
