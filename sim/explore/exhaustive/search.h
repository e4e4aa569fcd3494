// Exhaustive exploration: every state that any schedule within the bounds leads to, each once.
//
//   ExploreResult result = explore(prepare_run(scenario, registry).spec, scenario.explore, {});
//
// The search takes a batch of open states of one depth, cuts it into slices, and does this:
//
//   1. All threads list the states' moves from the model's tables.
//   2. The calling thread takes, in their order, the states that need a handler or a property to be
//      called, or that have a violation. If one ends the search, the batch ends with it.
//   3. All threads add the moves' hashes to the visited set. Each shard gets them in their order,
//      so the first move to a state is the one that reaches it.
//   4. All threads build the new states.
//
// No step depends on which thread does what, so neither does the result. Breadth first, the new
// states go to the end of the queue, and the first violation found is one of the shortest. Depth
// first, they go to its front, which shows long paths early.
#pragma once

#include <deque>
#include <functional>
#include <map>
#include <span>
#include <vector>

#include "sim/explore/exhaustive/global_model.h"
#include "sim/explore/exhaustive/slice.h"

namespace ordain {
namespace platform {
class Team;
}

struct ExploreProgress {
  uint64_t states = 0;
  uint64_t transitions = 0;
  uint32_t depth = 0;     // breadth first, all states up to this depth have been checked
  uint64_t computed = 0;  // local steps and ledgers, which cost far more than states do
};

struct ExploreOptions {
  bool stop_at_violation = true;  // else it continues, unless a handler has crashed
  // Called on the calling thread after each batch; false ends the search with what there is.
  std::function<bool(const ExploreProgress&)> go_on;
  uint32_t threads = 1;
};

class Search {
 public:
  Search(const RunSpec& spec, const ExploreSpec& bounds, ExploreOptions options);

  ExploreResult run();
  GlobalModel& model() { return model_; }

 private:
  void begin();
  void search_batch(platform::Team& team);
  uint64_t batch_size() const;
  std::span<Slice> take_batch();
  bool settle(Slice& slice);
  void keep(std::span<Slice> batch, uint32_t depth);
  OpenStates number(std::shared_ptr<const PackedBlock> block, Origins origins, uint32_t depth);
  void check_limits();
  void look_beyond_depth();
  void judge(const InitialState& state);
  void judge(const Slice::Parent& parent, const Move& move);
  void found(const Violation& violation, const std::function<ExplorePath()>& path);
  ExplorePath path_to(uint32_t state);
  bool stopped() const { return result_.cut != CutBy::none; }
  uint64_t stored_bytes() const;

  GlobalModel model_;
  ExploreSpec bounds_;
  ExploreOptions options_;
  bool is_depth_first_;
  std::vector<InitialState> initial_;
  VisitedSet visited_;
  std::deque<OpenStates> open_;
  uint64_t open_bytes_ = 0;
  std::map<uint32_t, Origins> origins_;  // by the number of a block's first state
  std::vector<Slice> slices_;
  uint64_t most_moves_ = 1, most_words_ = 1;  // of any expanded state
  ExploreResult result_;
};

ExploreResult explore(const RunSpec& spec, const ExploreSpec& bounds,
                      const ExploreOptions& options = {});

}  // namespace ordain
