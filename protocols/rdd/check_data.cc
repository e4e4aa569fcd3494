#include "protocols/rdd/check_data.h"

#include <algorithm>
#include <optional>
#include <set>
#include <span>

#include "protocols/mapreduce/job/fields.h"
#include "protocols/mapreduce/job/number.h"
#include "protocols/mapreduce/job/records.h"

namespace ordain::rdd {
namespace {

constexpr size_t kMostDataWarnings = 3;

struct InputRecord {
  size_t file = 0;
  size_t block = 0;
  uint64_t number = 0;  // in its file
  std::string_view text;
};

// Elements do not know where they come from. The record to blame is found by bisection: the program
// is evaluated on ever smaller parts of one input, while the other inputs stay whole.
class RecordSearch {
 public:
  RecordSearch(const Program& program, const mapreduce::JobFiles& read, uint32_t site,
               const Screening& found)
      : program_(program), read_(read), site_(site), found_(found) {}

  std::optional<InputRecord> run() const {
    const uint32_t inputs = read_.files.empty() ? 0 : read_.files.back().source.input + 1;
    for (uint32_t input = 0; input < inputs; ++input) {
      const std::vector<InputRecord> records = records_of(input);
      const auto has_text = [&](const InputRecord& record) {
        return record.text.find(found_.text) != std::string_view::npos;
      };
      if (std::none_of(records.begin(), records.end(), has_text)) continue;
      std::span<const InputRecord> part = records;
      if (reproduces(records, {})) continue;
      while (part.size() > 1) {
        const size_t half = part.size() / 2;
        part = reproduces(records, part.first(half)) ? part.first(half) : part.subspan(half);
      }
      if (has_text(part[0]) && reproduces(records, part)) return part[0];
    }
    return std::nullopt;
  }

 private:
  std::vector<InputRecord> records_of(uint32_t input) const {
    std::vector<InputRecord> out;
    size_t block = 0;
    for (size_t file = 0; file < read_.files.size(); ++file) {
      if (read_.files[file].text.empty()) continue;
      if (read_.files[file].source.input == input) {
        uint64_t number = 0;
        for (const std::string_view line : mapreduce::blocks_of(read_.files[file].text.view(), 1))
          out.push_back({file, block, number++, line});
      }
      ++block;
    }
    return out;
  }

  // Whether the finding remains if, of all records of an input, only `part` is read.
  bool reproduces(const std::vector<InputRecord>& all, std::span<const InputRecord> part) const {
    std::vector<std::string> texts(program_.blocks.size());
    for (const InputRecord& record : part) texts[record.block] += record.text;
    Program reduced = program_;
    for (size_t block = all.front().block; block <= all.back().block; ++block)
      reduced.blocks[block] = Bytes(std::move(texts[block]));
    try {
      Findings findings = run_serially(reduced).findings;
      const std::map<Fit, Screening>& first = findings[site_].first;
      return first.count(found_.fit) > 0 && first.at(found_.fit).text == found_.text;
    } catch (const TooMuchData&) {
      return false;
    }
  }

  const Program& program_;
  const mapreduce::JobFiles& read_;
  uint32_t site_;
  const Screening& found_;
};

enum class Severity : uint8_t { none, warning, omission, error };

Severity severity_of(const Screening& found, bool others_fit, bool is_filter) {
  switch (found.fit) {
    case Fit::fits:
      return Severity::none;
    case Fit::idle:
      return others_fit ? Severity::none : Severity::warning;
    case Fit::text:
      return others_fit ? Severity::omission : Severity::none;
    case Fit::suspect:
      if (others_fit) return Severity::error;
      return found.advice.empty() ? Severity::none : Severity::warning;
    case Fit::skipped:
      if (!others_fit) return Severity::error;
      return is_filter ? Severity::none : Severity::omission;
    case Fit::barren:
      return others_fit ? Severity::none : Severity::error;
    case Fit::dropped:
    case Fit::wrong:
      break;
  }
  return Severity::error;
}

// Names the field if only one of the record's fields has the text.
std::string missing_number_advice(std::string_view record, std::string_view text) {
  std::string field;
  uint64_t position = 0;
  mapreduce::for_each_word(record, [&](std::string_view word) {
    ++position;
    if (word == text) field = field.empty() ? std::to_string(position) : "N";
  });
  if (field.empty()) field = "N";
  return "to leave out such rows, write text(...).filter(has_number " + field + ")" +
         (field == "N" ? ", where N is the field's position" : "");
}

Problem problem_of(const Program& program, const mapreduce::JobFiles& read, uint32_t site,
                   const std::string& call, const Screening& found) {
  Problem out{"", call + ": " + found.message, found.advice, ""};
  if (found.fit == Fit::idle || found.fit == Fit::barren) return out;
  const std::optional<InputRecord> record = RecordSearch(program, read, site, found).run();
  if (found.fit == Fit::text || (found.fit == Fit::skipped && found.advice.empty()) ||
      found.text.empty() || found.text == mapreduce::kEmptyField ||
      mapreduce::is_placeholder(found.text)) {
    out.suggestion = missing_number_advice(record ? record->text : "", found.text);
  }
  if (!record) return out;
  const uint64_t line = read.line_of(record->file, record->number);
  out.message =
      read.origins[record->file].name + ", line " + std::to_string(line) + ": " + out.message;
  const bool no_digits = found.text.find_first_of("0123456789") == std::string::npos;
  if (line == 1 && no_digits && found.text != mapreduce::kEmptyField)
    out.suggestion = "set \"header\" to true if this line is a header";
  if (read.origins[record->file].converted) return out;
  if (record->text.starts_with('"') || found.text.find('"') != std::string::npos) {
    out.allowed = "quotes do not group words between spaces";
    out.suggestion = "save the table with commas or tabs between its fields";
  } else if (found.text.find(',') != std::string::npos &&
             out.allowed.find("\"separator\"") == std::string::npos) {
    out.suggestion = R"(the line is split at spaces; set "separator" to "comma" if it is CSV)";
  }
  return out;
}

// The elements of such a dataset are those of its parents.
bool passes_elements_on(Operation operation) {
  return operation == Operation::filter || operation == Operation::sample ||
         operation == Operation::union_of || operation == Operation::repartition ||
         operation == Operation::distinct || operation == Operation::sort_by_key;
}

}  // namespace

std::vector<bool> inputs_read_by_fields(const Program& program, size_t inputs) {
  std::vector<bool> out(inputs), by_fields(program.datasets.size());
  for (const Action& action : program.actions) {
    if (action.call.by_fields) by_fields[program.stages[action.stage].dataset] = true;
  }
  for (size_t number = program.datasets.size(); number-- > 0;) {  // parents have lower numbers
    const Dataset& dataset = program.datasets[number];
    const bool of_values =
        dataset.operation == Operation::map_values || dataset.operation == Operation::reduce_by_key;
    if ((dataset.call.by_fields && !of_values) ||
        (by_fields[number] && passes_elements_on(dataset.operation))) {
      for (const Dependency& parent : dataset.parents) by_fields[parent.dataset] = true;
    }
    if (!by_fields[number] || dataset.operation != Operation::text) continue;
    for (uint32_t input = 0; input < inputs; ++input) {
      if (dataset.input == input || dataset.input == kNone) out[input] = true;
    }
  }
  return out;
}

bool has_data_checks(const Program& program) {
  const auto dataset_checks = [](const Dataset& dataset) {
    return dataset.call.check != nullptr || dataset.operation == Operation::map_values ||
           dataset.operation == Operation::join || is_quoted_filter(dataset);
  };
  const auto action_checks = [](const Action& action) {
    return action.call.check != nullptr || action.then.check != nullptr;
  };
  return std::any_of(program.datasets.begin(), program.datasets.end(), dataset_checks) ||
         std::any_of(program.actions.begin(), program.actions.end(), action_checks);
}

std::vector<Problem> report_findings(const Findings& findings, const Program& program,
                                     const mapreduce::JobFiles& read, std::string& omission) {
  std::vector<Problem> warnings;
  std::set<std::string> reported;  // a loop repeats its calls
  for (const auto& [site, at_site] : findings) {
    const bool is_filter =
        site < program.datasets.size() && program.datasets[site].operation == Operation::filter;
    for (const auto& [fit, found] : at_site.first) {
      const Severity severity = severity_of(found, at_site.first.count(Fit::fits) > 0, is_filter);
      if (severity == Severity::error)
        throw InputError("program", problem_of(program, read, site, at_site.call, found));
      if (severity == Severity::omission && omission.empty())
        omission = problem_of(program, read, site, at_site.call, found).text();
      if (severity != Severity::warning || warnings.size() >= kMostDataWarnings) continue;
      if (!reported.insert(at_site.call + found.message).second) continue;
      Problem& warning =
          warnings.emplace_back(problem_of(program, read, site, at_site.call, found));
      warning.place = "/program";
    }
  }
  return warnings;
}

}  // namespace ordain::rdd
