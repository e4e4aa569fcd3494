#include "tools/programs/grader/meter.h"

#include <utility>

#include "sim/core/node_error.h"
#include "sim/core/scratch_copy.h"

namespace ordain::grader {
namespace {

// In steps. A restart cannot share a started process, and a runaway program runs for seconds.
constexpr uint64_t kWorkOfStart = 20, kWorkOfRestart = 200, kWorkOfRunaway = 20'000;

void measure_output(const ProgramOutput& output, ProgramMeter& meter) {
  if (output.end != ProgramEnd::running && !output.gaps.empty()) meter.stopped = output.end;
  if (output.end > ProgramEnd::killed) {
    meter.stopped = output.end;
    meter.work += kWorkOfRunaway;
  }
}

class MeteredProgram final : public Program, public HasScratchCopy {
 public:
  MeteredProgram(std::unique_ptr<Program> program, std::shared_ptr<ProgramMeter> meter)
      : program_(std::move(program)), meter_(std::move(meter)) {}

  ProgramOutput step(const ProgramInput& input) override {
    if (meter_->stop && meter_->stop()) throw RunAborted("grading was stopped");
    ++meter_->work;
    ProgramOutput output = program_->step(input);
    measure_output(output, *meter_);
    return output;
  }
  std::unique_ptr<Program> copy() override {
    std::unique_ptr<Program> other = program_->copy();
    return other ? std::make_unique<MeteredProgram>(std::move(other), meter_) : nullptr;
  }
  std::unique_ptr<Program> scratch_copy() override { return scratch_copy_of(*program_); }

 private:
  std::unique_ptr<Program> program_;
  std::shared_ptr<ProgramMeter> meter_;
};

class MeteredLauncher final : public ProgramLauncher {
 public:
  MeteredLauncher(std::shared_ptr<ProgramLauncher> launcher, std::shared_ptr<ProgramMeter> meter)
      : launcher_(std::move(launcher)), meter_(std::move(meter)) {}

  Started start(const ProgramStart& how) override {
    meter_->work += how.wall_offset == 0 ? kWorkOfStart : kWorkOfRestart;
    Started out = launcher_->start(how);
    measure_output(out.output, *meter_);
    if (!out.program) return out;
    out.program = std::make_unique<MeteredProgram>(std::move(out.program), meter_);
    return out;
  }
  std::string likely_nondeterminism() override { return launcher_->likely_nondeterminism(); }
  std::map<std::string, std::string> files_read() override { return launcher_->files_read(); }

 private:
  std::shared_ptr<ProgramLauncher> launcher_;
  std::shared_ptr<ProgramMeter> meter_;
};

}  // namespace

std::shared_ptr<ProgramLauncher> metered(std::shared_ptr<ProgramLauncher> launcher,
                                         std::shared_ptr<ProgramMeter> meter) {
  return std::make_shared<MeteredLauncher>(std::move(launcher), std::move(meter));
}

}  // namespace ordain::grader
