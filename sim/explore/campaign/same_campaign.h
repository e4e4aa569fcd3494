// Decides whether a resume file or a shard's report belongs to a campaign.
#pragma once

#include <string>
#include <vector>

namespace ordain {

// Compares the texts of the scenarios that `file` holds with those of the campaign. Throws
// InputError if they differ only in the contents of an input.
bool has_same_scenarios(const std::string& file, const std::vector<std::string>& saved,
                        const std::vector<std::string>& own);

}  // namespace ordain
