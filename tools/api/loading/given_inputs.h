// Supplies the inputs of all scenarios of one command: from --input, from the paths that a saved
// run recorded, or from the scenario's folder. Each --input is read once.
#pragma once

#include <map>
#include <set>
#include <string>
#include <vector>

#include "sim/base/error.h"
#include "sim/scenario/request/request.h"
#include "tools/files/input_files.h"
#include "tools/files/warnings.h"

namespace ordain {

struct ScenarioCandidate;

class GivenInputs {
 public:
  // `typed`: the values of --input. Throws InputError for one that is not [NAME=]PATH. A trial or a
  // repeated load needs no `warn`.
  GivenInputs(const Registry& registry, std::vector<std::string> typed, Warn warn = ignore_warning,
              Decoding decoding = Decoding::text);

  // Reads and loads a scenario file. In a setting, "@FILE" stands for the list of a file's lines.
  Scenario load_file(const std::string& path, const ScenarioRequest& request);
  // Loads one of the scenarios that a name stands for. It does not read "@FILE".
  Scenario load_candidate(const ScenarioCandidate& candidate, ScenarioRequest request);
  // Loads the scenario that was read from `path`.
  Scenario load(std::string_view text, const std::string& path, const ScenarioRequest& request);
  Scenario load_tree(Value tree, const std::string& path, const ScenarioRequest& request);
  // Loads the scenario `path` as a shard's report has it. Its runs are done, so --input can only
  // say where the same contents are now.
  Scenario load_reported(std::string_view text, const std::string& path, const std::string& report);

  // Throws InputError for an --input that no loaded scenario has used.
  void check_all_used() const;

 private:
  class Source;

  void name_inputs(const std::string& name);
  std::vector<std::string> typed_for(const std::string& name) const;
  std::shared_ptr<const Input> read(const std::string& name);
  std::shared_ptr<const Input> read_with_hash(const std::string& name, const std::string& hash);

  const Registry& registry_;
  std::vector<std::string> options_;  // as typed
  std::vector<std::string> typed_;    // each as NAME=PATH
  Warn warn_;
  Decoding decoding_;
  InputFiles files_;
  Inputs read_;
  std::set<std::string> names_, used_;
  std::map<std::string, InputError> mismatches_;
};

}  // namespace ordain
