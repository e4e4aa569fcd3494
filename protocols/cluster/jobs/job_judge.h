// Marks the properties that judge a batch job. A run withdraws their violation if its seed also
// fails without faults.
#pragma once

namespace ordain::cluster {

class JobJudge {
 public:
  virtual ~JobJudge() = default;
};

}  // namespace ordain::cluster
