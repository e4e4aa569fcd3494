// A command's changes to a scenario, and the one function that applies them.
#pragma once

#include <string>
#include <vector>

#include "sim/scenario/faults/named_faults.h"
#include "sim/scenario/request/setting.h"
#include "sim/scenario/scenario.h"

namespace ordain {

struct ScenarioRequest {
  SettingList settings{};              // those within "overrides" take effect after sampling
  std::vector<std::string> mutants{};  // full or short names
  std::vector<std::string> faults{};   // the words of `fault_option`
  FaultOption fault_option = FaultOption::faults;
  bool unshrunk = false;      // of a shrunk repro's file, the loader takes the run as it was found
  bool is_for_token = false;  // a token keeps its run, even if one of its options cannot act
  std::string replaced_folder{};  // a file's earlier version in this folder takes its place

  FaultSelection selected_faults() const {
    return {faults, TestSubject::protocol, {}, fault_option};
  }
  // Appends settings of the form "KEY=VALUE".
  void add_settings(const std::vector<std::string>& texts, const std::string& option = "--set");
};

// Rewrites the tree into its standard form, applies the faults, the settings and the mutants in
// that order, and decodes it. Throws InputError. The other arguments are read_scenario()'s.
// `warnings` receives those about spellings, which the scenario no longer has.
Scenario resolve_request(Value tree, const std::string& source, const Registry& registry,
                         const ScenarioRequest& request, InputSource* files = nullptr,
                         std::vector<Problem>* warnings = nullptr);

}  // namespace ordain
