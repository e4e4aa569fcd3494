// Decides when a client gets the line "final", follows its rounds of final operations, and slows it
// down while it waits for a recovery.
#pragma once

#include <cstdint>
#include <optional>
#include <string>

#include "protocols/cluster/config.h"
#include "protocols/cluster/messages.h"
#include "sim/core/context.h"

namespace ordain::cluster {

class FinalPhase {
 public:
  bool has_healed() const { return healed_; }
  void heal(const HostConfig& config, Ctx& ctx);
  void on(const ExtendRecovery& request, Ctx& ctx);
  void on(const HoldFinalReads& notice, const HostConfig& config, Ctx& ctx);
  // Handles HostTimer::final_reads. Returns a line for the program, or "".
  std::string on_timer(const HostConfig& config, Ctx& ctx);
  void on_operation(const OpEvent& op, const HostConfig& config, Ctx& ctx);
  // Call it after each step of a running program. It may postpone the program's timers.
  void pace(Ctx& ctx);

  // Rounds need both the program's request and the offer of `recovers`, which may be switched off.
  void request_rounds(const TakesRounds& request, const HostConfig& config, Ctx& ctx);
  void offer_rounds() { has_offer_ = true; }
  bool is_in_round() const { return round_ == Round::running; }
  void end_round(Ctx& ctx);
  bool begin_round();  // returns whether the program has waited for it

 private:
  enum class Round : uint8_t { none, running, ended };

  void extend_recovery_of_old_engine(const OpEvent& op, const HostConfig& config, Ctx& ctx);

  bool healed_ = false;
  LocalTime healed_at_, paused_until_;
  Duration recovery_{};
  std::optional<LocalTime> due_at_;  // the end of `recovery_`, once it has passed
  bool is_held_ = false, has_sent_delay_ = false, has_sent_final_ = false;
  bool has_request_ = false, has_offer_ = false;
  Round round_ = Round::none;
  uint64_t open_ = 0;                        // operations
  uint64_t completions_ = 0, failures_ = 0;  // since the last pause
  bool is_failing_ = false;                  // for an old engine: the last operation failed
};

}  // namespace ordain::cluster
