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
// member of a single dictionary therefore counts as a line, and these lines are sorted.
OutputLines output_lines(std::string_view text) {
  const bool has_dictionary = std::count(text.begin(), text.end(), '{') == 1;
  OutputLines out;
  OutputLines members;
  bool is_inside = false;
  while (!text.empty()) {
    const char* ends = is_inside ? "\n,}" : has_dictionary ? "\n{" : "\n";
    const size_t end = std::min(text.find_first_of(ends), text.size());
    const std::string_view line = without_blanks(text.substr(0, end), " \t\r,");
    if (!line.empty()) (is_inside ? members : out).emplace_back(line);
    if (end == text.size()) break;
    is_inside = text[end] == '{' || (is_inside && text[end] != '}');
    text.remove_prefix(end + 1);
  }
  std::sort(members.begin(), members.end());
  out.insert(out.end(), members.begin(), members.end());
  return out;
}

OutputLines lines_only_in(OutputLines first, OutputLines second) {
  std::sort(first.begin(), first.end());
  std::sort(second.begin(), second.end());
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
  const OutputLines lines = output_lines(copy);
  if (lines == part.lines) return {};
  const OutputLines missing = lines_only_in(part.lines, lines);
  const OutputLines added = lines_only_in(lines, part.lines);
  const std::string label = job_output_label(part.path);
  if (missing.empty() && added.empty()) {
    if (part.if_reordered == JobMatch::right) return {};
    const auto [early, late] = std::mismatch(lines.begin(), lines.end(), part.lines.begin());
    return {part.if_reordered, 0,
            label + " has " + quote_first_line({*early}) + " before " + quote_first_line({*late}),
            JobChange::order};
  }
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

JobReference::Part part_of_result(const JobOutputs::value_type& output,
                                  const std::vector<JobOutputs>& runs,
                                  std::optional<bool> is_ordered) {
  JobReference::Part out{output.first, output_lines(output.second.copies.front())};
  out.if_reordered = is_ordered.has_value() ? JobMatch::wrong : JobMatch::doubtful;
  if (!is_ordered.value_or(variation_of(out, runs).empty())) out.if_reordered = JobMatch::right;
  return out;
}

std::string advice_to_declare_output(const std::string& example) {
  return R"(name the result in a cluster.json, such as {"procfile": "Procfile", "output": [)" +
         to_json(example) + R"(]}, where "-" is the standard output)";
}

bool is_result_file(const JobOutputs::value_type& output) {
  return output.second.is_own && output.first != kJobStdout && !output.first.starts_with("/tmp/");
}

JobReference varying_result(const std::string& path, const std::string& variation) {
  return {.problem = "runs without faults already differ: in one, " + variation + "; " +
                     (path == kJobStdout ? "if that is a log line, remove it with `| grep -v`, or "
                                         : "if that is a log or an intermediate file, ") +
                     advice_to_declare_output("out-*")};
}

JobReference declared_reference(const JobOutputs& all, const std::vector<JobOutputs>& runs,
                                const std::vector<std::string>& patterns,
                                std::optional<bool> is_ordered) {
  JobReference out{.declared = patterns};
  for (const std::string& pattern : patterns) {
    const size_t known = out.parts.size();
    for (const auto& output : all) {
      const std::string& path = output.first;
      if (!hosting::matches_file_pattern(pattern, path)) continue;
      out.parts.push_back(part_of_result(output, runs, is_ordered));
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

JobReference observed_reference(const JobOutputs& all, const std::vector<JobOutputs>& runs,
                                std::optional<bool> is_ordered) {
  const bool has_files = std::any_of(all.begin(), all.end(), is_result_file);
  JobReference out;
  for (const auto& entry : all) {
    const std::string& path = entry.first;
    const bool is_result = is_result_file(entry);
    // Without files of its own, the job has printed its result, or left it on the workers.
    const bool may_be_result = is_result || !has_files;
    JobReference::Part part = part_of_result(entry, runs, may_be_result ? is_ordered : false);
    if (const std::string variation = variation_of(part, runs); !variation.empty()) {
      if (may_be_result) return varying_result(path, variation);
      out.ignored.push_back(job_output_label(path));
      continue;
    }
    if (path == kJobStdout && part.lines.empty()) continue;
    part.if_changed = is_result ? JobMatch::wrong : JobMatch::doubtful;
    part.if_reordered = std::min(part.if_reordered, part.if_changed);
    part.if_extended = has_files && path == kJobStdout ? JobMatch::right : JobMatch::doubtful;
    out.parts.push_back(std::move(part));
  }
  return out;
}

// Such a file may have a second copy of some results, or be a killed worker's temporary file.
JobDifference find_new_file(const JobOutputs& outputs, const JobReference& reference) {
  for (const auto& output : outputs) {
    const auto is_known = [&](const JobReference::Part& part) { return part.path == output.first; };
    const auto matches = [&](const std::string& pattern) {
      return hosting::matches_file_pattern(pattern, output.first);
    };
    if (std::any_of(reference.declared.begin(), reference.declared.end(), matches) &&
        std::none_of(reference.parts.begin(), reference.parts.end(), is_known))
      return {JobMatch::doubtful, 0, job_output_label(output.first) + " is new",
              JobChange::new_file};
  }
  return {};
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
                                const std::vector<std::string>& declared,
                                std::optional<bool> is_ordered) {
  SIM_ASSERT(runs.size() > 1);
  JobOutputs all;
  for (const JobOutputs& run : runs) all.insert(run.begin(), run.end());
  JobReference out = declared.empty() ? observed_reference(all, runs, is_ordered)
                                      : declared_reference(all, runs, declared, is_ordered);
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
  return worst.match == JobMatch::right ? find_new_file(outputs, reference) : worst;
}

std::string job_output_label(const std::string& path) {
  return path == kJobStdout ? "the standard output" : shortened(path, 80);
}

std::string describe_job_doubt(JobChange change, const std::string& path) {
  if (change == JobChange::new_file) {
    return R"("output" matches a file that the runs without faults lack; if it is temporary, )"
           "narrow the pattern";
  }
  if (change == JobChange::order) {
    return job_output_label(path) +
           " has its lines in another order than without faults; say whether that matters in a "
           R"(cluster.json, such as {"procfile": "Procfile", "output": [)" +
           to_json(path) + R"(], "ordered": false})";
  }
  return job_output_label(path) +
         " differs from the runs without faults, but may hold a log or intermediate data; " +
         advice_to_declare_output(path);
}

}  // namespace ordain::cluster
