#include "tools/cli/reports/job_results.h"

#include <algorithm>
#include <vector>

#include "sim/base/text.h"
#include "sim/core/job_result.h"
#include "sim/run/export/event_text.h"
#include "tools/cli/paragraph.h"
#include "tools/cli/reports/json_report.h"

namespace ordain::cli {
namespace {

constexpr size_t kPrintedResults = 10, kPrintedElements = 10;
constexpr size_t kElementsInJson = 1000;

struct JobResult {
  JobResultName name;
  size_t size = 0;
  std::vector<std::string_view> elements;  // the first ones

  bool is_single() const { return name.action == "count" || name.action == "reduce"; }
};

std::vector<JobResult> job_results(const std::map<std::string, Bytes>& outputs, size_t elements) {
  std::vector<JobResult> out;
  for (const auto& [path, contents] : outputs) {
    const std::optional<JobResultName> name = JobResultName::parse(path);
    if (!name) continue;
    JobResult& result = out.emplace_back(JobResult{*name, 0, {}});
    for (std::string_view rest = contents.view(); !rest.empty(); ++result.size) {
      const std::string_view line = rest.substr(0, rest.find('\n'));
      if (result.size < elements) result.elements.push_back(line);
      rest.remove_prefix(std::min(line.size() + 1, rest.size()));
    }
  }
  return out;
}

bool has_key_with_space(std::string_view element) {
  const size_t tab = element.find('\t');
  return tab != element.npos && element.find(' ') < tab;
}

std::string element_text(std::string_view element, size_t room, bool arrow = false) {
  std::string out(element);
  if (const size_t tab = out.find('\t'); arrow && tab != out.npos) out.replace(tab, 1, " -> ");
  std::replace(out.begin(), out.end(), '\t', ' ');
  return harmless(ordain::shortened(out, room));
}

std::string result_lines(const JobResult& result, size_t room) {
  std::string out = "job " + std::to_string(result.name.job) + ", " + result.name.action + ": ";
  if (result.is_single() && result.size == 1)
    return out + element_text(result.elements[0], room) + "\n";
  out += std::to_string(result.size) + (result.size == 1 ? " element\n" : " elements\n");
  const std::string indent(kLabel + 2, ' ');
  const bool arrow =
      std::any_of(result.elements.begin(), result.elements.end(), has_key_with_space);
  for (const std::string_view element : result.elements)
    out += indent + element_text(element, room, arrow) + "\n";
  const size_t more = result.size - result.elements.size();
  if (more > 0) out += indent + "and " + std::to_string(more) + " more; --output writes all\n";
  return out;
}

// Lists as many elements as fit into two lines.
std::string brief_row(const std::string& head, const std::vector<std::string_view>& elements,
                      bool has_more, const Palette& palette) {
  constexpr size_t kLongestElement = 40;
  std::vector<std::string> parts;
  parts.reserve(elements.size());
  for (const std::string_view each : elements) {
    std::string text(each);
    if (const size_t tab = text.find('\t'); tab != text.npos)
      text.replace(tab, 1, "\" = ").insert(0, "\"");
    parts.push_back(element_text(text, kLongestElement));
  }
  for (;; parts.pop_back(), has_more = true) {
    const std::string list =
        parts.empty() ? "" : ": " + join(parts, ", ") + (has_more ? ", ..." : "");
    std::string row = labelled_list(palette, "results", head + list);
    if (parts.empty() || line_count(row) <= 2) return row;
  }
}

// Returns "" unless the outputs are one table in which each key has a whole number.
std::string largest_counts(const std::map<std::string, Bytes>& outputs, const Palette& palette,
                           size_t room, bool is_brief = false) {
  using Count = std::pair<uint64_t, std::string_view>;
  const auto precedes = [](const Count& a, const Count& b) {
    return a.first != b.first ? a.first > b.first : a.second < b.second;
  };
  std::vector<Count> largest;
  std::optional<std::string> folder;
  uint64_t keys = 0;
  for (const auto& [path, contents] : outputs) {
    const size_t name = path.rfind('/') + 1;
    if (!path.substr(name).starts_with("part-")) continue;
    if (folder && *folder != path.substr(0, name)) return "";
    folder = path.substr(0, name);
    for (std::string_view rest = contents.view(); !rest.empty(); ++keys) {
      const std::string_view line = rest.substr(0, rest.find('\n'));
      rest.remove_prefix(std::min(line.size() + 1, rest.size()));
      const size_t tab = line.find('\t');
      const auto number = tab == line.npos ? std::nullopt : parse_u64(line.substr(tab + 1));
      if (!number) return "";
      const Count entry{*number, line};
      largest.insert(std::upper_bound(largest.begin(), largest.end(), entry, precedes), entry);
      if (largest.size() > kPrintedElements) largest.pop_back();
    }
  }
  if (keys == 0) return "";
  std::vector<std::string_view> elements;
  elements.reserve(largest.size());
  for (const Count& entry : largest) elements.push_back(entry.second);
  if (is_brief)
    return brief_row(count(keys, "key") + "; the largest values", elements, false, palette);
  std::string out = labelled(palette, "results", count(keys, "key") + "; the largest values:");
  for (const Count& entry : largest)
    out += std::string(kLabel + 2, ' ') + element_text(entry.second, room) + "\n";
  return out;
}

}  // namespace

std::map<std::string, Bytes> saved_files(const std::map<std::string, Bytes>& outputs) {
  std::map<std::string, Bytes> out = outputs;
  std::erase_if(out, [](const auto& file) { return JobResultName::parse(file.first).has_value(); });
  return out;
}

std::string job_results_text(const std::map<std::string, Bytes>& outputs, const Palette& palette) {
  const std::vector<JobResult> results = job_results(outputs, kPrintedElements);
  const size_t hidden = results.size() - std::min(results.size(), kPrintedResults);
  std::string out;
  if (hidden > 0) {
    out = labelled(palette, "results",
                   "the last " + std::to_string(kPrintedResults) + " of " +
                       std::to_string(results.size()) + "; --format json lists all");
  }
  const size_t room = std::max<size_t>(palette.width(), 60) - kLabel - 2;
  if (results.empty()) return largest_counts(outputs, palette, room);
  for (size_t i = hidden; i < results.size(); ++i) {
    std::string label = out.empty() ? "results" : "";
    label.resize(kLabel, ' ');
    out += palette.paint(Colour::dim, label) + result_lines(results[i], room);
  }
  return out;
}

std::string brief_job_results(const std::map<std::string, Bytes>& outputs, const Palette& palette) {
  const std::vector<JobResult> results = job_results(outputs, kPrintedElements);
  if (results.empty()) return largest_counts(outputs, palette, 0, true);
  const JobResult& last = results.back();
  const std::string head =
      "job " + std::to_string(last.name.job) + ", " + last.name.action +
      (last.is_single() && last.size == 1 ? "" : ", " + count(last.size, "element"));
  return brief_row(head, last.elements, last.size > last.elements.size(), palette);
}

void write_job_results(JsonWriter& out, const std::map<std::string, Bytes>& outputs) {
  const std::vector<JobResult> results = job_results(outputs, kElementsInJson);
  if (results.empty()) return;
  write_objects(out, "results", results, [&](const JobResult& result) {
    out.field("job", result.name.job);
    out.field("action", result.name.action);
    out.field("size", static_cast<uint64_t>(result.size));
    out.key("elements");
    out.begin_array();
    for (const std::string_view element : result.elements) out.string(element);
    out.end_array();
  });
}

}  // namespace ordain::cli
