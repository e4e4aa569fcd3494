// Passes a story's requests to a client program, one attempt at a time, and turns the operations
// that it prints into their results. Throws RunRefused if the program cannot take them.
// tools/docs/cluster-files.md describes the lines.
#pragma once

#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "protocols/cluster/config.h"
#include "sim/check/value.h"
#include "sim/core/action_call.h"

namespace ordain::cluster {

class StoryRequests {
 public:
  // Returns whether the line is the program's greeting, which is no operation.
  bool takes_greeting(const std::string& line, Ctx& ctx);
  void on_operation(const OpEvent& op, const HostConfig& config, Ctx& ctx);
  void on_exit() const;
  // Handles HostTimer::overdue, which the program's start has set.
  void require_greeting() const;

  void begin(const ActionCall& call, Ctx& ctx);
  void give_up(Ctx& ctx);
  void heal(Ctx& ctx);
  // Handles HostTimer::poll. Returns a line for the program, or "".
  std::string next_line(const HostConfig& config, Ctx& ctx);

 private:
  std::vector<std::string> targets(const HostConfig& config, const Ctx& ctx) const;
  void finish(ActionResult result, Ctx& ctx);

  bool has_greeted_ = false;
  std::vector<std::string> actions_, servers_;  // of the greeting
  std::shared_ptr<const ActionCall> call_;      // null between requests
  LocalTime deadline_;
  size_t attempts_ = 0;
  std::string last_error_;
  // The program may still work on an attempt of a request that the story has given up.
  enum class Attempt : uint8_t { none, awaited, abandoned };
  Attempt attempt_ = Attempt::none;
  bool has_healed_ = false, is_released_ = false;
};

}  // namespace ordain::cluster
