// The action "submit" of a story, and the parts that RDDs share with it.
#pragma once

#include "sim/scenario/actions.h"

namespace ordain::mapreduce {

struct Submission {
  std::vector<std::string> lines{};  // the job's name, or the statements of an RDD program
  std::optional<std::string> text{}, argument{};
  std::string entry{};  // its JSON pointer
};

inline constexpr Duration kSubmitTimeout = seconds(60);
// A short text gets a task for each line, and this speed in bytes per second. Faults could hardly
// hit its job otherwise.
inline constexpr uint64_t kShortTextSpeed = 100;

void add_submit_action(Protocol& protocol, const std::vector<std::string>& jobs);

// Reads a text, or a list of lines.
std::vector<std::string> read_lines(const At& at, ActionReader& in);
// Reads the entry's "text".
Submission read_submission(std::vector<std::string> lines, ActionReader& in);
NamedEntry text_option();

std::vector<Submission> submissions(const ClusterPlan& plan);
// Returns the scenario's inputs, and the submitted text as the input "text".
Inputs job_inputs(const ClusterPlan& plan);
bool has_short_text(const ClusterPlan& plan);

// Returns the number of each line "KEY<tab>NUMBER", and how often each other line occurs, with the
// largest first.
ActionResult counts_of(std::string_view output);

}  // namespace ordain::mapreduce
