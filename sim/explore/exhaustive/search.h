// Exhaustive exploration: every state that any schedule within the bounds leads to, each once.
//
//   ExploreResult result = explore(prepare_run(scenario, registry).spec, scenario.explore, {});
//
// Breadth first, the first violation found is one of the shortest. Depth first needs no less memory
// (states are remembered all the same) but sees long paths early.
#pragma once

#include <functional>
#include <map>
#include <optional>
#include <string>
#include <vector>

#include "sim/explore/exhaustive/global_model.h"
#include "sim/explore/exhaustive/symmetry.h"

namespace ordain {

struct ExploreProgress {
  uint64_t states = 0;
  uint64_t transitions = 0;
  uint32_t depth = 0;
};

struct ExploreOptions {
  bool stop_at_violation = true;  // else it continues, unless a handler has crashed
  // Called now and then; false ends the search with what there is.
  std::function<bool(const ExploreProgress&)> go_on;
};

class Search {
 public:
  Search(const RunSpec& spec, const ExploreSpec& bounds, ExploreOptions options);

  ExploreResult run();
  GlobalModel& model() { return model_; }
  // How many states are left when alike servers are renamed at will: what a search with symmetry
  // must find. Requires a finished search without it, and servers that are alike.
  uint64_t orbits();

 private:
  bool begin();
  void breadth_first();
  void depth_first();
  void take(uint32_t parent, const Successors& found);
  void judge(uint32_t parent, const Successors::Successor& one);
  void found(const Violation& violation, uint32_t parent, const ExploreStep& step);
  uint32_t add(const Successors::Successor& one, const Successors& of, uint32_t parent,
               bool& fresh);
  bool is_known(const Successors::Successor& one, const Successors& of);
  bool has_unknown(uint32_t state);
  ExplorePath path_to(uint32_t state);
  bool stopped() const { return result_.cut != CutBy::none; }
  bool stops();
  bool stops_after(uint64_t looked);
  uint64_t stored_bytes() const { return store_.bytes() + (symmetry_ ? keys_.bytes() : 0); }

  GlobalModel model_;
  ExploreSpec bounds_;
  ExploreOptions options_;
  StateStore store_;
  std::optional<Symmetry> symmetry_;
  StateStore keys_;                            // with symmetry: of the states, by their numbers
  std::vector<std::vector<uint32_t>> starts_;  // by initial state
  std::vector<uint32_t> added_;                // by the last take(): new states
  Successors found_;
  ExploreResult result_;
  uint64_t unreported_words_ = 0;  // of successors, since the last call of go_on
};

ExploreResult explore(const RunSpec& spec, const ExploreSpec& bounds,
                      const ExploreOptions& options = {});

}  // namespace ordain
