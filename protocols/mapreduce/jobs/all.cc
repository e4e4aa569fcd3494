#include "protocols/mapreduce/jobs/all.h"

#include "sim/base/decimal.h"
#include "sim/base/error.h"
#include "sim/base/text.h"

namespace ordain::mapreduce {

uint64_t count_argument(const std::string& argument, uint64_t most) {
  const FixedPoint count = parse_fixed_point(argument, 0).value_or(FixedPoint{});
  if (count.exact && count.value >= 1 && static_cast<uint64_t>(count.value) <= most)
    return static_cast<uint64_t>(count.value);
  throw InputError("job", {"/argument", "expected a count, got \"" + shortened(argument, 40) + "\"",
                           "a whole number from 1 to " + std::to_string(most), ""});
}

const std::vector<JobEntry>& shipped_jobs() {
  static const std::vector<JobEntry> jobs = {
      {"word_count", "counts the occurrences of each word", word_count},
      {"grep", "selects the lines that contain `argument`", grep},
      {"inverted_index", "lists the files that contain each word", inverted_index},
      {"sort", "sorts all lines", sort, true},
      {"join", "joins the lines of two inputs on their first field", join, true, true},
      {"top_k", "finds the `argument` most frequent words, in two rounds", top_k},
      {"page_rank", "computes PageRank in `argument` rounds", page_rank, false, true},
      {"mean_length", "computes the mean word length for each initial letter", mean_length},
  };
  return jobs;
}

}  // namespace ordain::mapreduce
