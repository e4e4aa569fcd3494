// Finds the rows of a table that may hold totals, subtotals or means of its other rows.
#pragma once

#include <cstddef>
#include <set>
#include <string_view>
#include <vector>

namespace ordain::mapreduce {

// Returns the positions of the records whose numbers in some column are the sums or means of the
// records above or below them, if chance hardly explains that. The records are those of fields.h.
// `is_marked` tells for each whether its label is that of a total, which lowers the bar.
std::set<size_t> find_totals(std::string_view records, const std::vector<bool>& is_marked,
                             bool decimal_commas);

}  // namespace ordain::mapreduce
