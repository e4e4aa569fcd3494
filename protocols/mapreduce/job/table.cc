#include "protocols/mapreduce/job/table.h"

#include <algorithm>
#include <utility>

#include "protocols/mapreduce/job/decimal_marks.h"
#include "protocols/mapreduce/job/fields.h"
#include "protocols/mapreduce/job/records.h"
#include "protocols/mapreduce/job/table_reader.h"
#include "sim/base/strings.h"
#include "sim/base/text.h"
#include "sim/base/utf8.h"

namespace ordain::mapreduce {
namespace {

void replace_in_file(Bytes& file, std::string_view from, std::string_view to) {
  if (file.view().find(from) != from.npos) file = Bytes(replace_all(file.view(), from, to));
}

// Text that stands in the scenario has not been through the reader of files.
void normalize_line_ends(Bytes& file) {
  constexpr std::string_view kByteOrderMark = "\ufeff";
  if (file.view().starts_with(kByteOrderMark))
    file = file.slice(file.view().substr(kByteOrderMark.size()));
  replace_in_file(file, "\r\n", "\n");
  if (file.view().find('\n') == std::string_view::npos) replace_in_file(file, "\r", "\n");
}

// Fields between spaces: a space at the end of every line is no further, empty field.
void normalize_spaces(Bytes& file) {
  replace_in_file(file, "\u00a0", " ");
  std::string trimmed;
  Records lines(file.view());
  for (std::string_view line; lines.next(line);) {
    if (!line.empty() && line.back() != ' ') return;
    trimmed.append(line.substr(0, line.find_last_not_of(' ') + 1)).push_back('\n');
  }
  file = Bytes(std::move(trimmed));
}

void check_input_names(const std::vector<JobInput>& inputs,
                       const std::vector<TableFormat>& formats) {
  std::vector<std::string> names;
  names.reserve(inputs.size());
  for (const JobInput& input : inputs) names.push_back(input.name);
  for (size_t i = 0; i < formats.size(); ++i) {
    const std::string& name = formats[i].input;
    if (std::find(names.begin(), names.end(), name) != names.end()) continue;
    throw InputError("table", {"/tables/" + std::to_string(i), "there is no input \"" + name + "\"",
                               "one of: " + ordain::join(names, ", "), did_you_mean(name, names)});
  }
}

TableFormat format_of_input(const std::string& input, TableFormat out,
                            const std::vector<TableFormat>& formats) {
  for (const TableFormat& own : formats) {
    if (own.input != input) continue;
    if (!own.separator.empty()) out.separator = own.separator;
    if (own.header) out.header = own.header;
    if (own.total) out.total = own.total;
    if (own.decimal) out.decimal = own.decimal;
    if (own.skip) out.skip = own.skip;
    if (!own.columns.empty()) out.columns = own.columns;
  }
  return out;
}

bool has_table_setting(const TableFormat& format) {
  return !format.separator.empty() || format.header.value_or(false) || format.decimal ||
         format.total.value_or(false) || format.skip || !format.columns.empty();
}

void require_rows(const JobFiles& read, size_t inputs) {
  std::vector<bool> has_rows(inputs);
  for (const InputFile& file : read.files) {
    if (!file.text.empty()) has_rows[file.source.input] = true;
  }
  for (size_t i = 0; i < read.files.size(); ++i) {
    if (has_rows[read.files[i].source.input] || !read.origins[i].converted) continue;
    throw InputError("table", {"/header", read.origins[i].name + " has no rows of data",
                               "set \"header\" to false if its first row is data", ""});
  }
}

}  // namespace

uint64_t JobFiles::line_of(size_t file, uint64_t record) const {
  return origins[file].converted ? origins[file].lines[record] : record + 1;
}

JobFiles read_tables(std::vector<InputFile> files, const std::vector<JobInput>& inputs,
                     const TableFormat& common, const std::vector<TableFormat>& by_input,
                     EngineRules rules) {
  check_input_names(inputs, by_input);
  JobFiles out;
  out.files = std::move(files);
  std::vector<FirstHeader> headers(inputs.size());
  for (InputFile& file : out.files) {
    const JobInput& input = inputs[file.source.input];
    JobFiles::Origin& origin = out.origins.emplace_back();
    origin.name = file.source.file == "text" ? "input \"" + input.name + "\"" : file.source.file;
    normalize_line_ends(file.text);
    const TableFormat format = format_of_input(input.name, common, by_input);
    if (!input.by_fields && !has_table_setting(format)) continue;
    if (std::optional<std::string> records =
            read_table(file, format, headers[file.source.input], origin, rules)) {
      file.text = Bytes(std::move(*records));
      out.tables = origin.converted = true;
      if (!origin.totals.empty())
        out.warnings.push_back(
            {"/total", origin.name + ": this leaves out " + origin.totals, "", ""});
    } else if (input.by_fields) {
      normalize_spaces(file.text);
    }
  }
  require_rows(out, inputs.size());
  for (uint32_t input = 0; input < inputs.size(); ++input) {
    if (inputs[input].numbers) convert_decimal_commas(out, input, nullptr);
  }
  return out;
}

Bytes output_text(const Bytes& lines, bool tables) {
  const Bytes out = tables ? Bytes(printable_fields(lines.view())) : lines;
  const bool valid = find_invalid_utf8(out.view()) == std::string_view::npos;
  return valid ? out : Bytes(to_valid_utf8(out.view()));
}

}  // namespace ordain::mapreduce
