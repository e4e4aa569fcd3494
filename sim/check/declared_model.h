// The model that the clients of a cluster name in their invocations (NamedCall::model).
#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "sim/check/property.h"

namespace ordain::check {

inline constexpr char kEventualKv[] = "eventual-kv", kJobs[] = "jobs";

// Returns whether the model's clients poll until the servers have caught up. Such a model ignores
// the operations that it does not know.
inline bool is_polled_model(std::string_view model) {
  return model == kEventualKv || model == kJobs;
}

// Returns the model that checks the history, given that of the cluster file. Empty: it is inferred.
// A polled model also replaces "none". Any other applies only if all operations declare it.
std::string model_in_force(std::string_view given, const std::vector<OpRecord>& history);

}  // namespace ordain::check
