// The Program that launch() returns.
#pragma once

#include <cstdlib>
#include <memory>
#include <optional>

#include "sim/core/scratch_copy.h"
#include "tools/programs/runner/code/stalls.h"
#include "tools/programs/runner/copies/footprint.h"
#include "tools/programs/runner/copies/restart_model.h"
#include "tools/programs/runner/machine.h"
#include "tools/programs/runner/runner.h"
#include "tools/programs/runner/time/stored_dates.h"

namespace ordain::runner {

class TracedProgram final : public Program,
                            public HasFootprint,
                            public RestartModel,
                            public HasScratchCopy {
 public:
  TracedProgram(const Command& command, const ProgramStart& start, const Limits& limits = {});
  explicit TracedProgram(const Machine& machine);  // for copy(); takes all but the real process
  TracedProgram(const TracedProgram&) = delete;
  TracedProgram& operator=(const TracedProgram&) = delete;
  ~TracedProgram() override;

  ProgramOutput step(const ProgramInput& input) override;
  std::unique_ptr<Program> copy() override;
  std::unique_ptr<Program> scratch_copy() override;
  Footprint footprint() override;

  bool ignores_files(const FileImage& files) override;
  std::unique_ptr<Program> copy_for(const ProgramStart& how) override;
  std::optional<int64_t> offset_for_comparison(int64_t wanted) override;
  std::optional<uint64_t> state_hash() override;
  uint64_t date_readings() override;

  Machine& machine_for_tests() { return machine_; }

 private:
  ProgramOutput advance(const ProgramInput& input);
  bool find_stored_dates();
  void extend_recent_log(const ProgramOutput& output);
  bool concerns_only_network(const ProgramInput& input) const;
  ProgramOutput collect_output(uint64_t calls_before);

  Machine machine_;
  Stalls stalls_;
  std::string recent_log_;
  int64_t logged_at_ = 0;
  std::optional<Command> unstarted_;
  std::optional<StoredDates> stored_dates_;  // of a model
  pid_t owning_process_, owning_thread_;
  bool checks_each_step_ = std::getenv("ORDAIN_CHECK_RUNNER") != nullptr;
};

}  // namespace ordain::runner
