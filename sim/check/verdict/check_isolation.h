// `ordain check` of transactions: every isolation level at once, or the one asked for.
#pragma once

#include <string>
#include <vector>

#include "sim/check/verdict/check_judgement.h"

namespace ordain::check::verdict {

// "isolation", and each level by its name: what --property takes for transactions.
std::vector<std::string> isolation_properties();
bool is_isolation_property(const std::string& property);

// With "isolation" or no property the answer is that of the strongest level the record can tell.
Judgement judge_isolation(const CheckRequest& request, check::History history);

// Returns the consistency models that Maelstrom's users name. Some lie between two levels.
std::vector<std::string> consistency_model_names();

struct ModelVerdict {
  Answer answer = Answer::Holds;
  std::string model{};                          // the first that does not hold
  const isolation::Finding* finding = nullptr;  // of the judgement: one that refutes that model
  std::string why_unknown{};
};

// Decides from the judged levels whether all these models hold. Throws InputError for other names.
ModelVerdict decide_models(const Judgement& judged, const std::vector<std::string>& names);

}  // namespace ordain::check::verdict
