// Finds the call of a C++ node's handler that belongs to an event, and runs up to it.
//
// An event may follow its handler by several steps, because a disk holds effects back. A first run
// therefore numbers the node's calls, and a second one stops at the chosen call. Both wrap the
// node's table, so no other run pays for this. Each is in a child, since it may crash or hang.
#pragma once

#include <sys/types.h>

#include <optional>
#include <string>
#include <vector>

#include "sim/scenario/prepared_run.h"

namespace ordain::api {

struct HandlerMoment {
  NodeId node;
  uint64_t call = 0;   // counts the node's calls from 1
  uint64_t event = 0;  // that has caused the call
  Time time;
  std::string handler;                 // "Server::on(Vote)"
  std::vector<std::string> functions;  // the members that the call may enter, such as "on"
  std::string failure;                 // empty if the run passes, or was not needed to its end
};

// Returns the call that has caused the event or that the event has caused, and otherwise the node's
// last call before it. The default event is that of the violation. Throws InputError if there is no
// such node or event.
HandlerMoment find_handler(const PreparedRun& prepared, const std::string& node,
                           std::optional<uint64_t> event);

// A child that repeats the run, and has stopped itself just before the moment's call. This
// process's descendants may attach to it, and continue the run. The destructor kills it.
class StoppedRun {
 public:
  StoppedRun(const PreparedRun& prepared, const HandlerMoment& moment);
  StoppedRun(const StoppedRun&) = delete;
  StoppedRun& operator=(const StoppedRun&) = delete;
  ~StoppedRun();

  pid_t id() const { return id_; }

 private:
  pid_t id_ = 0;
};

// That child calls it after the moment's call, as a place for a breakpoint.
[[gnu::noinline]] void handler_has_returned();

}  // namespace ordain::api
