// Identifies the program that a campaign tests, so that no saved run counts for another program.
//
// A program is its arguments and the files that it reads. A C++ protocol is this executable.
#pragma once

#include <ordain/control.h>

#include <string>
#include <vector>

#include "sim/core/program.h"
#include "sim/explore/campaign/campaign.h"

namespace ordain::api {

class TestedProgram {
 public:
  // Runs the start of a program's first scenario in a worker, to find the files that the command
  // leads to now. Throws Interrupted.
  TestedProgram(const Registry& registry, const std::vector<CampaignScenario>& scenarios,
                const CampaignOptions& options, const Control& control);

  const ProgramHashes& hashes() const { return hashes_; }
  // Throws InputError if the runs in `file` tested another program. Files may have moved. Adds to
  // `doubts` if the file does not say which program they tested.
  void require_same(const std::string& file, const ProgramHashes& saved,
                    std::vector<VerdictReason>& doubts, const Warn& warn) const;
  // Returns whether only a user's executable differs, as it must if `engine` is an earlier one.
  bool is_upgraded_since(const ProgramHashes& saved, const std::string& engine) const;

 private:
  ProgramHashes hashes_;
  ProgramSelection selection_;
  bool is_bundled_ = false;
};

}  // namespace ordain::api
