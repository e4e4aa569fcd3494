// Saves and replays the folder that `live --record` writes: a scenario, and each node's inputs.
#pragma once

#include <ordain/load.h>
#include <ordain/run.h>

#include <map>
#include <optional>
#include <string>
#include <vector>

#include "tools/live/tape.h"

namespace ordain::live {

// Writes the files that a replay needs beside the tapes.
void save_for_replay(const std::string& folder, const Scenario& scenario, uint64_t seed);

struct RecordingOptions {
  bool strict = false;   // the states must be the recorded ones, even for an older engine
  bool verbose = false;  // lists every input
  std::vector<std::string> inputs{};  // the values of --input
};

// All members throw InputError for a damaged recording, and for a state that differs from the
// recorded one unless an older engine recorded it.
class Recording {
 public:
  // The result of giving a node its recorded inputs.
  struct Played {
    uint64_t inputs = 0;
    std::optional<uint64_t> differs;     // the first input that found another state
    std::optional<uint64_t> unreadable;  // the first whose message has another layout by now
    std::map<std::string, uint64_t> kinds;
    std::string list;  // one line for each input, if `verbose`
  };

  Recording(const Registry& registry, const std::string& folder, const RecordingOptions& options);

  const Scenario& scenario() const { return run_.scenario; }
  const Names& names() const { return names_; }
  std::vector<NodeId> nodes() const;
  Played play(NodeId node, TapeViewer viewer = {}) const;
  // Describes where the states differ. Requires played.differs.
  std::string difference(NodeId node, const Played& played) const;
  // Returns the node's state after its input number `at`, by default the last.
  api::NodeState inspect(const std::string& node, std::optional<uint64_t> at,
                         const Warn& warn) const;

 private:
  std::string tape(NodeId node) const { return tape_path(folder_, names_.node(node)); }
  void note(Played& played, NodeId node, uint64_t number, const Input& input) const;

  std::string folder_;
  RecordingOptions options_;
  std::string engine_;
  PreparedRun run_;
  Names names_;
};

}  // namespace ordain::live
