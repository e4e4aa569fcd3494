// Converts one file that may be a table into records (table.h).
#pragma once

#include <string_view>
#include <vector>

#include "protocols/mapreduce/job/table.h"

namespace ordain::mapreduce {

// The first header among the files of an input. Later files are aligned with it.
struct FirstHeader {
  std::string file;
  std::vector<std::string> names;  // in lower case; empty: there has been no header
};

// Returns nullopt if the text is no table. Fills in `origin.lines`. Throws InputError.
std::optional<std::string> read_table(const InputFile& file, const TableFormat& format,
                                      FirstHeader& header, JobFiles::Origin& origin,
                                      EngineRules rules);

}  // namespace ordain::mapreduce
