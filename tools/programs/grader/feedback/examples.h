// Makes the run that illustrates a failure: it shrinks the run, and saves its repro and its page.
//
// Each test gets its own run, since different bugs can have the same fingerprint. Shrinking has a
// budget of the program's steps, most of which goes to the first failure of a rule.
#pragma once

#include <ordain/run.h>

#include <optional>
#include <set>
#include <string>
#include <vector>

#include "tools/programs/grader/feedback/excerpt.h"
#include "tools/programs/grader/finding.h"

namespace ordain::grader {

struct Example {
  uint64_t seed = 0;
  std::string reason{};      // of the violation, if the run was shrunk; nodes and values may differ
  std::string size{};        // "2 faults, 1 operation, 3 nodes", if it was shrunk
  bool lacks_crash = false;  // the test crashes a node, but this run fails without a crash
  std::vector<ExcerptLine> lines{};
  std::string repro{}, page{};      // paths; empty if they are not saved
  bool may_shrink_further = false;  // the run is still long
  // The run and its steps, until its files are saved.
  std::optional<api::RunOutcome> run{};
  NumberedSteps numbered{};
  std::string subject{};            // "key k7", if `lines` has only the events of that
  std::optional<uint64_t> steps{};  // empty if the run was not repeated
};

struct ExampleOptions {
  std::string folder;  // empty: nothing is saved
  // Whether a repro lists the files that the program has read, which hidden runs influence too.
  bool lists_files = false;
  bool no_shrink = false;
};

struct FeedbackContext;

class Examples {
 public:
  Examples(const Grading& grading, const FeedbackContext& context, ExampleOptions options)
      : grading_(grading), context_(context), options_(std::move(options)) {}

  // Requires a finding with an example. The result is incomplete if the time limit is reached.
  Example make(const LabTest& test, const Finding& finding);
  // Saves the example, or a shorter one that replaces it. An interrupt or the time limit leaves it
  // as it is.
  void finish(const LabTest& test, const Finding& finding, bool may_shrink, Example& example);

 private:
  class Store;

  // `shrunk` has the steps of a shrunk run, and is null for any other.
  void replay(const LabTest& test, const Scenario& scenario, const Finding& finding,
              Example& example, const NumberedSteps* shrunk = nullptr);
  void save(const LabTest& test, const Finding& finding, Value repro, Example& example) const;
  bool write(const std::string& path, const std::string& text) const;

  const Grading& grading_;
  const FeedbackContext& context_;
  ExampleOptions options_;
  std::set<std::string> shrunk_rules_;
  uint64_t shrink_work_ = 0;
};

}  // namespace ordain::grader
