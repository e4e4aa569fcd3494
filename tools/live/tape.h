// What a node was given, input by input, over all its lives: given to a fresh one, it leads to the
// same state at each of them. So a failure that came about for real can be looked at, and stepped
// through, as often as one likes.
#pragma once

#include <cstdint>
#include <functional>
#include <optional>
#include <string>

#include "sim/core/wire.h"
#include "tools/live/machine.h"

namespace ordain::live {

inline std::string tape_path(const std::string& folder, const std::string& node) {
  return folder + "/" + node + ".tape";
}

struct TapedInput {
  uint64_t state = 0;  // the hash of the state that it found
  uint64_t seed = 0;   // of a start: the node's choices
  Input input;
  std::optional<Durable> disk;  // of a start that found one
};
BOOST_DESCRIBE_STRUCT(TapedInput, (), (state, seed, input, disk))

class Tape {
 public:
  // Goes on where an earlier life ended. Throws std::system_error.
  explicit Tape(const std::string& path);
  ~Tape();
  Tape(const Tape&) = delete;
  Tape& operator=(const Tape&) = delete;

  // Before the machine takes it, so that one that it does not survive is there.
  void record(const TapedInput& input, const Catalogue& catalogue);

 private:
  int file_ = -1;
};

// Shows the machine before and after each input: see(its number from 0, the input, the machine).
// Returns how many there were. Throws InputError where a state is another than it was, and where
// the file is damaged.
struct TapeViewer {
  std::function<void(uint64_t number, const Input&input, const Machine&machine)> before, after;
  // For a tape of an older protocol. If they are set, they are called instead of the error, and the
  // tape goes on. An unreadable input has no message, and the machine does not take it.
  std::function<void(uint64_t number)> differs;
  std::function<void(uint64_t number, const Input& input, const Machine& machine)> unreadable;
};
uint64_t play_tape(const std::string& path, const RunSpec& spec, NodeId node,
                   const TapeViewer& viewer);

}  // namespace ordain::live
