#include "protocols/cluster/jobs/job_result.h"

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
  if (missing.empty())
    return {JobMatch::wrong, 0, label + " also has " + quote_first_line(added),
            JobChange::added_lines};
  const std::string verb =
      added.empty() ? " lacks " : " has " + quote_first_line(added) + " instead of ";
  return {JobMatch::wrong, 0, label + verb + quote_first_line(missing)};
}

// Returns whether a worker could have left `copy` if it was killed while it wrote `whole`.
bool is_partial_copy(const std::string& copy, const std::string& whole, bool has_any_order) {
  if (copy.size() >= whole.size()) return false;
  if (whole.starts_with(copy)) return true;
  const size_t last_line = copy.rfind('\n') + 1;
  return has_any_order && whole.find(copy.substr(last_line)) != std::string::npos &&
         lines_only_in(output_lines(copy.substr(0, last_line)), output_lines(whole)).empty();
}

// The worst copy counts, except for abandoned partial ones. Other partial ones may still grow.
JobDifference compare_part(const JobOutputs& outputs, const JobReference::Part& part) {
  const auto found = outputs.find(part.path);
  if (found == outputs.end())
    return {JobMatch::wrong, 0, job_output_label(part.path) + " is missing"};
  const std::vector<JobOutput::Copy>& copies = found->second.copies;
  JobDifference worst;
  for (const JobOutput::Copy& copy : copies) {
    const bool is_partial = std::any_of(copies.begin(), copies.end(), [&](const auto& other) {
      return is_partial_copy(copy.text, other.text, part.if_reordered != JobMatch::wrong);
    });
    if (is_partial && copy.is_abandoned) continue;
    JobDifference each = compare_copy(copy.text, part);
    if (is_partial && each.match == JobMatch::wrong)
      each = {JobMatch::doubtful, 0, "a copy of " + each.text, JobChange::partial_copy};
    if (each.match > worst.match) worst = std::move(each);
  }
  return worst;
}

// Returns how one of the runs differs from the part, or "".
std::string variation_of(const JobReference::Part& part, const std::vector<JobOutputs>& runs) {
  for (const JobOutputs& run : runs) {
    const auto found = run.find(part.path);
    if (found == run.end()) return compare_part(run, part).text;
    for (const JobOutput::Copy& copy : found->second.copies) {
      if (std::string text = compare_copy(copy.text, part).text; !text.empty()) return text;
    }
  }
  return "";
}

JobReference::Part part_of_result(const JobOutputs::value_type& output,
                                  const std::vector<JobOutputs>& runs,
                                  std::optional<bool> is_ordered) {
  JobReference::Part out{output.first, output_lines(output.second.copies.front().text)};
  out.if_reordered = is_ordered.has_value() ? JobMatch::wrong : JobMatch::doubtful;
  if (!is_ordered.value_or(variation_of(out, runs).empty())) out.if_reordered = JobMatch::right;
  return out;
}

// Returns "out-?" for "out-3". A longer number is often a process id or a time.
std::string pattern_of_output(const std::string& path) {
  std::string out;
  for (const char c : path) {
    if (c < '0' || c > '9') {
      out += c;
    } else if (out.ends_with('?') || out.ends_with('*')) {
      out.back() = '*';
    } else {
      out += '?';
    }
  }
  return out;
}

std::string describe_variation(const std::string& variation) {
  return "runs without faults already differ: in one, " + variation;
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
      if (!variation.empty()) {
        return {
            .problem =
                describe_variation(variation) +
                R"(; if that is a log, remove it from "output", or filter it with `| grep -v`)"};
      }
    }
    if (out.parts.size() > known) continue;
    std::vector<std::string> paths;
    for (const auto& output : all) {
      const std::string quoted = to_json(pattern_of_output(output.first));
      if (!is_listed(quoted, paths)) paths.push_back(quoted);
    }
    return {.problem = "no node writes the output " + to_json(pattern) + "; the outputs are " +
                       shortened(join(paths, ", "), 200)};
  }
  return out;
}

JobReference observed_reference(const JobOutputs& all, const std::vector<JobOutputs>& runs,
                                std::optional<bool> is_ordered) {
  JobReference out;
  std::string first_variation;
  for (const auto& entry : all) {
    JobReference::Part part = part_of_result(entry, runs, is_ordered);
    const std::string variation = variation_of(part, runs);
    if (first_variation.empty()) first_variation = variation;
    const bool is_silent = part.path == kJobStdout && part.lines.empty();
    if (variation.empty() && !is_silent) out.parts.push_back(std::move(part));
  }
  if (first_variation.empty()) return out;
  out.problem =
      describe_variation(first_variation) + "; if that is a log or an intermediate file, " +
      (out.parts.empty() ? "filter it with `| grep -v`, or write the result to another file"
                         : advice_to_declare_output(out));
  return out;
}

std::string_view folder_of_output(std::string_view path) {
  return path.substr(0, path.rfind('/') + 1);
}

std::vector<std::string> patterns_of_parts(const JobReference& reference) {
  std::vector<std::string> out;
  for (const JobReference::Part& part : reference.parts) {
    const std::string pattern = pattern_of_output(part.path);
    if (!is_listed(pattern, out)) out.push_back(pattern);
  }
  return out;
}

// Beside the result, such a file may have a second copy of some lines, or be a temporary file.
JobDifference find_new_file(const JobOutputs& outputs, const JobReference& reference) {
  const std::vector<JobReference::Part>& parts = reference.parts;
  const std::vector<std::string> patterns =
      reference.declared.empty() ? patterns_of_parts(reference) : reference.declared;
  for (const auto& output : outputs) {
    const std::string& path = output.first;
    const auto is_known = [&](const JobReference::Part& part) { return part.path == path; };
    const auto is_beside = [&](const JobReference::Part& part) {
      return folder_of_output(part.path) == folder_of_output(path);
    };
    const auto matches = [&](const std::string& pattern) {
      return hosting::matches_file_pattern(pattern, path);
    };
    if (path == kJobStdout || std::none_of(patterns.begin(), patterns.end(), matches) ||
        std::any_of(parts.begin(), parts.end(), is_known) ||
        std::none_of(parts.begin(), parts.end(), is_beside))
      continue;
    return {JobMatch::doubtful, 0, job_output_label(path) + " is new", JobChange::new_file};
  }
  return {};
}

std::vector<std::string> quoted_patterns(const JobReference& reference) {
  std::vector<std::string> out = patterns_of_parts(reference);
  for (std::string& pattern : out) pattern = to_json(pattern);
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
        "file";
  }
  return out;
}

JobDifference compare_job_outputs(const JobOutputs& outputs, const JobReference& reference) {
  JobDifference worst;
  bool is_each_wrong = true;
  for (uint32_t i = 0; i < reference.parts.size(); ++i) {
    JobDifference each = compare_part(outputs, reference.parts[i]);
    each.part = i;
    const bool is_wrong = each.match == JobMatch::wrong && each.change != JobChange::added_lines;
    if (!is_wrong && !reference.parts[i].lines.empty()) is_each_wrong = false;
    if (each.match > worst.match) worst = std::move(each);
  }
  if (reference.declared.empty() && !is_each_wrong)
    worst.match = std::min(worst.match, JobMatch::doubtful);
  return worst.match == JobMatch::right ? find_new_file(outputs, reference) : worst;
}

std::string job_output_label(const std::string& path) {
  return path == kJobStdout ? "the standard output" : shortened(path, 80);
}

std::string advice_to_declare_output(const JobReference& reference) {
  const std::vector<std::string> patterns = quoted_patterns(reference);
  std::string out = R"(name the result in a cluster.json: {"procfile": "Procfile", "output": [)" +
                    shortened(join(patterns, ", "), 200) + "]}";
  if (patterns.size() > 1) out += ", without the patterns for logs and intermediate files";
  if (is_listed(to_json(std::string(kJobStdout)), patterns))
    out += R"(; "-" is the standard output)";
  return out;
}

std::string describe_job_doubt(JobChange change, uint32_t part, const JobReference& reference) {
  if (change == JobChange::new_file) {
    if (reference.declared.empty()) {
      return "the job leaves a file that the runs without faults lack; " +
             advice_to_declare_output(reference);
    }
    return R"("output" matches a file that the runs without faults lack; if it is temporary, )"
           "use narrower patterns, such as " +
           shortened(join(quoted_patterns(reference), ", "), 200);
  }
  const std::string label = job_output_label(reference.parts.at(part).path);
  if (change == JobChange::partial_copy) {
    return "a worker's copy of " + label +
           " is incomplete, and no kill explains that; check the workers' logs, or write to a "
           "temporary file and rename it when it is complete";
  }
  if (change == JobChange::order) {
    return label +
           " has its lines in another order than without faults; "
           R"(set "ordered" to true or false)" +
           (reference.declared.empty() ? ", and " + advice_to_declare_output(reference)
                                       : " in the cluster file");
  }
  return label +
         " differs from the runs without faults, but may hold a log or intermediate data; " +
         advice_to_declare_output(reference);
}

}  // namespace ordain::cluster
