// A program's own assertions, in the local output format of the Antithesis SDKs
// (tools/docs/facts.md).
#pragma once

#include <functional>
#include <set>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "sim/core/fact.h"

namespace ordain {
struct PropertyEntry;
}  // namespace ordain

namespace ordain::hosting {

// Follows the brackets and strings of a JSON text.
struct JsonNesting {
  void take(char c);

  int64_t depth = 0;
  bool in_string = false, is_escaped = false;
};

// Reads what one program writes to the SDKs' file.
class AssertionReader {
 public:
  struct Records {
    std::vector<Fact> probes;         // for assertion_property()
    std::vector<std::string> events;  // for the log
    bool has_held = false;            // an `always` was evaluated, and was true
  };
  // Is given the message of a failed assertion, and returns whether the run goes on.
  using Excuse = std::function<bool(const std::string& message)>;

  bool only_logs_failures = false;

  // Takes the next part of the text. Throws NodeError if an assertion has failed, and NodeUndecided
  // if one cannot be read.
  Records take(std::string_view text, const std::string& node, const Excuse& excuse = {});
  const std::string& unfinished_record() const { return partial_; }

  // Returns whether this next line of standard output is the Python SDK's announcement of the file.
  bool is_announcement(std::string_view line);

 private:
  void read_record(const std::string& text, const std::string& node, const Excuse& excuse,
                   Records& out);

  std::string partial_;
  JsonNesting nesting_;  // at the end of `partial_`
  bool has_announced_ = false;
  std::set<std::pair<uint64_t, bool>> reported_;
};

// Returns the property `assertions`, which also counts the probes.
PropertyEntry assertion_property();

}  // namespace ordain::hosting
