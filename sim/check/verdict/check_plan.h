// The settings with which `ordain test` checks a history. A saved history carries them in the field
// :ordain/check of its first event, so that `ordain check` reaches the same verdict.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "sim/base/ratio.h"
#include "sim/base/time.h"
#include "sim/check/history.h"

namespace ordain::check::verdict {

struct TestPlan {
  // A cluster file sets these, which are the options of `ordain check`. Empty: inferred.
  std::string model{};
  std::string property{};
  std::optional<Value> initial{};
  Value initial_by_key{};
  std::string responses{};
  bool negative_balances = false;

  // A test of a Maelstrom workload sets these.
  std::string workload{};
  std::vector<std::string> consistency_models{};  // only for transactions
  Ratio availability{};
  Duration timeout{};
  uint32_t clients = 0;

  uint32_t servers = 0;
  uint32_t version = 1;                        // of a Maelstrom workload
  std::vector<std::string> node_names{};       // empty: n0, n1, ...
  bool counter = false, test_and_set = false;  // as in protocols/maelstrom/README.md

  std::string server_name(uint64_t index) const {
    return index < node_names.size() ? node_names[index] : "n" + std::to_string(index);
  }

  // Returns the settings that differ from their defaults, as a map.
  Value as_map() const;
};

// Reads History::test. Throws InputError for a setting of the wrong type.
TestPlan plan_of(const History& history);

}  // namespace ordain::check::verdict
