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

}  // namespace ordain::check::verdict
