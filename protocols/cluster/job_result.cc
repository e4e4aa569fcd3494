#include "protocols/cluster/job_result.h"

#include <algorithm>
#include <iterator>
#include <utility>

#include "sim/base/assert.h"
#include "sim/base/json_writer.h"
#include "sim/base/strings.h"
#include "sim/base/text.h"
#include "sim/program/file_damage.h"

namespace ordain::cluster {
namespace {

using OutputLines = std::vector<std::string>;

// A dictionary is often printed on one line, in the order in which its parts have arrived. Each
// member of a single dictionary therefore counts as a line.
OutputLines sorted_output_lines(std::string_view text) {
  const bool has_dictionary = std::count(text.begin(), text.end(), '{') == 1;
  OutputLines out;
  bool is_inside = false;
  while (!text.empty()) {
    const char* ends = is_inside ? "\n,}" : has_dictionary ? "\n{" : "\n";
    const size_t end = std::min(text.find_first_of(ends), text.size());
    const std::string_view line = without_blanks(text.substr(0, end), " \t\r,");
    if (!line.empty()) out.emplace_back(line);
    if (end == text.size()) break;
    is_inside = text[end] == '{' || (is_inside && text[end] != '}');
    text.remove_prefix(end + 1);
  }
  std::sort(out.begin(), out.end());
  return out;
}

OutputLines lines_only_in(const OutputLines& first, const OutputLines& second) {
  OutputLines out;
  std::set_difference(first.begin(), first.end(), second.begin(), second.end(),
                      std::back_inserter(out));
  return out;
}

std::string quote_first_line(const OutputLines& lines) {
  return to_json(shortened(lines.front(), 80)) +
         (lines.size() == 1 ? "" : " (and " + std::to_string(lines.size() - 1) + " more)");
}

JobDifference compare_copy(const std::string& copy, const JobReference::Part& part) {
  const OutputLines lines = sorted_output_lines(copy);
  if (lines == part.lines) return {};
  const OutputLines missing = lines_only_in(part.lines, lines);
  const OutputLines added = lines_only_in(lines, part.lines);
  const std::string label = job_output_label(part.path);
  if (missing.empty()) return {part.if_extended, 0, label + " also has " + quote_first_line(added)};
  const std::string verb =
      added.empty() ? " lacks " : " has " + quote_first_line(added) + " instead of ";
  return {part.if_changed, 0, label + verb + quote_first_line(missing)};
}

// A killed worker may leave a partial copy, so the best one counts.
JobDifference compare_part(const JobOutputs& outputs, const JobReference::Part& part) {
  JobDifference best{part.if_changed, 0, job_output_label(part.path) + " is missing"};
  const auto found = outputs.find(part.path);
  if (found == outputs.end()) return best;
  for (const std::string& copy : found->second.copies) {
    JobDifference each = compare_copy(copy, part);
    if (each.match <= best.match) best = std::move(each);
  }
  return best;
}

// Returns how one of the runs differs from the part, or "".
std::string variation_of(const JobReference::Part& part, const std::vector<JobOutputs>& runs) {
  for (const JobOutputs& run : runs) {
    const auto found = run.find(part.path);
    if (found == run.end()) return compare_part(run, part).text;
    for (const std::string& copy : found->second.copies) {
      if (std::string text = compare_copy(copy, part).text; !text.empty()) return text;
    }
  }
  return "";
}

bool is_result_file(const JobOutputs::value_type& output) {
  return output.second.is_own && output.first != kJobStdout && !output.first.starts_with("/tmp/");
}

JobReference varying_result(const std::string& path, const std::string& variation) {
  return {.problem = "runs without faults already differ: in one, " + variation + "; " +
                     (path == kJobStdout ? "if that is a log line, remove it with `| grep -v`, or "
                                         : "if that is a log or an intermediate file, ") +
                     advice_to_declare_output()};
}

JobReference declared_reference(const JobOutputs& all, const std::vector<JobOutputs>& runs,
                                const std::vector<std::string>& patterns) {
  JobReference out;
  for (const std::string& pattern : patterns) {
    const size_t known = out.parts.size();
    for (const auto& [path, output] : all) {
      if (!hosting::matches_file_pattern(pattern, path)) continue;
      out.parts.push_back({path, sorted_output_lines(output.copies.front())});
      const std::string variation = variation_of(out.parts.back(), runs);
      if (!variation.empty()) return varying_result(path, variation);
    }
    if (out.parts.size() > known) continue;
    std::vector<std::string> paths;
    for (const auto& output : all) paths.push_back(to_json(output.first));
    return {.problem = "no node writes the output " + to_json(pattern) + "; the outputs are " +
                       shortened(join(paths, ", "), 200)};
  }
  return out;
}

JobReference observed_reference(const JobOutputs& all, const std::vector<JobOutputs>& runs) {
  const bool has_files = std::any_of(all.begin(), all.end(), is_result_file);
  JobReference out;
  for (const auto& entry : all) {
    const auto& [path, output] = entry;
    const bool is_result = has_files ? is_result_file(entry) : path == kJobStdout;
    JobReference::Part part{path, sorted_output_lines(output.copies.front())};
    if (const std::string variation = variation_of(part, runs); !variation.empty()) {
      // Without files of its own, the job may have left its result on the workers.
      if (is_result || !has_files) return varying_result(path, variation);
      out.ignored.push_back(job_output_label(path));
      continue;
    }
    if (path == kJobStdout && part.lines.empty()) continue;
    part.if_changed = is_result ? JobMatch::wrong : JobMatch::doubtful;
    part.if_extended = has_files && path == kJobStdout ? JobMatch::right : JobMatch::doubtful;
    out.parts.push_back(std::move(part));
  }
  return out;
}

}  // namespace

void add_job_output(JobOutputs& outputs, const std::string& path, JobOutput copy) {
  JobOutput& known = outputs[path];
  if (copy.is_own) {
    known = std::move(copy);
  } else if (!known.is_own) {
    known.copies.push_back(std::move(copy.copies.front()));
  }
}

JobReference make_job_reference(const std::vector<JobOutputs>& runs,
                                const std::vector<std::string>& declared) {
  SIM_ASSERT(runs.size() > 1);
  JobOutputs all;
  for (const JobOutputs& run : runs) all.insert(run.begin(), run.end());
  JobReference out =
      declared.empty() ? observed_reference(all, runs) : declared_reference(all, runs, declared);
  const auto is_empty = [](const JobReference::Part& part) { return part.lines.empty(); };
  if (out.problem.empty() && std::all_of(out.parts.begin(), out.parts.end(), is_empty)) {
    out.problem =
        "the job's result is empty without faults; it must print its result or write it to a "
        "file, and cannot read the files of other nodes";
  }
  return out;
}

JobDifference compare_job_outputs(const JobOutputs& outputs, const JobReference& reference) {
  JobDifference worst;
  for (uint32_t i = 0; i < reference.parts.size(); ++i) {
    JobDifference each = compare_part(outputs, reference.parts[i]);
    each.part = i;
    if (each.match > worst.match) worst = std::move(each);
  }
  return worst;
}

std::string job_output_label(const std::string& path) {
  return path == kJobStdout ? "the standard output" : shortened(path, 80);
}

std::string advice_to_declare_output() {
  return R"(name the result in a cluster.json, such as {"procfile": "Procfile", "output": )"
         R"(["out-*"]}, where "-" is the standard output)";
}

}  // namespace ordain::cluster
