// Counts of what makes the product hard to change. counts.txt has their limits.
#pragma once

#include <map>
#include <string>
#include <vector>

#include "tests/tidy/source_tree.h"

namespace ordain::tidy {

// The counted places by their counter's name. A finding's `what` is a name in its file, or empty.
using CountedPlaces = std::map<std::string, std::vector<Finding>>;

// Applies these counters to the files, apart from tests, examples and the labs' programs:
//   mutable_globals   see globals.h
//   printing_files    files that call write_to(), or write to stdout or stderr by another function
//                     or a stream
//   quirks            the rows of sim/base/quirks
//   public_headers    <ordain/*.h>
//   reached_headers   the other headers of the tree that those include, directly or not
CountedPlaces count_places(const std::vector<SourceFile>& files);

// Finds each count that differs from its limit, and lists its places. Also finds each line of
// `limits` that is malformed or no longer needed.
std::vector<Finding> check_counts(CountedPlaces counted, const SourceFile& limits);

}  // namespace ordain::tidy
