// The result of a batch job, and its comparison with the runs without faults.
//
// The result is the outputs that the cluster file declares, and any other lines in them are wrong.
// Otherwise each output may be the result or a log, so a run is right only if all are the same, and
// wrong only if each lacks a line. Anything else is doubtful. So is a new order of lines, unless
// the order varies without faults, or the cluster file says whether it matters.
#pragma once

#include <boost/describe/enum.hpp>
#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace ordain::cluster {

inline constexpr std::string_view kJobStdout = "-";  // its name among the outputs

struct JobOutput {
  struct Copy {
    std::string text;
    bool is_abandoned = false;  // a fault has stopped its writer, which has not changed it since
  };
  std::vector<Copy> copies{};  // one for each node that has it
  bool is_own = false;         // the job's node has it, so other copies do not count
};
using JobOutputs = std::map<std::string, JobOutput>;  // by path

// Adds one node's copy of an output.
void add_job_output(JobOutputs& outputs, const std::string& path, JobOutput copy);

enum class JobMatch : uint8_t { right, doubtful, wrong };

struct JobReference {
  struct Part {
    std::string path;
    std::vector<std::string> lines;
    JobMatch if_reordered = JobMatch::right;
  };
  std::vector<Part> parts{};
  std::string problem{};  // if it is not empty, no run can be judged
  std::vector<std::string> declared{};
};

// `runs` had no faults, and `declared` has patterns for paths.
JobReference make_job_reference(const std::vector<JobOutputs>& runs,
                                const std::vector<std::string>& declared,
                                std::optional<bool> is_ordered);

BOOST_DEFINE_ENUM_CLASS(JobChange, lines, added_lines, order, new_file, partial_copy)

struct JobDifference {
  JobMatch match = JobMatch::right;
  uint32_t part = 0;
  std::string text{};
  JobChange change = JobChange::lines;
};

// Returns the first of the worst differences.
JobDifference compare_job_outputs(const JobOutputs& outputs, const JobReference& reference);

// Says how to name the result, with patterns for these outputs.
std::string advice_to_declare_output(const JobReference& reference);

std::string job_output_label(const std::string& path);

// Says how the cluster file can settle a doubtful difference in that part.
std::string describe_job_doubt(JobChange change, uint32_t part, const JobReference& reference);

}  // namespace ordain::cluster
