// What the nodes of a core tell each other while the run waits for its goals. Where one is missed
// the violation names who is stuck; this shows what keeps it so: the refusal that comes back each
// time, or the message that nobody sends.
#pragma once

#include <map>
#include <string>
#include <tuple>

#include "sim/core/trace.h"
#include "sim/run/export/names.h"
#include "tools/cli/terminal.h"

namespace ordain::cli {

class Talk {
 public:
  explicit Talk(const Names& names) : names_(names) {}

  void take(const TraceEvent& event);
  // A line for each kind of message on each link, the most frequent first; "" where there was none.
  std::string text(const Palette& palette) const;

 private:
  struct Said {
    uint64_t times = 0;
    TraceEvent last;
  };

  const Names& names_;
  bool healed_ = false;
  std::map<std::tuple<NodeId, NodeId, std::string>, Said> said_;  // from, to, type
};

}  // namespace ordain::cli
