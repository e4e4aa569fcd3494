// Beside a run for real: what the simulator gives for the same scenario over some seeds, and
// whether reality lies within that.
//
// Where it does not, the model is asked what it lacks: the same runs once more, with disks as slow
// as the real ones were. Only what that shows is said.
#pragma once

#include <string>
#include <vector>

#include "sim/scenario/scenario.h"
#include "tools/cli/document_text.h"
#include "tools/cli/figures.h"

namespace ordain::cli {

inline constexpr Duration kOutage = milliseconds(250);

struct Reality {
  Contender run;        // one, sorted
  uint64_t writes = 0;  // to all disks together
  Duration writing;     // that these took
};

class Prediction {
 public:
  // Of one group. Simulates; throws Interrupted.
  Prediction(const Scenario& scenario, uint64_t seed, const Reality& reality, bool quiet);

  Blocks blocks() const;
  void write(JsonWriter& out) const;  // an object

 private:
  struct Range {
    std::string name;
    Unit unit;
    int64_t least, most, real;
    std::string key;  // the name in JSON
    int side() const { return real < least ? -1 : real > most ? 1 : 0; }
  };
  struct Simulated {
    uint64_t runs = 0, expected = 0;
    std::vector<Range> ranges;
    size_t outside() const;
    size_t by_chance() const;  // of a perfect model
    bool holds() const { return outside() <= by_chance(); }
  };
  static Simulated simulate(const Scenario& scenario, uint64_t seed, const Contender& real,
                            bool quiet);
  std::string remark(const Scenario& scenario, const Reality& reality, bool quiet) const;

  uint64_t seed_;
  Simulated plain_;
  std::string remark_;
};

}  // namespace ordain::cli
