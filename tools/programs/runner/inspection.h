// Shows the moments at which a debugger can take over a program. Looking changes no run.
#pragma once

#include <sys/types.h>

#include <cstdint>
#include <functional>
#include <string>
#include <utility>

namespace ordain::runner {

// A stopped process without a tracer. Ordain's descendants may attach to it.
struct ReleasedProcess {
  pid_t id = 0;
  pid_t thread = 0;        // that ran last
  int virtual_thread = 0;  // its id as the program knows it
  int thread_number = 1;   // its position in the order of creation
};

struct Stop {
  enum class Kind : uint8_t {
    print,     // before a write to standard output or error
    send,      // before a write to a TCP or UDP socket
    sync,      // before an fsync
    stall,     // at the start of a stall
    handover,  // of CPython's lock, for the fault `switch`
    idle,      // at the end of a step
    exit,      // this and the following kinds end the program
    signal,
    limit,
  };

  Kind kind = Kind::idle;
  std::string node{};
  int descriptor = -1;
  std::string bytes{};  // that the call writes
  // Permanently detaches the process; it is killed with its Program. Unless the stop ends the
  // program, the listener must then throw. This may throw RunAborted.
  std::function<ReleasedProcess()> release{};
};

// While one exists, the programs of this thread report their ends to its listener. The programs of
// `followed_node` report all stops, and must be started cold.
class Inspection {
 public:
  using Listener = std::function<void(const Stop&)>;

  explicit Inspection(Listener listener, std::string followed_node = "")
      : listener_(std::move(listener)),
        followed_node_(std::move(followed_node)),
        outer_(std::exchange(current(), this)) {}
  Inspection(const Inspection&) = delete;
  Inspection& operator=(const Inspection&) = delete;
  ~Inspection() { current() = outer_; }

  static bool follows(const std::string& node) {
    return current() != nullptr && !node.empty() && current()->followed_node_ == node;
  }
  static bool awaits_discarded() { return current() != nullptr && current()->reports_discarded; }
  static void report(const Stop& stop) {
    if (current() != nullptr) current()->listener_(stop);
  }

  // While it is set, each process of a running program that is destroyed reports an exit. The
  // listener must not throw then.
  bool reports_discarded = false;

 private:
  static const Inspection*& current() {
    thread_local const Inspection* innermost = nullptr;
    return innermost;
  }

  Listener listener_;
  std::string followed_node_;
  const Inspection* outer_;
};

}  // namespace ordain::runner
