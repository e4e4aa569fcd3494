// Converts inputs that are tables (CSV, TSV) into records, once, before a job is cut into tasks.
// fields.h describes the records.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "protocols/mapreduce/job/plan.h"
#include "sim/base/error.h"
#include "sim/base/rule_versions.h"

namespace ordain::mapreduce {

BOOST_DEFINE_FIXED_ENUM_CLASS(DecimalMark, uint8_t, point, comma)

// A scenario's settings for tables.
struct TableFormat {
  std::string input;  // the one that it applies to; empty: all
  std::string separator;
  std::optional<bool> header;
  std::optional<bool> total;  // it has rows of totals, which are left out
  std::optional<DecimalMark> decimal;
  std::optional<uint32_t> skip;      // lines above the table
  std::vector<std::string> columns;  // to keep, by name or number
};

struct JobInput {
  std::string name;
  bool by_fields = false;  // the job takes its lines apart; otherwise only a setting converts it
  bool numbers = true;     // decimal commas are converted in all columns but the first
};

// A job's input files, as its tasks read them.
struct JobFiles {
  struct Origin {
    std::string name;  // for messages
    bool converted = false;
    std::vector<uint64_t> lines;  // if so: the line of each record in the user's file
    char separator = ' ';
    size_t width = 0;                    // columns of the table
    size_t fields = 0;                   // of the longest record
    std::optional<DecimalMark> decimal;  // as it is set
    std::string totals;  // the lines that `total` has left out, unless that is only the last
  };
  std::vector<InputFile> files;
  std::vector<Origin> origins;  // by file
  bool tables = false;          // some file was converted
  std::vector<Problem> warnings;

  // Returns the line on which a record, counted from 0, starts in the user's file.
  uint64_t line_of(size_t file, uint64_t record) const;
};

// `inputs` is indexed by Source::input. Throws InputError, with the setting as its place.
JobFiles read_tables(std::vector<InputFile> files, const std::vector<JobInput>& inputs,
                     const TableFormat& common, const std::vector<TableFormat>& by_input,
                     EngineRules rules = {});

// Returns a job's output as valid UTF-8, and with the fields of tables in readable form.
Bytes output_text(const Bytes& lines, bool tables);

}  // namespace ordain::mapreduce
