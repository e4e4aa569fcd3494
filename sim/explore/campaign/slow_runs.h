// Finds the run that lasts far longer than the finished ones, which may be hanging.
//
// Workers take a batch's runs in order, and each takes the next one as it ends its last. So the
// ends alone tell when each run has begun.
#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <vector>

namespace ordain {

class SlowRuns {
 public:
  void begin_batch(std::vector<uint64_t> runs, unsigned jobs, int64_t now_ms);
  void end_run(uint64_t run, int64_t now_ms);
  void end_batch() { began_ms_.clear(); }

  struct Slow {
    uint64_t run;
    int64_t ms, usual_ms;
  };
  std::optional<Slow> slowest(int64_t now_ms) const;

 private:
  void begin_next(int64_t now_ms);

  std::vector<uint64_t> batch_;
  size_t begun_ = 0;
  std::map<uint64_t, int64_t> began_ms_;  // of the runs in progress
  int64_t ended_ = 0, total_ms_ = 0;
};

}  // namespace ordain
