// A server's log, as the explorer draws it. Protocols declare it with declare_log(), in
// <ordain/protocol.h>.
#pragma once

#include <cstdint>
#include <functional>
#include <optional>
#include <string>
#include <vector>

#include "sim/core/node_table.h"
#include "sim/scenario/protocol.h"

namespace ordain {

// One cell of the grid. In its texts, "k0" and a value's digits become a story's words.
struct LogSlot {
  uint64_t index = 0;
  std::string label{};     // the entry, in a few characters: "k0 = 7"
  std::string phase{};     // how far this server has taken it: "prepared"
  bool committed = false;  // this server knows that the entry is final
  uint64_t term = 0;       // or view, or ballot; it chooses the colour
  uint32_t votes = 0;      // that this server has counted towards the next phase
  uint32_t quorum = 0;     // the votes that the next phase needs; 0: it waits for none
  // The word, other than a number, by which facts name the entry, such as a digest. A playground's
  // events show the label in its place. Entries are the same if their ids and labels are.
  std::string id{};
  bool compacted = false;  // it is no entry: a snapshot has replaced the slots up to `index`
};

namespace detail {

// Returns nothing for a node of another type.
using LogReader =
    std::function<std::optional<std::vector<LogSlot>>(const NodeTable& table, uint32_t slot)>;

// Statements that also implement this get a group's log reader when its truth rule is made.
class LogReaders {
 public:
  virtual ~LogReaders() = default;
  virtual void add_log_reader(LogReader reader) = 0;
};

void declare_log_reader(Protocol& protocol, std::function<LogReader(const ClusterPlan&)> make);

}  // namespace detail
}  // namespace ordain
